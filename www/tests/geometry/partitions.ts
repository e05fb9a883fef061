/** Partitions that are hard to draw, and their scenes as the laboratory makes them. */
import type { Action, Simulation } from "../../pkg/raftarium.js";
import type { SceneOptions } from "../../src/model/describe/options.js";
import { sceneOf } from "../../src/model/describe/simulated.js";
import { DetailCache } from "../../src/model/world/detail-cache.js";
import type { Scene } from "../../src/picture/scene/scene.js";
import { runFor, withValues } from "./moments.js";

/** The sides of each partition, in which `|` separates the sides, and the replicas that are cut off. */
export const PARTITIONS = [
  { sides: "1 2 4 5 | 3", cutOff: [3] },
  { sides: "1 2 | 3", cutOff: [3] },
  { sides: "1 2 | 3 4 5", cutOff: [1, 2] },
  { sides: "1 3 | 2 4 5", cutOff: [1, 3] },
  { sides: "1 4 | 2 5 | 3", cutOff: [1, 2, 3, 4, 5] },
  { sides: "1 2 | 3 4", cutOff: [1, 2, 3, 4] },
  { sides: "1 3 5 | 2 4 6", cutOff: [1, 2, 3, 4, 5, 6] },
  { sides: "1 2 3 4 6 7 8 9 | 5", cutOff: [5] },
  { sides: "1 2 4 6 7 | 3 8 9 | 5", cutOff: [3, 5, 8, 9] },
].map(({ sides, cutOff }) => ({
  name: sides,
  groups: sides.split(" | ").map((side) => side.split(" ").map(Number)),
  cutOff,
}));

/** Returns a cluster with some values, a second after the actions. The caller frees it. */
export function after(replicas: number, ...actions: Action[]): Simulation {
  const world = withValues({ replicas });
  for (const action of actions) {
    world.apply(action);
  }
  return runFor(world, 1_000_000);
}

export function sceneIn(world: Simulation, options: SceneOptions = {}): Scene {
  const frame = { view: world.view(), messages: world.messages(), nowUs: world.nowUs, recent: [] };
  const details = new DetailCache((look) => look(world));
  return sceneOf(frame, details, { namesShortfalls: true, comparesStores: true, ...options });
}
