/**
 * The timeline's scale. Steps are microseconds apart in an election and seconds apart before it, so
 * each step gets its own room, and a wait gets room by the logarithm of its length.
 */
import { countUntil } from "../../../report/model/sorted.js";
import type { Recording } from "./recording.js";

const STEP_WIDTH = 4;
/** A new role or term gets more room, for its band. */
const BAND_WIDTH = 22;
/** A wait gets this width for each doubling beyond `SHORT_US`. */
const WAIT_WIDTH = 4;
const SHORT_US = 3000;

interface Point {
  readonly us: number;
  /** The distance from the start of the run, in pixels. */
  readonly x: number;
}

export class StepScale {
  readonly recording: Recording;
  readonly #points: Point[] = [{ us: 0, x: 0 }];

  constructor(recording: Recording) {
    this.recording = recording;
    const bands = recording.lanes.all.flatMap(({ bands }) => bands).filter(({ term }) => term > 0);
    const starts = new Set(bands.map(({ from_us }) => from_us));
    let [lastUs, x] = [0, 0];
    for (const us of new Set([...recording.steps.map(({ us }) => us), recording.endUs])) {
      x +=
        (starts.has(lastUs) ? BAND_WIDTH : STEP_WIDTH) +
        WAIT_WIDTH * Math.log2(1 + (us - lastUs) / SHORT_US);
      lastUs = us;
      this.#points.push({ us, x });
    }
  }

  x(us: number): number {
    return this.#convert(us, "us", "x");
  }

  us(x: number): number {
    return this.#convert(x, "x", "us");
  }

  #convert(value: number, from: keyof Point, to: keyof Point): number {
    const place = countUntil(this.#points, value, (point) => point[from]);
    const [before, after] = [this.#points[place - 1], this.#points[place]];
    if (!before || !after) {
      return before?.[to] ?? 0;
    }
    return (
      before[to] +
      ((value - before[from]) / (after[from] - before[from])) * (after[to] - before[to])
    );
  }
}
