/**
 * Makes sentences in the current language, from the catalogue and from the core's keys and arguments.
 * `tests/languages/placeholders.spec.ts` checks that each call gives exactly the values that its sentence takes.
 */
import words from "../../../../src/text/en/language.json" with { type: "json" };
import type { Text } from "../../../pkg/raftarium.js";
import { currentLanguage, type Forms, formFor, inEnglish } from "./language.js";
import { spaced } from "./spacing.js";

export type { Forms };

/** The ways to join items, which `Join` in `src/sentence/lib.rs` describes. */
export type Join = Extract<Text, { join: unknown }>["join"];

/** The functions that made the texts of `recorded`, by their English. */
const makers = new Map<string, () => string>();

/** Formats a number with digit grouping, such as "12,345". */
export function count(value: number): string {
  return currentLanguage().formats.numbers.format(value);
}

/**
 * Fills a sentence's placeholders with values. If the sentence has plural forms, `count` chooses
 * the form.
 */
export function say(sentence: string, values: Record<string, string | number>): string;
export function say(
  sentence: Forms,
  values: Record<string, string | number> & { count: number },
): string;
export function say(sentence: string | Forms, values: Record<string, string | number>): string {
  if (typeof sentence === "string") {
    return spaced(shown(sentence, values));
  }
  const number = Number(values.count);
  return say(formFor(sentence, number), { ...values, count: count(number) });
}

/** Formats a number with the matching plural form, such as "1 entry" or "12 entries". */
export function counted(sentence: Forms, value: number): string {
  return say(sentence, { count: value });
}

/**
 * Fills a sentence's placeholders, and returns its parts for rendering. Values may be templates,
 * such as links or emphasised text.
 */
export function shown(sentence: string, values: Record<string, unknown>): unknown[] {
  return sentence.split(/\{(\w+)\}/).map((part, at) => (at % 2 === 1 ? values[part] : part));
}

/** Joins the items that are not empty. */
export function joined(join: Join, items: readonly (string | undefined | false)[]): string {
  const texts = items.filter((item): item is string => Boolean(item));
  if (join === "and" || join === "or") {
    const parts = currentLanguage().formats[join].formatToParts(texts);
    return spaced(parts.map(({ value }) => value));
  }
  const separator = shown(words[join], {}).join("");
  return spaced(texts.flatMap((text, at) => (at === 0 ? [text] : [separator, text])));
}

/** Returns the text with its first letter capitalised. */
export function sentenceCase(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Translates a text of a lesson or a built-in scenario for display. The data, and so each link, keeps the English. */
export function translated(english: string): string {
  return currentLanguage().content.get(english) ?? makers.get(english)?.() ?? english;
}

/** Returns the English of a text that goes into links and files, and lets `translated` find the reader's wording. */
export function recorded(make: () => string): string {
  const english = inEnglish(make);
  makers.set(english, make);
  return english;
}

/** Spells out a text of the core. */
export function worded(text: Text): string {
  if (typeof text === "string") {
    return text;
  }
  if ("capital" in text) {
    return sentenceCase(worded(text.capital));
  }
  if ("join" in text) {
    return joined(text.join, text.items.map(worded));
  }
  const values = Object.fromEntries(text.values.map(([name, value]) => [name, worded(value)]));
  const found = currentLanguage().sentences.get(text.key) ?? text.english;
  return say(typeof found === "string" ? found : formFor(found, Number(values.count)), values);
}
