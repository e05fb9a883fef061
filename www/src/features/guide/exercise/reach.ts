/** Replays a run to the end of a task's time limit. This file uses no element. */
import type { Goal, GoalView, Recording } from "../../../../pkg/raftarium.js";
import { goOn, inCopy } from "../../../model/world/copies.js";

/**
 * The maximum number of events that are simulated for one task, because the teacher waits for them. Five quiet replicas
 * have fewer in the longest time that the form accepts.
 */
export const TASK_EVENTS_MAX = 600_000;
/** The simulated time after which the events are counted again. */
export const STRIDE_US = 1_000_000;

export interface Reach {
  readonly goals: readonly GoalView[];
  /** The length of the simulated time, if it is shorter than the limit. */
  readonly onlyUs: number | undefined;
}

/** Returns the status of each goal at the end of a task. */
export function reachOf(run: Recording, goals: Goal[], fromUs: number, lengthUs: number): Reach {
  return inCopy(run, run.seed, (world) => {
    world.pursue(goals, fromUs);
    goOn(world, fromUs);
    const eventsMax = world.events + TASK_EVENTS_MAX;
    let doneUs = 0;
    while (doneUs < lengthUs && world.events < eventsMax) {
      // A cluster whose replicas are all down has no event to count.
      doneUs = world.dueAt() === undefined ? lengthUs : Math.min(doneUs + STRIDE_US, lengthUs);
      goOn(world, fromUs + doneUs);
    }
    return { goals: world.goals(), onlyUs: doneUs < lengthUs ? doneUs : undefined };
  });
}
