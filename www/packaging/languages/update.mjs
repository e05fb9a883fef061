// Brings a gettext file in line with the English, as `msgmerge` would, and finds the work that is left.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { po } from "gettext-parser";
import { pluralCategories, pluralsOf, problemOf } from "./catalogue.mjs";
import { sectionOf } from "./parts.mjs";

/** @typedef {import("./catalogue.mjs").Catalogue} Catalogue */
/** @typedef {import("gettext-parser").GetTextTranslation} Entry */
/** @typedef {import("./sources.mjs").Message} Message */

/** With this flag, `msgfmt -c` and translators' editors check placeholders in braces. */
const FORMAT = "python-brace-format";
const NOTE = "page.translation_note";
/** A lesson's text has no key. It counts as a changed text if it has this share of that text's words. */
const SIMILAR_FROM = 0.6;

/**
 * Returns a catalogue with one entry for each message. A translation whose English has changed becomes fuzzy, and one
 * whose English has gone becomes obsolete.
 *
 * @param {string} code
 * @param {Catalogue | undefined} before
 * @param {Message[]} wanted
 * @returns {Catalogue}
 */
export function updated(code, before, wanted) {
  const exact = (/** @type {Message} */ { key, english }) =>
    before?.translations[key]?.[english] ?? before?.obsolete?.[key]?.[english];
  const kept = new Set(wanted.map(exact));
  const left = new Set(
    [...entriesOf(before?.translations), ...entriesOf(before?.obsolete)].filter(
      (entry) => !kept.has(entry) && (entry.msgstr.some(Boolean) || entry.comments?.translator),
    ),
  );
  const { count } = pluralsOf(code, before);
  const entries = wanted.map((message) => {
    const old = exact(message) ?? formerEntry(message, [...left]);
    if (old) left.delete(old);
    return entryFor(count, message, old);
  });
  const headers = {
    "Project-Id-Version": "Raftarium",
    "PO-Revision-Date": `${new Date().toISOString().slice(0, 16).replace("T", " ")}+0000`,
    "Last-Translator": "none",
    "Language-Team": "none",
    Language: code.replaceAll("-", "_"),
    "MIME-Version": "1.0",
    "Content-Type": "text/plain; charset=utf-8",
    "Content-Transfer-Encoding": "8bit",
    "Plural-Forms": pluralForms(code),
    ...before?.headers,
  };
  // The header's comment may name the translators.
  const header = before?.translations[""]?.[""] ?? [];
  const translations = tableOf(entries.concat(header));
  return { charset: "utf-8", headers, translations, obsolete: tableOf([...left]) };
}

/**
 * Returns the messages that readers get in English, and why. A section that the language has not begun does not count.
 *
 * @param {string} code
 * @param {Catalogue} catalogue
 * @param {Message[]} wanted
 */
export function problems(code, catalogue, wanted) {
  const { translations } = updated(code, catalogue, wanted);
  const plurals = pluralsOf(code, catalogue);
  const found = wanted.map((message) => ({
    ...message,
    problem: problemOf(plurals, translations[message.key]?.[message.english], message),
  }));
  const written = found.filter(({ problem }) => problem !== "missing");
  const begun = new Set([undefined, ...written.map(({ key }) => sectionOf(key))]);
  return found.filter(
    ({ key, problem }) =>
      problem && begun.has(sectionOf(key)) && !(key === NOTE && problem === "missing"),
  );
}

/** Returns gettext's formula for Unicode's plural rules: the last digit, unless two digits or the number itself differ. */
export function pluralForms(/** @type {string} */ code) {
  const [rules, categories] = [new Intl.PluralRules(code), pluralCategories(code)];
  const form = (/** @type {number} */ number) => categories.indexOf(rules.select(number));
  const last = categories.length - 1;
  /** @type {(term: string, length: number, own: typeof form, usual: typeof form) => string[]} */
  const exceptions = (term, length, own, usual) =>
    categories.flatMap((_, at) => {
      const numbers = [...Array(length).keys()].filter((n) => own(n) === at && usual(n) !== at);
      return numbers.length > 0
        ? `${numbers.map((n) => `${term}==${n}`).join(" || ")} ? ${at}`
        : [];
    });
  const byDigit = (/** @type {number} */ number) => form(120 + (number % 10));
  const byTwoDigits = (/** @type {number} */ number) => form(100 + number);
  const cases = [
    ...exceptions("n", 100, form, byTwoDigits),
    ...exceptions("n%100", 100, byTwoDigits, byDigit),
    ...exceptions("n%10", 10, byDigit, () => last),
  ];
  return `nplurals=${categories.length}; plural=${[...cases, last].join(" : ")};`;
}

