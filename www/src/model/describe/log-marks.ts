/** Finds the two things that a log's entries do not show: the skipped repeats, and a leader's search for a match. */

import type { ReplicaView, Simulation, View } from "../../../pkg/raftarium.js";
import { areLinked } from "../../base/wasm/reach.js";
import { hasBug } from "../../base/wasm/rules.js";
import type { DetailCache } from "../world/detail-cache.js";

/** Returns the applied entries of a short log that repeat an earlier request, and so had no effect (§8). */
export function skippedIn(view: View, replica: ReplicaView, details: DetailCache): number[] {
  const { id, log, last_applied: applied } = replica;
  // With a bug, the store may have applied a request twice.
  if (hasBug(view) || view.mended_flaws.length > 0) {
    return [];
  }
  return details.kept(`skipped ${id}`, `${applied} ${replica.snapshot_index}`, (world) =>
    repeatsIn(world, id, log.last_index).filter((index) => index <= applied),
  );
}

function repeatsIn(world: Simulation, replica: number, count: number): number[] {
  const { entries, sessions } = world.replica(replica, count);
  const seen = new Set<string>();
  const repeats: number[] = [];
  for (const { index, command } of entries) {
    // An entry does not name its session, so only a client's first session has certain repeats.
    if (command && sessions.some((it) => it.client === command.client && it.number === 1)) {
      const request = `${command.client} ${command.sequence}`;
      if (seen.has(request)) {
        repeats.push(index);
      }
      seen.add(request);
    }
  }
  return repeats;
}

/** True while the leader searches for the index at which a follower's log matches, and committed entries are missing there. */
export function isInRepair(view: View, { id }: ReplicaView, details: DetailCache): boolean {
  const leader = view.replicas[(view.leader ?? 0) - 1];
  if (!leader || !areLinked(view, id, leader.id)) {
    return false;
  }
  const state = details.followers(view, leader.id).find((it) => it.id === id)?.state;
  const index = leader.commit_index;
  return (
    state !== undefined &&
    "probe" in state &&
    details.derived(
      `lacks commits ${id}`,
      view,
      (world) => index > 0 && !world.isCommitted(id, index),
    )
  );
}
