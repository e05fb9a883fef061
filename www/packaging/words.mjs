// Chooses the page's language from the catalogue, `src/text/LANGUAGE/*.json`.

import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { env } from "node:process";
import { fileURLToPath } from "node:url";

/** @typedef {Record<string, string | Record<string, string>>} Words */

const TEXTS = fileURLToPath(new URL("../../src/text/", import.meta.url));
const ENGLISH = /\/src\/text\/en\/([\w-]+)\.json$/;

/** Reads the sentences of one subject. Untranslated sentences stay in English. @returns {Words} */
function wordsOf(/** @type {string} */ subject, /** @type {string} */ language) {
  const read = (/** @type {string} */ folder) => {
    const file = resolve(TEXTS, folder, `${subject}.json`);
    return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  };
  return { ...read("en"), ...read(language) };
}

/**
 * Gives the page the language that `RAFTARIUM_LANGUAGE` names, which is a folder in `src/text`. Scripts
 * import the English files, and this plugin serves the translations in their place.
 *
 * @returns {import("vite").Plugin}
 */
export function words(language = env.RAFTARIUM_LANGUAGE ?? "en") {
  return {
    name: "raftarium:words",
    enforce: "pre",
    load: {
      filter: { id: ENGLISH },
      handler: (id) => JSON.stringify(wordsOf(ENGLISH.exec(id)?.[1] ?? "", language)),
    },
    transformIndexHtml: { order: "pre", handler: (html) => filledPage(html, language) },
  };
}

/** Sets the language of the HTML page, and replaces each `{key}` with that sentence of `page.json`. */
function filledPage(/** @type {string} */ html, /** @type {string} */ language) {
  const page = wordsOf("page", language);
  return html
    .replace('<html lang="en"', `<html lang="${wordsOf("language", language).code}"`)
    .replaceAll(/\{(\w+)\}/g, (_, key) => {
      if (typeof page[key] !== "string") throw new Error(`index.html: there is no ${key}`);
      return escaped(page[key]);
    });
}

function escaped(/** @type {string} */ text) {
  const names = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };
  return text.replaceAll(/[&<>"]/g, (sign) => names[/** @type {keyof typeof names} */ (sign)]);
}
