// Reads and writes translations, which are gettext files: `src/text/CODE.po`.
//
// An entry holds its key as `msgctxt`, and the English that was translated as `msgid`. So a translation stops
// matching when its English changes, and the reader gets the English.

import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { po } from "gettext-parser";
import { messages, ROOT } from "./sources.mjs";
import { stageText } from "./stages.mjs";

/** @typedef {import("./sources.mjs").Message} Message */
/** @typedef {import("gettext-parser").GetTextTranslations} Catalogue */
/** @typedef {import("../../src/base/text/language.js").Forms} Forms */
/** @typedef {import("../../src/base/text/language.js").Translations} Translations */
/** @typedef {{ count: number, places: Record<string, number> }} Plurals The number of forms, and each category's form. */

export const TEXTS = join(ROOT, "src/text");

/** Returns the codes of the languages that have a translation. */
export function languageCodes(texts = TEXTS) {
  return [...filesByCode(texts).keys()].sort();
}

/** Returns the path of a language's file, which need not exist yet. */
export function catalogueFile(/** @type {string} */ code, texts = TEXTS) {
  return filesByCode(texts).get(code) ?? join(texts, `${code}.po`);
}

export function readCatalogue(/** @type {string} */ code, texts = TEXTS) {
  const file = catalogueFile(code, texts);
  try {
    return po.parse(readFileSync(file, "utf8"));
  } catch (error) {
    throw new Error(`${file}: ${/** @type {Error} */ (error).message}`);
  }
}

/**
 * Returns the usable translations of these messages.
 *
 * @param {string} code
 * @returns {Translations}
 */
export function compile(code, catalogue = readCatalogue(code), wanted = messages()) {
  const plurals = pluralsOf(code, catalogue);
  return collect(plurals, wanted, (message) => {
    const entry = catalogue.translations[message.key]?.[message.english];
    return entry && !problemOf(plurals, entry, message) ? entry.msgstr : [];
  });
}

/**
 * Returns the reason why an entry can't be shown, if there is one.
 *
 * @param {Plurals} plurals
 * @param {import("gettext-parser").GetTextTranslation | undefined} entry
 * @param {Message} message
 */
export function problemOf(plurals, entry, message) {
  if (!entry?.msgstr.some(Boolean)) return "missing";
  const { msgstr: forms, comments } = entry;
  if (entry.msgid_plural !== message.plural || comments?.flag?.includes("fuzzy")) return "outdated";
  if (message.plural && (forms.length !== plurals.count || forms.includes(""))) {
    return "wrong plural forms";
  }
  if (!isStage(message)) {
    return forms.every((form) => hasPlaceholders(form, message)) ? undefined : "wrong placeholders";
  }
  try {
    stageText(forms.join(), message.file);
    return undefined;
  } catch {
    return "wrong Markdown";
  }
}

/**
 * Returns English with each sentence in ⟦brackets⟧, and an accent on each of its vowels. A word that the page shows
 * without accents can't be translated, even if it fills a placeholder.
 */
export function pseudoLanguage(wanted = messages()) {
  return collect(
    pluralsOf("en"),
    wanted.filter((message) => !isStage(message)),
    ({ key, english, plural }) => {
      // A pattern without words, such as a separator, has nothing to mark.
      const hasWords = /\p{L}/u.test(english.replaceAll(/\{\w+\}/g, ""));
      const forms = hasWords ? [english, plural ?? ""].map(pseudoSentence) : [];
      // The glossary looks for its terms inside sentences, where they have no brackets.
      return key.endsWith("_forms") ? forms.map((form) => form.slice(1, -1)) : forms;
    },
  );
}

/** True if a translation has the placeholders of the English. A plural form may omit `{count}`, or add it. */
export function hasPlaceholders(/** @type {string} */ form, /** @type {Message} */ message) {
  const names = (/** @type {string} */ text) =>
    [...new Set(text.match(/\{\w+\}/g))]
      .filter((name) => !message.plural || name !== "{count}")
      .sort()
      .join();
  return names(form) === names(message.plural ?? message.english);
}

