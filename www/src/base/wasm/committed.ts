/** Finds out which entries of a log are committed in the cluster, whether or not their replica knows it. */
import type { ReplicaView, Simulation } from "../../../pkg/raftarium.js";

export type Commitments = Pick<Simulation, "isCommitted">;

/** Returns the index of the last committed entry in a replica's log, or 0. Committed entries come first in a log. */
export function lastCommitted(world: Commitments, { id, log }: ReplicaView): number {
  let [low, high] = [0, log.last_index];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    [low, high] = world.isCommitted(id, middle) ? [middle, high] : [low, middle - 1];
  }
  return low;
}

/** Returns the index of the first entry in a replica's log that is not committed, or else of its last entry. */
export function entryThatMatters(world: Commitments, replica: ReplicaView): number {
  return Math.min(lastCommitted(world, replica) + 1, replica.log.last_index);
}
