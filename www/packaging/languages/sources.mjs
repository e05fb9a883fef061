// Collects the English that can be translated.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * @typedef {object} Message
 * @property {string} key The subject and the key, such as `harm.titles.two_votes`. Content has none.
 * @property {string} english The sentence, or its singular.
 * @property {string} [plural]
 * @property {string} [name] The key of a sentence of the catalogue that is translated as content.
 * @property {string} file The first file that has the message, from the project's root.
 */

export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/** A package can be published only if it holds its own sentences. */
const CATALOGUE = ["src/text/en", "src/raft/text/en", "src/sim/text/en"];
const STAGES = "src/extras/judge/text/en/stages";
const CONTENT = [
  "src/runs/lesson/chapters",
  "src/sim/scenario/shipped",
  "src/runs/lesson/scenarios",
];
/** The fields of lessons and scenarios that a learner reads. */
const CONTENT_FIELDS = [
  ...["title", "about", "lines", "section", "thesis", "say", "watch", "watch_task", "regions"],
  ...["hints", "why", "happened", "learned", "without", "with", "good", "bad", "head"],
];

const STORIES = "src/extras/figures/story/examples";
/** The core writes these titles into recordings, so the page meets them as content. */
const RECORDED = ["figure.title", "figure.title_without_no_ops", "narration.title"];

/** Returns each message once, in the order of its file. @returns {Message[]} */
export function messages() {
  const all = [
    ...filesIn(CATALOGUE).flatMap((file) => sentencesIn(read(file), basename(file, ".json"), file)),
    ...filesIn(CONTENT).flatMap((file) =>
      contentIn(read(file), "").map((english) => ({ key: "", english, file })),
    ),
    ...filesIn([STAGES], ".md").map((file) => ({
      key: `stage-text.${basename(file, ".md")}`,
      english: readFileSync(join(ROOT, file), "utf8").replaceAll("\r\n", "\n").trim(),
      file,
    })),
    ...filesIn([STORIES], ".txt").flatMap(captionsIn),
  ];
  const seen = new Set();
  return all.filter(({ key, english }) => !seen.has(key || english) && seen.add(key || english));
}

/** @param {any} value @param {string} key @param {string} file @returns {Message[]} */
function sentencesIn(value, key, file) {
  if (typeof value === "string") {
    return [
      { ...(RECORDED.includes(key) ? { key: "", name: key } : { key }), english: value, file },
    ];
  }
  if ("one" in value && "other" in value) {
    return [{ key, english: value.one, plural: value.other, file }];
  }
  return Object.entries(value).flatMap(([name, item]) => sentencesIn(item, `${key}.${name}`, file));
}

/** @param {unknown} value @param {string} field @returns {string[]} */
function contentIn(value, field) {
  if (typeof value === "string") return value && CONTENT_FIELDS.includes(field) ? [value] : [];
  // A step's `about` lists the things that its picture highlights.
  if (field === "about" && Array.isArray(value)) return [];
  // The items of a list, and texts that are keyed by a step's number, belong to the field around them.
  return Object.entries(value ?? {}).flatMap(([name, item]) =>
    contentIn(item, /^\d/.test(name) ? field : name),
  );
}

/** Returns the title and the captions of an example story. @param {string} file @returns {Message[]} */
function captionsIn(file) {
  const texts =
    readFileSync(join(ROOT, file), "utf8").match(/(?<=^[#>] |^(?:\?|mark) [^>\n]*> ).+/gm) ?? [];
  return texts.map((english) => ({ key: "", english, file }));
}

function filesIn(/** @type {string[]} */ folders, ending = ".json") {
  return folders
    .filter((folder) => existsSync(join(ROOT, folder)))
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
        .filter((name) => name.endsWith(ending))
        .map((name) => `${folder}/${name.replaceAll("\\", "/")}`)
        .sort(),
    );
}

export function read(/** @type {string} */ file) {
  return JSON.parse(readFileSync(join(ROOT, file), "utf8"));
}
