// Chooses the page's language from the catalogue, `src/text/LANGUAGE/*.json` and `stages/*.md`.

import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { env } from "node:process";
import { fileURLToPath } from "node:url";
import { Marked } from "marked";

/** @typedef {Record<string, string | Record<string, string>>} Words */

const TEXTS = fileURLToPath(new URL("../../src/text/", import.meta.url));
const RUNTIME = fileURLToPath(new URL("../src/text/language.ts", import.meta.url));
const ENGLISH = /\/src\/text\/en\/([\w-]+)\.json$/;
const STAGE = /\/text\/en\/(stages\/[\w-]+\.md)$/;

/** The names that files may still have in a translation. @type {Record<string, string>} */
const FORMER_NAMES = { workbench: "bench" };

/** The Markdown that a stage may use. The page inserts the HTML unchecked, so raw HTML, links and images are not among these. */
const ALLOWED = [
  "paragraph",
  "heading",
  "list",
  "list_item",
  "text",
  "escape",
  "codespan",
  "strong",
  "em",
  "space",
];

/** Reads the sentences of one subject. Untranslated sentences stay in English. @returns {Words} */
function wordsOf(/** @type {string} */ subject, /** @type {string} */ language) {
  const read = (/** @type {string} */ folder, name = subject) => {
    const file = resolve(TEXTS, folder, `${name}.json`);
    return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  };
  return { ...read("en"), ...read(language, FORMER_NAMES[subject]), ...read(language) };
}

/**
 * Returns a stage's task with its rules, and its hint, as HTML. The hint follows the last heading, whatever a translation calls it.
 *
 * @param {string} markdown
 * @param {string} file The name of the file, for errors.
 */
export function stageText(markdown, file) {
  const marked = new Marked();
  // Each rule ends with its id, which only the judge needs.
  const tokens = marked.lexer(markdown.replace(/ <!-- \w+ -->/g, ""));
  marked.walkTokens(tokens, ({ type, raw }) => {
    if (!ALLOWED.includes(type)) {
      throw new Error(`${file}: a stage's text may not contain ${type}: ${raw}`);
    }
  });
  if (tokens.filter(({ type }) => type === "heading").length !== 2) {
    throw new Error(`${file}: a stage's text needs two headings, for its rules and its hint`);
  }
  const hintAt = tokens.findLastIndex(({ type }) => type === "heading");
  return {
    task: marked.parser(tokens.slice(0, hintAt)),
    hint: marked.parser(tokens.slice(hintAt + 1)),
  };
}

/** Returns the module for a stage's text. An untranslated text stays in English. */
function stageModule(/** @type {string} */ name, /** @type {string} */ language) {
  const translated = resolve(TEXTS, language, name);
  const file = existsSync(translated) ? translated : resolve(TEXTS, "../judge/text/en", name);
  return `export default ${JSON.stringify(stageText(readFileSync(file, "utf8"), file))};`;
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
      filter: { id: STAGE },
      handler: (id) => stageModule(STAGE.exec(id)?.[1] ?? "", language),
    },
    transform: {
      order: "post",
      filter: { id: ENGLISH },
      handler: (_, id) => ({ code: subjectModule(id), map: null, moduleType: "js" }),
    },
    transformIndexHtml: { order: "pre", handler: (html) => filledPage(html, language) },
  };
}

/** Returns the module for a file of the catalogue. */
function subjectModule(/** @type {string} */ file) {
  const subject = JSON.stringify(ENGLISH.exec(file)?.[1]);
  return `import { translatable } from ${JSON.stringify(RUNTIME)};
    export default /* @__PURE__ */ translatable(${subject}, ${readFileSync(file, "utf8")});`;
}

/** Sets the language of the HTML page, and replaces each `{key}` with that sentence of `page.json`. */
function filledPage(/** @type {string} */ html, /** @type {string} */ language) {
  const page = wordsOf("page", language);
  return html.replaceAll(/\{(\w+)\}/g, (_, key) => {
    if (typeof page[key] !== "string") throw new Error(`index.html: there is no ${key}`);
    return escaped(page[key]);
  });
}

function escaped(/** @type {string} */ text) {
  const names = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };
  return text.replaceAll(/[&<>"]/g, (sign) => names[/** @type {keyof typeof names} */ (sign)]);
}
