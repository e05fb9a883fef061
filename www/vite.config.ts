import { defineConfig, type Plugin } from "vite";
import { pageBanner } from "./packaging/banner.mjs";
import { BUNDLER_CHECKS, CONSTANTS } from "./packaging/constants.mjs";
import { examplePage } from "./packaging/example.mjs";
import { firstPicture } from "./packaging/first-picture.mjs";
import { languages } from "./packaging/languages/plugin.mjs";
import { lightFiles } from "./packaging/light.mjs";
import { minifiedStyles, wasmGiven } from "./packaging/plugins.mjs";
import { laterModules } from "./packaging/serve/later-modules.mjs";
import { restOfSite } from "./packaging/serve/plugin.mjs";
import { splitCore } from "./packaging/split/plugin.mjs";
import { words } from "./packaging/words.mjs";

/** The page would ask for its wasm module only when its scripts have run: it is loaded beside them. */
function preload(module: string): Plugin {
  const link = { rel: "preload", as: "fetch", type: "application/wasm", crossorigin: true };
  return {
    name: "raftarium:preload",
    transformIndexHtml: {
      order: "post",
      handler: (_html, { bundle }) =>
        Object.keys(bundle ?? {})
          .filter((name) => name.includes(`/${module}_bg`))
          .map((name) => ({
            tag: "link",
            attrs: { ...link, href: `./${name}` },
            injectTo: "head",
          })),
    },
  };
}

export default defineConfig(({ mode }) => ({
  plugins: [
    words(),
    minifiedStyles(),
    languages("site"),
    firstPicture(),
    pageBanner(),
    examplePage(mode !== "one-core"),
    restOfSite(),
    // The first tier of checks has only the modules that `cargo xtask serve` builds.
    mode === "one-core"
      ? [preload("raftarium"), lightFiles(false)]
      : [splitCore(), preload("player"), lightFiles(true)],
    laterModules(),
  ],
  worker: { plugins: () => [words(), wasmGiven()] },
  // Relative, so that any static server can serve the site from any sub-path.
  base: "./",
  // Vite reloads the page whenever it discovers a package to bundle. All of ours are ES modules, which need no bundling.
  optimizeDeps: { noDiscovery: true },
  clearScreen: false,
  // A run is saved with the viewer that the command line has, and the editor offers the core's examples.
  server: {
    host: "127.0.0.1",
    fs: { allow: [".", "../src/cli/programs/judge", "../src/extras/figures/story/examples"] },
  },
  preview: { host: "127.0.0.1" },
  define: CONSTANTS,
  build: {
    // The one entry needs no preloading, so the site does without its polyfill.
    modulePreload: { polyfill: false },
    // The check `size` enforces `packaging/limits.json` instead.
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    rolldownOptions: {
      // `src/app/element/included.ts` puts code into the first script that other pages load later.
      checks: { ...BUNDLER_CHECKS, ineffectiveDynamicImport: false },
      output: { codeSplitting: { groups: [{ name: "first", tags: ["$initial"] }] } },
    },
  },
}));
