/**
 * Shows facts one after another, and decides how fast time runs meanwhile. Time does not pass the next event of
 * interest before the sentence has been read, so the picture shows what the sentence says.
 */
import type { Notice, Simulation, View } from "../../../pkg/raftarium.js";
import { readingMs } from "../../base/text/reading.js";
import { FLIGHT_MS, readingSpeedup, USUAL_LATENCY_US } from "../world/speed.js";
import {
  type Change,
  type Fact,
  flightIn,
  isOutdated,
  type MessageInFlight,
  type Reporter,
} from "./facts.js";
import { KINDS, type Motion } from "./kinds.js";
import type { MoveFact } from "./moves.js";
import { factText } from "./sentences.js";

/** The wall time for which the picture is still when a count changes. */
const COUNT_MS = 500;
/** A further vote also changes the voter's name. */
const VOTE_MS = 1200;
/** After a sentence has been read, its messages stay slow for at most this long, */
const SLOW_MS_MAX = 3000;
/** and the sentence stays for at most this long. */
const LINGER_MS = 6000;
/** A caption may cover a whole request, so its messages get this long in all. The last one must not delay the end. */
const CAPTION_SLOW_MS_MAX = 6000;

/**
 * Marks a sentence that has been read, and stays on screen until the next press. As a reading time it is
 * so short that the first frame without `holdsEnd` uses it up.
 */
const HELD_MS = Number.MIN_VALUE;

/** The four hops of a routine request take about three seconds. */
const ROUTINE_FLIGHT_MS = 600;

export class SentenceQueue {
  /** The fact that was shown last. */
  fact: Fact | undefined;
  /** The number of sentences that have been shown. A new count is no new sentence. */
  begun = 0;
  /** True if the sentence stays, with its picture, when its reading time is over. */
  holdsEnd = false;
  /** True if time stood still for the reader in the last frame, and will do so in the next. */
  isWaiting = false;
  #waiting: Fact[] = [];
  /** The reading time that the sentence still needs, at the usual speed. It goes on falling below zero. */
  #unreadMs = -Infinity;
  /** The wall time for which messages have been slow since the sentence was read. */
  #slowMs = 0;
  #followedMessages: readonly MessageInFlight[] = [];
  #stopsUs: readonly number[] = [];
  /** The virtual time that must not be reached before the sentence has been read. */
  #limitUs = 0;
  /** True if the sentence describes messages, and a disk may be holding them back. */
  #isWriting = false;
  /** The cluster as the reporters last saw it. */
  #view: View | undefined;
  /** True if the reporters have not seen the latest action yet. */
  #isBehind = true;

  /** `before` is the cluster before the action with which the narrator begins. */
  constructor(before?: View) {
    this.#view = before;
  }

  get isRead(): boolean {
    return this.#unreadMs <= 0 && this.#waiting.length === 0;
  }

  /** True if the shown sentence still needs reading time. */
  get isReading(): boolean {
    return this.#unreadMs > 0;
  }

  /** True if the sentence has been read, and only `holdsEnd` keeps it on screen. */
  get isHeldForStep(): boolean {
    return this.#unreadMs === HELD_MS;
  }

  get hasWaitingFacts(): boolean {
    return this.#waiting.length > 0;
  }

  get isUpToDate(): boolean {
    return !this.#isBehind;
  }

  /** True if there has been nothing to say for a while. A caption stays until the next one. */
  get isIdle(): boolean {
    return this.isRead && this.#unreadMs < -LINGER_MS && this.fact?.kind !== "caption";
  }

  /** True if the sentence has time left in which its messages may be slow. */
  get mayFollow(): boolean {
    const { fact } = this;
    return fact?.kind === "caption"
      ? this.#slowMs < (fact.isLast ? SLOW_MS_MAX : CAPTION_SLOW_MS_MAX)
      : this.#unreadMs > -SLOW_MS_MAX;
  }

