import type {
  Branches,
  BranchView,
  Comparison,
  MarkKind,
  SeekProgress,
} from "../../../pkg/raftarium.js";
import type { NamedBranch } from "../../base/text/branches.js";
import type { Span } from "../../picture/canvas/time-scale.js";
import type { RunningWorld } from "../world/running-world.js";

/** The state of a comparison between two branches. */
export interface ComparisonState {
  readonly a: number;
  readonly b: number;
  /** The progress of replaying both branches: the number of events done, and the number left. */
  readonly replayed: number;
  readonly left: number;
  readonly result: Comparison | undefined;
}

/** The part of the controller's state that concerns the timeline. */
export interface TimeState {
  /** The branches and the displayed moment, or `undefined` if there is no world yet. */
  readonly branches: Branches | undefined;
  /** The progress of the current seek, if any. */
  readonly seeking: SeekProgress | undefined;
  /** The branch that is selected in the tree. `undefined` means the displayed branch. */
  readonly picked: number | undefined;
  /** The part of the run that the scrubber shows. `undefined` means the whole run. */
  readonly span: Span | undefined;
  /** The kind of mark that “next” and “previous” jump to. */
  readonly markKind: MarkKind;
  readonly comparison: ComparisonState | undefined;
}

/** The timeline's state before there is a world. */
export const NO_TIME: TimeState = {
  branches: undefined,
  seeking: undefined,
  picked: undefined,
  span: undefined,
  markKind: "election",
  comparison: undefined,
};

/**
 * Returns up-to-date values for the state's `branches` and `picked`, without changing the state.
 * `branches` is `undefined` without a world, and `picked` is `undefined` if the displayed branch
 * has changed.
 */
export function branchesNow(
  run: RunningWorld | undefined,
  before: TimeState,
): Pick<TimeState, "branches" | "picked"> {
  const found = run?.look((world) => world.branches());
  const named = (branch: BranchView): NamedBranch => {
    const { id, left_at, first_action: action } = branch;
    // The first branch is not named after an action.
    const isNamed = action && id > 0;
    return isNamed
      ? { ...branch, firstMessage: run?.messageOf({ after_events: left_at.events, action }, id) }
      : branch;
  };
  const branches = found && { ...found, branches: found.branches.map(named) };
  const same = branches?.shown === before.branches?.shown;
  return { branches, picked: same ? before.picked : undefined };
}

/** Returns the number of actions and requests on all branches, without those of the scenario. */
export function actionsIn({ branches }: TimeState): number {
  return branches?.branches.reduce((sum, { interventions }) => sum + interventions, 0) ?? 0;
}
