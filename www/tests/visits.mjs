// Seven first visits, whose bytes `size.mjs` checks and whose times `benches/first-load.mjs` measures.

import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";

/** @type {Record<string, string>} */
const TYPES = {
  ".js": "text/javascript",
  ".mjs": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
};

const FIGURE_7 = `
L: 1 1 1 4 4 5 5 6 6 6, crashed
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3
`;

const cluster = 'document.querySelector("raft-cluster")';
const hasControls = `${cluster}?.snapshot && customElements.get("raft-transport")`;

/** For each visit, an expression that is true in the page once it is live. */
export const VISITS = {
  notes: 'document.querySelector(".raft-figure[data-started] [data-do=next]")',
  table: 'document.querySelector("raft-logs")?.shadowRoot?.querySelector(".finding")',
  cluster: hasControls,
  story: 'document.querySelector("raft-story")?.steps',
  frame: hasControls,
  laboratory: hasControls,
  site: `${cluster}?.snapshot?.view.leader`,
};

/** Returns the address of a visit, relative to the server. The visit `site` is to lesson 1. */
export const addressOf = (/** @type {string} */ name) => (name === "site" ? "site#learn" : name);

const SHIPPED = fileURLToPath(new URL("../../target/shipped", import.meta.url));

/** Returns Figure 8 and a table as the npm package's plugin builds them. */
async function builtNotes(/** @type {string} */ shipped) {
  const plugin = await import(pathToFileURL(join(shipped, "npm/markdown-it.js")).href);
  const rules = { fence: (/** @type {unknown[]} */ ..._) => "" };
  plugin.default({ renderer: { rules } }, { script: "raftarium.mjs" });
  const figure8 = readFileSync(
    new URL("../../src/extras/figures/story/examples/figure-8.txt", import.meta.url),
    "utf8",
  );
  const tokens = [
    { type: "fence", info: "raft-story", content: figure8 },
    { type: "fence", info: "raft-logs", content: `# answers${FIGURE_7}` },
  ];
  return tokens.map((_, at) => rules.fence(tokens, at)).join("");
}

/**
 * Serves a site as gzip, with a page for each visit under the visit's name. `sent` collects the size of each
 * response. A build without `raftarium.mjs` is visited through its single files.
 */
export async function serveVisits(/** @type {string} */ site, shipped = SHIPPED) {
  const isLight = existsSync(join(site, "raftarium.mjs"));
  const script = isLight ? 'type="module" src="raftarium.mjs"' : 'defer src="raftarium.js"';
  const head = `<!doctype html><meta charset="utf-8"><script ${script}></script>`;
  /** @type {Record<string, string | Buffer>} */
  const pages = {
    "/notes": `<!doctype html><meta charset="utf-8">${await builtNotes(shipped)}`,
    "/table": `${head}<raft-logs answers>${FIGURE_7}</raft-logs>`,
    "/cluster": `${head}<raft-cluster></raft-cluster>`,
    "/story": `${head}<raft-story>replicas: a b c\na wins\nput x=1 at a\na sends to all</raft-story>`,
    "/frame": readFileSync(join(site, isLight ? "player.html" : "frame.html")),
    "/laboratory": readFileSync(join(site, "index.html")),
    "/site": readFileSync(join(site, "index.html")),
  };
  /** @type {Map<string, Buffer>} */
  const packed = new Map();
  /** @type {{ path: string, bytes: number }[]} */
  const sent = [];
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? "", "http://localhost").pathname;
    if (!pages[path] && !existsSync(join(site, path))) {
      response.writeHead(404).end();
      return;
    }
    const body =
      packed.get(path) ?? gzipSync(pages[path] ?? readFileSync(join(site, path)), { level: 9 });
    packed.set(path, body);
    sent.push({ path, bytes: body.length });
    const type = TYPES[extname(path)] ?? "text/html";
    response.writeHead(200, { "content-type": type, "content-encoding": "gzip" }).end(body);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", () => resolve(undefined)));
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { address: `http://127.0.0.1:${port}/`, sent, close: () => server.close() };
}
