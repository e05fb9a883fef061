import { readFileSync } from "node:fs";
import { defineConfig, type Plugin } from "vite";
import { examplePage } from "./packaging/example.mjs";
import { firstPicture } from "./packaging/first-picture.mjs";
import { words } from "./packaging/words.mjs";

const { version } = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));

/** The page would ask for the core only when its scripts have run: it is loaded beside them. */
const preloadCore: Plugin = {
  name: "raftarium:preload-core",
  transformIndexHtml: {
    order: "post",
    handler: (_html, { bundle }) =>
      Object.keys(bundle ?? {})
        .filter((name) => /raftarium_bg.*\.wasm$/.test(name))
        .map((name) => ({
          tag: "link",
          attrs: {
            rel: "preload",
            as: "fetch",
            type: "application/wasm",
            href: `./${name}`,
            crossorigin: true,
          },
          injectTo: "head",
        })),
  },
};

export default defineConfig({
  plugins: [words(), firstPicture(), preloadCore, examplePage()],
  worker: { plugins: () => [words()] },
  // Relative, so that any static server can serve the site from any sub-path.
  base: "./",
  // Vite reloads the page whenever it discovers a package to bundle. All of ours are ES modules, which need no bundling.
  optimizeDeps: { noDiscovery: true },
  clearScreen: false,
  // A run is saved with the viewer that the command line has.
  server: { host: "127.0.0.1", fs: { allow: [".", "../src/cli/judge"] } },
  preview: { host: "127.0.0.1" },
  define: { __RAFTARIUM_VERSION__: JSON.stringify(version) },
  build: {
    // The one entry needs no preloading, so the site does without its polyfill.
    modulePreload: { polyfill: false },
    // In kB. The workbench is one piece, and comes only to those who write.
    chunkSizeWarningLimit: 700,
  },
});
