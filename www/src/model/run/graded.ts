/**
 * Decides which sources are played as graded runs of the networks course's tests, and keeps the latest such run.
 * The grading itself is in `features/course`, which is downloaded only for such a source.
 */
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import type { GradedRun } from "../../../pkg/raftarium.js";
import { say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { courseFiles, isTestFile, plain } from "../../base/wasm/load.js";
import type { WorldSource } from "../world/running-world.js";

/** A test file. Only a built-in one has a name. */
export interface Test {
  readonly name?: string;
  readonly text: string;
}

export interface Grader {
  /** True if the element shows a score for this source, provided that it is a test. */
  wants(source: WorldSource): boolean;
  grade(test: Test, seed: number | undefined): Promise<GradedRun>;
}

interface Grading {
  readonly test: Test;
  readonly seed: number | undefined;
  /** Resolves once `run` or `error` is set. */
  readonly done: Promise<unknown>;
  run?: GradedRun;
  error?: string;
}

/** The methods that take a source need the core. */
export class GradedSources {
  /** The element supplies the grader. */
  grader: Grader | undefined;
  #latest: Grading | undefined;
  #ofTable: GradedRun | undefined;

  /** Makes a run's recording a source that has a score. */
  keep(run: GradedRun): void {
    this.#ofTable = run;
  }

  isGrading(source: WorldSource): boolean {
    return this.#latest !== undefined && !hasEnded(this.#latest) && this.includes(source);
  }

  /** True if the source is a test that the element grades. Such a source can run with any seed. */
  includes(source: WorldSource): boolean {
    return this.#testIn(source) !== undefined;
  }

  /** Starts to grade a source. Returns `undefined` if there is nothing to wait for. The promise never rejects. */
  prepare(source: WorldSource, seed: number | undefined): Promise<unknown> | undefined {
    const test = this.#testIn(source);
    if (!this.grader || !test) {
      return undefined;
    }
    const known = this.#gradingOf(source, seed);
    if (known) {
      return hasEnded(known) ? undefined : known.done;
    }
    const done = this.grader.grade(test, seed).then(
      (run) => Object.assign(grading, { run }),
      (error: unknown) => Object.assign(grading, { error: errorText(error) }),
    );
    const grading: Grading = { test, seed, done };
    this.#latest = grading;
    return done;
  }

  /** Returns the graded run that is played for a prepared source, if any. */
  runOf(source: WorldSource, seed: number | undefined): GradedRun | undefined {
    return source === this.#ofTable?.recording ? this.#ofTable : this.#gradingOf(source, seed)?.run;
  }

  /** Returns the reason why a prepared test can't be played. The next call of `prepare` then tries again. */
  takeRefusal(source: WorldSource, seed: number | undefined): (() => string) | undefined {
    const error = this.#gradingOf(source, seed)?.error;
    if (error !== undefined) {
      this.#latest = undefined;
      return () => error;
    }
    const builtIn = builtInTest(source);
    const linked = linkedTestName(source);
    if (builtIn && !this.grader?.wants(source)) {
      return () => say(words.test_needs_score, { name: builtIn.name });
    }
    return linked !== undefined && !builtIn
      ? () => say(words.no_such_test, { name: linked.slice(0, 40) })
      : undefined;
  }

  #gradingOf(source: WorldSource, seed: number | undefined): Grading | undefined {
    const latest = this.#latest;
    const test = this.#testIn(source);
    const isSameTest = test && test.name === latest?.test.name && test.text === latest?.test.text;
    // “Start again” names the seed that the file or the default has chosen.
    const isChosenSeed = latest?.run && seed === latest.run.recording.seed;
    // A seed that is no number arrives as `NaN`.
    const hasSeed = Object.is(seed, latest?.seed) || isChosenSeed;
    return isSameTest && hasSeed ? latest : undefined;
  }

  #testIn(source: WorldSource): Test | undefined {
    if (!this.grader?.wants(source)) {
      return undefined;
    }
    const text = plain(source);
    return (
      builtInTest(source) ?? (typeof text === "string" && isTestFile(text) ? { text } : undefined)
    );
  }
}

/** Returns the name in the fragment `#course.NAME`. */
export function linkedTestName(source: WorldSource): string | undefined {
  return typeof source === "string" ? /^#course\.([\w-]*)/.exec(source)?.[1] : undefined;
}

function builtInTest(source: WorldSource) {
  const wanted = linkedTestName(source) ?? (typeof source === "string" && source.trim());
  return courseFiles().find(({ name }) => name === wanted);
}

function hasEnded({ run, error }: Grading): boolean {
  return run !== undefined || error !== undefined;
}
