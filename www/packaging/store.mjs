// Builds the scripts of `raftarium/node`. None is named `node.js`, which Windows would run in place
// of Node.js in the same folder.

import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { normalizePath } from "vite";
import { wasmGiven } from "./plugins.mjs";
import { script, wasmBeside } from "./script.mjs";

const WASM = "raftarium-node_bg.wasm";
const INSIDE = "virtual:raftarium-node";

const inPkg = (/** @type {string} */ name) =>
  normalizePath(fileURLToPath(new URL(`../pkg/${name}`, import.meta.url)));

/** Writes the two files that a page needs. @param {string} folder */
export async function putStore(folder) {
  const plugins = [storeAlone(), wasmBeside(WASM)];
  await script("src/app/embed/node.ts", "raftarium-node.js", "es", plugins, folder);
  copyFileSync(inPkg(WASM), join(folder, WASM));
}

/** Writes the npm package's entry for Node.js and for development servers. @param {string} folder */
export async function putInlineStore(folder) {
  const inside = [storeAlone(), wasmGiven()];
  await script("packaging/node-inside.ts", "raftarium-node.inline.js", "es", inside, folder);
}

/** Returns a plugin that puts the store's module in place of the full module. @returns {import("vite").Plugin} */
function storeAlone() {
  return {
    name: "raftarium:store-alone",
    enforce: "pre",
    resolveId(id) {
      if (id === INSIDE) return `\0${id}`;
      return id.endsWith("/pkg/raftarium.js") ? inPkg("raftarium-node.js") : undefined;
    },
    load: (id) =>
      id === `\0${INSIDE}` ? `export default "${readFileSync(inPkg(WASM), "base64")}";` : undefined,
  };
}
