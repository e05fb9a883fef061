// Builds the script and the style that a built page of notes carries inside it.

import { fileURLToPath } from "node:url";
import { transform } from "lightningcss";
import { build } from "vite";

/** Returns the two files by their paths. */
export async function notesAssets() {
  const module = await bundle("figure.css.ts", "es");
  const { figureStyle } = await import(`data:text/javascript,${encodeURIComponent(module)}`);
  const { code } = transform({
    filename: "figure.css",
    code: Buffer.from(figureStyle),
    minify: true,
  });
  return {
    "src/extras/figures/adapters/figure.css": oneLine(code.toString()),
    "src/extras/figures/adapters/stepper.js": oneLine(await bundle("script.ts", "iife")),
  };
}

async function bundle(/** @type {string} */ file, /** @type {"es" | "iife"} */ format) {
  const entry = fileURLToPath(new URL(`../src/app/notes/${file}`, import.meta.url));
  const built = await build({
    configFile: false,
    logLevel: "warn",
    build: { write: false, lib: { entry, formats: [format], name: "notes" } },
  });
  const [first] = [built].flat();
  if (!first || !("output" in first)) throw new Error(`${file} was not built`);
  return first.output[0].code;
}

/** The text becomes a part of one line of Markdown, which may be in a list, and may pass through a template. */
function oneLine(/** @type {string} */ text) {
  const [unsafe] = /\n|<\/|<!--|\{\{|\{%/.exec(text.trim()) ?? [];
  if (unsafe) throw new Error(`a built page cannot carry ${JSON.stringify(unsafe)}`);
  return `${text.trim()}\n`;
}
