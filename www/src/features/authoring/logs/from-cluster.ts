/** Writes the logs of a running cluster as a table. */
import type { FigureTable, Simulation } from "../../../../pkg/raftarium.js";
import { replicaName } from "../../../base/text/names.js";
import { slotOf } from "../../../model/describe/simulated-replicas.js";
import { COLUMNS_MAX, type Given } from "./given.js";

/**
 * Returns the last entries of the logs, with the names and commands of the table that the cluster
 * started from. A table claims that every log has all earlier entries, so there is none if that is false.
 */
export function tableOf(world: Simulation, origin?: Given): FigureTable | undefined {
  const { replicas } = world.view();
  const ends = replicas.map(({ log }) => log.last_index);
  const first =
    1 +
    Math.max(
      Math.max(...ends) - COLUMNS_MAX,
      ...replicas.map(({ snapshot_index }) => snapshot_index),
    );
  if (Math.min(...ends) < first - 1 || (world.logs().differ?.first_index ?? first) < first) {
    return undefined;
  }
  const codes = world.logWindow(first, COLUMNS_MAX);
  const highest = Math.max(...replicas.map(({ term }) => term));
  const rows = replicas.map(({ id, status, role, term }, row) => ({
    name: origin?.name(row) || replicaName(id),
    log: [...codes.subarray(row * COLUMNS_MAX, id * COLUMNS_MAX)]
      .map((code) => slotOf(code, undefined))
      .filter((slot) => typeof slot === "object")
      .map(({ term = 0 }, column) => ({ term, command: origin?.command(first + column, term) })),
    crashed: status === "crashed",
    leader: role === "leader" && term === highest,
  }));
  return { rows, first_index: first, term: highest || undefined };
}
