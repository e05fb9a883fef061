// Decides which messages each download holds, and which may stay in English.

import { read } from "./sources.mjs";

/** @typedef {import("./sources.mjs").Message} Message */

/** The subjects of the site's sections that stay in English until a language begins one of them. */
export const SECTIONS = {
  own: ["own", "workbench", "report", "reasons", "course", "interventions", "stage-text"],
  teachers: ["teachers"],
};

/** The subjects that the scripts and the wasm module of a table use. */
const TABLE = [
  "status",
  "majorities",
  "figure-labels",
  "language",
  "frame",
  "logs",
  "figure",
  "stage",
  "controls",
];
/** The first picture borrows these sentences, and the title of lesson 1. */
const BORROWED = [
  "stage.crashed",
  "stage.card_you",
  "stage.loading",
  "lessons.lesson",
  "lessons.all_lessons",
];

export function subjectOf(/** @type {string} */ key) {
  return key.split(".")[0] ?? "";
}

/** Returns the section to which a key belongs, if that section may stay in English. */
export function sectionOf(/** @type {string} */ key) {
  return Object.entries(SECTIONS).find(([, subjects]) => subjects.includes(subjectOf(key)))?.[0];
}

/** The parts overlap, so that each reader needs one request. */
export function parts(/** @type {Message[]} */ all) {
  const { title } = read("src/runs/lesson/chapters/01.json");
  const isOfPage = (/** @type {Message} */ { key, english }) =>
    key
      ? ["page", "opening"].includes(subjectOf(key)) || BORROWED.includes(key)
      : english === title;
  return {
    page: all.filter(isOfPage),
    table: all.filter(({ key }) => TABLE.includes(subjectOf(key))),
    all,
  };
}
