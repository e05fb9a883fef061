// Builds `raftarium-light.js`, `player.html` and the folder of their parts.

import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build, normalizePath } from "vite";
import { banner, pageBanner } from "./banner.mjs";
import { BUNDLER_CHECKS, CONSTANTS } from "./constants.mjs";
import { languages } from "./languages/plugin.mjs";
import { minifiedStyles, wasmGiven, workersInside } from "./plugins.mjs";
import { OLDEST_PARSER } from "./script.mjs";
import { LIGHT_SCRIPTS, PARTS, splitCore } from "./split/plugin.mjs";
import { words } from "./words.mjs";

const www = fileURLToPath(new URL("..", import.meta.url));
/** The files with which the tags, a table, a cluster and a story begin. */
const FIRST_FILES = [
  ["app/embed/light.ts"],
  ["features/authoring/logs/table-view.ts"],
  ["app/element/cluster-view.ts", "app/element/parts/controls.ts"],
  ["features/authoring/story/player.ts"],
];

/**
 * @param {string} folder
 * @param {boolean} isSplit False to use the complete core for everything, as `cargo xtask serve` builds no other.
 */
export async function putLight(folder, isSplit = true) {
  await build({
    root: www,
    base: "./",
    configFile: false,
    logLevel: "warn",
    plugins: [
      words(),
      minifiedStyles(),
      languages("light"),
      workersInside(),
      isSplit && splitCore(),
      stableEntry(),
      pageBanner(`${PARTS}/`),
    ],
    worker: { plugins: () => [words(), wasmGiven()] },
    define: CONSTANTS,
    build: {
      target: OLDEST_PARSER,
      outDir: folder,
      assetsDir: PARTS,
      emptyOutDir: false,
      copyPublicDir: false,
      modulePreload: { polyfill: false },
      // The check `size` enforces `limits.json` instead.
      chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
      rolldownOptions: {
        checks: BUNDLER_CHECKS,
        preserveEntrySignatures: "allow-extension",
        input: { light: join(www, "src/app/embed/light.ts"), player: join(www, "player.html") },
        output: {
          codeSplitting: {
            includeDependenciesRecursively: false,
            groups: [{ name: chunkNames(), debugName: "first visit" }],
          },
        },
      },
    },
  });
}

/**
 * Returns a function that puts the code of a first visit into seven files. The bundler would make thirty, one for each
 * combination of later parts that share some of it.
 *
 * @returns {import("vite").Rolldown.CodeSplittingNameFunction}
 */
function chunkNames() {
  /** @type {Set<string>[] | undefined} */
  let closures;
  return (id, context) => {
    closures ??= FIRST_FILES.map((files) => {
      const reached = new Set(files.map((file) => normalizePath(join(www, "src", file))));
      // This loop also visits the files that it adds.
      for (const file of reached) {
        for (const imported of context.getModuleInfo(file)?.importedIds ?? [])
          reached.add(imported);
      }
      return reached;
    });
    const [inTags, inTable, inCluster, inStory] = closures.map((closure) => closure.has(id));
    if (inTags) return "light";
    // Rust draws a story, which so needs only a part of the code that tables share with clusters.
    if (inTable && inStory) return "figures";
    if (inTable) return inCluster ? "drawing" : "table";
    if (inStory) return inCluster ? "painters" : "story";
    return inCluster ? "cluster" : null;
  };
}

/**
 * Writes the light script, which only imports the real entry and gives it its address. The other parts import that
 * entry too, and would get a second copy of it if a page renamed it or added a query to its address.
 *
 * @returns {import("vite").Plugin}
 */
function stableEntry() {
  return {
    name: "raftarium:stable-entry",
    generateBundle(_, bundle) {
      const entry = Object.values(bundle).find(({ name }) => name === "light");
      if (!entry) throw new Error("the bundle lacks the entry of the light script");
      const part = `"./${entry.fileName}"`;
      const code = `import { noteEntry } from ${part};\nnoteEntry(import.meta.url, ${part});\n`;
      const source = banner(`${PARTS}/`) + code;
      for (const fileName of LIGHT_SCRIPTS) this.emitFile({ type: "asset", fileName, source });
    },
  };
}

/** Returns the plugin that adds those files to the site. @returns {import("vite").Plugin} */
export function lightFiles(/** @type {boolean} */ isSplit) {
  return {
    name: "raftarium:light-files",
    writeBundle: ({ dir }) => putLight(dir ?? "dist", isSplit),
  };
}
