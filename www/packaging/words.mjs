// The words of the catalogue, `src/text/LANGUAGE/*.json`, in the page.

import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { env } from "node:process";
import { fileURLToPath } from "node:url";
import { parseSync } from "vite";

/** @typedef {{ type: string, start: number, end: number, [field: string]: any }} Node */
/** @typedef {Record<string, string | Record<string, string>>} Words */

const TEXTS = fileURLToPath(new URL("../../src/text/", import.meta.url));
const ENGLISH = /\/src\/text\/en\/([\w-]+)\.json$/;

/** The sentences of one subject; what the translation lacks is in English. @returns {Words} */
function wordsOf(/** @type {string} */ subject, /** @type {string} */ language) {
  const read = (/** @type {string} */ folder) => {
    const file = resolve(TEXTS, folder, `${subject}.json`);
    return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  };
  return { ...read("en"), ...read(language) };
}

/**
 * Gives the page the language that `RAFTARIUM_LANGUAGE` names: a folder in `src/text`.
 *
 * What is built has each sentence in the place where it is said, as if it had been written there: `say(…)`
 * becomes a template string. So no table of them is loaded, and a name that a sentence does not have is an
 * error of the build.
 *
 * @returns {import("vite").Plugin}
 */
export function words(language = env.RAFTARIUM_LANGUAGE ?? "en") {
  let isBuilt = false;
  return {
    name: "raftarium:words",
    enforce: "pre",
    configResolved({ command }) {
      isBuilt = command === "build";
    },
    load: {
      filter: { id: ENGLISH },
      handler: (id) => JSON.stringify(wordsOf(ENGLISH.exec(id)?.[1] ?? "", language)),
    },
    transform: {
      filter: { id: /\.ts$/, code: "/text/en/" },
      handler: (code, id) =>
        isBuilt ? { code: filled(code, id, language), map: null } : undefined,
    },
    transformIndexHtml: { order: "pre", handler: (html) => filledPage(html, language) },
  };
}

/** The page around the scripts: `{key}` in it stands for a sentence of `page.json`. */
function filledPage(/** @type {string} */ html, /** @type {string} */ language) {
  const page = wordsOf("page", language);
  return html
    .replace('<html lang="en"', `<html lang="${wordsOf("language", language).code}"`)
    .replaceAll(/\{(\w+)\}/g, (_, key) => {
      if (typeof page[key] !== "string") throw new Error(`index.html: there is no ${key}`);
      return escaped(page[key]);
    });
}

