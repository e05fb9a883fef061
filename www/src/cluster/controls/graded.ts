/** The graded run of a test of the networks course, as the controls and panels see it. */
import type { GradedRun } from "../../../pkg/raftarium.js";
import type { State } from "../../model/state/state.js";

declare module "../../model/state/opening.js" {
  interface Opening {
    /** The graded run, if the run was opened as one. `shownGraded` says whether it still is. */
    readonly graded?: GradedRun;
  }
}

/** Returns the graded run, unless an action has made the shown branch depart from it. */
export function shownGraded({ opening, branches }: State): GradedRun | undefined {
  const graded = opening?.graded;
  const first = branches?.branches[0];
  if (!graded || !first || first.id !== branches.shown) {
    return undefined;
  }
  // An action before the test's end starts another branch, but a later one extends the first.
  const isExtended = first.interventions > (graded.recording.interventions?.length ?? 0);
  return isExtended && branches.now.events > graded.end.events ? undefined : graded;
}
