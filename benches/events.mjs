// Measures events per second in Chromium's wasm beside the native simulator (benches/events.rs).
//
//     cargo xtask build && node benches/events.mjs [--against FOLDER] [--rounds N]
//
// FOLDER is the www/pkg of another build, which is then measured too. The builds take turns, and the table has the
// medians. Machines differ, so compare only the ratios of one run.

import assert from "node:assert";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

import { launch, quantile, serve } from "./browser.mjs";

/** @typedef {{ events: number, per_second: number }} Measurement */
/** @typedef {{ scenario: string, seconds: number }} Load */

const root = fileURLToPath(new URL("..", import.meta.url));
const { values: options } = parseArgs({
  options: { against: { type: "string" }, rounds: { type: "string", default: "7" } },
});

/** Each of these clusters takes about a second of real time. */
const CLUSTERS = [
  { replicas: 5, seconds: 200 },
  { replicas: 51, seconds: 20 },
];

/** @type {(load: Load) => Measurement} */
function natively({ scenario, seconds }) {
  const bench = "bench --quiet --package raftarium-sim --bench events --".split(" ");
  const command = [...bench, scenario, `${seconds}`];
  return JSON.parse(execFileSync("cargo", command, { cwd: root, encoding: "utf8" }));
}

/** Runs in the page, and drives the simulator as the page does at its higher speeds. @type {(load: Load) => Promise<Measurement>} */
async function inPage({ scenario, seconds }) {
  const core = await import(location.href);
  await core.default();
  const simulation = new core.Simulation(scenario, 1);
  const start = performance.now();
  while (simulation.proceedUntil(seconds * 1e6, 500) === 500) simulation.notices();
  const { events } = simulation;
  const per_second = (events / (performance.now() - start)) * 1000;
  simulation.free();
  return { events, per_second };
}

const browser = await launch();
const servers = [];

/** Returns a function that measures the player in this folder, or the full module of a build without one. */
async function inChromium(/** @type {string} */ folder) {
  const { server, url } = await serve(folder);
  servers.push(server);
  const page = await browser.newPage();
  await page.goto(url + (existsSync(`${folder}/player.js`) ? "player.js" : "raftarium.js"));
  return (/** @type {Load} */ load) => page.evaluate(inPage, load);
}

try {
  const builds = { native: natively, wasm: await inChromium(`${root}www/pkg`) };
  if (options.against) builds.other = await inChromium(options.against);
  for (const { replicas, seconds } of CLUSTERS) {
    const workload = { clients: 8, operations_per_second: 200 };
    const load = { scenario: JSON.stringify({ replicas, workload }), seconds };
    const rates = { native: [], wasm: [], other: [] };
    // In round 0 the browser optimises the module, so that round does not count.
    for (let round = 0; round <= Number(options.rounds); round += 1) {
      const counts = new Set();
      for (const [name, measure] of Object.entries(builds)) {
        const { events, per_second } = await measure(load);
        counts.add(events);
        if (round > 0) rates[name].push(per_second);
      }
      assert.equal(counts.size, 1, "all builds run the same events");
    }
    const [native, wasm, other] = Object.values(rates).map((each) => quantile(each, 0.5));
    const thousands = (/** @type {number} */ rate) => (Math.round(rate / 1000) * 1000).toLocaleString("en");
    const against = options.against ? `, ${(wasm / other).toFixed(2)} times the other build` : "";
    console.log(
      `${replicas} replicas: ${thousands(native)} events a second natively, ${thousands(wasm)} in wasm: ` +
        `${(wasm / native).toFixed(2)} of native${against}`,
    );
  }
} finally {
  await browser.close();
  for (const server of servers) server.close();
}