/** Leaves an unchanged file alone, because the development server watches it. */
export function writeCatalogue(/** @type {string} */ file, /** @type {Catalogue} */ catalogue) {
  const text = `${po.compile(catalogue, { foldLength: 0 }).toString().trimEnd()}\n`;
  if (!existsSync(file) || readFileSync(file, "utf8") !== text) writeFileSync(file, text);
}

/** Replaces an entry's translation. Any form that would be lost stays in a comment. */
function replaceForms(
  /** @type {Entry} */ entry,
  /** @type {string[]} */ forms,
  others = entry.msgstr,
) {
  const lost = others.filter((form) => form && !forms.includes(form));
  const lines = [
    ...(entry.comments?.translator?.split("\n") ?? []),
    ...lost.map((form) => `Unused: ${JSON.stringify(form)}`),
  ];
  entry.comments = {
    ...entry.comments,
    translator: [...new Set(lines)].filter(Boolean).join("\n"),
  };
  entry.msgstr = forms;
}

/** Adds or removes a flag, and keeps the others. @param {Entry} entry @param {string} flag @param {boolean} isSet */
function setFlag(entry, flag, isSet) {
  entry.comments ??= {};
  const flags = new Set(entry.comments.flag?.split(/\s*[,\n]\s*/).filter(Boolean));
  if (isSet) flags.add(flag);
  else flags.delete(flag);
  entry.comments.flag = [...flags].sort().join(", ");
}

/** @param {number} formCount @param {Message} message @param {Entry | undefined} old */
function entryFor(formCount, { key, english, plural, file }, old) {
  const comments = { ...old?.comments, reference: file };
  if (key === NOTE) comments.extracted = "Leave this empty unless it is true of your translation.";
  if (sectionOf(key)) comments.extracted = "Optional: this section may stay in English.";
  /** @type {Entry} */
  const entry = {
    ...(key && { msgctxt: key }),
    msgid: english,
    ...(plural && { msgid_plural: plural }),
    msgstr: old?.msgstr ?? [],
    comments,
  };
  const hasChanged =
    old?.msgid !== english || old.msgid_plural !== plural || (old.msgctxt ?? "") !== key;
  if (old?.msgstr.some(Boolean) && hasChanged && !comments.flag?.includes("fuzzy")) {
    setFlag(entry, "fuzzy", true);
    comments.previous = `msgid ${JSON.stringify(old.msgid)}`;
  }
  setFlag(entry, FORMAT, isCheckable(english, plural));
  if (hasChanged) {
    const length = plural ? formCount : 1;
    replaceForms(
      entry,
      Array.from({ length }, (_, at) => entry.msgstr[at] ?? ""),
    );
  }
  return entry;
}

/**
 * True if gettext can check a sentence's placeholders. It would refuse any other brace, and a plural form that adds
 * `{count}`, which some languages need.
 */
function isCheckable(/** @type {string} */ english, plural = "") {
  const hasOtherBraces = /[{}]/.test((english + plural).replaceAll(/\{\w+\}/g, ""));
  return !hasOtherBraces && (plural ? plural.includes("{count}") : english.includes("{"));
}

/** Finds the entry that a message had before its English or its key changed. */
function formerEntry(/** @type {Message} */ { key, english }, /** @type {Entry[]} */ left) {
  if (key) {
    return (
      left.find(({ msgctxt }) => msgctxt === key) ?? left.find(({ msgid }) => msgid === english)
    );
  }
  const wordsOf = (/** @type {string} */ text) => new Set(text.toLowerCase().match(/\w+/g));
  const words = wordsOf(english);
  const similarity = (/** @type {Entry} */ { msgid }) => {
    const others = [...wordsOf(msgid)];
    return others.filter((word) => words.has(word)).length / Math.max(words.size, others.length);
  };
  const similar = left.filter((entry) => !entry.msgctxt && similarity(entry) >= SIMILAR_FROM);
  return similar.sort((a, b) => similarity(b) - similarity(a))[0];
}

function entriesOf(/** @type {Catalogue["translations"]} */ table = {}) {
  return Object.values(table)
    .flatMap((group) => Object.values(group))
    .filter(({ msgid }) => msgid);
}

function tableOf(/** @type {Entry[]} */ entries) {
  /** @type {Catalogue["translations"]} */
  const table = {};
  for (const entry of entries) {
    const group = table[entry.msgctxt ?? ""] ?? {};
    group[entry.msgid] = entry;
    table[entry.msgctxt ?? ""] = group;
  }
  return table;
}
