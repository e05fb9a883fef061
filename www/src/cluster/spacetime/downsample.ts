/**
 * Chooses the events to draw when many fall into little space: the most important ones, and every
 * n-th of the rest. They are found without visiting every event, so a span with a hundred thousand
 * messages is drawn as quickly as a span with a few thousand.
 */
import { HappeningField, HappeningKind, type MessageKind } from "../../../pkg/raftarium.js";
import { countBefore, sampleStep } from "../../model/world/sorted.js";
import type { Trace } from "../../model/world/trace.js";

/**
 * The number of events in a tile (a narrow, cached strip of the diagram) above which only a sample
 * is drawn. That is four events per pixel.
 */
const DRAWN_MAX = 256;
/**
 * The approximate maximum number of important events, such as votes and crashes, that are drawn in
 * one tile of the diagram.
 */
const IMPORTANT_MAX = 128;
/**
 * The approximate maximum number of events after a tile that are examined to find the arrivals of
 * messages that cross the tile.
 */
const LATER_MAX = 2048;

/** The kinds of event that count as important, and so are preferred when only a sample is drawn. */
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
/**
 * The kinds of message whose arrival counts as important, and so is preferred when only a sample is
 * drawn.
 */
const IMPORTANT_MESSAGES: ReadonlySet<MessageKind> = new Set([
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
  /** The rows of the important events, among the rows scanned so far. */
  readonly #important: number[] = [];
  #seen = 0;

  constructor(trace: Trace, kinds: readonly MessageKind[]) {
    this.#trace = trace;
    this.#kinds = kinds;
  }

  /**
   * Returns the rows that should be drawn, in order, from `first` up to but excluding `last`. If
   * there are too many, returns the rows that `importantRows` chooses as important and an even sample of
   * the rest.
   */
  drawn(first: number, last: number): readonly number[] {
    return this.#some(first, last, sampleStep(last - first, DRAWN_MAX));
  }

  /**
   * Returns a sample of the rows from `last` to `end`, where messages sent between `first` and
   * `last` may arrive.
   */
  later(first: number, last: number, end: number): readonly number[] {
    const every = sampleStep(last - first, DRAWN_MAX);
    return this.#some(last, end, Math.max(every, sampleStep(end - last, LATER_MAX)));
  }

  #some(first: number, last: number, every: number): readonly number[] {
    const rows = new Set(every === 1 ? [] : this.importantRows(first, last));
    for (let row = Math.ceil(first / every) * every; row < last; row += every) {
      rows.add(row);
    }
    return [...rows].sort((a, b) => a - b);
  }

  /**
   * Returns the rows of the important events from `first` up to `last`, such as votes and crashes.
   * Returns a sample if there are more than `IMPORTANT_MAX`.
   */
  importantRows(first: number, last: number): readonly number[] {
    this.#look();
    const [from, to] = [this.#placeOf(first), this.#placeOf(last)];
    const every = sampleStep(to - from, IMPORTANT_MAX);
    return this.#important.slice(from, to).filter((_, at) => (from + at) % every === 0);
  }

  /**
   * Scans the rows that were added to the trace since the last call, and records the important
   * ones.
   */
  #look(): void {
    const trace = this.#trace;
    for (; this.#seen < trace.count; this.#seen += 1) {
      const kind = trace.kind(this.#seen);
      const message =
        kind === HappeningKind.Received
          ? this.#kinds[trace.at(this.#seen, HappeningField.MessageKind)]
          : undefined;
      if (RARE.has(kind) || (message !== undefined && IMPORTANT_MESSAGES.has(message))) {
        this.#important.push(this.#seen);
      }
    }
  }

  /**
   * Returns the index of the first important event at or after `row` in the list of important
   * events.
   */
  #placeOf(row: number): number {
    return countBefore(this.#important.length, (at) => (this.#important[at] as number) < row);
  }
}
