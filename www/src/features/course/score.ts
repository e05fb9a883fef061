/** Reads the score of the shown moment from a graded run, whose totals the core has computed. */
import type { Branches, GradedRun, Moment, SeekRequest, Totals } from "../../../pkg/raftarium.js";
import { countBefore } from "../../model/world/sorted.js";

/** True once the test's last event has occurred, so that nothing can change its score. */
export function isOver({ end }: GradedRun, now: Moment): boolean {
  return now.events >= end.events;
}

export function totalsAt(graded: GradedRun, now: Moment): Totals {
  const { totals, final_totals } = graded;
  const count = countBefore(totals.length, (at) => (totals[at]?.events ?? 0) <= now.events);
  return (isOver(graded, now) ? undefined : totals[count - 1]?.totals) ?? final_totals;
}

/** Returns the event of the first redirect after a moment. */
export function nextRedirect({ messages }: GradedRun, now: Moment): number | undefined {
  return messages.find(({ event, kind }) => event > now.events && kind === "redirect")?.event;
}

/** Returns the seek to the moment at which the shown branch left the graded run. */
export function wayBack({ end }: GradedRun, { branches, shown }: Branches): SeekRequest {
  let branch = branches.find(({ id }) => id === shown);
  let moment = end;
  while (branch && branch.parent !== undefined) {
    const { parent, left_at } = branch;
    moment = left_at.events <= moment.events ? left_at : moment;
    branch = branches.find(({ id }) => id === parent);
  }
  return { branch: branch?.id, to: { moment } };
}
