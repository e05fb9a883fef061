// Shows the manual without mdBook and the program, which `serve` does not compile. The light script draws the figures.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Marked } from "marked";
import { NOTICE_TAG } from "./later-modules.mjs";

export const MANUAL = fileURLToPath(new URL("../../../docs/src", import.meta.url));
/** The chapter that mdBook copies to `index.html`. */
const FIRST_CHAPTER = "introduction.md";

const STYLE = `
  body { max-width: 48rem; margin: 1rem auto; padding: 0 1rem; font: 1rem/1.55 system-ui, sans-serif; overflow-wrap: break-word; }
  header, pre { padding: 0.5rem 1rem; border-radius: 6px; background: #8882; }
  nav h1 { font-size: 1rem; }
  nav p a { display: block; }
  pre, table { display: block; overflow-x: auto; }
  table { border-collapse: collapse; }
  th, td { padding: 0.25rem 0.6rem; border: 1px solid #8886; }
  .thumbnails { display: grid; grid-template-columns: repeat(auto-fill, 150px); gap: 0.75rem; font-size: 0.8rem; }
  img { max-width: 100%; }`;

/**
 * Returns the page with a name such as `glossary.html`, or undefined if the manual has none.
 *
 * @param {string} name
 * @param {(file: string) => boolean} isBuilt True if the site has a file, such as `raftarium.js`.
 */
export function manualPage(name, isBuilt) {
  const source = name === "index.html" ? FIRST_CHAPTER : name.replace(/\.html$/, ".md");
  if (!existsSync(join(MANUAL, source))) return undefined;
  // A browser does not show the answer to a failed download, which says how to build the file.
  const text = chapter(source).replaceAll(/<a href="\.\.\/([^"]+)" download>/g, (link, file) =>
    isBuilt(file) ? link : `<a href="../${file}">`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
<title>Raftarium's manual</title>
<style>${STYLE}</style>
<script type="module" src="/@vite/client"></script>
${NOTICE_TAG}
<script type="module" src="/src/app/embed/light.ts"></script>
<header>
  <p>This is a preview of <a href="/">Raftarium</a>'s manual. <code>cargo xtask build</code> adds the search and the downloads.</p>
  <details><summary>Contents</summary><nav>${new Marked({ walkTokens }).parse(read("SUMMARY.md"))}</nav></details>
</header>
<main>${text}</main>
</html>`;
}

function chapter(/** @type {string} */ source) {
  const text = read(source).replaceAll(/\{\{#include ([^:}]+):?(.*?)\}\}/g, (_, file, anchor) =>
    included(file, anchor),
  );
  /** @type {import("marked").RendererObject} */
  const renderer = {
    // Links lead to the ids that mdBook gives to headings.
    heading({ tokens, depth, text }) {
      const id = text
        .toLowerCase()
        .replaceAll(" ", "-")
        .replaceAll(/[^\p{L}\p{N}_-]/gu, "");
      return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>`;
    },
  };
  return new Marked({ walkTokens, renderer }).parse(text, { async: false });
}

/** Lets the links between chapters lead to their pages. */
function walkTokens(/** @type {import("marked").Token} */ token) {
  if (token.type === "link") token.href = token.href.replace(/^([\w-]+)\.md/, "$1.html");
}

/** Returns a file, or its lines between the comments of an anchor. */
function included(/** @type {string} */ file, /** @type {string} */ anchor) {
  const lines = read(file).trimEnd().split(/\r?\n/);
  if (anchor === "") return lines.join("\n");
  const start = lines.findIndex((line) => line.endsWith(`ANCHOR: ${anchor}`));
  const end = lines.findIndex((line) => line.endsWith(`ANCHOR_END: ${anchor}`));
  return lines.slice(start + 1, end).join("\n");
}

function read(/** @type {string} */ file) {
  return readFileSync(join(MANUAL, file), "utf8");
}
