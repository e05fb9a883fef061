/** Helpers that run a world synchronously without displaying it. */
import {
  type Goal,
  type GoalView,
  type Recording,
  type Scenario,
  Simulation,
} from "../../../pkg/raftarium.js";
import { enterCore, plain } from "../../base/wasm/load.js";
import type { Span } from "../../picture/canvas/time-scale.js";

/** The maximum number of events that the core plays in one call. */
export const EVENTS_AT_ONCE = 100_000;
/** Bounds a search. A quiet cluster has this many events in about two minutes, which play in a fraction of a second. */
export const EVENTS_MAX = 100_000;

/** Creates a temporary world, calls `look` with it, and frees it. */
export function inCopy<T>(
  source: string | Scenario | Recording,
  seed: number,
  look: (world: Simulation) => T,
): T {
  return enterCore(() => {
    const world = new Simulation(plain(source) as string, seed);
    try {
      return look(world);
    } finally {
      world.free();
    }
  });
}

/** Plays the world up to the given number of events, and returns it. */
export function playedTo(world: Simulation, events: number): Simulation {
  let progress = world.seek({ to: { events } });
  while (!progress.done) {
    progress = world.seekOn(EVENTS_AT_ONCE);
  }
  return world;
}

/** Runs a world up to the given time. */
export function goOn(world: Simulation, untilUs: number): void {
  while (world.proceedUntil(untilUs, EVENTS_AT_ONCE) === EVENTS_AT_ONCE) {
    // More events are due before `untilUs`.
  }
  world.advance(untilUs);
}

/** Replays a recording, and returns the status of each goal for a span of time. */
export function outcome(run: Recording, goals: Goal[], { from_us, to_us }: Span): GoalView[] {
  return inCopy(run, run.seed, (world) => {
    world.pursue(goals, from_us);
    goOn(world, Math.ceil(to_us));
    return world.goals();
  });
}
