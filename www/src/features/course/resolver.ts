/** Resolves a test of the networks course to its graded run. The grading is downloaded only for such a source. */
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import type { GradedRun } from "../../../pkg/raftarium.js";
import { Lazy } from "../../base/loading/lazy.js";
import { say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { courseFiles, isTestFile, plain } from "../../base/wasm/load.js";
import { loadFor } from "../../cluster/controls/later-code.js";
import type { Controller } from "../../model/controller.js";
import { type Resolver, refusalOf } from "../../model/run/resolver.js";
import type { Opening } from "../../model/state/opening.js";
import type { WorldSource } from "../../model/world/running-world.js";

/** A test file. Only a built-in one has a name. */
export interface Test {
  readonly name?: string;
  readonly text: string;
}

const GRADING = new Lazy(() => import("./grade.js"));

/** The runs that the table of tests has graded. Their source is their recording. */
export const OF_TABLE = new WeakMap<object, GradedRun>();

/** Returns the resolver of one element. `hasScore` is true if the element has the part `score`. */
export function testResolver(controller: Controller, hasScore: () => boolean): Resolver {
  /** The latest grading, with which “Start again” need not wait. */
  let latest: { test: Test; seed: number | undefined; graded: GradedRun } | undefined;
  return (opening, seed, signal) => {
    const { source } = opening;
    if (opening.run) {
      return opening;
    }
    const ofTable = typeof source === "object" && OF_TABLE.get(source);
    if (ofTable) {
      return withScore(opening, ofTable);
    }
    const linked = linkedTestName(source);
    const wanted = linked ?? (typeof source === "string" && source.trim());
    const builtIn = courseFiles().find(({ name }) => name === wanted);
    if (linked !== undefined && !builtIn) {
      return refusalOf(opening, () => say(words.no_such_test, { name: linked.slice(0, 40) }));
    }
    // Our own site chooses its parts by the section, so there the link asks for the score.
    if (controller.state.fillsWindow ? linked === undefined : !hasScore()) {
      return builtIn
        ? refusalOf(opening, () => say(words.test_needs_score, { name: builtIn.name }))
        : opening;
    }
    const test: Test | undefined = builtIn ?? testFileIn(source);
    if (!test) {
      return opening;
    }
    // “Start again” names the seed that the file or the default has chosen.
    const hasSeed = seed === latest?.seed || seed === latest?.graded.recording.seed;
    if (latest && hasSeed && latest.test.name === test.name && latest.test.text === test.text) {
      return withScore(opening, latest.graded);
    }
    return loadFor(controller, GRADING)
      .then(({ grade }) => grade(controller, test, seed, signal))
      .then(
        (graded) => {
          latest = { test, seed, graded };
          return withScore(opening, graded);
        },
        (error: unknown) => refusalOf(opening, () => errorText(error)),
      );
  };
}

/** Returns the name in the fragment `#course.NAME`. */
export function linkedTestName(source: WorldSource): string | undefined {
  return typeof source === "string" ? /^#course\.([\w-]*)/.exec(source)?.[1] : undefined;
}

function testFileIn(source: WorldSource): Test | undefined {
  const text = plain(source);
  return typeof text === "string" && isTestFile(text) ? { text } : undefined;
}

/** A test of half a minute is too long for slow motion, so it suggests the speed 1. */
function withScore(opening: Opening, graded: GradedRun): Opening {
  return { ...opening, run: graded.recording, graded, isDriven: true, speed: 1 };
}
