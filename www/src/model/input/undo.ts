/** Takes back the last press of the shown branch. The run goes back to the moment before it, on a new, empty branch. */

import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Intervention, Moment, Recording } from "../../../pkg/raftarium.js";
import { pressesOf, pressText } from "../../base/text/presses.js";
import { say } from "../../base/text/say.js";
import type { Narrator } from "../narrator/narrator.js";
import type { Uses } from "../time/modules.js";

type Needs = Uses<"store" | "live" | "status" | "actions" | "time"> & {
  readonly narrator: Narrator;
};

/** `figure` holds the actions of a figure that is being revised. Taking back a change to it, or to a graded run, restores its later actions. */
export function undoLastPress(
  { store, live, status, actions, time, narrator }: Needs,
  figure: readonly Intervention[],
): void {
  if (!actions.finishSeek()) {
    return;
  }
  actions.withWorld((run) => {
    const end = run.timekeeping.undoneEvents(run.now.events);
    const done = run.call("recording").interventions?.filter((it) => it.after_events < end) ?? [];
    const press = pressesOf(done).at(-1);
    if (!press || press[0].by_test) {
      status.show(press ? words.tests_action : words.no_action);
      return;
    }
    const { after_events: events, at_us } = press[0];
    const moment = { events, at_us: at_us - run.timekeeping.moveUs };
    const { branches, room } = run.call("branches");
    const tree = run.call("tree");
    const figureBranch = branches[placeOf(figure, tree)]?.id;
    const restoresFigure = figureBranch !== undefined && firstDiffersAt(moment, done, figure);
    const restoresTest = isOnlyChange(done.length - press.length, done, tree);
    const restored = restoresTest ? branches[0]?.id : restoresFigure ? figureBranch : undefined;
    if (restored === undefined && room === 0) {
      status.show(words.no_room_to_undo);
      return;
    }
    const action = pressText(press, run);
    const branch = restored ?? run.call("branchBefore", done.length - press.length);
    narrator.forgetAfter(moment);
    store.set({ comparison: undefined });
    time.seek({ branch, to: { moment } });
    // The branches of earlier undos would otherwise pile up.
    run.call("discardUnusedBranches", figureBranch);
    run.checkpoint();
    store.set(time.now());
    time.afterSeek(() => {
      // The seek may have been cancelled, or the user may have gone elsewhere.
      if (run === live.run && run.now.events === moment.events) {
        status.show(say(words.action_undone, { action }), "undone");
      }
    });
  });
}

/** True if the first branch is a graded run, and only the actions from this place on have changed it. */
function isOnlyChange(place: number, done: readonly Intervention[], tree: Recording): boolean {
  const earlier = [...done.slice(0, place), ...(tree.interventions ?? [])];
  return tree.scenario.test !== undefined && earlier.every(({ by_test }) => by_test);
}

/** Returns the position of the branch that has all of a figure's actions, or -1. */
function placeOf(figure: readonly Intervention[], tree: Recording): number {
  const actionsByBranch = [tree.interventions ?? []];
  for (const { parent, left_at, interventions } of tree.branches ?? []) {
    actionsByBranch.push([
      ...actionsBefore(left_at, actionsByBranch[parent] ?? []),
      ...interventions,
    ]);
  }
  // The author may have added actions at the figure's end, which a later branch has taken back.
  return actionsByBranch.findLastIndex(
    (actions) => figure.length > 0 && beginsWith(actions, figure),
  );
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
