// Builds the parts of the npm package that run only in Node: its command, and the plugin for markdown-it.

import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { wasmGiven } from "./plugins.mjs";
import { script } from "./script.mjs";

export async function putNodeTools(/** @type {string} */ folder) {
  await script("src/app/notes/markdown-it.ts", "markdown-it.js", "es", [wasmGiven()], folder);
  await script("src/app/notes/node/adapters.ts", "adapters.js", "es", [wasmGiven()], folder);
  await script("src/app/notes/node/replace-file.ts", "replace-file.js", "es", [], folder);
  await script("src/base/text/decode.ts", "decode.js", "es", [], folder);
  await script("pkg/grader.js", "grader.js", "es", [wasmGiven()], folder);
  for (const name of ["grader_bg.wasm", "notes_bg.wasm"]) {
    copyFileSync(new URL(`../pkg/${name}`, import.meta.url), join(folder, name));
  }
  for (const name of ["command-line.mjs", "grade.mjs", "output-file.mjs"]) {
    copyFileSync(new URL(name, import.meta.url), join(folder, name));
  }
}
