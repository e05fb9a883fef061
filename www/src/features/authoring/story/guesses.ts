/** A reader's progress through a story's questions. This file imports nothing, so that a page can use it alone. */

export type Guess = "yes" | "no" | "skip";

interface Asking {
  /** The step's number in the whole story. */
  readonly number: number;
  readonly questions: readonly unknown[];
}

export class Guesses {
  readonly #given = new Map<number, Guess[]>();
  /** The questions up to this step count as skipped, unless they have a guess. */
  #passed = 0;

  at(step: number, question: number): Guess | undefined {
    return this.#given.get(step)?.[question] ?? (step <= this.#passed ? "skip" : undefined);
  }

  give(step: number, question: number, guess: Guess): void {
    const given = this.#given.get(step) ?? [];
    given[question] = guess;
    this.#given.set(step, given);
  }

  skipThrough(step: number): void {
    this.#passed = Math.max(this.#passed, step);
  }

  askAgainFrom(step: number): void {
    this.#passed = Math.min(this.#passed, step - 1);
    for (const later of [...this.#given.keys()].filter((number) => number >= step)) {
      this.#given.delete(later);
    }
  }

  /** Returns the first step that waits for a guess. Its answers and all later steps must stay hidden. */
  firstOpen<Step extends Asking>(steps: readonly Step[]): Step | undefined {
    return steps.find(({ number, questions }) =>
      questions.some((_, question) => this.at(number, question) === undefined),
    );
  }
}

/** A place where a clicker stops. */
export interface Stop {
  readonly step: number;
  readonly isOpen: boolean;
}

/** A step with questions has one stop before its answers, and one after them. */
export function stopsOf(steps: readonly Asking[], asks: boolean): Stop[] {
  return steps.flatMap(({ number: step, questions }) =>
    (asks && questions.length > 0 ? [true, false] : [false]).map((isOpen) => ({ step, isOpen })),
  );
}
