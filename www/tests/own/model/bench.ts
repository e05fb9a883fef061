/** The workbench in Node, with the page's own judge, interpreter and templates. */
import { once } from "node:events";
import { registerHooks } from "node:module";
import { sentenceCase } from "../../../src/base/text/names.js";
import type { Stage } from "../../../src/base/text/stage-names.js";
import { FAULTS, type Settings } from "../../../src/features/own/judge/protocol.js";
import type { Workbench } from "../../../src/features/own/workbench/workbench.js";
import { textIn, textsIn } from "../../rendered.js";
import { resolve } from "./imports.mjs";

registerHooks({ resolve });
// Vite would insert this constant.
Object.assign(globalThis, { __RAFTARIUM_SOLUTIONS__: true });
export const page = {
  ...(await import("../../../src/features/own/workbench/run/variables.js")),
  ...(await import("../../../src/features/own/judge/workers.js")),
  ...(await import("../../../src/features/own/workbench/run/raft-workbench-calls.js")),
  ...(await import("../../../src/features/own/workbench/run/raft-workbench-step.js")),
  ...(await import("../../../src/features/own/workbench/task/checklist.js")),
  ...(await import("../../../src/features/own/workbench/verdict.js")),
  ...(await import("../../../src/features/own/workbench/workbench.js")),
};
const SIGNS = { passed: "✓", failed: "✗", not_reached: "–" };

/** Runs the named tests of a stage, or else one random run. */
export function afterRun(code: string, stage?: Stage) {
  return after(code, stage, (workbench, settings) => workbench.run(code, settings));
}

/** Shows the named test with this claim. */
export function afterTest(code: string, stage: Stage, claim: RegExp) {
  return after(code, stage, async (workbench) => {
    const tests = await page.listTests();
    const test = tests.find((it) => it.stage === stage && claim.test(sentenceCase(it.claim)));
    if (!test || !(await workbench.showTest(test))) {
      throw new Error(`${claim} can't be shown: ${workbench.player.problem}`);
    }
  });
}

/** Acts on a new workbench, and returns its contents once the shown step is traced. */
async function after(
  code: string,
  stage: Stage | undefined,
  act: (workbench: Workbench, settings: Settings) => Promise<unknown>,
) {
  const workbench = new page.Workbench(() => undefined);
  const { player } = workbench;
  const settings = { stage, nodes: 3, runs: stage ? 0 : 1, faults: FAULTS };
  workbench.use(code, settings);
  await act(workbench, settings);
  while (player.step && !player.traces?.has(player.step)) {
    await once(player, "moved");
  }
  const marks = player.step && player.traces?.marksOf(player.step);
  const calls = Object.assign(new page.WorkbenchCalls(), { player });
  calls.willUpdate();
  const step = Object.assign(new page.WorkbenchStep(), { player }).render();
  const plain = { isPuzzle: false, isSolved: false, tick: undefined, hasPassedAll: false };
  const { title, body } = page.verdict({ workbench, ...plain });
  const rows = workbench.campaign?.results.checklist?.rows ?? [];
  const textOf = (line: number | undefined) => line && code.split("\n")[line - 1]?.trim();
  return {
    step,
    player,
    variables: player.step && page.variablesTable(player.step, player),
    heading: textsIn(step, "h2")[0],
    /** The red or amber line. */
    marked: textOf(marks?.offending?.line),
    red: marks?.offending?.isAtFault ? textOf(marks.offending.line) : undefined,
    /** The line to which the editor scrolls. */
    main: textOf(marks?.main),
    marks,
    recording: player.recording,
    ran: marks?.lines,
    calls: calls.render(),
    verdict: `${title}\n${textIn(body)}`,
    checklist: page.checklist(workbench, settings, false, () => undefined),
    signs: rows.map(({ status }) => SIGNS[status]).join(""),
  };
}
