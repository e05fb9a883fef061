/** Puts the two majorities of a change of voters into words. */
import words from "../../../src/text/en/majorities.json" with { type: "json" };
import type { Majorities } from "../stage/scene/scene.js";
import { replicaName } from "./names.js";
import { say } from "./say.js";

export const HALVES = ["old", "new"] as const;
export type HalfName = (typeof HALVES)[number];

/** Returns a counter's texts. `isEnough` is `undefined` if the entry does not need this half. */
export function counterOf(majorities: Majorities, name: HalfName) {
  const { voters, holders, needed } = majorities[name];
  const missing = needed - holders.length;
  const isNeeded = majorities.needs === "both" || majorities.needs === name;
  const verdict =
    missing > 0 ? say(words.short, { needed, missing }) : say(words.enough, { needed });
  return {
    tally: say(words.count, { half: words[name], count: holders.length, voters: voters.length }),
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
      reason,
      title: isCommitted ? say(words.committed, { index }) : say(words.stored, { index }),
    } as const;
  }
  if (isCommitted) {
    return {
      tone: "danger",
      title: say(words.too_early, { index }),
      reason: short.includes("old") ? words.lacks_old : "",
    } as const;
  }
  if (isRuleOff) {
    return { tone: "danger", title: words.rule_off, reason: "" } as const;
  }
  const title = leader
    ? say(words.waits, { replica: replicaName(leader), index })
    : say(words.no_leader, { index });
  return { tone: "plain", title, reason } as const;
}

/** Returns both counts, for screen readers. */
export function majoritiesText(majorities: Majorities): string {
  const counted = say(words.has_entry, { index: majorities.index });
  return HALVES.map((name) => `${counterOf(majorities, name).tally} ${counted}`).join("; ");
}
