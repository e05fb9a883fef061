/** The flow of “Step forward” while the narrator is on. It plays one sentence, and pauses at its end. */

import type { Step } from "../run/pace.js";
import type { Uses } from "../time/modules.js";
import type { Frame } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";
import type { NarratorFlow } from "./flow.js";

interface Options {
  /** True if the sentence that is being read is the step's own. */
  readonly finishesShownSentence: boolean;
  /** True if the reader has pressed again, and so does not want to watch the way to the sentence. */
  readonly isRushed: boolean;
  /** The time at which the figure ends on its last caption. */
  readonly figureEndUs: number;
}

export class SentenceStep implements Step {
  isOver = false;
  readonly #uses: Uses<"pace">;
  readonly #run: RunningWorld;
  readonly #flow: NarratorFlow;
  readonly #options: Options;
  /** The number of sentences that had begun before this step's own. */
  #before: number;
  /** The time from which the step waits for a sentence: that of the press, or of a later caption or action. */
  #fromUs: number;
  /** The time at which the step stops waiting. */
  #endUs = 0;
  /** True while the step only makes sure that nothing follows, which the reader need not watch. */
  #isSearching = false;

  constructor(uses: Uses<"pace">, run: RunningWorld, flow: NarratorFlow, options: Options) {
    this.#uses = uses;
    this.#run = run;
    this.#flow = flow;
    this.#options = options;
    this.#before = flow.queue.begun - Number(options.finishesShownSentence);
    this.#fromUs = run.now.at_us;
    this.#plan();
    if (!options.finishesShownSentence) {
      flow.endReading();
    }
  }

  get hasSentence(): boolean {
    return this.#flow.queue.begun > this.#before;
  }

  get hurriesToUs(): number {
    const hurries = this.#options.isRushed || this.#isSearching;
    return hurries && !this.hasSentence && !this.isOver ? this.#endUs : 0;
  }

  after(us: number): number {
    return this.hasSentence ? Infinity : Math.max(us, this.#endUs);
  }

  observe({ nowUs }: Frame): void {
    const flow = this.#flow;
    // A halt would cover the captions that have not been shown yet.
    flow.queue.holdsEnd = this.hasSentence && !this.#uses.pace.isHalting;
    if (this.hasSentence) {
      this.isOver = flow.hasPlayedSentence || !flow.waits;
    } else {
      const isLast = this.#plan();
      this.#isSearching = isLast && !flow.isWorthWatching;
      this.isOver = nowUs >= this.#endUs;
    }
  }

  /** An action has cut the sentence short, so the step plays the action's own. */
  changed(): void {
    this.#before = this.#flow.queue.begun;
    this.#fromUs = this.#run.now.at_us;
    this.#isSearching = false;
    this.#plan();
  }

  ended(): void {
    this.#flow.queue.holdsEnd = false;
  }

  /** Sets the end of the wait. Returns true if no caption or action is left. */
  #plan(): boolean {
    const { nextUs, silenceUsMax } = this.#flow;
    this.#fromUs = nextUs < Infinity ? nextUs : this.#fromUs;
    this.#endUs = Math.min(this.#fromUs + silenceUsMax, this.#options.figureEndUs);
    return nextUs === Infinity;
  }
}
