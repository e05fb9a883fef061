// `cargo xtask serve` shows the page once it has built the player. A request for any other wasm module
// waits until that is built too, and the page has a notice meanwhile.

import { existsSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { normalizePath } from "vite";

/** `xtask/src/build.rs` writes this file when all modules are complete. */
const ALL_BUILT = new URL("../../pkg/.all-built", import.meta.url);
/** Matches the script and the wasm file of each module but the player. */
const LATER = /\/pkg\/(?!player)\w+\.(js|wasm)$/;
const STATUS_PATH = "/@later-modules";
const SCRIPT_PATH = "/@later-notice.js";
const POLL_MS = 500;

const NOTICE =
  "cargo xtask serve is still building this feature, which continues when the build is done. If that takes long, look for an error in the terminal.";
/** The notice lies over the page, so that no control moves when it appears or goes. */
const STYLE =
  "position: fixed; inset: auto 0 0; z-index: 1000; margin: 0; padding: 0 1rem; line-height: 1.8; text-align: center; background: #fde68a; color: #1c1917; pointer-events: none";
const SCRIPT = `
  const notice = Object.assign(document.createElement("p"), { role: "status", lang: "en", style: "${STYLE}" });
  document.documentElement.append(notice);
  for (let status; status !== "built"; await new Promise((resolve) => setTimeout(resolve, ${POLL_MS}))) {
    status = await fetch("${STATUS_PATH}").then((answer) => answer.text(), () => status);
    const text = status === "awaited" ? ${JSON.stringify(NOTICE)} : "";
    if (notice.textContent !== text) notice.textContent = text;
  }
  notice.remove();`;

/** Each page of `serve` has this tag. With `async`, it runs although the page's own scripts wait. */
export const NOTICE_TAG = `<script type="module" async src="${SCRIPT_PATH}"></script>`;

/** This plugin must follow `splitCore`, which chooses the module for an import. @returns {import("vite").Plugin} */
export function laterModules(allBuilt = ALL_BUILT) {
  const isBuilt = () => existsSync(allBuilt);
  const untilBuilt = async () => {
    while (!isBuilt()) await setTimeout(POLL_MS);
  };
  /** The requests that wait, and whose page is still open. */
  const waiting = new Set();
  /** The names of the files that a page has received. */
  const served = new Set();
  return {
    name: "raftarium:later-modules",
    apply: "serve",
    enforce: "pre",
    configureServer({ middlewares }) {
      middlewares.use(SCRIPT_PATH, (_, response) => {
        response.writeHead(200, { "Content-Type": "text/javascript" }).end(SCRIPT);
      });
      middlewares.use(STATUS_PATH, (_, response) => {
        response.end(isBuilt() ? "built" : waiting.size > 0 ? "awaited" : "building");
      });
      middlewares.use(async ({ url = "" }, response, next) => {
        const [path = ""] = url.split("?");
        if (LATER.test(path)) {
          waiting.add(response);
          response.on("close", () => waiting.delete(response));
          await untilBuilt();
          served.add(basename(path));
        }
        next();
      });
    },
    // Vite would otherwise look for the missing files, and cover the page with an error.
    resolveId: {
      filter: { id: LATER },
      handler: (id, importer = "") =>
        id.startsWith(".") ? normalizePath(resolve(dirname(importer), id)) : undefined,
    },
    load: { filter: { id: LATER }, handler: untilBuilt },
    // A page that has not received a module needs no reload when the module is written.
    hotUpdate: ({ file }) => (LATER.test(file) && !served.has(basename(file)) ? [] : undefined),
    transformIndexHtml: (html) => html.replace("</body>", `${NOTICE_TAG}</body>`),
  };
}
