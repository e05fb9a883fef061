/** Worlds that are played unseen, in one go. */
import { type Recording, type Scenario, Simulation } from "../../../pkg/raftarium.js";
import { enterCore, plain } from "../../wasm/load.js";

/** The core plays no more events in one call. */
export const EVENTS_AT_ONCE = 100_000;

/** Makes a world for one look, and frees it. */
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

/** Returns the same world, at the moment after that many events. */
export function playedTo(world: Simulation, events: number): Simulation {
  let progress = world.seek({ to: { events } });
  while (!progress.done) {
    progress = world.seekOn(EVENTS_AT_ONCE);
  }
  return world;
}
