/**
 * Gives a run its score, by running its test again. It works in slices and starts no worker, which the host's content
 * security policy would have to allow.
 */
import words from "../../../../src/text/en/score.json" with { type: "json" };
import type { GradedRun, Recording } from "../../../pkg/raftarium.js";
import { say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { TOOLS_MODULE } from "../../base/wasm/modules.js";
import { withoutTest } from "../../base/wasm/without-test.js";
import { loadFor } from "../../cluster/controls/later-code.js";
import type { Controller } from "../../model/controller.js";
import { type Resolved, refusalOf } from "../../model/run/resolver.js";
import type { Opening } from "../../model/state/opening.js";
import { jobsInPage } from "./in-page.js";
import { onGradedRun } from "./on-graded-run.js";
import { RaftScore } from "./raft-score.js";
import type { TestRun } from "./resolver.js";

/** The page can draw and take input between two slices of this length. */
const SLICE_MS = 25;
/** The progress is shown in steps of this size, because a screen reader reads each of them. */
const STEP_PERCENT = 20;
/** Each element keeps this many results, so that “Start again” and the browser's Back need not wait. */
const KEPT_MAX = 4;

/** Each element's results by their scenario and seed, the latest last. */
const kept = new WeakMap<Controller, Map<string, GradedRun>>();

/** Completes an opening with its score, at once if its test has been run before. */
export function withScore(
  controller: Controller,
  opening: Opening,
  { recording, isBare, hasOwnSeed = false }: TestRun,
  signal: AbortSignal,
): Resolved | Promise<Resolved> {
  const results = kept.get(controller) ?? new Map<string, GradedRun>();
  kept.set(controller, results);
  const key = `${recording.seed} ${JSON.stringify({ ...recording.scenario, seed: undefined })}`;
  const unscored = (remark: () => string) => ({ ...opening, run: withoutTest(recording), remark });
  const scored = (graded: GradedRun): Opening => {
    results.delete(key);
    results.set(key, graded);
    for (const old of [...results.keys()].slice(0, -KEPT_MAX)) {
      results.delete(old);
    }
    const { shown } = recording;
    const run = isBare
      ? { ...graded.recording, ...(shown && { shown }) }
      : onGradedRun(recording, graded);
    const builtInTest = graded.built_in;
    return run
      ? { ...opening, run, hasOwnSeed, graded, builtInTest, isDriven: true }
      : unscored(() => words.no_score);
  };
  const known = results.get(key);
  return known
    ? scored(known)
    : grade(controller, recording, signal).then(scored, (error: unknown) =>
        isBare
          ? refusalOf(opening, () => errorText(error))
          : unscored(() => say(words.not_graded, { reason: errorText(error) })),
      );
}

/** Rejects once `signal` is aborted. */
async function grade(
  controller: Controller,
  { scenario, seed }: Recording,
  signal: AbortSignal,
): Promise<GradedRun> {
  RaftScore.define();
  const core = await loadFor(controller, TOOLS_MODULE);
  const { jobs, close } = await jobsInPage(SLICE_MS);
  let said: string | undefined;
  try {
    await jobs.load(core);
    jobs.beginRun({ scenario, seed });
    for (;;) {
      signal.throwIfAborted();
      const { graded, percent } = jobs.advanceRun();
      if (graded) {
        return graded;
      }
      controller.platform.resumeLanguage?.();
      const title = scenario.title ?? "";
      said = say(words.grading, { title, percent: percent - (percent % STEP_PERCENT) });
      controller.say(said);
      await new Promise((resolve) => setTimeout(resolve));
    }
  } finally {
    close();
    if (controller.state.status === said) {
      controller.status.clear();
    }
  }
}
