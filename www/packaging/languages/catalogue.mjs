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
  return collect(pluralCategories(code), wanted, (message) => {
    const entry = catalogue.translations[message.key]?.[message.english];
    return entry && !problemOf(code, entry, message) ? entry.msgstr : [];
  });
}

/**
 * Returns the reason why an entry can't be shown, if there is one.
 *
 * @param {string} code
 * @param {import("gettext-parser").GetTextTranslation | undefined} entry
 * @param {Message} message
 */
export function problemOf(code, entry, message) {
  if (!entry?.msgstr.some(Boolean)) return "missing";
  const { msgstr: forms, comments } = entry;
  if (entry.msgid_plural !== message.plural || comments?.flag?.includes("fuzzy")) return "outdated";
  if (message.plural && (forms.length !== pluralCategories(code).length || forms.includes(""))) {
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
    ["one", "other"],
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

/** Returns the categories that gettext's numbered forms stand for: those of whole numbers, in Unicode's order. */
export function pluralCategories(/** @type {string} */ code) {
  const rules = new Intl.PluralRules(code);
  const used = Array.from({ length: 200 }, (_, number) => String(rules.select(number)));
  return ["zero", "one", "two", "few", "many", "other"].filter((name) => used.includes(name));
}

/**
 * @param {string[]} categories
 * @param {Message[]} wanted
 * @param {(message: Message) => string[]} formsOf
 * @returns {Translations}
 */
function collect(categories, wanted, formsOf) {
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
      const named = Object.fromEntries(categories.map((name, at) => [name, forms[at]]));
      found.sentences[message.key] = { ...named, other: forms.at(-1) ?? first };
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
