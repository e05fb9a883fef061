// Converts a translation in the format of version 0.4, which is a folder of JSON and Markdown, into a gettext file.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { catalogueFile, pluralsOf, problemOf, readCatalogue, TEXTS } from "./catalogue.mjs";
import { messages } from "./sources.mjs";
import { replaceForms, setFlag, updated, writeCatalogue } from "./update.mjs";

/** @typedef {{ key: string, english?: string, text: string | Record<string, string> }} Translated */

const CATEGORIES = ["zero", "one", "two", "few", "many", "other"];
/** These keys held a part of a sentence, with the punctuation that attached it. */
const FRAGMENTS = [
  "stage.is_selected",
  "stage.sharing_hint",
  "inspector.is_silent",
  "inspector.log_is_kept",
  "inspector.steps_waiting",
  "inspector.is_writing",
  "inspector.ticks_next_in",
  "failures.actions_lost",
  "failures.requests_lost",
];
/** The singular of these sentences had a key of its own. */
const SINGULARS = new Map([
  ["figure.refusers", "figure.refuser"],
  ["situation.needs_yeses", "situation.needs_one_yes"],
]);
/** These keys said “story” for something else. */
const RENAMED = new Map([
  ["experiment.watched_story", "experiment.watched_narration"],
  ["guide.you_have_left_the_story", "guide.you_have_left_the_lesson"],
  ["guide.not_in_the_story", "guide.not_in_the_lesson"],
  ["guide.end_of_story", "guide.end_of_lesson"],
  ["guide.story_mistake", "guide.lesson_mistake"],
  ["guide.next_story_is", "guide.next_is"],
  ["guide.back_to_the_story", "guide.back_to_the_lesson"],
  ["guide.next_story", "guide.next_scenario"],
  ["logs.story", "logs.narration"],
  ["menus.stories", "menus.scenarios"],
  ["menus.stories_now", "menus.scenario_now"],
  ["menus.find_a_story", "menus.find_a_scenario"],
  ["menus.find_a_story_example", "menus.find_a_scenario_example"],
  ["menus.story_count", "menus.scenario_count"],
  ["menus.no_story", "menus.no_scenario"],
  ["panels.story", "panels.narration"],
  ["panels.read_the_story", "panels.read_the_narration"],
]);
/** One build runs the bundler several times. */
const printed = new Set();

/** Returns the code of the language that `--language` names. If that is a folder, converts it first. */
export function prepareLanguage(/** @type {string} */ name, texts = TEXTS) {
  const folder = resolve(texts, name);
  if (name === "" || name === "en" || !existsSync(join(folder, "language.json"))) {
    return name.replaceAll("_", "-");
  }
  const code = new Intl.Locale(readJson(join(folder, "language.json")).code ?? name).toString();
  const file = catalogueFile(code, texts);
  const before = existsSync(file) ? readCatalogue(code, texts) : undefined;
  const { catalogue, unused } = converted(folder, code, before, messages());
  writeCatalogue(file, catalogue);
  const report = [
    `Converted ${folder} to ${file}. Delete the folder before you edit that file.`,
    ...unused.map((line) => `  kept, but not shown: ${line}`),
  ].join("\n");
  if (!printed.has(report)) console.warn(report);
  printed.add(report);
  return code;
}

/**
 * Adds a folder's sentences to a catalogue. Those that no message takes become obsolete entries.
 *
 * @param {string} folder
 * @param {string} code
 * @param {import("./catalogue.mjs").Catalogue | undefined} before
 * @param {import("./sources.mjs").Message[]} wanted
 */
