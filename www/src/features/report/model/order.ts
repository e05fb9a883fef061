/** Places the judge's linearization of the operations on the time axis. */
import type { Span } from "../../../picture/canvas/time-scale.js";
import type { Run } from "../run.js";
import { countUntil } from "./sorted.js";

/**
 * The index of an operation in the run, and a moment at which the operation can have taken effect.
 */
export interface Point {
  readonly at: number;
  us: number;
}

export class Order {
  readonly #byKey: Map<string, Point[]>;
  /**
   * The points of all keys, sorted by time. Keys are independent of each other, so their orders can
   * be merged.
   */
  readonly #all: Point[];

  constructor({ operations, order = [], end_us }: Run) {
    const all = order.map((at) => ({ at, us: end_us }));
    this.#byKey = Map.groupBy(all, ({ at }) => operations[at]?.key ?? "");
    for (const points of this.#byKey.values()) {
      // Upper bound: an operation took effect before its own answer, and before the answer of any
      // later operation in its key's order. Only answers with the outcome `ok` count.
      let us = end_us;
      for (const point of points.toReversed()) {
        const { outcome, ended_us = us } = operations[point.at] ?? {};
        us = outcome === "ok" ? Math.min(us, ended_us) : us;
        point.us = us;
      }
      // Lower bound: an operation took effect after its call and after the preceding operation. Any
      // moment between the bounds would do, so take the middle.
      us = 0;
      for (const point of points) {
        us = (Math.max(us, operations[point.at]?.called_us ?? 0) + point.us) / 2;
        point.us = us;
      }
    }
    this.#all = all.sort((a, b) => a.us - b.us);
  }

  /**
   * Returns the points of a key, or of all keys, within a span, plus one on each side. Returns
   * `undefined` if the span has more than `most`.
   */
  around({ from_us, to_us }: Span, key: string | undefined, most: number): Point[] | undefined {
    const points = key === undefined ? this.#all : (this.#byKey.get(key) ?? []);
    const [from = 0, to = 0] = [from_us, to_us].map((us) => countUntil(points, us, (it) => it.us));
    return to - from > most ? undefined : points.slice(Math.max(0, from - 1), to + 1);
  }

  /**
   * Returns an operation's position in the order of its key, from 1, or 0 if it is not in the
   * order.
   */
  numberOf(at: number, key: string): number {
    return (this.#byKey.get(key) ?? []).findIndex((it) => it.at === at) + 1;
  }
}
