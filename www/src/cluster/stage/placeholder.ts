/** The replicas that the stage shows before the core has arrived. */

import { replicaName } from "../../base/text/names.js";
import { PERSON } from "../../base/wasm/person.js";
import type { WorldSource } from "../../model/world/running-world.js";
import type { Scene } from "../../picture/scene/scene.js";

/** The number of replicas of each shipped scenario, inserted by the build. */
declare const __RAFTARIUM_CLUSTER_SIZES__: [name: string, size: number][];

const SHIPPED = new Map(__RAFTARIUM_CLUSTER_SIZES__);
const DEFAULT_SIZE = 5;
const SIZE_MAX = 51;

/** Returns the number of replicas that a source probably has. Only the core can read a link. */
export function expectedSize(source: WorldSource): number {
  if (typeof source === "string" && !source.trimStart().startsWith("{")) {
    return SHIPPED.get(source) ?? DEFAULT_SIZE;
  }
  try {
    const file = typeof source === "string" ? JSON.parse(source) : source;
    const { replicas = DEFAULT_SIZE, spares = 0 } = (file.recording ?? file).scenario ?? file;
    const size = replicas + spares;
    return Number.isInteger(size) && size > 0 && size <= SIZE_MAX ? size : DEFAULT_SIZE;
  } catch {
    // The core reports the mistake.
    return DEFAULT_SIZE;
  }
}

export function placeholderScene(size: number): Scene {
  const replicas = Array.from({ length: size }, (_, at) => ({
    id: at + 1,
    name: replicaName(at + 1),
    status: "running" as const,
    log: { last: 0, entries: [] },
  }));
  // The reader's client will take room, so the replicas must not move when it appears.
  return { replicas, clients: [{ id: PERSON, name: "", isHidden: true }], messages: [], cuts: [] };
}
