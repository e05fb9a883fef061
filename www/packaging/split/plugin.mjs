// Makes a page run on the player, and fetch each other wasm module only when it is used.

import { fileURLToPath } from "node:url";
import { normalizePath } from "vite";

/** The light script, and its older name, which nginx's defaults do not send as JavaScript. */
export const LIGHT_SCRIPTS = ["raftarium-light.js", "raftarium.mjs"];
/** The folder that holds everything that the light script and `player.html` fetch. */
export const PARTS = "raftarium-parts";

const inWww = (/** @type {string} */ path) =>
  normalizePath(fileURLToPath(new URL(`../../${path}`, import.meta.url)));

const REPLACEMENTS = new Map(
  Object.entries({
    "pkg/raftarium.js": "pkg/player.js",
    "src/base/wasm/modules.ts": "packaging/split/modules.ts",
    "src/base/wasm/stories.ts": "packaging/split/stories.ts",
    "src/base/wasm/tables.ts": "packaging/split/tables.ts",
    "src/base/wasm/tools.ts": "packaging/split/tools.ts",
  }).map(([usual, split]) => [inWww(usual), inWww(split)]),
);
/** These files run on the full module: the workers' jobs, and the `Node` of the example under `cargo xtask serve`. */
const ON_FULL_MODULE = [
  "src/app/embed/guard.ts",
  "src/app/embed/node-class.ts",
  "src/app/embed/node.ts",
  "src/features/course/jobs.ts",
  "src/features/course/worker.ts",
  "src/features/lab/compare/jobs.ts",
  "src/features/lab/jobs.ts",
];
/** The imports of these files are not replaced. */
const EXEMPT = [...REPLACEMENTS.values(), ...ON_FULL_MODULE.map(inWww)];

/** The build fails if any other file imports something that the player lacks. @returns {import("vite").Plugin} */
export function splitCore() {
  return {
    name: "raftarium:split-core",
    enforce: "pre",
    resolveId: {
      filter: { id: /\/(raftarium|modules|stories|tables|tools)\.js$/ },
      async handler(id, importer = "") {
        const usual = await this.resolve(id, importer);
        // The development server adds a query to a worker's script.
        const [importerFile = ""] = importer.split("?");
        return usual && !EXEMPT.includes(importerFile) ? REPLACEMENTS.get(usual.id) : undefined;
      },
    },
    // The site keeps its modules where the manual's figures find them, so that a visitor downloads them once.
    outputOptions: (options) => ({
      ...options,
      assetFileNames: ({ names: [name = ""] }) =>
        `${/^(player|stories|tables|raftarium)_bg\./.test(name) ? PARTS : "assets"}/[name]-[hash][extname]`,
    }),
  };
}
