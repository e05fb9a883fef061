/**
 * Lamport's “happened before” relation: the events that can have caused the selection, and those
 * that it can have caused.
 */
import type { Message } from "../run.js";
import { arrival, type Lanes } from "./lanes.js";
import { endsOf, type Picked, type Point } from "./things.js";

export class Causes {
  /**
   * For each lane, the last moment in the selection's causal past, or minus infinity if there is
   * none.
   */
  readonly past: Float64Array;
  /**
   * For each lane, the first moment in the selection's causal future, or infinity if there is none.
   */
  readonly future: Float64Array;

  /**
   * Computes the causal past and future of a selection. Returns `undefined` if the run has no
   * messages, or if the selection is a fault or belongs to no replica or client.
   */
  static of(lanes: Lanes, picked: Picked): Causes | undefined {
    const [begin, end] = endsOf(lanes, picked, picked.us);
    if (
      !begin ||
      begin.lane === lanes.unownedLane ||
      picked.kind === "fault" ||
      lanes.run.messages.length === 0
    ) {
      return undefined;
    }
    // For an operation, trace the causes of its answer. A lost message has no future.
    return picked.kind === "message"
      ? new Causes(lanes, begin, end)
      : new Causes(lanes, end ?? begin, end ?? begin);
  }

  private constructor(lanes: Lanes, before: Point, after: Point | undefined) {
    this.past = reach(lanes, before, (lane, nth) => {
      const it = lanes.of(lane).received[nth];
      return it && { us: arrival(it), from: { lane: it.from, us: it.sent_us } };
    });
    // Compute the future as the past of the run with time reversed.
    this.future = reach(lanes, after && { ...after, us: -after.us }, (lane, nth) => {
      const it = lanes.of(lane).sent.at(-1 - nth);
      return it && { us: -it.sent_us, from: { lane: it.to, us: -arrival(it) } };
    }).map((us) => -us);
  }

  sideOf(message: Message): "past" | "future" | undefined {
    if (arrival(message) <= (this.past[message.to] ?? 0)) {
      return "past";
    }
    return message.sent_us >= (this.future[message.from] ?? 0) ? "future" : undefined;
  }
}

/**
 * Returns, for each lane, the latest moment from which a chain of messages leads to `start`. Each
 * message is visited once.
 */
function reach(
  lanes: Lanes,
  start: Point | undefined,
  wayTo: (lane: number, nth: number) => { us: number; from: Point } | undefined,
): Float64Array {
  const latest = new Float64Array(lanes.all.length).fill(Number.NEGATIVE_INFINITY);
  const gone = new Uint32Array(lanes.all.length);
  const open: Point[] = [];
  for (let point = start; point; point = open.pop()) {
    const { lane, us } = point;
    latest[lane] = Math.max(us, latest[lane] ?? us);
    let nth = gone[lane] ?? 0;
    for (let way = wayTo(lane, nth); way && way.us <= us; way = wayTo(lane, nth)) {
      open.push(way.from);
      nth += 1;
    }
    gone[lane] = nth;
  }
  return latest;
}
