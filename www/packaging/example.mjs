// Puts `examples/store` and the core that it imports into the site and into the npm package. Both
// have the same layout, so the example is copied unchanged.

import { copyFileSync, cpSync } from "node:fs";
import { join } from "node:path";
import { script, wasmBeside } from "./script.mjs";

/** @param {string} folder */
export async function putCoreAndExample(folder) {
  await script("src/app/embed/core.ts", "core.js", "es", [wasmBeside()], folder);
  const wasm = "raftarium_bg.wasm";
  copyFileSync(new URL(`../pkg/${wasm}`, import.meta.url), join(folder, wasm));
  const example = new URL("../../examples/store", import.meta.url);
  cpSync(example, join(folder, "examples/store"), { recursive: true });
}

/** Returns the plugin that adds the example to the site. @returns {import("vite").Plugin} */
export function examplePage() {
  return {
    name: "raftarium:example-page",
    writeBundle: ({ dir }) => putCoreAndExample(dir ?? "dist"),
  };
}