  /** True if time is slow for a message, or for the disk write that precedes it. */
  get isSlow(): boolean {
    return this.mayFollow && (this.#followedMessages.length > 0 || this.#isWriting);
  }

  /** The messages that are stressed, and move slowly. */
  get followedMessages(): readonly MessageInFlight[] {
    return this.mayFollow ? this.#followedMessages : [];
  }

  get #motion(): Motion {
    return this.fact ? KINDS[this.fact.kind].motion : "still";
  }

  /** Takes the reporters' new facts, and moves on to the next sentence if it is due. */
  observe(
    world: Simulation,
    view: View,
    notices: readonly Notice[],
    reporters: readonly Reporter[],
  ): void {
    const before = this.#view ?? view;
    const hasMoved =
      view.events !== before.events ||
      this.#stopsUs.some((atUs) => atUs > before.now_us && atUs <= view.now_us);
    const isDue = this.#unreadMs <= 0 && this.#waiting.length > 0;
    if (hasMoved || isDue || this.#isBehind) {
      this.#view = view;
      this.#isBehind = false;
      this.#update({ world, before, view, notices, flight: flightIn(world) }, reporters);
    }
  }

  /** Shows a sentence that the reader has read before. */
  resume(fact: Fact): void {
    this.#begin(fact, 0);
  }

  /** Takes note of a frame in which nothing of interest has occurred. */
  pass(view: View): void {
    this.#view = view;
  }

  /** Drops the stale sentences, whether they wait or are shown. */
  drop(isStale: (fact: Fact) => boolean): void {
    this.#waiting = this.#waiting.filter((fact) => !isStale(fact));
    if (this.fact && isStale(this.fact)) {
      this.dismiss();
    }
  }

  /** Drops only the sentence that is shown. */
  dismiss(): void {
    this.#isBehind = true;
    this.fact = undefined;
    this.#unreadMs = -Infinity;
  }

  /** Counts the shown sentence as read. */
  endReading(): void {
    this.#unreadMs = Math.min(0, this.#unreadMs);
    this.isWaiting = false;
  }

  /** Drops the sentences that wait, and lets the next fact replace the shown one at once. Returns the dropped facts. */
  interrupt(): Fact[] {
    this.#isBehind = true;
    this.endReading();
    return this.#waiting.splice(0);
  }

  /**
   * Returns the virtual time to show `elapsedMs` after `us`. Time runs no faster than `speed`, unless it
   * hurries to a later moment.
   */
  after(us: number, elapsedMs: number, speed: number, hurriesToUs = 0): number {
    const spentMs = elapsedMs * readingSpeedup(speed);
    const unreadMs = this.#unreadMs;
    this.#unreadMs -= spentMs;
    if (this.holdsEnd && unreadMs > 0) {
      this.#unreadMs = Math.max(HELD_MS, this.#unreadMs);
    }
    const hasArrived = this.hasWaitingFacts || us >= this.#limitUs - 1;
    this.isWaiting = this.#unreadMs > HELD_MS && hasArrived && !this.#isBehind;
    if (this.hasWaitingFacts || this.#isBehind) {
      return us;
    }
    const pacedUs = this.#pacedUs(us, spentMs, unreadMs);
    this.#slowMs += unreadMs <= 0 && this.isSlow ? spentMs : 0;
    const untilUs = Math.max(Math.min(us + elapsedMs * 1000 * speed, pacedUs), hurriesToUs);
    // A frame ends at the next event of interest, so that none is missed, however slow the frames are.
    const stopsUs = [...this.#stopsUs, ...this.#followedMessages.map(endUs)].filter(
      (atUs) => atUs > us,
    );
    return Math.min(untilUs, ...stopsUs);
  }