/** A script with the sentences in their places. */
function filled(
  /** @type {string} */ code,
  /** @type {string} */ id,
  /** @type {string} */ language,
) {
  /** @type {Node} */
  const program = parseSync(id, code, { lang: "ts" }).program;
  /** @type {Map<string, Words>} */
  const catalogues = new Map();
  for (const { type, source, specifiers } of program.body) {
    const subject = type === "ImportDeclaration" && ENGLISH.exec(source.value)?.[1];
    if (subject) catalogues.set(specifiers[0].local.name, wordsOf(subject, language));
  }

  /** What `subject.key` stands for. */
  const entry = (/** @type {Node} */ { type, object, property, computed }) => {
    const subject = type === "MemberExpression" && !computed && catalogues.get(object.name);
    if (subject && !subject[property.name]) throw new Error(`${id}: there is no ${property.name}`);
    return subject ? subject[property.name] : undefined;
  };

  /**
   * A sentence, cut at its placeholders: texts, and between them the code of values.
   *
   * @type {(node: Node) => string[] | undefined}
   */
  const partsOf = (node) => {
    const alone = entry(node);
    if (typeof alone === "string") return [alone];
    const isSaid = node.type === "CallExpression" && /^(say|shown)$/.test(node.callee.name);
    const sentence = isSaid && entry(node.arguments[0]);
    /** @type {Node[]} */
    const given = sentence ? (node.arguments[1].properties ?? [{}]) : [];
    // Values that are given as a whole are put in when it is said.
    if (!sentence || given.some(({ type }) => type !== "Property")) return undefined;
    const names = given.map(({ key }) => key.name);
    for (const form of typeof sentence === "string" ? [sentence] : Object.values(sentence)) {
      const asked = Array.from(form.matchAll(/\{(\w+)\}/g), ([, name = ""]) => name);
      const wrong =
        asked.find((name) => !names.includes(name)) ??
        names.find((name) => !asked.includes(name) && name !== "count");
      if (wrong) throw new Error(`${id}: {${wrong}} is not on both sides of “${form}”`);
    }
    if (typeof sentence !== "string") return undefined;
    const values = new Map(given.map(({ key, value }) => [key.name, text(value)]));
    const parts = sentence.split(/\{(\w+)\}/);
    return parts.map((part, at) => (at % 2 === 1 ? (values.get(part) ?? "") : part));
  };

  /** The code of a node. @type {(node: Node) => string} */
  const text = (node) => {
    const parts = partsOf(node);
    if (parts) {
      return node.callee?.name === "shown"
        ? `[${parts.map((part, at) => (at % 2 === 1 ? part : JSON.stringify(part))).join()}]`
        : template(parts, (part) => part);
    }
    const forms = entry(node);
    // After an arrow, bare braces would begin a block.
    if (forms) return `(${JSON.stringify(forms)})`;
    if (node.type === "TaggedTemplateExpression" && node.tag.name === "html") return markup(node);
    let out = "";
    let at = node.start;
    for (const child of childrenOf(node)) {
      // The name and the value of `{ name }` are in one place.
      if (child.start < at) continue;
      out += code.slice(at, child.start) + text(child);
      at = child.end;
    }
    return out + code.slice(at, node.end);
  };

  /** The code of a template of lit, with what is said as if it stood in the markup. */
  const markup = (/** @type {Node} */ { quasi: { quasis, expressions } }) => {
    let out = "";
    let before = "";
    for (const [at, { value }] of quasis.entries()) {
      // A line's break and its indentation are one space to a browser.
      out += value.raw.replaceAll(/\n\s+/g, "\n");
      before += value.raw;
      const said = expressions[at] && partsOf(expressions[at]);
      const isInTag = before.lastIndexOf("<") > before.lastIndexOf(">");
      if (said && !(isInTag && /[.?@][\w-]+=$/.test(before))) {
        const quote = isInTag && before.endsWith("=") ? '"' : "";
        out += quote + template(said, escaped).slice(1, -1) + quote;
      } else if (expressions[at]) {
        out += `\${${text(expressions[at])}}`;
      }
    }
    return `html\`${out}\``;
  };
  return withoutSay(text({ ...program, start: 0, end: code.length }));
}

/** A script that says all in its place imports `say` no more: else the two would be loaded together. */
function withoutSay(/** @type {string} */ code) {
  return code.replace(/^import \{([^}]*)\} from "[./\w]+\/say\.js";$/m, (line, names, at) => {
    const rest = code.slice(at + line.length);
    const isUsed = (/** @type {string} */ name) => new RegExp(`(?<![.\\w])${name}\\b`).test(rest);
    return names.match(/\b(?!type\b)\w+/g).some(isUsed) ? line : "";
  });
}

/** The nodes in a node, in their order. @returns {Node[]} */
function childrenOf(/** @type {Node} */ node) {
  return Object.values(node)
    .flat()
    .filter((it) => typeof it?.type === "string" && typeof it.start === "number")
    .sort((a, b) => a.start - b.start);
}

/** A template string of texts and code by turns. */
function template(/** @type {string[]} */ parts, /** @type {(text: string) => string} */ written) {
  const inside = parts.map((part, at) =>
    at % 2 === 1 ? `\${${part}}` : written(part).replaceAll(/[\\`]|\$(?=\{)/g, "\\$&"),
  );
  return `\`${inside.join("")}\``;
}

function escaped(/** @type {string} */ text) {
  const names = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };
  return text.replaceAll(/[&<>"]/g, (it) => names[/** @type {keyof typeof names} */ (it)]);
}
