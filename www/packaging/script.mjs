// Bundles one entry into one script.

import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vite";
import { banner } from "./banner.mjs";
import { BUNDLER_CHECKS, BYTE_ORDER_MARK, CONSTANTS } from "./constants.mjs";
import { languages } from "./languages/plugin.mjs";
import { minifiedStyles, wasmGiven, wasmInside, workersInside } from "./plugins.mjs";
import { words } from "./words.mjs";

const www = fileURLToPath(new URL("..", import.meta.url));

/** Safari before 16.4 must parse a script to run its stand-ins, and a literal with a lookbehind prevents that. */
export const OLDEST_PARSER = "safari16";

/**
 * Bundles `entry` into the single script `file` in the folder `into`.
 *
 * @param {string} entry
 * @param {string} file
 * @param {"iife" | "es"} format
 * @param {import("vite").PluginOption[]} plugins
 * @param {string} into
 */
export async function script(entry, file, format, plugins, into) {
  await build({
    root: www,
    configFile: false,
    logLevel: "warn",
    plugins: [
      words(),
      minifiedStyles(),
      languages("single"),
      workersInside(),
      plugins,
      beginWith(format === "iife" ? BYTE_ORDER_MARK + banner() : banner()),
    ],
    worker: { plugins: () => [words(), wasmGiven()] },
    define: CONSTANTS,
    build: {
      target: OLDEST_PARSER,
      outDir: into,
      emptyOutDir: false,
      copyPublicDir: false,
      // Never let Vite inline the full module, because it would not compress it.
      assetsInlineLimit: 0,
      lib: { entry: join(www, entry), formats: [format], fileName: () => file, name: "raftarium" },
      rolldownOptions: {
        checks: BUNDLER_CHECKS,
        external: format === "es" ? [/^lit($|\/)/, /^node:/, /raftarium(-node)?_bg\.wasm/] : [],
        output: { codeSplitting: false },
      },
    },
  });
}

/** Bundles `raftarium.js`, which holds all code and the full module, into the folder `into`. */
export function standaloneScript(/** @type {string} */ into) {
  return script("src/app/embed/script.ts", "raftarium.js", "iife", [wasmInside()], into);
}

/** Returns a plugin that begins each script with a text. @returns {import("vite").Plugin} */
function beginWith(/** @type {string} */ text) {
  return {
    name: "raftarium-begin-with",
    // The minifier would remove the byte order mark, which is white space.
    generateBundle(_, bundle) {
      for (const output of Object.values(bundle)) {
        if (output.type === "chunk") output.code = text + output.code;
      }
    },
  };
}

/**
 * Returns a plugin that makes the script load its wasm module from `file` in its own folder.
 *
 * @returns {import("vite").Plugin}
 */
export function wasmBeside(file = "raftarium_bg.wasm") {
  return {
    name: "raftarium-wasm-beside",
    enforce: "pre",
    transform(code, id) {
      if (!/\/(pkg\/raftarium(-node)?\.js|wasm-source\.ts)$/.test(id)) return undefined;
      // Hide the URL from Vite, which would copy the file under another name. Copying is left to
      // the user's own bundler.
      const address = /new URL\((['"])[^'"]*_bg\.wasm\1, import\.meta\.url\)/;
      return code.replace(address, "__RAFTARIUM_WASM__");
    },
    renderChunk(code) {
      return code.replaceAll("__RAFTARIUM_WASM__", `new URL("./${file}", import.meta.url)`);
    },
  };
}
