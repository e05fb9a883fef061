/** Plans the way through the quiet time before a later action, so that a reader need not sit through its author's pauses. */
import { readingSpeedup } from "../speed.js";

/** The wall time in which quiet time is crossed, at the usual speed. */
const CROSSING_MS = 2500;

export class Hurry {
  readonly actionUs: number;
  /** The virtual time that the current frame should reach. */
  untilUs = 0;
  /** The ratio of virtual time to wall time that the plan needs. */
  tempo = 0;
  #leftMs = CROSSING_MS;

  constructor(actionUs: number) {
    this.actionUs = actionUs;
  }

  /** Plans a frame that begins at `us`. The frames share the rest of the way equally. */
  plan(us: number, elapsedMs: number, speed: number): void {
    const { actionUs } = this;
    const spentMs = elapsedMs * readingSpeedup(speed);
    this.untilUs =
      spentMs < this.#leftMs ? us + ((actionUs - us) * spentMs) / this.#leftMs : actionUs;
    this.tempo = (this.untilUs - us) / (elapsedMs * 1000);
    this.#leftMs -= spentMs;
  }
}
