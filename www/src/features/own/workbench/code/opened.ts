/**
 * Describes the code that is open in the editor, and decides which code to show when the user
 * enters a stage.
 */

import { addressOf, neighbourOf, type Stage } from "../../../../base/text/stage-names.js";
import { FAULTS } from "../../judge/protocol.js";
import { exampleOf } from "../../replicas/examples.js";
import { solutionId, solvedBy } from "../../replicas/solutions.js";
import type { Draft } from "./drafts.js";

/**
 * The code in the editor, with its origin: the user's saved draft, a built-in example, or a link.
 */
export type Opened = Draft & { readonly kind: "draft" | "example" | "link" };

/** Returns an example, if this build has its code. The skeleton and the solutions open in their stages. */
export function openedExample(example: string): Opened | undefined {
  const found = exampleOf(example);
  if (found?.code === undefined) {
    return undefined;
  }
  const stage = example === "skeleton" ? "store" : solvedBy(example);
  return { name: found.name, code: found.code, kind: "example", example, faults: FAULTS, stage };
}

/** Returns the skeleton in a stage. A solution opens only on request. */
export function startOf(stage: Stage): Opened {
  return { ...(openedExample("skeleton") as Opened), stage };
}

/**
 * True if the code is meant for the staged exercise: it began as the skeleton, as a stage's
 * solution, or not as an example. False for the puzzles and the correct replica.
 */
export function isForStages({ example }: Draft): boolean {
  return example === undefined || example === "skeleton" || solvedBy(example) !== undefined;
}

/**
 * Returns the code to show when the user enters a stage. The open code is kept if it is the user's
 * work on the stages, or the previous stage's solution. Otherwise returns `draft` (the user's
 * latest code in any stage), or the skeleton if there is no draft.
 */
export function takenTo(stage: Stage, opened: Opened, draft: Draft | undefined): Opened {
  const previous = neighbourOf(stage, -1);
  const isTaken =
    opened.kind === "example"
      ? previous && opened.example === solutionId(previous)
      : isForStages(opened);
  if (isTaken) {
    return { ...opened, stage };
  }
  return draft ? { ...draft, kind: "draft", stage } : startOf(stage);
}

/** Returns the default address for a draft: its stage's address, or `#own.write`. */
export function fragmentFor({ stage }: Draft): string {
  return stage ? addressOf(stage) : "#own.write";
}
