// Answers the requests to `cargo xtask serve` that are not for the page's sources.

import { existsSync, readFileSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { MANUAL, manualPage } from "./manual.mjs";

const BUILT_SITE = fileURLToPath(new URL("../../dist", import.meta.url));
/** The files that only `cargo xtask build` makes; see `into_site` in `xtask/src/package.rs`. */
const ONLY_BUILT =
  /^\/(raftarium[-._].+|frame\.html|embed\.(html|js)|core\.js|checksums\.txt|THIRD-PARTY-LICENCES\.txt|LICENSE-\w+|docs\/print\.html)$/;

/** @type {Record<string, string>} */
const TYPES = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".json": "application/json",
  ".mjs": "text/javascript",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webp": "image/webp",
};

/** @returns {import("vite").Plugin} */
export function restOfSite(builtSite = BUILT_SITE) {
  return {
    name: "raftarium:rest-of-site",
    apply: "serve",
    // Vite would otherwise answer every unknown path with the home page.
    config: () => ({ appType: "mpa" }),
    // Vite calls the returned function after it has added its own handlers, except the one for HTML.
    configureServer:
      ({ middlewares, config }) =>
      () => {
        middlewares.use(({ url = "" }, response, next) => {
          // The parser resolves each `..`, so the path stays inside its folder.
          const { pathname } = new URL(`http://localhost${url}`);
          if (isFile(join(config.root, pathname))) {
            next();
          } else if (pathname === "/docs") {
            response.writeHead(302, { Location: "/docs/" }).end();
          } else {
            const { status, type, body } = answer(pathname, builtSite);
            response.writeHead(status, { "Content-Type": type }).end(body);
          }
        });
      },
  };
}

/** Returns a file of the built site, or else the manual's source, or else the reason why there is neither. */
export function answer(/** @type {string} */ address, /** @type {string} */ builtSite) {
  const path = address.replace(/\/$/, "/index.html");
  const body = contents(join(builtSite, path)) ?? fromManual(path, builtSite);
  if (body !== undefined) {
    return { status: 200, type: TYPES[extname(path)] ?? "application/octet-stream", body };
  }
  const reason = ONLY_BUILT.test(path)
    ? `${path} is not built yet. Run \`cargo xtask build\`, which writes it into www/dist, and load this address again.`
    : `There is no ${path}. The page is at /, and the manual is at /docs/.`;
  return { status: 404, type: TYPES[".txt"], body: `${reason}\n` };
}

function fromManual(/** @type {string} */ path, /** @type {string} */ builtSite) {
  if (!path.startsWith("/docs/")) return undefined;
  const name = path.slice("/docs/".length);
  const isBuilt = (/** @type {string} */ file) => isFile(join(builtSite, file));
  return name.endsWith(".html") ? manualPage(name, isBuilt) : contents(join(MANUAL, name));
}

function contents(/** @type {string} */ file) {
  return isFile(file) ? readFileSync(file) : undefined;
}

function isFile(/** @type {string} */ file) {
  return existsSync(file) && statSync(file).isFile();
}
