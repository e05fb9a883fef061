/** Reports the steps of a scenario's narration as the run reaches them, so that each gets its reading time. */
import type { Notice, StoryStep } from "../../../../pkg/raftarium.js";
import { type Caption, type Change, type Reporter, timeoutsUs } from "./facts.js";
import { captionParts } from "./sentences.js";

export class CaptionReporter implements Reporter {
  readonly followedMessages = [];
  stopsUs: readonly number[] = [];
  readonly #steps: readonly StoryStep[];
  readonly #isNarrow: () => boolean;
  #next: number;

  constructor(steps: readonly StoryStep[], next: number, isNarrow: () => boolean) {
    this.#steps = steps;
    this.#next = next;
    this.#isNarrow = isNarrow;
  }

  get isOver(): boolean {
    return this.#next >= this.#steps.length;
  }

  /** True if the next step may begin with this notice. */
  awaits({ what }: Notice): boolean {
    const kind = this.#steps[this.#next]?.on;
    return kind !== undefined && kind in what;
  }

  report({ world, view }: Change): Caption[] {
    const first = this.#next;
    this.#next = Math.max(first, world.story().length);
    this.stopsUs = [...timeoutsUs(view), this.#steps[this.#next]?.at_us ?? Infinity];
    return this.#steps.slice(first, this.#next).flatMap(({ say: text }, at) => {
      const step = first + at;
      const caption = { kind: "caption", step, text } as const;
      return this.#isNarrow()
        ? captionParts(text).map((_, part) => ({ ...caption, part }))
        : caption;
    });
  }
}
