/** Describes the flaws, which are rules of Raft that are broken on purpose. */
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import type { Flaw, RuleTexts, RuleView, View } from "../../../pkg/raftarium.js";
import { ruleTexts } from "../wasm/load.js";
import { furtherBugs } from "../wasm/rules.js";
import { replicaName, withoutStop } from "./names.js";
import { say, worded } from "./say.js";

/** The thesis adds this rule, but the paper's Figure 2 does not have it. */
export const NO_OPENING_NO_OP: Flaw = "no-entry-at-start";

type Run = { readonly omitsNoOps: boolean } | undefined;

/** Returns those of a run's flaws that count as bugs. */
export function bugsAmong(flaws: readonly Flaw[], run: Run): Flaw[] {
  return flaws.filter((flaw) => !run?.omitsNoOps || flaw !== NO_OPENING_NO_OP);
}

const known = new Map<string, RuleTexts | undefined>();

/** Returns the title, the description and the source of a flaw or a variant. The core must be loaded. */
export function ruleDescription(name: string): Record<keyof RuleTexts, string> {
  if (!known.has(name)) {
    known.set(name, ruleTexts(name));
  }
  const { title = name, effect = "", source = "" } = known.get(name) ?? {};
  return { title: worded(title), effect: worded(effect), source: worded(source) };
}

/**
 * Returns a flaw's title for use inside a sentence, such as "a leader counts copies of entries from
 * older terms".
 */
export function flawTitle(flaw: Flaw): string {
  return asClause(ruleDescription(flaw).title);
}

function asClause(title: string): string {
  return title.charAt(0).toLowerCase() + withoutStop(title.slice(1));
}

/**
 * Returns a flaw's label, such as "Planted flaw: a leader counts copies of entries from older
 * terms".
 */
export function flawText(flaw: Flaw): string {
  return say(words.flaw_text, { flaw: flawTitle(flaw) });
}

/** Returns the label of a variant, or of one replica's flaw. */
export function ruleText({ name, is_bug, replica: id }: RuleView): string {
  const rule = asClause(ruleDescription(name).title);
  if (id === undefined) {
    return is_bug ? say(words.flaw_text, { flaw: rule }) : say(words.variant_text, { rule });
  }
  const replica = replicaName(id);
  return is_bug
    ? say(words.flaw_of_replica, { replica, flaw: rule })
    : say(words.variant_of_replica, { replica, rule });
}

/**
 * Returns the label for a world in which a rule is or was broken. Returns an empty string for
 * correct Raft.
 */
export function flawsText(view: View, run: Run): string {
  const broken = [...bugsAmong(view.flaws, run).map(flawText), ...furtherBugs(view).map(ruleText)];
  const mended = bugsAmong(view.mended_flaws, run);
  const [first] = broken;
  if (first === undefined) {
    return mended.length > 0 ? words.flaws_mended : "";
  }
  const text = broken.length > 1 ? say(words.flaws_text, { count: broken.length }) : first;
  return mended.length > 0
    ? say(words.flaws_and_mended, { flaws: text, count: mended.length })
    : text;
}
