/**
 * Fills the placeholders in the sentences of the catalogue, `src/text/en/*.json`.
 * `tests/site/placeholders.spec.ts` checks that each call gives exactly the values that its sentence takes.
 */
import language from "../../../src/text/en/language.json" with { type: "json" };

/** A sentence whose form depends on a number, keyed by Unicode's plural categories. */
export type Forms = { readonly other: string } & {
  readonly [Form in Intl.LDMLPluralRule]?: string;
};

const forms = new Intl.PluralRules(language.code);
const digits = new Intl.NumberFormat(language.code);

/** Formats a number with digit grouping, such as "12,345". */
export function count(value: number): string {
  return digits.format(value);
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
    return shown(sentence, values).join("");
  }
  const number = Number(values.count);
  return say(sentence[forms.select(number)] ?? sentence.other, { ...values, count: count(number) });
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
