/**
 * Formats the core's data as text: names, times, states, operations and answers. Other files in
 * this folder build whole sentences for actions, notices, decisions, violations and messages.
 */
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import language from "../../../../src/text/en/language.json" with { type: "json" };
import words from "../../../../src/text/en/names.json" with { type: "json" };
import requests from "../../../../src/text/en/requests.json" with { type: "json" };
import type {
  Answer,
  Endpoint,
  EntryView,
  MemberKind,
  MembershipView,
  Operation,
  PairView,
  ReadMode,
  ReplicaView,
  RoleKind,
  Status,
} from "../../../pkg/raftarium.js";
import { type Cases, match } from "../wasm/match.js";
import { isJoint } from "../wasm/membership.js";
import { PERSON } from "../wasm/person.js";
import { count, counted, joined, say, sentenceCase } from "./say.js";

export { count };

/** Formats a virtual time in seconds, to the millisecond. It truncates as the core does, so that both name an event by the same time. */
export function seconds(us: number): string {
  return `${(Math.trunc(us / 1e3) / 1e3).toFixed(3)} s`;
}

/** Formats a duration in milliseconds if it is below one second, and otherwise in seconds. It truncates too. */
export function duration(us: number): string {
  // A computed duration may be a rounding error below its whole number of microseconds.
  const wholeUs = Math.round(us);
  if (wholeUs >= 1e6) {
    return `${(Math.trunc(wholeUs / 1e4) / 100).toFixed(2)} s`;
  }
  const thirdDigitUs = 10 ** Math.max(0, String(Math.abs(wholeUs)).length - 3);
  return `${(wholeUs - (wholeUs % thirdDigitUs)) / 1e3} ms`;
}

/** Formats a speed, such as "1/10×" or "2×". */
export function speedText(speed: number): string {
  if (speed >= 1) {
    return `${Number(speed.toPrecision(3))}×`;
  }
  const parts = 1 / speed;
  const whole = Math.round(parts);
  return Math.abs(parts - whole) < 0.01 ? `1/${whole}×` : `${Number(speed.toPrecision(2))}×`;
}

export function replicaName(id: number): string {
  return `R${id}`;
}

/** The maximum number of replicas that are listed individually. Longer lists use ranges. */
const NAMED_MAX = 9;

/**
 * Lists replicas as "R1", "R1 and R2" or "R1, R2 and R3". A long list uses ranges, as in "R1 to
 * R30, R32 and R33".
 */
export function replicaNames(ids: readonly number[]): string {
  return listed(
    ids.length > NAMED_MAX
      ? replicaSpans(ids, (first, last) => say(words.to, { first, last }))
      : ids.map(replicaName),
  );
}

/**
 * Returns replica names with runs of three or more consecutive IDs merged, such as "R1–R30", "R32",
 * "R33".
 */
export function replicaSpans(
  ids: readonly number[],
  span = (first: string, last: string) => `${first}–${last}`,
): string[] {
  const spans: { from: number; to: number }[] = [];
  for (const id of ids) {
    const last = spans.at(-1);
    if (last && id === last.to + 1) {
      last.to = id;
    } else {
      spans.push({ from: id, to: id });
    }
  }
  return spans.flatMap(({ from, to }) =>
    to - from > 1
      ? [span(replicaName(from), replicaName(to))]
      : [from, ...(to > from ? [to] : [])].map(replicaName),
  );
}

export function clientName(id: number): string {
  return id === PERSON ? words.you : `C${id}`;
}

/** Returns the name of a message's endpoint, given a replica's ID or a client's negated ID. */
export function endName(end: number): string {
  return end < 0 ? clientName(-end) : replicaName(end);
}

export function endpointName(end: Endpoint): string {
  return "replica" in end ? replicaName(end.replica) : clientName(end.client);
}

/** Formats a size, such as "12,345 bytes". */
export function bytesText(bytes: number): string {
  return counted(counts.bytes, bytes);
}

/** Formats `part` as a percentage of `whole`, such as "37 %". */
export function percentText(part: number, whole: number): string {
  return `${whole > 0 ? Math.floor((100 * part) / whole) : 100} %`;
}

export function roleName(role: RoleKind): string {
  return words[role];
}

export function statusName(status: Status): string {
  return words[status];
}

/**
 * Returns a replica's status if it is not running, with a note if its disk is corrupt. For a
 * running replica, returns its role, except that a follower that is a learner or not a member is
 * named as such, and so is a candidate that was removed.
 */
export function stateName({ status, role, corrupt }: ReplicaView, standing: MemberKind): string {
  if (corrupt) {
    return say(words.disk_corrupt, { status: words[status] });
  }
  if (status !== "running") {
    return words[status];
  }
  if (standing === "outsider" && (role === "candidate" || role === "pre_candidate")) {
    return say(words.removed, { role: words[role] });
  }
  const hasNoVote = standing === "learner" || standing === "outsider";
  return words[role === "follower" && hasNoVote ? standing : role];
}

