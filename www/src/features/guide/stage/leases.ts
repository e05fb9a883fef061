/**
 * Measures the first leader's lease and its followers' promises in real time (thesis §6.4.1).
 *
 * A replica counts both in its own ticks, and forgets them once they have run out. The picture needs
 * them most after that, so a copy of the run is replayed event by event.
 */
import {
  Due,
  type MessageDetail,
  type Recording,
  type Simulation,
  type View,
} from "../../../../pkg/raftarium.js";
import { outcomeText } from "../../../base/text/message-words.js";
import { majorityOf } from "../../../base/wasm/membership.js";
import { inCopy } from "../../../model/world/copies.js";
import { endOf, type Leases, type TimeBar } from "../../../picture/scene/scene.js";

const NOTICES = 200;

export interface LeaseHistory {
  readonly count: number;
  /** Each state of the lease, from the time `knownUs` on. */
  readonly leases: (TimeBar & { term: number; knownUs: number; trueEndUs: number })[];
  readonly promises: { replica: number; fromUs: number; toUs: number; ticksLeft: number }[];
  readonly successors: { replica: number; fromUs: number; toUs: number; term: number }[];
  readonly replies: Leases["replies"][number][];
}

/** Replays a run. A promise that has not ended by `untilUs` ends at infinity. */
export function leaseHistory(recording: Recording, untilUs: number): LeaseHistory {
  return inCopy(recording, recording.seed, (world) => {
    const history: LeaseHistory = {
      count: world.view().replicas.length,
      leases: [],
      promises: [],
      successors: [],
      replies: [],
    };
    const heard = new Map<number, MessageDetail>();
    for (let due = world.nextDue(untilUs); due !== Due.None; due = world.nextDue(untilUs)) {
      const subject = world.dueSubject() ?? 0;
      const message = due === Due.Delivery ? world.message(subject) : undefined;
      world.proceed();
      if (due === Due.Tick) {
        countTick(history, subject, world.nowUs);
        continue;
      }
      const view = world.view();
      if (message) {
        noteMessage(history, world, view, message, heard);
      }
      // The bar begins with the heartbeat whose reply has just renewed the lease. The leader itself counts from
      // the start of that heartbeat's round, which may be earlier, and widens the margin.
      noteLeaders(history, view, message && heard.get(endOf(message.view.from))?.view.sent_us);
    }
    return history;
  });
}

/** Returns the bars at a moment of the history, or `undefined` before the first lease. */
export function leasesAt(history: LeaseHistory, nowUs: number): Leases | undefined {
  const lease = history.leases.findLast(({ knownUs }) => knownUs <= nowUs);
  if (!lease) {
    return undefined;
  }
  const given = history.promises.filter(({ fromUs }) => fromUs <= nowUs);
  const promises = [...new Map(given.map((promise) => [promise.replica, promise])).values()];
  // Another leader needs a majority of replicas that are free to vote. One that never promised is free.
  const ends = promises.map(({ toUs }) => toUs).sort((a, b) => b - a);
  return {
    nowUs,
    lease,
    term: lease.term,
    trueEndUs: lease.trueEndUs,
    promises,
    freeUs: ends[history.count - 1 - majorityOf(history.count)] ?? Number.POSITIVE_INFINITY,
    successors: history.successors
      .filter(({ fromUs }) => fromUs <= nowUs)
      .map((bar) => ({ ...bar, toUs: bar.toUs <= nowUs ? bar.toUs : Number.POSITIVE_INFINITY })),
    replies: history.replies.filter(({ atUs }) => atUs >= lease.fromUs && atUs <= nowUs),
  };
}

function countTick({ promises }: LeaseHistory, replica: number, nowUs: number): void {
  for (const promise of promises.filter((each) => each.replica === replica && each.ticksLeft > 0)) {
    promise.ticksLeft -= 1;
    promise.toUs = promise.ticksLeft === 0 ? nowUs : promise.toUs;
  }
}

function noteMessage(
  history: LeaseHistory,
  world: Simulation,
  view: View,
  message: MessageDetail,
  heard: Map<number, MessageDetail>,
): void {
  const { kind, sent_us: sentUs } = message.view;
  const [from, to] = [endOf(message.view.from), endOf(message.view.to)];
  const holder = history.leases[0]?.replica ?? from;
  if (
    (kind === "heartbeat" || kind === "append_entries") &&
    from === holder &&
    view.replicas[to - 1]?.leader === holder
  ) {
    heard.set(to, message);
    history.promises.push({
      replica: to,
      fromUs: view.now_us,
      toUs: Number.POSITIVE_INFINITY,
      ticksLeft: view.timing.election_timeout_ticks_min ?? 0,
    });
  } else if (kind === "client_answer") {
    const notices = world.journal(NOTICES);
    const isStale = notices.some(({ at_us, what }) => at_us === sentUs && "stale_read" in what);
    for (const { at_us, what } of notices) {
      if (at_us === view.now_us && "answered" in what) {
        const { operation, answer } = what.answered;
        const kind = isStale ? "stale" : "get" in operation ? "read" : "write";
        history.replies.push({
          replica: from,
          atUs: sentUs,
          kind,
          outcome: outcomeText(operation, answer).text,
        });
      }
    }
  }
}

function noteLeaders(
  { leases, successors }: LeaseHistory,
  { replicas, now_us: nowUs }: View,
  renewedUs: number | undefined,
): void {
  const last = leases.at(-1);
  for (const {
    id,
    role,
    term,
    lease_until_us: toUs,
    clock_rate_ppm: ppm,
    stalled_until_us: stalledUs,
  } of replicas) {
    if (last && id !== last.replica) {
      const bar = successors.find((each) => each.replica === id && each.toUs > nowUs);
      if (bar && role !== "leader") {
        bar.toUs = nowUs;
      } else if (!bar && role === "leader") {
        successors.push({ replica: id, term, fromUs: nowUs, toUs: Number.POSITIVE_INFINITY });
      }
    } else if (toUs !== undefined && toUs !== last?.toUs && renewedUs !== undefined) {
      const lengthUs =
        last && stalledUs ? last.trueEndUs - last.fromUs : ((toUs - renewedUs) * ppm) / 1e6;
      leases.push({
        replica: id,
        term,
        knownUs: nowUs,
        fromUs: renewedUs,
        toUs,
        trueEndUs: renewedUs + lengthUs,
      });
    } else if (last && last.toUs > nowUs && toUs !== last.toUs) {
      // The holder's clock has changed, or it has given the lease up.
      leases.push({ ...last, knownUs: nowUs, toUs: toUs ?? nowUs });
    }
  }
}
