/**
 * Grades one test for an element that will play it. That takes a fraction of a second, so it starts no worker, which
 * the host's content security policy would have to allow.
 */
import words from "../../../../src/text/en/score.json" with { type: "json" };
import type { GradedRun } from "../../../pkg/raftarium.js";
import { TOOLS_MODULE } from "../../base/wasm/modules.js";
import { loadFor } from "../../cluster/controls/later-code.js";
import type { Controller } from "../../model/controller.js";
import type { Test } from "../../model/run/graded.js";
import { FIRST_SPEED } from "../../model/world/speed.js";
import { jobsInPage } from "./in-page.js";
import type { TestRequest } from "./protocol.js";
import { RaftScore } from "./raft-score.js";

/** The page can draw and take input between two slices of this length. */
const SLICE_MS = 25;

export async function grade(
  controller: Controller,
  { name = words.test_file, text }: Test,
  seed: number | undefined,
): Promise<GradedRun> {
  RaftScore.define();
  const run = await runTest(await loadFor(controller, TOOLS_MODULE), { name, text, seed });
  // A test of half a minute is too long for slow motion, unless the host or the reader has chosen that.
  const isChosen = controller.sharing.written.speed || controller.state.graded;
  if (controller.speed === FIRST_SPEED && !isChosen) {
    controller.pace.speed = 1;
  }
  return run;
}

async function runTest(core: WebAssembly.Module, request: TestRequest): Promise<GradedRun> {
  const { jobs, close } = await jobsInPage(SLICE_MS);
  try {
    await jobs.load(core);
    jobs.beginTest(request);
    let graded = jobs.advanceRun();
    while (!graded) {
      await new Promise((resolve) => setTimeout(resolve));
      graded = jobs.advanceRun();
    }
    return graded;
  } finally {
    close();
  }
}
