/** Describes violations. The sentence for each property comes from `src/sim/property/harm.rs`. */
import words from "../../../../../src/text/en/properties.json" with { type: "json" };
import type { EntryView, View, Violation } from "../../../../pkg/raftarium.js";
import { harmOf } from "../../wasm/load.js";
import { tagOf } from "../../wasm/match.js";
import { datum, replicaNames, sentence } from "../names.js";
import { say, worded } from "../say.js";

/** Returns a violation as a sentence, with the name of the property if it is a well-known one. */
export function violationText(violation: Violation): string {
  const what = sentence(worded(harmOf(violation).text));
  const named: Partial<Record<string, string>> = words.named;
  const frame = named[tagOf(violation)];
  return frame ? say(frame, { what }) : what;
}

/**
 * For a violation of leader completeness, describes the committed `put` that the new leader lacks.
 * Returns an empty string for other violations, if the missing entry is not a `put`, or if no log
 * holds it any more. `entryAt` returns the entry at an index of a replica's log.
 */
export function lossText(
  violation: Violation,
  { replicas }: View,
  entryAt: (replica: number, index: number) => EntryView | undefined,
): string {
  if (!("leader_completeness" in violation)) {
    return "";
  }
  const { index, committed_in } = violation.leader_completeness;
  const entries = replicas.map(({ id }) => entryAt(id, index));
  const operation = entries.find((it) => it?.term === committed_in)?.command?.operation;
  return operation && "put" in operation
    ? say(words.saved_is_lost, {
        key: datum(operation.put.key),
        value: datum(operation.put.value),
      })
    : "";
}

/**
 * Names the replicas whose disks have lost persisted data, which Raft cannot tolerate. Returns an
 * empty string if there are none.
 */
export function diskFaultText({ replicas }: View): string {
  const forgetful = replicas.filter((it) => it.forgetful).map(({ id }) => id);
  return forgetful.length === 0
    ? ""
    : say(words.disks_fault, { count: forgetful.length, replicas: replicaNames(forgetful) });
}
