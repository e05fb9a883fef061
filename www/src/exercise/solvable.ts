/** Whether an exercise can be solved. Some goals plainly can't; for the others only a solution shows it. */
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { type Goal, type GoalView, isCalled } from "../../pkg/raftarium.js";
import { say } from "../text/say.js";
import type { Basis, Draft } from "./draft.js";

/** The fields of a condition that count replicas, or name some. */
const OF_REPLICAS = [
  "leaders",
  "running",
  "on",
  "leader",
  "replica",
  "longer_than",
  "in_sync",
  "members",
] as const;

/** Why no run of so many replicas reaches the goal; `undefined` if some run may. */
export function beyondReach(goal: Goal, replicas: number): string | undefined {
  for (const field of OF_REPLICAS) {
    const number = [goal[field]].flat().find((it) => typeof it === "number" && it > replicas);
    if (number !== undefined) {
      return say(words.beyond_reach, { field, number, replicas });
    }
  }
  const why = (goals: Goal[] = []) => goals.map((it) => beyondReach(it, replicas));
  const needed = [goal.all, goal.then, goal.hold && [goal.hold]].flatMap((goals) => why(goals));
  const ways = why(goal.any);
  return needed.find(Boolean) ?? (ways.every(Boolean) ? ways[0] : undefined);
}

/** Why the teacher's own run is no solution; `undefined` if the run solves the exercise. */
export function doubtOf(
  { done }: Basis,
  draft: Draft,
  goal: GoalView | undefined,
): string | undefined {
  const since = goal?.since;
  if (!since) {
    return words.not_shown;
  }
  const needed = done
    .slice(draft.before)
    .filter(({ at_us, action }) => at_us <= since.at_us && !isCalled(action, "request"));
  const allowed = needed.every(({ action }) => draft.may.some((name) => isCalled(action, name)));
  return allowed && needed.length <= (draft.actions ?? needed.length)
    ? undefined
    : words.not_within;
}
