/** The published solutions of the stages. */
import { STAGES, type Stage } from "../../../base/text/stage-names.js";

const FILES = import.meta.glob<string>("../stages/*.js", {
  eager: true,
  query: "?raw",
  import: "default",
});

export function solutionOf(stage: Stage): string {
  return FILES[`../stages/${stage}.js`] ?? "";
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
  const bare = (text: string) => text.replaceAll(/\/\/.*|[\s,()]/g, "");
  return STAGES.slice(STAGES.indexOf(stage)).some(
    (solved) => example === solutionId(solved) || bare(code) === bare(solutionOf(solved)),
  );
}
