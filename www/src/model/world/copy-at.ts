/** Copies a run for display. `copies.ts` cannot do so, because `RunningWorld` is built on it. */
import { EVENTS_MAX, goOn, inCopy } from "./copies.js";
import { RunningWorld } from "./running-world.js";

/** Returns a copy of the run at a time, or `undefined` if that needs too many events. The caller frees the copy. */
export function copyAt(run: RunningWorld, us: number): RunningWorld | undefined {
  const recording = run.enter((world) => world.recording());
  if (inCopy(recording, run.seed, (world) => world.proceedUntil(us, EVENTS_MAX)) === EVENTS_MAX) {
    return undefined;
  }
  const copy = RunningWorld.open(run.clock, recording);
  // A recording opens with its own seed as the scenario's, but the captions were written for the original one.
  copy.scenario.seed = run.scenario.seed;
  copy.enter((world) => goOn(world, us));
  return copy;
}
