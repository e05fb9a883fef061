/** Finds the log entries that wrote a key. */
import type { EntryView, Operation, Simulation, View } from "../../../pkg/raftarium.js";
import { payloadOf } from "../../base/wasm/match.js";
import type { Version } from "../../picture/scene/stores.js";
import { isBroken } from "./find-harm.js";

/** The largest number of entries that `Simulation.replica` accepts. */
const ENTRIES_MAX = 65_535;

interface Write {
  readonly index: number;
  readonly value: string | undefined;
  /** False if the entry may have had no effect, which only earlier entries would show. */
  readonly isCertain: boolean;
}

/**
 * Returns the writes of a key among consecutive entries. Like the store, it skips a repeated request
 * and one that has no effect. If the entries begin the log, the key is absent at index 0.
 */
export function writesOf(key: string, entries: readonly EntryView[], view: View): Write[] {
  const appliesRetries = [...view.flaws, ...view.mended_flaws].includes("applies-retries");
  const isComplete = entries[0]?.index === 1;
  const writes: Write[] = isComplete ? [{ index: 0, value: undefined, isCertain: true }] : [];
  const seen = new Set<string>();
  const clients = new Set<number>();
  for (const { index, command } of entries) {
    if (!command) {
      continue;
    }
    const { client, operation } = command;
    // A client's first request here may repeat one from before these entries.
    const mayRepeat = !isComplete && !clients.has(client);
    clients.add(client);
    if ("get" in operation || payloadOf(operation).key !== key) {
      continue;
    }
    const request = JSON.stringify(command);
    const last = writes.at(-1);
    const isKnown = last?.isCertain === true;
    if (
      !(isKnown && hasNoEffect(operation, last.value)) &&
      (appliesRetries || !seen.has(request))
    ) {
      const value = "delete" in operation ? undefined : payloadOf(operation).value;
      writes.push({ index, value, isCertain: !mayRepeat && (isKnown || "put" in operation) });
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
): { replica: number; index: number; isCertain: boolean } | undefined {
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
      return write.index > 0
        ? { replica: id, index: write.index, isCertain: write.isCertain }
        : undefined;
    }
  }
  return undefined;
}

function hasNoEffect(operation: Operation, held: string | undefined): boolean {
  return "compare_and_set" in operation
    ? operation.compare_and_set.expected !== held
    : "delete" in operation && held === undefined;
}
