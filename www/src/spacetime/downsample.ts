/**
 * Of very many happenings in little room only some are drawn: those that matter most, and every
 * n-th of the rest. They are found without a look at all of them, so that a stretch with a
 * hundred thousand messages is drawn as quickly as one with some thousand.
 */
import { HappeningField, HappeningKind, type MessageKind } from "../../pkg/raftarium.js";
import { countBefore, sampleStep } from "../core/time/sorted.js";
import type { Trace } from "../core/time/trace.js";

/** Of a tile with more happenings than this some are left out: that is four for each pixel. */
const DRAWN_MAX = 256;
/** At most about this many of those that matter most. */
const TELLING_MAX = 128;
/** Of what comes after a tile so much is looked at for messages that were sent in it or before. */
const LATER_MAX = 2048;

/** Marks that are drawn in a crowd too. */
const RARE: ReadonlySet<HappeningKind> = new Set([
  HappeningKind.Lost,
  HappeningKind.Crashed,
  HappeningKind.Started,
  HappeningKind.Became,
  HappeningKind.Truncated,
  HappeningKind.Done,
  HappeningKind.Noted,
  HappeningKind.Restored,
  HappeningKind.SnapshotTaken,
  HappeningKind.GaveUp,
]);
/** Messages that are. */
const TELLING: ReadonlySet<MessageKind> = new Set([
  "request_vote",
  "vote_granted",
  "vote_denied",
  "request_pre_vote",
  "pre_vote_granted",
  "pre_vote_denied",
  "append_rejected",
  "timeout_now",
]);

export class Downsampler {
  readonly #trace: Trace;
  readonly #kinds: readonly MessageKind[];
  /** The rows that matter most, as far as it has looked. */
  readonly #telling: number[] = [];
  #seen = 0;

  constructor(trace: Trace, kinds: readonly MessageKind[]) {
    this.#trace = trace;
    this.#kinds = kinds;
  }

  /** The rows between two that are to be drawn, in order. */
  drawn(first: number, last: number): readonly number[] {
    return this.#some(first, last, sampleStep(last - first, DRAWN_MAX));
  }

  /** The rows after those that may end what began there. */
  later(first: number, last: number, end: number): readonly number[] {
    const every = sampleStep(last - first, DRAWN_MAX);
    return this.#some(last, end, Math.max(every, sampleStep(end - last, LATER_MAX)));
  }

  #some(first: number, last: number, every: number): readonly number[] {
    const rows = new Set(every === 1 ? [] : this.telling(first, last));
    for (let row = Math.ceil(first / every) * every; row < last; row += every) {
      rows.add(row);
    }
    return [...rows].sort((a, b) => a - b);
  }

  /** The rows between two that matter most. */
  telling(first: number, last: number): readonly number[] {
    this.#look();
    const [from, to] = [this.#placeOf(first), this.#placeOf(last)];
    const every = sampleStep(to - from, TELLING_MAX);
    return this.#telling.slice(from, to).filter((_, at) => (from + at) % every === 0);
  }

  /** Goes through what has come since the last look. */
  #look(): void {
    const trace = this.#trace;
    for (; this.#seen < trace.count; this.#seen += 1) {
      const kind = trace.kind(this.#seen);
      const message =
        kind === HappeningKind.Received
          ? this.#kinds[trace.at(this.#seen, HappeningField.MessageKind)]
          : undefined;
      if (RARE.has(kind) || (message !== undefined && TELLING.has(message))) {
        this.#telling.push(this.#seen);
      }
    }
  }

  /** The place of the first row that matters from a row on. */
  #placeOf(row: number): number {
    return countBefore(this.#telling.length, (at) => (this.#telling[at] as number) < row);
  }
}
