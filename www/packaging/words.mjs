// Prepares the English texts, so that a translation can replace them while the page runs.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { read } from "./languages/sources.mjs";
import { stageText } from "./languages/stages.mjs";

const RUNTIME = fileURLToPath(new URL("../src/base/text/language.ts", import.meta.url));
const ENGLISH = /\/src\/text\/en\/([\w-]+)\.json$/;
const STAGE = /\/text\/en\/stages\/([\w-]+)\.md$/;

/** Makes each imported file of the catalogue follow the current language. @returns {import("vite").Plugin} */
export function words() {
  let runtime = RUNTIME;
  return {
    name: "raftarium:words",
    enforce: "pre",
    configureServer() {
      // The development server does not resolve the imports of a JSON file.
      runtime = "/src/base/text/language.ts";
    },
    handleHotUpdate({ file, server }) {
      if (!file.endsWith(runtime)) return undefined;
      // A hot update would give that file a new address, and so the page a second copy.
      server.ws.send({ type: "full-reload" });
      return [];
    },
    load: {
      filter: { id: STAGE },
      handler: (id) =>
        subjectModule(
          runtime,
          `stage-text.${STAGE.exec(id)?.[1]}`,
          JSON.stringify(stageText(readFileSync(id, "utf8"), id)),
        ),
    },
    transform: {
      order: "post",
      filter: { id: ENGLISH },
      handler: (_, id) => ({
        code: subjectModule(runtime, ENGLISH.exec(id)?.[1] ?? "", readFileSync(id, "utf8")),
        map: null,
        moduleType: "js",
      }),
    },
    transformIndexHtml: { order: "pre", handler: filledPage },
  };
}

/** Returns the module for a file of the catalogue. */
function subjectModule(
  /** @type {string} */ runtime,
  /** @type {string} */ subject,
  /** @type {string} */ json,
) {
  return `import { translatable } from ${JSON.stringify(runtime)};
    export default /* @__PURE__ */ translatable("${subject}", ${json});`;
}

/** Replaces each `{key}` with that sentence of `page.json`. An element that holds one gets the key as `data-say`. */
function filledPage(/** @type {string} */ html) {
  const page = read("src/text/en/page.json");
  return html
    .replaceAll(/>\{(\w+)\}</g, ' data-say="page.$1"$&')
    .replaceAll(/\{(\w+)\}/g, (_, key) => {
      if (typeof page[key] !== "string") throw new Error(`index.html: there is no ${key}`);
      return escaped(page[key]);
    });
}

export function escaped(/** @type {string} */ text) {
  const names = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };
  return text.replaceAll(/[&<>"]/g, (sign) => names[/** @type {keyof typeof names} */ (sign)]);
}
