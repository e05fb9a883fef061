// Measures seven first visits: built notes, a table with answers, a cluster in a page, a story, a frame, the laboratory and lesson 1.
//
//     cargo xtask build && node benches/first-load.mjs
//
//     --against DIR   the www/dist of another build, measured in turn with this one; prints the ratios
//     --skip NAME     leaves out a visit, such as `story` if the other build has no stories
//     --rounds N      how often each build is measured (5); the table has the medians
//     --json          one JSON object instead of the table
//
// Each page is served with gzip and loaded in Chromium with an empty cache, a CPU slowed
// four times, and a link of 1.6 Mbit/s with a round trip of 150 ms.

import { parseArgs } from "node:util";

import { addressOf, serveVisits, VISITS } from "../www/tests/visits.mjs";
import { DIST, launch, quantile } from "./browser.mjs";

const { values: options } = parseArgs({
  options: {
    against: { type: "string" },
    skip: { type: "string" },
    rounds: { type: "string", default: "5" },
    json: { type: "boolean", default: false },
  },
});

const SLOWDOWN = 4;
const BYTES_PER_SECOND = 1_600_000 / 8;
const LATENCY_MS = 150;

/** Returns a script that sets `liveMs`. A frame is on the screen when the next one begins, so it waits for that. */
const stopwatch = (isLive) => `requestAnimationFrame(function look() {
  requestAnimationFrame((${isLive}) ? () => (window.liveMs = performance.now()) : look);
})`;

/** Makes one first visit, and returns the milliseconds until the page is live. */
async function visit({ address }, name, isThrottled = true) {
  const page = await browser.newPage();
  if (isThrottled) {
    const session = await page.context().newCDPSession(page);
    await session.send("Network.enable");
    await session.send("Network.emulateNetworkConditions", {
      offline: false,
      latency: LATENCY_MS,
      downloadThroughput: BYTES_PER_SECOND,
      uploadThroughput: BYTES_PER_SECOND,
    });
    await session.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  }
  await page.addInitScript(stopwatch(VISITS[name]));
  await page.goto(address + addressOf(name), { waitUntil: "commit" });
  await page.waitForFunction("window.liveMs", undefined, { timeout: 120_000, polling: 200 });
  const liveMs = await page.evaluate("liveMs");
  await page.close();
  return liveMs;
}

const browser = await launch();
const servers = await Promise.all([DIST, options.against].filter(Boolean).map((site) => serveVisits(site)));
const rows = [];
for (const name of Object.keys(VISITS).filter((name) => name !== options.skip)) {
  const builds = servers.map((server) => ({ server, times: [] }));
  // The servers compress their files during this visit, which does not count.
  for (const server of servers) await visit(server, name, false);
  for (let round = 0; round < Number(options.rounds); round += 1) {
    for (const { server, times } of round % 2 === 0 ? builds : builds.toReversed()) {
      times.push(await visit(server, name));
    }
  }
  const [liveMs, againstMs] = builds.map(({ times }) => quantile(times, 0.5));
  rows.push({ visit: name, liveMs, againstMs, ratio: againstMs && liveMs / againstMs });
}
await browser.close();
for (const server of servers) server.close();

const seconds = (ms) => `${(ms / 1000).toFixed(2)} s`;
if (options.json) {
  console.log(JSON.stringify({ rounds: Number(options.rounds), rows }, null, 2));
} else {
  for (const { visit, liveMs, againstMs, ratio } of rows) {
    const against = ratio ? `, against ${seconds(againstMs)}: ${ratio.toFixed(2)}` : "";
    console.log(`${visit.padEnd(8)} live after ${seconds(liveMs)}${against}`);
  }
}
