/** The words of the list of keys. A function that returns several gives ever shorter forms. */
import stage from "../../../../../src/text/en/stage.json" with { type: "json" };
import words from "../../../../../src/text/en/store.json" with { type: "json" };
import { datum, replicaName, replicaSpans } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import type { StoresSummary, Version } from "../../scene/stores.js";
import { LINKED_MAX } from "../layout.js";

/** Returns a key or a value as it is shown, or the words for an absent value. */
export function valueText(value: string | undefined): string {
  return value === undefined ? words.no_value : datum(value);
}

export function holderTexts({ holders, state }: Version, { total, down }: StoresSummary): string[] {
  const count = holders.length;
  if (count === total - down.length && count > 1) {
    return [count === total ? say(words.all, { count }) : say(words.some, { count, total })];
  }
  return namesOf(holders, total).flatMap((replicas) => {
    if (state === "diverged") {
      return [say(words.diverged, { replicas }), say(words.diverged_short, { replicas })];
    }
    if (state === "unexplained") {
      return say(words.unexplained, { replicas });
    }
    return state === "behind" ? say(words.behind, { replicas }) : replicas;
  });
}

/** Returns one phrase for a key's versions, if they differ only because the key is new. */
export function newKeyText(versions: readonly Version[], total: number): string | undefined {
  const [newest, other, third] = versions;
  return newest && other?.state === "behind" && other.value === undefined && !third
    ? say(words.others_lack, { replicas: namesOf(newest.holders, total)[0] ?? "" })
    : undefined;
}

export function downTexts({ down, total }: StoresSummary): string[] {
  return namesOf(down, total).map((replicas) => say(words.down, { replicas, count: down.length }));
}

/** Counts the omitted keys, and those among them on which the replicas differ. */
export function omittedTexts(more: number, differing: number): string[] {
  return differing > 0
    ? [say(words.more_differ, { more, count: differing }), `+${more}, ${differing} ≠`]
    : [say(stage.more_keys, { count: more })];
}

function namesOf(ids: readonly number[], total: number): string[] {
  const counted = say(words.some, { count: ids.length, total });
  const sorted = ids.toSorted((a, b) => a - b);
  return total > LINKED_MAX
    ? [counted]
    : [sorted.map(replicaName).join(" "), replicaSpans(sorted).join(" "), counted];
}
