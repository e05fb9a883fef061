// `cargo xtask serve` shows the page before it has built the judge's wasm module. Until then, the
// page has a notice, and the features that need the judge wait to be loaded.

import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";

/** `xtask/src/build.rs` writes this file when the module is complete. */
const FINGERPRINT = new URL("../pkg/.judge-made-from", import.meta.url);
/** Every use of the judge goes through this file. */
const ENTRANCE = "/src/features/own/judge/workers.ts";
const STATUS_PATH = "/@judge-is-built";
const POLL_MS = 500;

const NOTICE =
  "cargo xtask serve is still building the judge, and this page opens when it is done. If that takes long, look for an error in the terminal.";
/** The other pages need no judge, and their controls must not move when the notice goes. */
const STYLE = `
  #later-judge { margin: 0; padding: 0.4rem 1rem; text-align: center; background: #fde68a; color: #1c1917; }
  body:not([data-section="own"]) #later-judge { display: none; }`;
const REMOVE_NOTICE = `
  while (!(await fetch("${STATUS_PATH}").then((answer) => answer.json(), () => false))) {
    await new Promise((resolve) => setTimeout(resolve, ${POLL_MS}));
  }
  document.getElementById("later-judge").remove();`;

/** @returns {import("vite").Plugin} */
export function laterJudge(fingerprint = FINGERPRINT) {
  const isBuilt = () => existsSync(fingerprint);
  return {
    name: "raftarium:later-judge",
    apply: "serve",
    configureServer({ middlewares }) {
      middlewares.use(STATUS_PATH, (_, response) => response.end(JSON.stringify(isBuilt())));
    },
    async load(id) {
      // Vite would otherwise look for the missing files, and cover the page with an error.
      while (id.endsWith(ENTRANCE) && !isBuilt()) {
        await setTimeout(POLL_MS);
      }
    },
    transformIndexHtml() {
      if (isBuilt()) return [];
      const attrs = { id: "later-judge", role: "status", lang: "en" };
      return [
        { tag: "style", children: STYLE, injectTo: "head" },
        { tag: "p", attrs, children: NOTICE, injectTo: "body-prepend" },
        { tag: "script", attrs: { type: "module" }, children: REMOVE_NOTICE, injectTo: "body" },
      ];
    },
  };
}
