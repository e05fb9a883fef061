/**
 * Takes back the last action of the shown branch. The core starts a branch only with an action, so the
 * branch without one is added to the recording, which is then replayed. A host would take that for a
 * new run, so only our own site offers it.
 */
import words from "../../../../../src/text/en/status.json" with { type: "json" };
import type { Intervention, Moment, Recording } from "../../../../pkg/raftarium.js";
import { actionText } from "../../../base/text/actions.js";
import { directPutText, joinPuts } from "../../../base/text/events/direct-puts.js";
import { say } from "../../../base/text/say.js";
import type { Uses } from "../modules.js";

/** `figure` holds the actions of a figure that is being revised. Taking back a change to it restores its later ones. */
export function undoLastAction(
  { status, pace, actions, session }: Uses<"status" | "pace" | "actions" | "session">,
  figure: readonly Intervention[],
): void {
  if (!actions.finishSeek()) {
    return;
  }
  actions.withWorld((run) => {
    const done = run.call("recording").interventions ?? [];
    const last = lastAction(done, run.scenario.timing.tick_us);
    if (!last) {
      status.show(words.no_action);
      return;
    }
    const tree = run.call("tree");
    const branch = branchOf(figure, tree);
    const restoresFigure = branch !== undefined && firstDiffersAt(last.before, done, figure);
    if (!restoresFigure && run.call("branches").room === 0) {
      status.show(words.no_room_to_undo);
    } else {
      pace.pause();
      session.replace(
        restoresFigure
          ? { ...tree, shown: { branch, ...last.before } }
          : forkedAt(tree, last.before, branch),
      );
      status.show(say(words.action_undone, { action: last.text }), "undone");
    }
  });
}

/** Describes the last action, and finds the moment before it. One click may have made several interventions. */
function lastAction(done: readonly Intervention[], tickUs: number) {
  const joined = joinPuts(done, ({ action }) => action);
  const last = joined.pop();
  if (!last) {
    return undefined;
  }
  const previous = joined.at(-1);
  const keptUntil = joined.at(previous && prepares(previous, last) ? -2 : -1)?.after_events ?? -1;
  const first = done.find(({ after_events }) => after_events > keptUntil) ?? last;
  return {
    before: { events: first.after_events, at_us: first.at_us },
    text: last.put ? directPutText(last.put) : actionText(last.action, tickUs),
  };
}

/** True if the form has aimed the user's client for a request. */
function prepares(one: Intervention, next: Intervention): boolean {
  return one.at_us === next.at_us && "mislead" in one.action && "request" in next.action;
}

/** Returns the number of the branch that has all of a figure's actions. */
function branchOf(figure: readonly Intervention[], tree: Recording): number | undefined {
  const actionsByBranch = [tree.interventions ?? []];
  for (const { parent, left_at, interventions } of tree.branches ?? []) {
    actionsByBranch.push([
      ...actionsBefore(left_at, actionsByBranch[parent] ?? []),
      ...interventions,
    ]);
  }
  // The author may have added actions at the figure's end, which a later branch has taken back.
  const branch = actionsByBranch.findLastIndex((actions) => beginsWith(actions, figure));
  return figure.length > 0 && branch >= 0 ? branch : undefined;
}

/** True if the action at this moment is the first that differs from the figure's, and has displaced some of those. */
function firstDiffersAt(
  moment: Moment,
  done: readonly Intervention[],
  figure: readonly Intervention[],
) {
  const kept = actionsBefore(moment, done);
  const hasSamePast =
    beginsWith(figure, kept) && actionsBefore(moment, figure).length === kept.length;
  return hasSamePast && figure.length > kept.length && !beginsWith(figure, done);
}

function actionsBefore({ events }: Moment, actions: readonly Intervention[]): Intervention[] {
  return actions.filter(({ after_events }) => after_events < events);
}

function beginsWith(actions: readonly Intervention[], first: readonly Intervention[]): boolean {
  return JSON.stringify(actions.slice(0, first.length)) === JSON.stringify(first);
}

/** Returns the recording with a new, empty branch, which leaves the shown one at a moment and is shown instead. */
function forkedAt(tree: Recording, moment: Moment, figureBranch: number | undefined): Recording {
  const old = tree.branches ?? [];
  // The first branch has the number 0, and is not in the list.
  const ownerOf = (number: number): number => {
    const branch = old[number - 1];
    return branch && branch.left_at.events >= moment.events ? ownerOf(branch.parent) : number;
  };
  const fork = { parent: ownerOf(tree.shown?.branch ?? 0), left_at: moment, interventions: [] };
  // The branches of earlier undos are dropped if they were never used, so that they don't pile up.
  const kept = old.filter(
    ({ name, interventions }, at) =>
      name ||
      interventions.length > 0 ||
      at + 1 === figureBranch ||
      [...old, fork].some(({ parent }) => parent === at + 1),
  );
  const branches = [...kept, fork].map((branch) => {
    const parent = old[branch.parent - 1];
    return { ...branch, parent: parent ? kept.indexOf(parent) + 1 : 0 };
  });
  return { ...tree, branches, shown: { branch: branches.length, ...moment } };
}
