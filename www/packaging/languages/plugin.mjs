// Puts the translations into a build.

import { createHash } from "node:crypto";
import { env } from "node:process";
import { banner } from "../banner.mjs";
import { BYTE_ORDER_MARK } from "../constants.mjs";
import { PARTS } from "../split/plugin.mjs";
import { compile, languageCodes, readCatalogue, TEXTS } from "./catalogue.mjs";
import { parts } from "./parts.mjs";
import { messages } from "./sources.mjs";

/**
 * Fills in `src/base/languages/language-files.ts`, and writes or serves the files that it names.
 *
 * @param {"site" | "light" | "single"} build The site finds the files from its page, and the light script from itself.
 * @returns {import("vite").Plugin}
 */
export function languages(build) {
  /** @type {ReturnType<typeof downloads> | undefined} */
  let made;
  const files = () => (made ??= build === "single" ? [] : downloads());
  const address = (/** @type {string} */ name) =>
    build === "site" ? `"${PARTS}/${name}"` : `beside("${name}")`;
  return {
    name: "raftarium:languages",
    enforce: "pre",
    load: {
      filter: { id: /\/languages\/language-files\.ts$/ },
      handler() {
        const preferred = (env.RAFTARIUM_LANGUAGE ?? "").replaceAll("_", "-");
        const codes = languageCodes();
        const entries = (build === "single" ? [] : codes).map((code) => {
          const own = files().filter((file) => file.code === code);
          return `"${code}": { ${own.map(({ part, name }) => `${part}: ${address(name)}`)} }`;
        });
        return `${build === "light" ? "const beside = (name) => new URL(name, import.meta.url).href;" : ""}
          export const CODES = ${JSON.stringify(codes)};
          export const FILES = { ${entries} };
          export const DEFAULT_CODE = ${JSON.stringify(preferred)};`;
      },
    },
    generateBundle() {
      for (const { name, source } of files()) {
        this.emitFile({ type: "asset", fileName: `${PARTS}/${name}`, source });
      }
    },
    configureServer({ middlewares, watcher, moduleGraph, ws }) {
      middlewares.use(`/${PARTS}`, (request, response, next) => {
        // The hash may be that of an earlier edit.
        const file = files().find(({ code, part }) => request.url?.startsWith(`/${code}.${part}-`));
        if (file) response.setHeader("Content-Type", "application/json").end(file.source);
        else next();
      });
      watcher.add(TEXTS).on("all", (_, path) => {
        // A change of the English also changes which translations are usable.
        if (/\.(po|json|md)$/.test(path) && /[\\/](text|lesson|scenario)[\\/]/.test(path)) {
          made = undefined;
          moduleGraph.invalidateAll();
          ws.send({ type: "full-reload" });
        }
      });
    },
  };
}

/** Returns the language file for the single files. */
export function languageFile(/** @type {string} */ code, translations = compile(code)) {
  return `${BYTE_ORDER_MARK}${banner()}(globalThis.raftariumLanguages ??= {})["${code}"] = ${JSON.stringify(translations)};
globalThis.dispatchEvent?.(new Event("raftariumLanguages"));
`;
}

function downloads() {
  const wanted = Object.entries(parts(messages()));
  return languageCodes().flatMap((code) => {
    const catalogue = readCatalogue(code);
    return wanted.map(([part, held]) => {
      const source = JSON.stringify(compile(code, catalogue, held));
      const hash = createHash("sha256").update(source).digest("hex").slice(0, 8);
      return { code, part, source, name: `${code}.${part}-${hash}.json` };
    });
  });
}
