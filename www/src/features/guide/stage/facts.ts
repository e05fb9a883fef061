/**
 * Chooses the facts that are written as notes on a lesson's stage: client sessions, slow links,
 * slow disks and regions.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { EntryView, MessageDetail, ReplicaView, View } from "../../../../pkg/raftarium.js";
import { duration, replicaName } from "../../../base/text/names.js";
import { joined, say } from "../../../base/text/say.js";
import { PERSON } from "../../../base/wasm/person.js";
import { hasBug } from "../../../base/wasm/rules.js";
import { timeOn } from "../../../model/describe/regions.js";
import {
  type Latencies,
  latenciesAfter,
  SLOW_US,
  timesOf,
} from "../../../model/world/latencies.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { LINKED_MAX } from "../../../picture/paint/layout.js";
import { pairsOf } from "../../../picture/paint/world/links.js";
import { endOf, type Facts, type NumberedCell, type Remark } from "../../../picture/scene/scene.js";
import { type GuideState, TOPICS, type Topic } from "../guide-state.js";

export interface MessageNotes {
  /** True if client requests are labelled with their sequence numbers. */
  readonly numbersRequests: boolean;
  /** True if the message is held, or takes much longer than the maximum latency of its link. */
  isDelayed(message: MessageDetail): boolean;
}

export function factsOf(
  guide: GuideState,
  run: RunningWorld,
  view: View,
): { facts: Facts; notes: MessageNotes } {
  const { details, scenario } = run;
  const latencies = latenciesAfter(scenario, run.actionsUntil(view.now_us));
  const topics = guide.topics ?? topicsOf(guide, run);
  const hasSessions = topics.includes("sessions");
  const replicas = view.replicas.length > LINKED_MAX ? [] : view.replicas;
  const running = replicas.filter(({ status }) => status !== "crashed");
  const remarks: Remark[] = [];
  const cells: NumberedCell[] = [];
  const step = guide.lesson.steps[guide.at];
  if (step?.ruling) {
    remarks.push({ end: step.ruling.incoming.to, lines: [words.card_you] });
  }
  for (const replica of running) {
    const { disk, sessions, entries } = details.replica(view, replica.id);
    if (disk.write_us_max >= SLOW_US && step?.layout !== "disk") {
      const time = duration(disk.write_us_max);
      remarks.push({ end: replica.id, lines: [words.slow_disk, time] });
    }
    const session = hasSessions ? sessions.find(({ client }) => client === PERSON) : undefined;
    const expiryUs = scenario.store.session_expiry_us;
    // Only an applied entry ends a session, never the replica's own clock (thesis §6.3).
    const hadSession = entries.some(
      ({ index, command }) => command?.client === PERSON && index <= replica.last_applied,
    );
    if (session || (hasSessions && hadSession && expiryUs > 0)) {
      remarks.push({ end: replica.id, ...sessionWords(session?.sequence, expiryUs) });
    }
    if (hasSessions) {
      // An entry does not name its session, so duplicates can be identified only in the first
      // session. They are marked as skipped only if no rule has been broken on purpose.
      const isCorrect = !hasBug(view) && view.mended_flaws.length === 0;
      cells.push(...numberedCells(replica, entries, isCorrect && session?.number === 1));
    }
  }
  const once = topics.includes("sends_once") ? [words.sends_once] : [];
  const { far, near } = distances(latencies, replicas);
  if (once.length + far.length > 0) {
    const brief = [...once, ...far];
    remarks.unshift({ end: -PERSON, lines: far.length > 0 ? [...brief, ...near] : brief, brief });
  }
  const notes: MessageNotes = {
    numbersRequests: hasSessions,
    isDelayed: ({ view: { from, to, sent_us, arrive_us, held_us } }) => {
      const latency = latencies(endOf(from), endOf(to));
      const limitUs = latency ? timesOf(latency).mostUs + SLOW_US : Number.POSITIVE_INFINITY;
      return held_us !== undefined || arrive_us - sent_us > limitUs;
    },
  };
  return { facts: { remarks, slowLinks: slowLinks(latencies, replicas.length), cells }, notes };
}

/**
 * Chooses the topics of a standalone lesson. Our ten lessons list theirs. An author's saved file has no field for
 * them and must keep its notes, so only there the text decides.
 */
function topicsOf({ isOwn, lesson, at }: GuideState, { scenario }: RunningWorld) {
  const isTopic: Record<Topic, boolean | undefined> = {
    sessions: isOwn
      ? lesson.steps.some(({ say }) => /session/i.test(say))
      : scenario.store.session_expiry_us > 0,
    sends_once:
      isOwn && scenario.clients.attempts_max === 1 && lesson.steps[at]?.say.includes("only once"),
  };
  return TOPICS.filter((topic) => isTopic[topic]);
}

/** Describes a session by its last request. An expired session has none. */
function sessionWords(sequence: number | undefined, expiryUs: number): Omit<Remark, "end"> {
  const limit = { time: `${Number((expiryUs / 1e6).toFixed(2))}` };
  if (sequence === undefined) {
    return {
      lines: [words.session_timed_out, say(words.session_idle, limit)],
      brief: [words.session_short, words.session_expired],
      isAlarm: true,
    };
  }
  const kept = expiryUs > 0 ? [say(words.session_kept, limit)] : [];
  return {
    lines: [words.session, say(words.session_last, { sequence }), ...kept],
    brief: [words.session_short, say(words.request_number, { sequence }), ...kept],
  };
}

function numberedCells(
  { id: replica, last_applied: applied }: ReplicaView,
  entries: readonly EntryView[],
  skipsRepeats: boolean,
): NumberedCell[] {
  const cells: NumberedCell[] = [];
  let highest = 0;
  for (const { index, command } of entries) {
    if (command?.client === PERSON) {
      const { sequence } = command;
      const isSkipped = skipsRepeats && index <= applied && sequence <= highest;
      cells.push({ replica, index, sequence, isSkipped });
      highest = Math.max(highest, sequence);
    }
  }
  return cells;
}

/** Returns a label for each slow link. It names the direction if the two directions differ. */
function slowLinks(latencies: Latencies, count: number): Facts["slowLinks"] {
  return pairsOf(count).flatMap((pair) => {
    const ways = [pair, { from: pair.to, to: pair.from }].map((way) => ({
      ...way,
      ...timeOn(latencies, way.from, way.to),
    }));
    const slow = ways.filter(({ isSlow }) => isSlow);
    return ways[0]?.text === ways[1]?.text
      ? slow.slice(0, 1)
      : slow.map(({ from, to, text: time }) => ({
          from,
          to,
          text: say(words.time_to, { time, replicas: replicaName(to) }),
        }));
  });
}

/**
 * Returns two lists of text lines that state the latency from the user's client to the replicas.
 * `far` covers the slow links, and `near` covers the rest.
 */
function distances(latencies: Latencies, replicas: readonly ReplicaView[]) {
  const ways = replicas.map(({ id }) => ({ id, ...timeOn(latencies, -PERSON, id) }));
  const linesOf = (areSlow: boolean) => {
    const times = new Set(ways.filter(({ isSlow }) => isSlow === areSlow).map(({ text }) => text));
    return [...times].map((time) => {
      const names = ways.filter(({ text }) => text === time).map(({ id }) => replicaName(id));
      return say(words.time_to, { time, replicas: joined("items", names) });
    });
  };
  return { far: linesOf(true), near: linesOf(false) };
}
