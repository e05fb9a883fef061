/** Compares logs as a voter does (§5.4.1). */
import type { Position, ReplicaView } from "../../../pkg/raftarium.js";

/** Returns the term and the index of a replica's last entry, which may be in a snapshot. Both are 0 for an empty log. */
export function lastEntryOf({ log }: Pick<ReplicaView, "log">): Position {
  return { term: log.terms.at(-1) ?? log.snapshot_term ?? 0, index: log.last_index };
}

/** Compares the last entries of two logs. The result is negative if the first log is less up to date, and 0 for a tie. */
export function compareLogs(one: Position, other: Position): number {
  return one.term - other.term || one.index - other.index;
}

/** True if the first replica's log is less up to date than the other's. */
export function isBehind(one: ReplicaView, other: ReplicaView): boolean {
  return compareLogs(lastEntryOf(one), lastEntryOf(other)) < 0;
}