  /** Returns the virtual time up to which the reader can follow the messages and the sentence. */
  #pacedUs(us: number, spentMs: number, unreadMs: number): number {
    const limitsUs: number[] = [];
    const flightMs = this.#motion === "quick_arrivals" ? ROUTINE_FLIGHT_MS : FLIGHT_MS;
    if (this.followedMessages.length > 0) {
      // One slow link must not hurry the others.
      const latencyUs = Math.min(
        ...this.followedMessages.map(({ view }) => view.arrive_us - view.sent_us),
      );
      limitsUs.push(us + (Math.max(1, latencyUs) * spentMs) / flightMs);
    } else if (unreadMs > -SLOW_MS_MAX && this.#isWriting) {
      limitsUs.push(us + (USUAL_LATENCY_US * spentMs) / flightMs);
    }
    if (unreadMs > 0 && this.#limitUs < Infinity) {
      limitsUs.push(us + Math.max(0, this.#limitUs - 1 - us) * Math.min(1, spentMs / unreadMs));
    }
    return Math.min(...limitsUs);
  }

  #update(change: Change, reporters: readonly Reporter[]): void {
    for (const fact of reporters.flatMap((reporter) => reporter.report(change))) {
      if (this.#waiting.length === 0 && !this.isIdle && isRecount(this.fact, fact)) {
        this.fact = fact;
        // A large cluster has too many replies to stop at each.
        const countMs = missing(fact) <= 2 ? COUNT_MS : 0;
        this.#unreadMs = Math.max(this.#unreadMs, fact.kind === "vote" ? VOTE_MS : countMs);
      } else {
        this.#waiting.push(fact);
      }
    }
    this.drop((fact) => fact !== this.fact && isOutdated(fact, change));
    const next = this.#unreadMs <= 0 ? this.#waiting.shift() : undefined;
    if (next) {
      this.#begin(next, readingMs(factText(next)));
    }
    const active = reporters.filter(({ isOver }) => !isOver);
    this.#followedMessages = active.flatMap(({ followedMessages }) => followedMessages);
    this.#stopsUs = active.flatMap(({ stopsUs }) => stopsUs);
    const isMoving = this.#motion !== "still" && this.#motion !== "any_message";
    this.#isWriting = isMoving && change.view.replicas.some(({ writing }) => writing);
    this.#limitUs = this.#limitOf(change);
  }

  #begin(fact: Fact, unreadMs: number): void {
    this.fact = fact;
    this.begun += 1;
    this.#unreadMs = unreadMs;
    this.#slowMs = 0;
  }

  #limitOf({ view, flight }: Change): number {
    const { fact } = this;
    const motion = this.#motion;
    if (motion === "arrivals" || motion === "quick_arrivals") {
      return Infinity;
    }
    let awaited = this.#followedMessages;
    if (motion === "any_message") {
      awaited = flight.filter(({ held }) => !held);
    } else if (motion === "still" || (awaited.length === 0 && !this.#isWriting)) {
      return 0;
    } else if (motion === "replies" && fact && "leader" in fact) {
      const replies = awaited.filter(({ to }) => to === fact.leader);
      awaited = replies.length > 0 ? replies : awaited;
    }
    const timesUs = [...awaited.map(endUs), ...this.#stopsUs.filter((atUs) => atUs > view.now_us)];
    return timesUs.length > 0 ? Math.min(...timesUs) : 0;
  }
}

/** True if a fact only changes the count in the sentence before it. */
export function isRecount(shown: Fact | MoveFact | undefined, next: Fact | MoveFact): boolean {
  if (shown?.kind === "vote" && next.kind === "vote") {
    return shown.candidate === next.candidate && shown.term === next.term;
  }
  return (
    (next.kind === "replies" || next.kind === "confirmations") &&
    shown?.kind === next.kind &&
    shown.leader === next.leader
  );
}

/** Returns the number of replies that are still needed. */
function missing(fact: Fact): number {
  const tallies = "tallies" in fact ? fact.tallies : [];
  return Math.max(0, ...tallies.map(({ count, needed }) => needed - count));
}

function endUs({ view }: MessageInFlight): number {
  return view.lost_us ?? view.arrive_us;
}
