/** Puts the two majorities of a change of voters into words. */
import words from "../../../../src/text/en/majorities.json" with { type: "json" };
import { replicaName } from "../../base/text/names.js";
import { counted, joined, say } from "../../base/text/say.js";
import type { Majorities } from "./scene.js";

export const HALVES = ["old", "new"] as const;
export type HalfName = (typeof HALVES)[number];
export type CounterName = HalfName | "all";

/** Returns the long and the short name of a half's outline. */
export function outlineNames(majorities: Majorities, name: HalfName): string[] {
  const key = keyOf(majorities, name);
  return [counted(words[`${key}_outline`], majorities[name].voters.length), words[key]];
}

/** Returns the question that the counters answer, and says whose copies count. */
export function questionOf({ index, leader, needs, isRuleOff }: Majorities): string {
  const usual = { both: words.who_has, old: words.who_has_old, new: words.who_has_new }[needs];
  // Another leader may have a different entry at the same index.
  const entry = leader
    ? say(words.entry_of, { replica: replicaName(leader), index })
    : say(words.entry, { index });
  return say(isRuleOff ? words.who_has_all : usual, { entry });
}

/** Returns a counter's texts. `isEnough` is `undefined` if the entry does not need this half. */
export function counterOf(majorities: Majorities, name: CounterName) {
  const { voters, holders, needed } = majorities[name];
  const missing = needed - holders.length;
  const isNeeded = majorities.needs === "both" || majorities.needs === name;
  const half = words[name === "all" ? name : keyOf(majorities, name)];
  const verdict =
    missing > 0 ? say(words.short, { needed, missing }) : say(words.enough, { needed });
  return {
    tally: say(words.count, { half, count: holders.length, voters: voters.length }),
    verdict: isNeeded ? verdict : words.not_needed,
    isEnough: isNeeded ? missing <= 0 : undefined,
  };
}

/** Returns what follows from the two counts. */
export function consequenceOf(majorities: Majorities) {
  const { index, leader, needs, isCommitted, isRuleOff } = majorities;
  const short = HALVES.filter((name) => counterOf(majorities, name).isEnough === false);
  const reason = {
    both: isCommitted ? words.had_both : words.needs_both,
    old: words.needs_old,
    new: words.needs_new,
  }[needs];
  if (short.length === 0) {
    return {
      tone: "success",
      reason: isRuleOff ? words.has_both_anyway : reason,
      title: isCommitted ? say(words.committed, { index }) : say(words.stored, { index }),
    } as const;
  }
  if (isCommitted || isRuleOff) {
    return {
      tone: "danger",
      title: isCommitted ? say(words.too_early, { index }) : words.rule_off,
      reason: short.includes("old") ? words.lacks_old : "",
    } as const;
  }
  const title = leader
    ? say(words.waits, { replica: replicaName(leader), index })
    : say(words.no_leader, { index });
  return { tone: "plain", title, reason } as const;
}

/** Returns both counts, for screen readers. */
export function majoritiesText(majorities: Majorities): string {
  const { index } = majorities;
  return joined(
    "clauses",
    HALVES.map((name) =>
      say(words.tally_has_entry, { tally: counterOf(majorities, name).tally, index }),
    ),
  );
}

/** While newcomers catch up as learners, no voter is old or new yet. */
function keyOf({ needs }: Majorities, name: HalfName) {
  return needs === "old" ? ({ old: "current", new: "planned" } as const)[name] : name;
}
