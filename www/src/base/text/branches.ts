/** Formats the texts of the timeline: the names of branches, marks and moments. */
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/timeline.json" with { type: "json" };
import type {
  Action,
  Branches,
  BranchView,
  MarkKind,
  MessageSummary,
  Moment,
} from "../../../pkg/raftarium.js";
import { actionText, isRoutine } from "./actions.js";
import { count, replicaName, seconds, withoutStop } from "./names.js";
import { counted, joined, say, translated } from "./say.js";

/** A branch, with the message to which its first action applies. */
export interface NamedBranch extends BranchView {
  readonly firstMessage?: MessageSummary | undefined;
}

/**
 * Returns a branch's name. Without a name, the first branch gets a fixed label, and any other
 * branch is described by its first action, or else by its ID.
 */
export function branchName({ id, name, first_action: first, firstMessage }: NamedBranch): string {
  if (name !== "") {
    // A search names its branches in English.
    return translated(name);
  }
  if (id === 0) {
    return words.first_run;
  }
  return first
    ? withoutStop(actionText(first, undefined, firstMessage))
    : say(words.branch, { id });
}

/** Returns the name of the branch with the given ID. */
export function branchNameOf(branches: Branches | undefined, id: number): string {
  const branch = branches?.branches.find((other) => other.id === id);
  return branch ? branchName(branch) : say(words.branch, { id });
}

/** Describes a branch in a sentence, for screen readers. */
export function branchLabel(branch: BranchView, { shown, branches }: Branches): string {
  const parent = branches.find(({ id }) => id === branch.parent);
  const parts = [
    branchName(branch),
    parent &&
      say(words.branches_off, { parent: branchName(parent), time: seconds(branch.left_at.at_us) }),
    say(words.reaches, { time: seconds(branch.end.at_us) }),
    branch.interventions > 0 &&
      say(words.actions_of_yours, { actions: counted(counts.actions, branch.interventions) }),
    branch.violation && words.stopped,
    branch.differs_from_us !== undefined && differsText(branch.differs_from_us),
    branch.id === shown && words.current,
  ];
  return joined("phrases", parts);
}

/**
 * Returns the warning for a branch that was recorded by another version, and replays differently
 * from `fromUs` on.
 */
export function differsText(fromUs: number): string {
  return say(words.differs, { time: seconds(fromUs) });
}

/** The names of the kinds of mark that the user can jump to, as in “the next election”. */
export const markNames = (): Record<MarkKind, string> => ({
  election: words.mark_election,
  commit: words.mark_commit,
  fault: words.mark_fault,
  violation: words.mark_violation,
  message: words.mark_message,
});

/** Formats a moment, such as "3.214 s, event 1,205". */
export function momentText({ at_us, events }: Moment): string {
  return say(words.moment, { time: seconds(at_us), event: count(events) });
}

/**
 * Describes an action in a few words. Routine actions get a generic phrase, and `undefined` gets a
 * phrase that says that nothing more happens.
 */
export function actionPhrase(action: Action | undefined): string {
  if (!action) {
    return words.nothing_more;
  }
  if ("deliver" in action) {
    return words.message_arrives;
  }
  if ("tick" in action) {
    return say(words.clock_ticks, { replica: replicaName(action.tick.replica) });
  }
  return isRoutine(action) ? words.something_else : withoutStop(actionText(action));
}
