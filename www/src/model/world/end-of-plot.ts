/** Finds the moments of a run's captions and of its outcome. Each search has a bound, and needs a copy of the run. */
import type { Intervention, Moment, Simulation } from "../../../pkg/raftarium.js";
import { CONSEQUENCES_US, changesAfter } from "./consequences.js";
import { EVENTS_MAX, playedTo } from "./copies.js";

const EVENTS_BETWEEN_LOOKS = 200;

/** Returns the times of the captions that the run reaches within the bound. */
export function captionTimes(world: Simulation): number[] {
  const { story = [] } = world.scenario();
  if (typeof story === "string") {
    return [];
  }
  while (world.story().length < story.length && world.events < EVENTS_MAX) {
    if (world.proceedUntil(Number.MAX_SAFE_INTEGER, EVENTS_BETWEEN_LOOKS) === 0) {
      // No event is due while all replicas are down, but a caption's time still comes.
      world.advance(Math.max(0, ...story.map(({ at_us = 0 }) => at_us)));
      break;
    }
  }
  return world.story().map(({ at_us }) => at_us);
}

/**
 * Returns the time of the last caption, or else that of the last action's outcome. Returns `undefined` if the run
 * has neither, or if that time is beyond the bound.
 */
export function endOfPlotUs(world: Simulation, isLesson: boolean): number | undefined {
  const { scenario, seed, interventions = [] } = world.recording();
  const { story = [], actions = [] } = scenario;
  // A scenario's captions were written for its own seed, and without the recorded actions.
  const isAsWritten = interventions.length === 0 && (scenario.seed ?? seed) === seed;
  if ((isLesson || isAsWritten) && typeof story !== "string" && story.length > 0) {
    return captionTimes(world)[story.length - 1];
  }
  const lastUs = [...actions, ...interventions].reduce((us, { at_us }) => Math.max(us, at_us), -1);
  const untilUs = lastUs + CONSEQUENCES_US;
  if (lastUs < 0 || world.proceedUntil(untilUs, EVENTS_MAX) === EVENTS_MAX) {
    return undefined;
  }
  return changesAfter(playedTo(world, 0), [lastUs], [], untilUs).at(-1)?.atUs;
}

/** Returns the first action that follows a moment within the same microsecond. It belongs to the next caption. */
export function actionAfter(
  { events, at_us }: Moment,
  actions: readonly Intervention[],
): Intervention | undefined {
  return actions.find((action) => action.at_us === at_us && action.after_events >= events);
}
