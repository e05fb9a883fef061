// The Vite plugins that the package builds use.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));
/** The virtual module that holds the bytes of the full module. */
const PACKED = "virtual:raftarium-core";
/** The virtual module that holds the grader, the judge and the interpreter. Only the full page imports it. */
const SITE_MODULES = "virtual:raftarium-site-modules";
const INTERPRETER = "@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm";

/**
 * Returns a plugin that embeds the full module in the script, so that no separate file is fetched. The
 * module is compressed with xz, which is a fifth smaller than the formats that browsers decompress
 * natively.
 *
 * @returns {import("vite").Plugin}
 */
export function wasmInside() {
  return {
    name: "raftarium-wasm-inside",
    enforce: "pre",
    resolveId(id) {
      if (id === PACKED || id === SITE_MODULES) return `\0${id}`;
      if (id.endsWith("/wasm-source.js")) return here("./wasm-inside.ts");
      if (id.endsWith("/module-source.js")) return here("./modules-inside.ts");
      return undefined;
    },
    load(id) {
      if (id === `\0${SITE_MODULES}`) {
        const files = ["pkg/grader_bg.wasm", "pkg/judge_bg.wasm", `node_modules/${INTERPRETER}`];
        const [grader, judge, interpreter] = files.map((file) =>
          gzipSync(readFileSync(here(`../${file}`)), { level: 9 }).toString("base64"),
        );
        return `export default ${JSON.stringify({ grader, judge, interpreter })};`;
      }
      if (id !== `\0${PACKED}`) return undefined;
      const packed = readFileSync(here("../pkg/raftarium_bg.wasm.xz"), "base64");
      return `export default ${JSON.stringify(packed)};`;
    },
    transform: (code) => withoutFiles(code),
  };
}

/**
 * Leaves out the workers' files, so that each worker starts from the text inside the script. A
 * browser would refuse a worker's file from another origin or from the disk.
 *
 * @returns {import("vite").Plugin}
 */
export function workersInside() {
  return {
    name: "raftarium-workers-inside",
    enforce: "pre",
    resolveId: (id) => (id.endsWith("?worker") ? here("./no-worker-file.ts") : undefined),
  };
}

/**
 * Keeps the modules out of a worker's script: the page passes them to the worker, compiled.
 *
 * @returns {import("vite").Plugin}
 */
export function wasmGiven() {
  return { name: "raftarium-wasm-given", enforce: "pre", transform: (code) => withoutFiles(code) };
}

/**
 * Removes the URLs of `.wasm` files from the code. Otherwise Vite would copy the files or inline
 * them uncompressed.
 */
function withoutFiles(/** @type {string} */ code) {
  const address = /new URL\((['"])[^'"]*\.wasm\1, ?import\.meta\.url\)/g;
  return address.test(code) ? code.replace(address, "undefined") : undefined;
}

/**
 * Returns a plugin that removes the comments and the indentation from Lit's style sheets. Vite's minifier
 * treats them as text, and a CSS minifier cannot parse their placeholders.
 *
 * @returns {import("vite").Plugin}
 */
export function minifiedStyles() {
  const minify = (/** @type {string} */ sheet) =>
    sheet.replaceAll(/\/\*.*?\*\//gs, "").replaceAll(/\n\s+/g, "\n");
  return {
    name: "raftarium-minified-styles",
    apply: "build",
    enforce: "pre",
    transform: {
      filter: { id: /\.ts$/, code: " css`" },
      handler: (code) => code.replaceAll(/ css`[^`]*`/g, minify),
    },
  };
}

/**
 * Returns a plugin that merges the page, its styles and its script into one file.
 *
 * @returns {import("vite").Plugin}
 */
export function oneFile() {
  return {
    name: "raftarium-one-file",
    enforce: "post",
    generateBundle: {
      // Run after Vite's own `generateBundle` hooks, which finish the scripts.
      order: "post",
      handler(_, bundle) {
        const page = Object.values(bundle).find(({ fileName }) => fileName.endsWith(".html"));
        if (page?.type !== "asset") throw new Error("there is no page in the bundle");
        // The single file comes without the manual, so remove the links to it.
        let html = String(page.source).replaceAll(/<a data-manual.*?<\/a>/gs, "");
        for (const [name, part] of Object.entries(bundle)) {
          if (part === page) continue;
          const tag = new RegExp(`<(script|link)[^>]*(src|href)="[^"]*${name}"[^>]*>(</script>)?`);
          const text = part.type === "chunk" ? part.code : String(part.source);
          const inline =
            part.type === "chunk"
              ? `<script type="module">${text.replaceAll("</script", "<\\/script")}</script>`
              : `<style>${text}</style>`;
          if (!tag.test(html)) throw new Error(`${name} is not in the page: it can't be one file`);
          // Pass a function, because a replacement string would expand any `$&` in the text.
          html = html.replace(tag, () => inline);
          delete bundle[name];
        }
        page.source = html;
        page.fileName = "raftarium.html";
      },
    },
  };
}
