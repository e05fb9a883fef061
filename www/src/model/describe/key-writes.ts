/** Finds the log entries that wrote a key. */
import type { EntryView, Simulation, View } from "../../../pkg/raftarium.js";
import { payloadOf } from "../../base/wasm/match.js";
import type { Version } from "../../picture/scene/stores.js";
import { isBroken } from "./find-harm.js";

/** The largest number of entries that `Simulation.replica` accepts. */
const ENTRIES_MAX = 65_535;

interface Write {
  readonly index: number;
  readonly value: string | undefined;
}

/**
 * Returns the writes of a key among consecutive entries. Like the store, it skips a repeated request
 * and a swap that fails. If the entries begin the log, the key is absent at index 0.
 */
export function writesOf(key: string, entries: readonly EntryView[], view: View): Write[] {
  const appliesRetries = [...view.flaws, ...view.mended_flaws].includes("applies-retries");
  const writes: Write[] = entries[0]?.index === 1 ? [{ index: 0, value: undefined }] : [];
  const seen = new Set<string>();
  for (const { index, command } of entries) {
    if (!command || "get" in command.operation || payloadOf(command.operation).key !== key) {
      continue;
    }
    const { operation } = command;
    const request = JSON.stringify(command);
    const last = writes.at(-1);
    const fails =
      "compare_and_set" in operation && last && last.value !== operation.compare_and_set.expected;
    if (!fails && (appliesRetries || !seen.has(request))) {
      writes.push({ index, value: "delete" in operation ? undefined : payloadOf(operation).value });
    }
    seen.add(request);
  }
  return writes;
}

/** Returns the entry that gave a key this value, preferably in the log of one of its holders. */
export function originOf(
  world: Simulation,
  key: string,
  { value, holders }: Pick<Version, "value" | "holders">,
): { replica: number; index: number } | undefined {
  const view = world.view();
  const own = holders.flatMap((id) => view.replicas[id - 1] ?? []);
  const applied = Math.max(...own.map(({ last_applied }) => last_applied));
  // After a bug, another replica's log says nothing about the holders' past.
  const others = isBroken(view) ? [] : view.replicas.filter(({ id }) => !holders.includes(id));
  for (const { id, status, last_applied } of [...own, ...others]) {
    const end = Math.min(applied, status === "crashed" ? world.commitAtCrash(id) : last_applied);
    const write = writesOf(key, world.replica(id, ENTRIES_MAX).entries, view).findLast(
      (write) => write.index <= end && write.value === value,
    );
    if (write) {
      return write.index > 0 ? { replica: id, index: write.index } : undefined;
    }
  }
  return undefined;
}
