/** The solutions that this build has. */
import { STAGES, type Stage } from "../../../base/text/stage-names.js";
import store from "../stages/store.js?raw";
import { HAS_SOLUTIONS } from "./has-solutions.js";

/** Every build has the first stage's solution, which is the starter. A pattern also compiles where the others are missing. */
const FILES: Partial<Record<string, string>> = HAS_SOLUTIONS
  ? import.meta.glob<string>(["../stages/*.js", "./correct.js"], {
      eager: true,
      query: "?raw",
      import: "default",
    })
  : { "../stages/store.js": store };

export const CORRECT_REPLICA = FILES["./correct.js"];

export function solutionOf(stage: Stage): string | undefined {
  return FILES[`../stages/${stage}.js`];
}

/** Returns the name that a solution has among the examples. */
export function solutionId(stage: Stage): string {
  return `solution-${stage}`;
}

/** Returns the stage whose solution an example is. */
export function solvedBy(example: string | undefined): Stage | undefined {
  return STAGES.find((stage) => solutionId(stage) === example);
}

/** True if code is a published solution that passes the stage, or began as a copy of one. */
export function isFromSolution(stage: Stage, code: string, example: string | undefined): boolean {
  // A formatter also adds and removes commas and parentheses.
  const bare = (text: string | undefined) => text?.replaceAll(/\/\/.*|[\s,()]/g, "");
  return STAGES.slice(STAGES.indexOf(stage)).some(
    (solved) => example === solutionId(solved) || bare(code) === bare(solutionOf(solved)),
  );
}
