/** The answers to the exam, either before the lessons or after them. */

/** The answers to the exam's questions: right, wrong, or missing. */
export type Answers = readonly (boolean | undefined)[];
/** The same in a file or a link. */
export type SavedAnswers = readonly (boolean | null)[];

/**
 * A list of answers is as long as the exam was when its latest answer was given, so the length
 * distinguishes an unfinished exam from a complete one of an earlier edition.
 */
export class ExamRecord {
  #result: Answers = [];
  #retake: Answers | undefined;
  /** True if each answer is revealed at once. Otherwise the last question leads to the result. */
  readonly #reveals: boolean;

  constructor({ reveals }: { reveals: boolean }) {
    this.#reveals = reveals;
  }

  /** The answers that count. */
  get result(): Answers {
    return this.#result;
  }

  /** The answers of an unfinished retake, which replaces the result once it is complete. */
  get retake(): Answers | undefined {
    return this.#retake;
  }

  /** The answers of the sitting that is under way, or else of the last one. */
  get current(): Answers {
    return this.#retake ?? this.#result;
  }

  /** Returns the answer to a question if it has been revealed, and so can't be changed. */
  finalAnswer(question: number): boolean | undefined {
    const isRevealed = this.#reveals || this.current.at(-1) !== undefined;
    return isRevealed ? this.current[question] : undefined;
  }

  beginRetake(): void {
    this.#retake = [];
  }

  /** Records the answer to one of `count` questions, unless that question has a final answer. */
  answer(question: number, isRight: boolean, count: number): void {
    if (this.finalAnswer(question) !== undefined) {
      return;
    }
    const answers = Array.from({ length: count }, (_, at) =>
      at === question ? isRight : this.current[at],
    );
    if (this.#retake && answers.includes(undefined)) {
      this.#retake = answers;
    } else {
      this.#result = answers;
      this.#retake = undefined;
    }
  }

  /**
   * Adds saved answers. If one of them contradicts the learner's own answer, they come from another
   * attempt or another person. Then all of them are skipped, and the result is false.
   */
  add(result: SavedAnswers, retake: SavedAnswers | undefined): boolean {
    if (contradicts(result, this.#result)) {
      return false;
    }
    this.#result = merged(this.#result, result);
    if (!Array.isArray(retake)) {
      return true;
    }
    const own = this.#retake ?? [];
    if (contradicts(retake, own)) {
      return false;
    }
    this.#retake = merged(own, retake);
    return true;
  }
}

function contradicts(saved: SavedAnswers, own: Answers): boolean {
  return saved.some((right, question) => typeof right === "boolean" && own[question] === !right);
}

function merged(own: Answers, saved: SavedAnswers): Answers {
  const valid = saved.map((right) => (typeof right === "boolean" ? right : undefined));
  const length = Math.max(own.length, valid.some((it) => it !== undefined) ? valid.length : 0);
  return Array.from({ length }, (_, question) => own[question] ?? valid[question]);
}
