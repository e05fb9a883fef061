/** Resolves a source with a test of the networks course to its graded run. Only such a source downloads the grading. */
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import score from "../../../../src/text/en/score.json" with { type: "json" };
import type { Recording } from "../../../pkg/raftarium.js";
import { Lazy } from "../../base/loading/lazy.js";
import { sourceError } from "../../base/text/failures.js";
import { say } from "../../base/text/say.js";
import {
  courseFiles,
  gradedScenario,
  isLink,
  isTestFile,
  openTestLink,
  plain,
  runWithTest,
} from "../../base/wasm/load.js";
import { loadFor } from "../../cluster/controls/later-code.js";
import type { Controller } from "../../model/controller.js";
import { type Resolver, refusalOf } from "../../model/run/resolver.js";
import type { WorldSource } from "../../model/world/running-world.js";

/** The element's part `score`: its host has named it, it comes with a graded run, or the host has left it out. */
export type ScorePart = "named" | "implied" | "absent";

/** The run of a source whose scenario has a test. */
export interface TestRun {
  readonly recording: Recording;
  /** True if the source has no actions, so that they must come from the test. */
  readonly isBare: boolean;
  readonly hasOwnSeed?: boolean;
}

const GRADING = new Lazy(() => import("./grade.js"));

/** Returns the resolver of one element. */
export function testResolver(controller: Controller, scorePart: () => ScorePart): Resolver {
  return (opening, seed, signal) => {
    let run: TestRun | undefined;
    try {
      run = opening.run ? undefined : testRunIn(opening.source, seed, scorePart());
    } catch (error) {
      return refusalOf(opening, () => sourceError(error));
    }
    if (!run) {
      return opening;
    }
    // A test of half a minute is too long for slow motion.
    const timed = { ...opening, speed: 1 };
    if (!run.isBare && scorePart() === "absent") {
      return timed;
    }
    const resolve = ({ withScore }: typeof import("./grade.js")) =>
      withScore(controller, timed, run, signal);
    return GRADING.value ? resolve(GRADING.value) : loadFor(controller, GRADING).then(resolve);
  };
}

/** Returns the run of a source that has a test. Throws if the source names a test that is missing or invalid. */
export function testRunIn(
  source: WorldSource,
  seed: number | undefined,
  scorePart: ScorePart,
): TestRun | undefined {
  const text = plain(source);
  if (typeof text !== "string") {
    return undefined;
  }
  const link = openTestLink(text);
  const name = link?.name ?? text.trim();
  const builtIn = courseFiles().find((file) => file.name === name);
  if (link && !builtIn) {
    throw new Error(say(words.no_such_test, { name: name.slice(0, 40) }));
  }
  // Without the part, a test file is a scenario like any other.
  const file = builtIn?.text ?? (scorePart === "named" && isTestFile(text) ? text : undefined);
  if (file !== undefined) {
    const scenario = gradedScenario(file, builtIn?.name ?? score.test_file);
    const shown = link?.shown && { shown: { branch: 0, ...link.shown.moment } };
    const recording = { scenario, seed: link?.seed ?? seed ?? scenario.seed ?? 1, ...shown };
    return { recording, isBare: true, hasOwnSeed: link?.seed !== undefined };
  }
  // Most sources have no test, and a long one should not be read twice.
  const recording = isLink(text) || /\btest\b/.test(text) ? runWithTest(text) : undefined;
  if (!recording) {
    return undefined;
  }
  const { scenario, interventions, branches } = recording;
  const isBare = !interventions?.length && !branches?.length;
  const isReseeded = isBare && seed !== undefined && seed !== recording.seed;
  return { recording: isReseeded ? { scenario, seed } : recording, isBare };
}