/** Returns the plural categories of whole numbers, in Unicode's order. */
export function pluralCategories(/** @type {string} */ code) {
  const rules = new Intl.PluralRules(code);
  const used = Array.from({ length: 200 }, (_, number) => String(rules.select(number)));
  return ["zero", "one", "two", "few", "many", "other"].filter((name) => used.includes(name));
}

/**
 * Returns the plural forms of a file. Without a usable header, it has one form for each category.
 *
 * @param {string} code
 * @param {Catalogue} [catalogue]
 * @returns {Plurals}
 */
export function pluralsOf(code, catalogue) {
  const categories = pluralCategories(code);
  const places = Object.fromEntries(categories.map((name, at) => [name, at]));
  return declaredPlurals(code, catalogue) ?? { count: categories.length, places };
}

/**
 * Reads the header `Plural-Forms`. Returns nothing if it is missing or malformed.
 *
 * @param {string} code
 * @param {Catalogue} [catalogue]
 * @returns {Plurals | undefined}
 */
export function declaredPlurals(code, catalogue) {
  const header = catalogue?.headers?.["Plural-Forms"]?.replaceAll(/\s/g, "") ?? "";
  // The formula is in C. With only these characters, it is also JavaScript, and can name nothing outside itself.
  const [, digit, formula] = /^nplurals=(\d);plural=([n\d%?:()<>=!&|]+);?$/.exec(header) ?? [];
  if (!formula) return undefined;
  const [count, rules] = [Number(digit), new Intl.PluralRules(code)];
  /** @type {Plurals["places"]} */
  const places = {};
  try {
    const placeOf = new Function("n", `"use strict"; return ${formula}`);
    // The first number of a category decides. Formulas disagree with Unicode mostly about 1 and 0, so those are last.
    for (const number of [...Array(200).keys()].slice(2).concat(1, 0)) {
      places[rules.select(number)] ??= Number(placeOf(number));
    }
  } catch {
    return undefined;
  }
  return Object.values(places).every((place) => place < count) ? { count, places } : undefined;
}

/**
 * @param {Plurals} plurals
 * @param {Message[]} wanted
 * @param {(message: Message) => string[]} formsOf
 * @returns {Translations}
 */
function collect({ places }, wanted, formsOf) {
  /** @type {{ sentences: Record<string, string | Forms>, content: Record<string, string> }} */
  const found = { sentences: {}, content: {} };
  for (const message of wanted) {
    const forms = formsOf(message);
    const [first] = forms;
    if (!first) continue;
    if (!message.key) {
      found.content[message.english] = first;
    } else if (isStage(message)) {
      for (const [name, html] of Object.entries(stageText(first, message.file))) {
        found.sentences[`${message.key}.${name}`] = html;
      }
    } else if (message.plural) {
      const named = Object.fromEntries(
        Object.entries(places).map(([name, at]) => [name, forms[at]]),
      );
      found.sentences[message.key] = { ...named, other: named.other ?? forms.at(-1) ?? first };
    } else {
      found.sentences[message.key] = first;
    }
  }
  return found;
}

/** Placeholders stay as they are, and so do single letters, which may be keys of the store. */
export function pseudoSentence(/** @type {string} */ english) {
  const accented = english.replaceAll(/\{\w+\}|[a-z]{2,}/gi, (word) =>
    word.startsWith("{") ? word : word.replaceAll(/[aeiouy]/gi, "$&\u0301").normalize(),
  );
  return `⟦${accented}⟧`;
}

/** Gettext's tools name a file `pt_BR.po`, but browsers need the code `pt-BR`. */
function filesByCode(/** @type {string} */ texts) {
  /** @type {Map<string, string>} */
  const files = new Map();
  const names = readdirSync(texts).filter((name) => name.endsWith(".po"));
  for (const name of names.sort()) {
    const [code, file] = [basename(name, ".po").replaceAll("_", "-"), join(texts, name)];
    try {
      Intl.getCanonicalLocales(code);
    } catch {
      throw new Error(`${file}: the name must be a language's code, such as de, pt_BR or sr-Latn`);
    }
    if (files.has(code)) throw new Error(`${file}: another file has the language ${code}`);
    files.set(code, file);
  }
  return files;
}

function isStage(/** @type {Message} */ { key }) {
  return key.startsWith("stage-text.");
}
