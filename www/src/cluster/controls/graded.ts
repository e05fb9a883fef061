/** The graded run of a test of the networks course, as the controls and panels see it. */
import type { GradedRun } from "../../../pkg/raftarium.js";
import type { State } from "../../model/state/state.js";

declare module "../../model/state/opening.js" {
  interface Opening {
    /** The graded run, if the run was opened as one. `shownGraded` says whether it still is. */
    readonly graded?: GradedRun;
  }
}

/** Returns the graded run while it is shown. It is the first branch, and every action of the reader starts another. */
export function shownGraded({ opening, branches }: State): GradedRun | undefined {
  return branches && branches.shown === branches.branches[0]?.id ? opening?.graded : undefined;
}
