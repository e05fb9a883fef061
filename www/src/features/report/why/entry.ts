/** Explains why an entry is committed, or is not (§5.3, §5.4.2). */
import words from "../../../../../src/text/en/reasons.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import { roleText } from "../model/descriptions.js";
import type { Lanes } from "../model/lanes.js";
import { impliedAt, logAt } from "../model/log.js";
import type { Entry } from "../run.js";
import { type Answer, hindrances } from "./answer.js";

export function whyEntry(lanes: Lanes, node: number, index: number, us: number): Answer {
  const name = lanes.name(node);
  const log = logAt(lanes, node, us);
  const entry = log?.at(index);
  const commit = lanes.stateAt(node, us)?.commit;
  const open = say(words.is_committed, { index, name });
  if (lanes.run.implied_logs) {
    return { question: open, reasons: implied(lanes, node, index, us) };
  }
  if (!log || index > log.last) {
    return {
      question: open,
      reasons: [log ? say(words.log_ends, { index: log.last }) : words.log_untold],
    };
  }
  const commitText =
    commit === undefined ? words.commit_untold : say(words.commit_is, { name, commit });
  if (!entry?.term) {
    return {
      question: open,
      reasons: [commitText, entry ? words.entry_term_untold : words.in_snapshot],
    };
  }
  const { term, command } = entry;
  const what = command ? say(words.entry_holds, { term, command }) : say(words.entry_of, { term });
  const copies = copiesOf(lanes, index, entry, us);
  if (commit === undefined) {
    return {
      question: open,
      reasons: [what, commitText, ...stored(lanes, copies), words.commit_rule],
    };
  }
  const rival = copies.differ.find((other) => (lanes.stateAt(other, us)?.commit ?? 0) >= index);
  const other = lanes.name(rival);
  if (commit >= index) {
    const clash = rival === undefined ? [] : [say(words.both_committed, { other })];
    return {
      question: say(words.why_committed, { index, name }),
      reasons: [what, commitText, ...committed(lanes, index, entry), ...clash],
    };
  }
  const reasons =
    rival === undefined
      ? waiting(lanes, node, index, entry, copies, us)
      : [say(words.other_committed, { other })];
  return {
    question: say(words.why_not_committed, { index, name }),
    reasons: [what, commitText, ...reasons],
  };
}

/** Describes an entry of a log that the RPCs imply. Its peer's commit index is unknown. */
function implied(lanes: Lanes, node: number, index: number, us: number): string[] {
  const { log, applied } = impliedAt(lanes, node, us);
  if (index > log.last) {
    return [say(words.log_ends, { index: log.last }), words.log_implied];
  }
  const term = log.at(index)?.term;
  return [
    term ? say(words.entry_of, { term }) : words.entry_term_untold,
    say(index <= applied ? words.applied : words.not_applied, { name: lanes.name(node) }),
    words.log_implied,
  ];
}

/**
 * The replicas, grouped by whether they have an entry, have a different one at its index, lack it,
 * or have an unknown state.
 */
type Copies = Record<"have" | "differ" | "lack" | "unknown", number[]>;

function copiesOf(lanes: Lanes, index: number, { term, command }: Entry, us: number): Copies {
  const copies: Copies = { have: [], differ: [], lack: [], unknown: [] };
  for (const node of lanes.nodes) {
    const log = logAt(lanes, node, us);
    const own = log?.at(index);
    if (own?.term) {
      const isSame = own.term === term && (!own.command || !command || own.command === command);
      copies[isSame ? "have" : "differ"].push(node);
    } else {
      copies[log && index > log.last ? "lack" : "unknown"].push(node);
    }
  }
  return copies;
}

function isMinority(lanes: Lanes, { have, unknown }: Copies): boolean {
  return have.length + unknown.length < lanes.majority;
}

function stored(lanes: Lanes, { have, unknown }: Copies): string[] {
  return [
    say(words.stored_by, {
      names: lanes.names(have),
      copies: have.length,
      all: lanes.nodes.length,
      needed: lanes.majority,
    }),
    ...(unknown.length > 0 ? [say(words.copies_untold, { names: lanes.names(unknown) })] : []),
  ];
}

/**
 * Describes which replica first reported `index` as committed, which replicas had the entry at that
 * time, and whether Raft's rules allowed the commit.
 */
function committed(lanes: Lanes, index: number, entry: Entry): string[] {
  const first = lanes.reported.find(({ commit = 0 }) => commit >= index);
  if (!first) {
    return [];
  }
  const [other, time] = [lanes.name(first.node), lanes.time(first.at_us)];
  const copies = copiesOf(lanes, index, entry, first.at_us);
  if (copies.differ.includes(first.node)) {
    return [say(words.other_first, { other, time })];
  }
  const reasons = [
    say(words.first_committed, { other, role: roleText(first), time }),
    ...stored(lanes, copies),
  ];
  const last = first.commit ?? 0;
  const newest = logAt(lanes, first.node, first.at_us)?.at(last);
  if (isMinority(lanes, copies)) {
    reasons.push(words.too_early);
  } else if (first.role !== "leader" || !newest?.term || entry.term >= first.term) {
    reasons.push(words.commit_rule);
  } else if (newest.term === first.term) {
    const own = copiesOf(lanes, last, newest, first.at_us);
    reasons.push(say(words.along_with, { index: last }));
    reasons.push(...(isMinority(lanes, own) ? [...stored(lanes, own), words.too_early] : []));
  } else {
    // An entry that all replicas have stored is safe, whatever its term (§5.4.2).
    reasons.push(copies.have.length === lanes.nodes.length ? words.commit_rule : words.counted_old);
  }
  return reasons;
}

function waiting(
  lanes: Lanes,
  node: number,
  index: number,
  entry: Entry,
  copies: Copies,
  us: number,
): string[] {
  // A replica forgets its commit index in a restart, but a committed entry stays committed.
  const first = lanes.reported.find(({ commit = 0, at_us }) => commit >= index && at_us <= us);
  if (first && copiesOf(lanes, index, entry, first.at_us).have.includes(first.node)) {
    return [
      say(words.known_elsewhere, { other: lanes.name(first.node), time: lanes.time(first.at_us) }),
      lanes.bandAt(node, us)?.role === "leader" ? words.commit_rule : words.follower_learns,
      ...hindrances(lanes, [node], us),
    ];
  }
  return [
    ...stored(lanes, copies),
    obstacle(lanes, entry, copies, us),
    ...hindrances(lanes, lanes.nodes, us),
  ];
}

function obstacle(lanes: Lanes, entry: Entry, copies: Copies, us: number): string {
  const [leader] = lanes.nodes
    .flatMap((node) => lanes.bandAt(node, us) ?? [])
    .filter(({ role, guessed }) => role === "leader" && !guessed)
    .sort((a, b) => b.term - a.term);
  if (!leader || leader.term < entry.term) {
    return words.no_leader;
  }
  const [other, term] = [lanes.name(leader.node), leader.term];
  if ([...copies.lack, ...copies.differ].includes(leader.node)) {
    return say(words.leader_lacks, { other, term });
  }
  if (entry.term < term) {
    return say(words.older_term, { other, term });
  }
  return copies.have.length < lanes.majority
    ? words.commit_rule
    : say(words.leader_must_hear, { other });
}
