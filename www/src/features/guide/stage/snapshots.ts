/** Finds what a lesson's snapshots hold, and the entries that they have replaced (§7). */

import type { Simulation, View } from "../../../../pkg/raftarium.js";
import { assignmentText } from "../../../base/text/names.js";
import { slotOf } from "../../../model/describe/simulated-replicas.js";
import { inCopy, playedTo } from "../../../model/world/copies.js";
import type { Snapshot } from "../../../picture/scene/scene.js";

const NOTICES = 200;
/** A larger snapshot, or one late in a long run, is drawn as a plain block. */
const MAX = { entries: 12, keys: 2, events: 10_000 };

export type TakenSnapshot = Omit<Snapshot, "folded"> & { readonly takenUs: number | undefined };

/** Returns each replica's snapshot. Its entries are gone from the log, so a copy is replayed to just before it was taken. */
export function snapshotsIn(world: Simulation, { replicas }: View): (TakenSnapshot | undefined)[] {
  const taken = world
    .journal(NOTICES)
    .flatMap(({ at_us, event, what }) =>
      "snapshot_taken" in what ? [{ ...what.snapshot_taken, at_us, event }] : [],
    );
  return replicas.map(({ id, snapshot_index: index }) => {
    const alike = taken.filter((each) => each.index === index);
    const origin = alike.find(({ replica }) => replica === id) ?? alike[0];
    if (!origin || index > MAX.entries || origin.event > MAX.events) {
      return undefined;
    }
    const { replica, event, at_us } = origin;
    return inCopy(world.recording(), world.seed, (copy) => {
      const codes = playedTo(copy, event - 1)
        .logWindow(1, index)
        .subarray((replica - 1) * index);
      const entries = copy
        .logCommands(replica, 1, index)
        .map((command, at) => slotOf(codes[at] ?? 0, command));
      const term = copy.entry(replica, index)?.term ?? 0;
      const pairs = playedTo(copy, event).store(replica, MAX.keys + 1);
      const values = pairs.map((pair) => assignmentText(pair)).join(", ");
      // A snapshot that was received has replaced none of this replica's entries.
      return pairs.length > MAX.keys
        ? undefined
        : {
            values,
            term,
            entries: replica === id ? entries : [],
            takenUs: replica === id ? at_us : undefined,
          };
    });
  });
}
