/** The workbench in Node, with the page's own judge, interpreter and templates. */
import { once } from "node:events";
import { registerHooks } from "node:module";
import { sentenceCase } from "../../../src/base/text/names.js";
import type { Stage } from "../../../src/base/text/stage-names.js";
import { FAULTS, type Settings } from "../../../src/features/own/judge/protocol.js";
import { workbenchSceneAt } from "../../../src/features/own/workbench/run/picture.js";
import type { Workbench } from "../../../src/features/own/workbench/workbench.js";
import { textIn, textsIn } from "../../rendered.js";
import { load, resolve } from "./imports.mjs";

registerHooks({ resolve, load });
// Vite would insert this constant.
Object.assign(globalThis, { __RAFTARIUM_SOLUTIONS__: true });
export const page = {
  ...(await import("../../../src/features/own/replicas/examples.js")),
  ...(await import("../../../src/features/own/workbench/run/variables.js")),
  ...(await import("../../../src/features/own/judge/workers.js")),
  ...(await import("../../../src/features/own/workbench/run/raft-workbench-calls.js")),
  ...(await import("../../../src/features/own/workbench/run/raft-workbench-step.js")),
  ...(await import("../../../src/features/own/workbench/task/checklist.js")),
  ...(await import("../../../src/features/own/workbench/verdict.js")),
  ...(await import("../../../src/features/own/workbench/workbench.js")),
};
const SIGNS = { passed: "✓", failed: "✗", not_reached: "–" };

/** Returns a new workbench with this code. Its runs do not play by themselves, so the test moves the cursor. */
export function workbenchWith(code: string, given: Partial<Settings> = {}) {
  const workbench = new page.Workbench(() => undefined);
  const settings = { nodes: 3, runs: given.stage ? 0 : 1, faults: FAULTS, ...given };
  workbench.player.ticker.start = () => undefined;
  workbench.use(code, settings);
  return { workbench, player: workbench.player, settings };
}

/** Runs the named tests of a stage, or else one random run. */
export function afterRun(code: string, stage?: Stage) {
  return afterRuns(code, { stage });
}

/** Runs the tests with these settings. */
export async function afterRuns(code: string, given: Partial<Settings>, isPuzzle = false) {
  const { workbench, settings } = workbenchWith(code, given);
  await workbench.run(code, settings);
  return contentsOf(workbench, settings, isPuzzle);
}

/** Shows the named test with this claim. */
export async function afterTest(code: string, stage: Stage, claim: RegExp) {
  const { workbench, settings } = workbenchWith(code, { stage });
  const tests = await page.listTests();
  const test = tests.find((it) => it.stage === stage && claim.test(sentenceCase(it.claim)));
  if (!test || !(await workbench.showTest(test))) {
    throw new Error(`${claim} can't be shown: ${workbench.player.problem}`);
  }
  return contentsOf(workbench, settings);
}

/** Returns a workbench's contents once the shown step is traced. */
export async function contentsOf(workbench: Workbench, settings: Settings, isPuzzle = false) {
  const { player } = workbench;
  const { code, recording } = player;
  while (player.step && !player.traces?.has(player.step)) {
    await once(player, "moved");
  }
  const marks = player.step && player.traces?.marksOf(player.step);
  const calls = Object.assign(new page.WorkbenchCalls(), { player });
  calls.willUpdate();
  const step = Object.assign(new page.WorkbenchStep(), { player, isPuzzle }).render();
  const plain = { isPuzzle, isSolved: false, tick: undefined, hasPassedAll: false };
  const { title, body } = page.verdict({ workbench, ...plain });
  const rows = workbench.campaign?.results.checklist?.rows ?? [];
  const textOf = (line: number | undefined) => line && code.split("\n")[line - 1]?.trim();
  return {
    workbench,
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
    recording,
    /** The text on the client's card. */
    card: recording && workbenchSceneAt(recording, player.cursorUs, false).clients[0]?.state?.text,
    ran: marks?.lines,
    calls: calls.render(),
    verdict: `${title}\n${textIn(body)}`,
    checklist: page.checklist(workbench, settings, false, () => undefined),
    signs: rows.map(({ status }) => SIGNS[status]).join(""),
  };
}
