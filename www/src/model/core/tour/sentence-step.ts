/** The flow of “Step forward” while the narrator is on. It plays one sentence, and pauses at its end. */
import type { Uses } from "../modules.js";
import type { Step } from "../pace.js";
import type { Frame } from "../session.js";
import type { RunningWorld } from "../world/running-world.js";
import type { LiveTour } from "./live.js";

/** Without a later action, the step waits for a sentence for this many election timeouts. */
const TIMEOUTS = 2;

export class SentenceStep implements Step {
  isOver = false;
  readonly #uses: Uses<"pace">;
  readonly #run: RunningWorld;
  readonly #tour: LiveTour;
  /** True if the reader has pressed again, and so does not want to watch the way to the sentence. */
  readonly #isRushed: boolean;
  /** The number of sentences that had begun before this step's own. */
  #before: number;
  #endUs = 0;

  /** With `finishes`, the sentence that is being read is the step's own. */
  constructor(
    uses: Uses<"pace">,
    run: RunningWorld,
    tour: LiveTour,
    { finishes, isRushed }: { finishes: boolean; isRushed: boolean },
  ) {
    this.#uses = uses;
    this.#run = run;
    this.#tour = tour;
    this.#isRushed = isRushed;
    this.#before = tour.pacer.begun - Number(finishes);
    this.#waitFrom(run.now.at_us);
    if (!finishes) {
      tour.pacer.endReading();
    }
  }

  get #hasSentence(): boolean {
    return this.#tour.pacer.begun > this.#before;
  }

  get hurriesToUs(): number {
    return this.#isRushed && !this.#hasSentence && !this.isOver ? this.#endUs : 0;
  }

  after(): number {
    return this.#hasSentence ? Infinity : this.#endUs;
  }

  observe({ nowUs }: Frame): void {
    const tour = this.#tour;
    const { pacer } = tour;
    // A halt would cover the captions that have not been shown yet.
    pacer.holdsEnd = this.#hasSentence && !this.#uses.pace.isHalting;
    if (this.#hasSentence) {
      this.isOver = pacer.isAtEnd || !tour.waits;
    } else if (this.#run.nextActionUs < Infinity) {
      this.#waitFrom(nowUs);
    } else {
      this.isOver = nowUs >= this.#endUs || !tour.awaitsNews;
    }
  }

  /** An action has cut the sentence short, so the step plays the action's own. */
  changed(): void {
    this.#before = this.#tour.pacer.begun;
    this.#waitFrom(this.#run.now.at_us);
  }

  ended(): void {
    this.#tour.pacer.holdsEnd = false;
  }

  #waitFrom(us: number): void {
    const { nextActionUs } = this.#run;
    const { electionTimeoutUs } = this.#tour;
    this.#endUs = (nextActionUs < Infinity ? nextActionUs : us) + TIMEOUTS * electionTimeoutUs;
  }
}
