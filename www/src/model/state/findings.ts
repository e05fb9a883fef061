/** Finds the mistakes in an author's captions and actions. `src/runs/findings` has the check. */
import { checkFigure, type FigureFinding } from "../../../pkg/raftarium.js";
import { inEnglish } from "../../base/text/language.js";
import { worded } from "../../base/text/say.js";
import { enterCore, isLink, plain } from "../../base/wasm/load.js";
import type { RunningWorld } from "../world/running-world.js";
import { mayNarrateRecording } from "./captions.js";
import type { State } from "./state.js";

/** Returns the mistakes of the run that has just opened. They and all warnings also go to the console. */
export function mistakesIn(state: State, run: RunningWorld, isGuided: boolean): FigureFinding[] {
  if (run.scenario.test !== undefined) {
    return [];
  }
  const source = plain(state.source) as string;
  // Readers share links with their own actions, which are no mistakes of the author.
  const isShared = typeof source === "string" && isLink(source);
  if (run.openedActions.length > 0 && (isShared || !mayNarrateRecording(state))) {
    return [];
  }
  const isSeedRandom = run.seed !== state.hostSeed;
  const findings = enterCore(() => checkFigure(source, run.seed, isGuided, isSeedRandom));
  const figure = run.scenario.title ? ` “${run.scenario.title}”:` : "";
  for (const { text } of findings) {
    console.warn(`<raft-cluster>${figure} ${inEnglish(() => worded(text))}`);
  }
  return findings.filter(({ is_mistake }) => is_mistake);
}
