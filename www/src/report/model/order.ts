/** The judge's order of the operations, spread over time. */
import type { Span } from "../../core/time/scale.js";
import type { Run } from "../run.js";
import { countUntil, grouped } from "./sorted.js";

/** An operation, by its place in the run, and a moment at which it can have taken effect. */
export interface Point {
  readonly at: number;
  us: number;
}

export class Order {
  readonly #byKey: Map<string, Point[]>;
  /** Keys are independent of each other, so their orders merge into one by time. */
  readonly #all: Point[];

  constructor({ operations, order = [], end_us }: Run) {
    const all = order.map((at) => ({ at, us: end_us }));
    this.#byKey = grouped(all, ({ at }) => operations[at]?.key ?? "");
    for (const points of this.#byKey.values()) {
      // An operation took effect before its own answer, and before that of any operation after it …
      let us = end_us;
      for (const point of points.toReversed()) {
        const { outcome, ended_us = us } = operations[point.at] ?? {};
        us = outcome === "ok" ? Math.min(us, ended_us) : us;
        point.us = us;
      }
      // … and after its call and the operation before it. Any moment between would do: take the middle.
      us = 0;
      for (const point of points) {
        us = (Math.max(us, operations[point.at]?.called_us ?? 0) + point.us) / 2;
        point.us = us;
      }
    }
    this.#all = all.sort((a, b) => a.us - b.us);
  }

  /** The points of a key, or of all keys, within a span and next to it; unless they are more than `most`. */
  around({ from_us, to_us }: Span, key: string | undefined, most: number): Point[] | undefined {
    const points = key === undefined ? this.#all : (this.#byKey.get(key) ?? []);
    const [from = 0, to = 0] = [from_us, to_us].map((us) => countUntil(points, us, (it) => it.us));
    return to - from > most ? undefined : points.slice(Math.max(0, from - 1), to + 1);
  }

  /** The number of an operation in the order of its key, from 1; 0 if it has none. */
  numberOf(at: number, key: string): number {
    return (this.#byKey.get(key) ?? []).findIndex((it) => it.at === at) + 1;
  }
}