/** Describes a configuration, such as "voters R1, R2 and R3, learner R4". */
export function membershipText(membership: Omit<MembershipView, "index" | "wish">): string {
  const { voters, outgoing, learners } = membership;
  const members = isJoint(membership)
    ? say(words.joint, { outgoing: replicaNames(outgoing), voters: replicaNames(voters) })
    : say(words.voters, { count: voters.length, replicas: replicaNames(voters) });
  return learners.length === 0
    ? members
    : joined("phrases", [
        members,
        say(words.learners, { count: learners.length, replicas: replicaNames(learners) }),
      ]);
}

/** Describes how reads are served in the given mode. */
export function readsText(reads: ReadMode): string {
  return match(reads, READS);
}

const READS: Cases<ReadMode, string> = {
  log: () => words.reads_log,
  read_index: ({ followers }) => (followers ? words.reads_followers : words.reads_read_index),
  lease: ({ drift_ppm }) => say(words.reads_lease, { percent: drift_ppm / 10_000 }),
};

export function operationText(operation: Operation): string {
  return match(operation, OPERATIONS);
}

const OPERATIONS: Cases<Operation, string> = {
  put: ({ key, value }) => say(requests.put_in_full, { key: datum(key), value: datum(value) }),
  get: ({ key }) => say(requests.get, { key: datum(key) }),
  delete: ({ key }) => say(requests.delete, { key: datum(key) }),
  compare_and_set: ({ key, expected, value }) =>
    expected === undefined
      ? say(requests.compare_and_set_absent, { key: datum(key), value: datum(value) })
      : say(requests.compare_and_set_in_full, {
          key: datum(key),
          value: datum(value),
          expected: datum(expected),
        }),
};

/**
 * Returns a key or a value as every sentence and picture shows it. It is quoted if it is empty, begins or ends with
 * a space, or could pass for the signs of `x=–`. It can't change the direction of the text around it: bidirectional
 * control characters are shown as code points, and right-to-left text is isolated.
 * The core's `src/sim/view/datum.rs` has the same rules for the log's cells.
 */
export function datum(text: string): string {
  const quoted = /^–?$|^\s|\s$|=/.test(text) ? `“${text}”` : text;
  const plain = quoted
    // A browser would show a row of ordinary spaces as one.
    .replace(/ (?= )/g, "\u00a0")
    .replace(
      /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g,
      (turn) => `⟨U+${(turn.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}⟩`,
    );
  return /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff]/.test(plain) ? `\u2068${plain}\u2069` : plain;
}

/** Returns a key and its value, such as “x = 1”. */
export function assignmentText({ key, value }: PairView, sign = " = "): string {
  return datum(key) + sign + datum(value);
}

export function answerText(answer: Answer): string {
  return match(answer, ANSWERS);
}

const ANSWERS: Cases<Answer, string> = {
  written: () => requests.written_in_full,
  value: ({ value }) => (value === undefined ? requests.absent : datum(value)),
  deleted: ({ existed }) => (existed ? requests.deleted : requests.was_absent_in_full),
  swapped: () => requests.swapped_in_full,
  not_swapped: ({ found }) =>
    found === undefined
      ? requests.not_swapped_absent
      : say(requests.not_swapped_in_full, { found: datum(found) }),
  forgotten: () => requests.forgotten_in_full,
  expired: () => requests.session_expired_in_full,
  too_many_sessions: () => requests.too_many_sessions_in_full,
  store_full: () => requests.store_full_in_full,
  too_large: ({ bytes, bytes_max }) =>
    say(requests.too_large_in_full, { bytes: bytesText(bytes), bytes_max: count(bytes_max) }),
};

export function entryText(entry: EntryView): string {
  if (entry.command) {
    return operationText(entry.command.operation);
  }
  return entry.membership
    ? say(words.configuration, { membership: membershipText(entry.membership) })
    : words.no_op;
}

export { sentenceCase };

/** Returns the text with its first letter capitalised and a full stop at the end. */
export function sentence(text: string): string {
  return sentenceCase(
    /\p{Sentence_Terminal}$/u.test(text) ? text : say(language.full_stop, { sentence: text }),
  );
}

/** Returns a sentence as a label, in any language. */
export function withoutStop(text: string): string {
  return text.replace(/\p{Sentence_Terminal}$/u, "");
}

/** Joins names as "a", "a and b" or "a, b and c". */
export function listed(names: readonly string[]): string {
  return joined("and", names);
}

/** Describes a clock's rate, such as "50 % too fast". */
export function rateText(rate_ppm: number): string {
  const percent = Math.abs(rate_ppm - 1_000_000) / 10_000;
  if (percent === 0) {
    return words.rate_right;
  }
  return rate_ppm > 1_000_000
    ? say(words.rate_fast, { percent })
    : say(words.rate_slow, { percent });
}

/** Joins each key to its value, so that no line ends inside “x = 1”. */
export function keepPairs(text: string): string {
  return text.replaceAll(" = ", "\u00a0=\u00a0");
}

/** Puts a label, such as a name or a time, before a text. */
export function labelled(label: string, text: string): string {
  return say(words.labelled, { label, text });
}

/** Adds a remark in brackets, unless it is empty. */
export function remarked(text: string, remark: string): string {
  return remark ? say(words.remarked, { text, remark }) : text;
}
