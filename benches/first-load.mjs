// Measures a first visit: when the opening appears, when the live cluster is ready behind it,
// and which files were loaded until then.
//
//     cargo xtask build && node benches/first-load.mjs
//
//     --against DIR   the www/dist of another build, measured in turn with this one; prints the ratios
//     --rounds N      how often each build is measured (5); the table has the medians
//     --json          one JSON object instead of the table
//
// The default page is served with gzip and loaded in Chromium with an empty cache, a CPU slowed
// four times, and a link of 1.6 Mbit/s with a round trip of 150 ms.

import { createReadStream, existsSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize } from "node:path";
import { parseArgs } from "node:util";
import { createGzip } from "node:zlib";

import { DIST, launch } from "./browser.mjs";

const { values: options } = parseArgs({
  options: {
    against: { type: "string" },
    rounds: { type: "string", default: "5" },
    json: { type: "boolean", default: false },
  },
});

const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
};
const TIMES = { pictureMs: "first picture", liveMs: "live cluster" };
const SLOWDOWN = 4;
const BYTES_PER_SECOND = 1_600_000 / 8;
const LATENCY_MS = 150;

/** Serves a folder, compressed. */
async function serve(folder) {
  const server = createServer((request, response) => {
    const path = normalize(new URL(request.url, "http://localhost").pathname);
    const file = join(folder, path.endsWith("/") ? `${path}index.html` : path);
    if (!existsSync(file)) {
      response.writeHead(404).end();
      return;
    }
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    response.writeHead(200, { "content-type": type, "content-encoding": "gzip" });
    createReadStream(file)
      .pipe(createGzip({ level: 9 }))
      .pipe(response);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return server;
}

/** Runs in the page. Resolves `window.times` with the two times, in milliseconds since the navigation. */
function recordTimes() {
  const times = {};
  window.times = new Promise((resolve) => {
    let seen = {};
    const onFrame = () => {
      // A frame is on the screen when the next one begins, so each time is taken one frame later.
      for (const name of Object.keys(seen).filter((key) => seen[key])) {
        times[name] ??= performance.now();
      }
      if (seen.liveMs) {
        resolve(times);
        return;
      }
      const { snapshot } = document.querySelector("raft-cluster") ?? {};
      const live = snapshot?.view.leader !== undefined;
      const still = document.querySelector(".first-words")?.checkVisibility();
      seen = {
        pictureMs: still || live,
        liveMs: live,
      };
      requestAnimationFrame(onFrame);
    };
    requestAnimationFrame(onFrame);
  });
}

/** Makes one first visit. */
async function visit(browser, address) {
  const context = await browser.newContext();
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: LATENCY_MS,
    downloadThroughput: BYTES_PER_SECOND,
    uploadThroughput: BYTES_PER_SECOND,
  });
  await session.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  const fetched = new Map();
  const names = new Map();
  session.on("Network.responseReceived", ({ requestId, response }) => {
    names.set(requestId, new URL(response.url).pathname.split("/").at(-1) || "index.html");
  });
  session.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
    fetched.set(names.get(requestId), encodedDataLength);
  });
  await page.addInitScript(recordTimes);
  await page.goto(address, { waitUntil: "commit" });
  const times = await page.waitForFunction(() => window.times, undefined, { timeout: 120_000 });
  const result = { ...(await times.jsonValue()), fetched: Object.fromEntries(fetched) };
  await context.close();
  return result;
}

function median(numbers) {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)];
}

const folders = { this: DIST };
if (options.against) {
  folders.against = options.against;
}
const browser = await launch();
const builds = [];
for (const [build, folder] of Object.entries(folders)) {
  const server = await serve(folder);
  builds.push({ build, server, visits: [] });
}
for (let round = 0; round < Number(options.rounds); round += 1) {
  for (const { server, visits } of round % 2 === 0 ? builds : builds.toReversed()) {
    visits.push(await visit(browser, `http://127.0.0.1:${server.address().port}/`));
  }
}
await browser.close();
const rows = builds.map(({ build, server, visits }) => {
  server.close();
  const { fetched } = visits.at(-1);
  const bytes = Object.values(fetched).reduce((sum, size) => sum + size, 0);
  const medians = Object.keys(TIMES).map((key) => [key, median(visits.map((times) => times[key]))]);
  return { build, ...Object.fromEntries(medians), bytes, fetched };
});
const [ours, theirs] = rows;
const ratios =
  theirs && Object.fromEntries(Object.keys(TIMES).map((key) => [key, ours[key] / theirs[key]]));

/** Lists the two times of a row, or their ratios, each with its label. */
function listed(row, format) {
  return Object.entries(TIMES)
    .map(([key, label]) => `${label} ${format(row[key])}`)
    .join(", ");
}

if (options.json) {
  console.log(JSON.stringify({ rounds: Number(options.rounds), rows, ratios }, null, 2));
} else {
  for (const row of rows) {
    const times = listed(row, (ms) => `${(ms / 1000).toFixed(2)} s`);
    console.log(`${row.build.padEnd(8)} ${times}; ${Math.round(row.bytes / 1000)} kB`);
    for (const [name, size] of Object.entries(row.fetched)) {
      console.log(`         ${(size / 1000).toFixed(1).padStart(8)} kB ${name}`);
    }
  }
  if (ratios) {
    console.log(`ratio    ${listed(ratios, (ratio) => ratio.toFixed(2))}`);
  }
}
