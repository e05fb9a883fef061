/** Finds the newer value that a put replaces only because it has reached the log late. */
import type { ClientView, EntryView } from "../../../pkg/raftarium.js";
import type { Change, RequestStep } from "./facts.js";
import { clientIn, ENTRIES_BACK, entriesOf } from "./hops.js";

/**
 * Returns the fact about the entry with which a client's put takes effect, if it has one. It needs nothing but the
 * leader's log, so a rewind does not change it.
 */
export function latePut(
  { world, view }: Change,
  { id, current, latest }: ClientView,
  leader: number,
  index: number,
): RequestStep[] {
  if (!current || !("put" in current.operation)) {
    return [];
  }
  const own = current.operation.put;
  const isNewer = ({ appended_us = 0 }: EntryView, client: number) =>
    // While time is paused, only the order of the presses distinguishes two requests.
    appended_us === current.since_us
      ? (clientIn(view, client)?.latest?.event ?? 0) > (latest?.event ?? 0)
      : appended_us > current.since_us;
  for (const entry of world.replica(leader, ENTRIES_BACK).entries.toReversed()) {
    const { command } = entry;
    if (
      entry.index >= index ||
      !command ||
      command.client === id ||
      !("put" in command.operation)
    ) {
      continue;
    }
    const { key, value } = command.operation.put;
    // The store has skipped an entry that only repeats an earlier one.
    if (key === own.key && entriesOf(world, leader, command)[0]?.index === entry.index) {
      const kind = current.attempts > 1 ? "overwrites" : "overtaken";
      const isTold = value !== own.value && isNewer(entry, command.client);
      return isTold ? [{ kind, leader, index, newer: { index: entry.index, key, value } }] : [];
    }
  }
  return [];
}
