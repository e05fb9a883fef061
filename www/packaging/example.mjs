// Puts `raftarium/core`, `raftarium/node` and `examples/store` into the site and into the npm package.
// Both have the same layout, but only the site has the pages that the example's `<nav>` links.

import { copyFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { script, wasmBeside } from "./script.mjs";
import { NOTICE_TAG } from "./serve/later-modules.mjs";
import { putStore } from "./store.mjs";

const EXAMPLE = new URL("../../examples/store/", import.meta.url);

const WITHOUT_SITE = `<p>Raftarium's site has a laboratory, and the guide “Use the store as a library”.
        In a checkout, run <code>cargo xtask serve</code>, and read <code>docs/src/library.md</code>.</p>`;

const read = (/** @type {string} */ name) => readFileSync(new URL(name, EXAMPLE), "utf8");

/** Writes the npm package's copy. @param {string} folder */
export async function putCoreAndExample(folder) {
  await putFiles(folder, true);
  const page = read("index.html").replace(/<nav>.*<\/nav>/s, WITHOUT_SITE);
  writeFileSync(join(folder, "examples/store/index.html"), page);
}

/**
 * @param {string} folder
 * @param {boolean} isSplit False to use the full module for the store too, as `cargo xtask serve` does not build the store's.
 */
async function putFiles(folder, isSplit) {
  await script("src/app/embed/core.ts", "core.js", "es", [wasmBeside()], folder);
  const wasm = "raftarium_bg.wasm";
  copyFileSync(new URL(`../pkg/${wasm}`, import.meta.url), join(folder, wasm));
  if (isSplit) await putStore(folder);
  else writeFileSync(join(folder, "raftarium-node.js"), 'export * from "./core.js";\n');
  cpSync(EXAMPLE, join(folder, "examples/store"), { recursive: true });
}

/** Returns the plugin that adds the example to the site. @returns {import("vite").Plugin} */
export function examplePage(isSplit = true) {
  return {
    name: "raftarium:example-page",
    writeBundle: ({ dir }) => putFiles(dir ?? "dist", isSplit),
    configureServer({ middlewares }) {
      middlewares.use(serveExample);
    },
  };
}

/**
 * Serves the example, which is outside Vite's root, for `cargo xtask serve`.
 *
 * @type {import("vite").Connect.NextHandleFunction}
 */
function serveExample({ url = "" }, response, next) {
  const send = (/** @type {string} */ type, /** @type {string} */ text) => {
    response.writeHead(200, { "content-type": `${type}; charset=utf-8` }).end(text);
  };
  const [path = ""] = url.split("?");
  switch (path) {
    case "/examples/store":
      response.writeHead(302, { location: "/examples/store/" }).end();
      return;
    case "/examples/store/":
    case "/examples/store/index.html":
      // Nothing is bundled here, so the import map gets the source, which runs on the full module.
      return send(
        "text/html",
        read("index.html").replace("../../raftarium-node.js", "/src/app/embed/node.ts") +
          NOTICE_TAG,
      );
    case "/examples/store/drawing.js":
    case "/examples/store/driver.js":
    case "/examples/store/lock.js":
    case "/examples/store/store.js":
      return send("text/javascript", read(basename(path)));
    default:
      return next();
  }
}
