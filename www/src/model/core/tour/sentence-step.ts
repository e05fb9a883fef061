/** The flow of “Step forward” while the narrator is on. It plays one sentence, and pauses at its end. */
import type { Uses } from "../modules.js";
import type { Step } from "../pace.js";
import type { Frame } from "../session.js";
import type { RunningWorld } from "../world/running-world.js";
import type { LiveTour } from "./live.js";

interface Options {
  /** True if the sentence that is being read is the step's own. */
  readonly finishes: boolean;
  /** True if the reader has pressed again, and so does not want to watch the way to the sentence. */
  readonly isRushed: boolean;
  /** The time at which the figure ends on its last caption. */
  readonly figureEndUs: number;
}

export class SentenceStep implements Step {
  isOver = false;
  readonly #uses: Uses<"pace">;
  readonly #run: RunningWorld;
  readonly #tour: LiveTour;
  readonly #options: Options;
  /** The number of sentences that had begun before this step's own. */
  #before: number;
  /** The time from which the step waits for a sentence: that of the press, or of a later caption or action. */
  #fromUs: number;
  /** The time at which the step stops waiting. */
  #endUs = 0;
  /** True while the step only makes sure that nothing follows, which the reader need not watch. */
  #isSearching = false;

  constructor(uses: Uses<"pace">, run: RunningWorld, tour: LiveTour, options: Options) {
    this.#uses = uses;
    this.#run = run;
    this.#tour = tour;
    this.#options = options;
    this.#before = tour.pacer.begun - Number(options.finishes);
    this.#fromUs = run.now.at_us;
    this.#plan();
    if (!options.finishes) {
      tour.endReading();
    }
  }

  get hasSentence(): boolean {
    return this.#tour.pacer.begun > this.#before;
  }

  get hurriesToUs(): number {
    const hurries = this.#options.isRushed || this.#isSearching;
    return hurries && !this.hasSentence && !this.isOver ? this.#endUs : 0;
  }

  after(us: number): number {
    return this.hasSentence ? Infinity : Math.max(us, this.#endUs);
  }

  observe({ nowUs }: Frame): void {
    const tour = this.#tour;
    // A halt would cover the captions that have not been shown yet.
    tour.pacer.holdsEnd = this.hasSentence && !this.#uses.pace.isHalting;
    if (this.hasSentence) {
      this.isOver = tour.isAtEnd || !tour.waits;
    } else {
      const isLast = this.#plan();
      this.#isSearching = isLast && !tour.isWorthWatching;
      this.isOver = nowUs >= this.#endUs;
    }
  }

  /** An action has cut the sentence short, so the step plays the action's own. */
  changed(): void {
    this.#before = this.#tour.pacer.begun;
    this.#fromUs = this.#run.now.at_us;
    this.#isSearching = false;
    this.#plan();
  }

  ended(): void {
    this.#tour.pacer.holdsEnd = false;
  }

  /** Sets the end of the wait. Returns true if no caption or action is left. */
  #plan(): boolean {
    const { nextUs, silenceUsMax } = this.#tour;
    this.#fromUs = nextUs < Infinity ? nextUs : this.#fromUs;
    this.#endUs = Math.min(this.#fromUs + silenceUsMax, this.#options.figureEndUs);
    return nextUs === Infinity;
  }
}