export function converted(folder, code, before, wanted) {
  const catalogue = updated(code, before, wanted);
  const { translations, obsolete = {} } = catalogue;
  const byName = new Map(
    wanted.map((message) => [message.name || message.key || message.english, message]),
  );
  const plurals = pluralsOf(code, catalogue);
  const categories = Array.from(
    { length: plurals.count },
    (_, at) => Object.keys(plurals.places).find((name) => plurals.places[name] === at) ?? "other",
  );
  const unused = [];
  /** @type {Map<string, string>} */
  const seen = new Map();
  for (const { key, english = key, text } of withPlurals(sentencesOf(folder))) {
    // English that has no singular is one sentence, whose key ends in `other`.
    const message = byName.get(english) ?? byName.get(movedKey(key)) ?? byName.get(`${key}.other`);
    const entry = message && translations[message.key]?.[message.english];
    const written = typeof text === "string" ? text : JSON.stringify(text);
    if (!entry) {
      obsolete[key] = {
        ...obsolete[key],
        [english]: { ...(key && { msgctxt: key }), msgid: english, msgstr: [written] },
      };
      unused.push(`${english} (no longer in the English)`);
      continue;
    }
    // Two scenarios may have translated the same English differently.
    if ((seen.get(english) ?? written) !== written)
      unused.push(`${english} (a second translation)`);
    seen.set(english, written);
    const forms = typeof text === "string" ? { other: text } : text;
    const names = message.plural ? categories : ["other"];
    const others = [...entry.msgstr, ...Object.values(forms)];
    replaceForms(
      entry,
      names.map((name) => forms[name] ?? forms.other ?? ""),
      others,
    );
    entry.comments = { ...entry.comments, previous: "" };
    setFlag(entry, "fuzzy", false);
    const problem = FRAGMENTS.includes(key) ? "outdated" : problemOf(plurals, entry, message);
    if (problem) {
      setFlag(entry, "fuzzy", true);
      unused.push(`${english} (${problem})`);
    }
  }
  return { catalogue, unused };
}

/** Returns today's key. Two subjects have each lost some of their sentences to a new one. */
function movedKey(/** @type {string} */ key) {
  return (
    RENAMED.get(key) ?? key.replace(/^report\./, "lanes.").replace(/^figure\./, "figure-labels.")
  );
}

/** Joins each of `SINGULARS` with its plural. @param {Translated[]} sentences @returns {Translated[]} */
function withPlurals(sentences) {
  let result = sentences;
  for (const [key, singular] of SINGULARS) {
    const [one, other] = [singular, key].map((name) => result.find((it) => it.key === name)?.text);
    if (typeof one === "string" && typeof other === "string") {
      result = result.filter((it) => it.key !== key && it.key !== singular);
      result.push({ key, text: { one, other: other.replace("{missing}", "{count}") } });
    }
  }
  return result;
}

/** `bench.json` is the former name of `workbench.json`. It sorts first, so the newer file wins. @returns {Translated[]} */
function sentencesOf(/** @type {string} */ folder) {
  const files = (/** @type {string} */ place, /** @type {string} */ ending) =>
    (existsSync(place) ? readdirSync(place).sort() : [])
      .filter((name) => name.endsWith(ending))
      .map((name) => join(place, name));
  return [
    ...files(folder, ".json").flatMap((file) =>
      flattened(basename(file, ".json").replace(/^bench$/, "workbench"), readJson(file)),
    ),
    ...files(join(folder, "stories"), ".json").flatMap((file) =>
      Object.entries(readJson(file)).map(([english, text]) => ({ key: "", english, text })),
    ),
    ...files(join(folder, "stages"), ".md").map((file) => ({
      key: `stage-text.${basename(file, ".md")}`,
      text: readFileSync(file, "utf8").trim(),
    })),
  ].filter(({ key }) => key !== "language.code");
}

/** @param {string} key @param {any} value @returns {Translated[]} */
function flattened(key, value) {
  const names = typeof value === "string" ? [] : Object.keys(value ?? {});
  const isPlural =
    key.includes(".") &&
    names.includes("other") &&
    names.every((name) => CATEGORIES.includes(name));
  return typeof value === "string" || isPlural
    ? [{ key, text: value }]
    : names.flatMap((name) => flattened(`${key}.${name}`, value[name]));
}

function readJson(/** @type {string} */ file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch (error) {
    throw new Error(`${file}: ${/** @type {Error} */ (error).message}`);
  }
}
