/**
 * Grades one test for an element that will play it. It works in slices and starts no worker, which the host's content
 * security policy would have to allow.
 */
import words from "../../../../src/text/en/score.json" with { type: "json" };
import type { GradedRun } from "../../../pkg/raftarium.js";
import { TOOLS_MODULE } from "../../base/wasm/modules.js";
import { loadFor } from "../../cluster/controls/later-code.js";
import type { Controller } from "../../model/controller.js";
import { jobsInPage } from "./in-page.js";
import { RaftScore } from "./raft-score.js";
import type { Test } from "./resolver.js";

/** The page can draw and take input between two slices of this length. */
const SLICE_MS = 25;

/** Rejects once `signal` is aborted. */
export async function grade(
  controller: Controller,
  { name = words.test_file, text }: Test,
  seed: number | undefined,
  signal: AbortSignal,
): Promise<GradedRun> {
  RaftScore.define();
  const core = await loadFor(controller, TOOLS_MODULE);
  const { jobs, close } = await jobsInPage(SLICE_MS);
  try {
    await jobs.load(core);
    jobs.beginTest({ name, text, seed });
    let graded = jobs.advanceRun();
    while (!graded) {
      await new Promise((resolve) => setTimeout(resolve));
      signal.throwIfAborted();
      graded = jobs.advanceRun();
    }
    return graded;
  } finally {
    close();
  }
}
