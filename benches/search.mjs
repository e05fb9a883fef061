// Measures the search “Break it” in the page. Each search starts from a flaw's demonstration
// scenario, without its actions.
//
//     node benches/search.mjs [SEEDS]    # 10 by default; takes some minutes
//     node benches/search.mjs frames     # the page's frame times, with and without a running search
//
// "found" is the time from the click to the first result, including the worker's start. A search is
// stopped as soon as its result has no more actions than the demonstration; "as short" counts the
// seeds that achieve this.

import assert from "node:assert";
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";

import { DIST, launch, quantile, serve, traced } from "./browser.mjs";
import { breakIt, opener, showTab } from "../www/tests/menus.mjs";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const FOLDER = "../src/sim/scenario/shipped/flaws";
const FLAWS = readdirSync(new URL(FOLDER, import.meta.url)).map((file) => basename(file, ".json"));

const { server, url } = await serve(DIST);
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
const cluster = page.locator("raft-cluster");
const stop = page.getByRole("button", { name: "Stop", exact: true });
try {
  await page.addInitScript(overhearSearches);
  await page.goto(`${url}#laboratory`);
  await opener(cluster, "Tools").waitFor();
  await (process.argv[2] === "frames" ? frames() : finds(Number(process.argv[2] ?? 10)));
} finally {
  await browser.close();
  server.close();
}

async function finds(seeds) {
  console.log(`${"flaw".padEnd(26)} found: median, longest (ms)      runs  actions as short`);
  const medians = [];
  for (const name of FLAWS) {
    const demonstration = JSON.parse(read(`${FOLDER}/${name}.json`));
    const known = demonstration.actions.length;
    const runs = [];
    for (let seed = 1; seed <= seeds; seed += 1) {
      await open({ ...demonstration, actions: [], story: "" }, seed);
      runs.push(await cluster.evaluate(searchOnce, { seed, known }));
    }
    const of = (field, share) => Math.round(quantile(runs.map((it) => it[field]), share));
    const short = runs.filter((it) => it.actions <= known).length;
    const cells = [of("ms", 0.5), of("ms", 1), of("worlds", 0.5), known, `${short}/${seeds}`];
    console.log(name.padEnd(26) + cells.map((it) => `${it}`.padStart(11)).join(""));
    medians.push(cells[0]);
  }
  const within = (ms) => `${medians.filter((it) => it <= ms).length} of ${medians.length}`;
  console.log(`${within(1_000)} within a second, ${within(20_000)} within 20 s`);
}

/**
 * Measures frame times with and without a search, in alternating rounds because a machine's speed
 * drifts. The cluster runs correct Raft, so that the search does not end.
 */
async function frames() {
  const all = { without: { script: [], frame: [] }, with: { script: [], frame: [] } };
  for (let round = 0; round < 5; round += 1) {
    for (const [name, { script, frame }] of Object.entries(all)) {
      await open({ workload: { clients: 3, operations_per_second: 50 } }, 1);
      await (name === "with" ? breakIt(cluster) : showTab(cluster, "Search"));
      // Starting a search pauses the cluster.
      await stop.waitFor({ state: name === "with" ? "visible" : "hidden" });
      await cluster.evaluate((it) => Object.assign(it, { speed: 1 }).play());
      const { frames, result } = await traced(browser, () => page.evaluate(timeFrames));
      assert(await cluster.evaluate((it) => it.simulation.view().now_us > 2e6), "the world must play meanwhile");
      if (name === "with") {
        await stop.click();
      }
      script.push(frames.reduce((sum, it) => sum + it.all, 0) / result.length);
      frame.push(...result);
    }
  }
  const mean = (numbers) => numbers.reduce((sum, it) => sum + it) / numbers.length;
  for (const [what, figure] of Object.entries({
    "script, mean": (it) => mean(it.script),
    "frame to frame, mean": (it) => mean(it.frame),
    "frame to frame, p95": (it) => quantile(it.frame, 0.95),
  })) {
    const [before, during] = [all.without, all.with].map(figure);
    console.log(`${what}: ${before.toFixed(1)} ms, with a search ${(during / before).toFixed(2)} times that`);
  }
}

function open(scenario, seed) {
  return cluster.evaluate(
    async (it, [scenario, seed]) => {
      it.pause();
      it.open(scenario, seed);
      await new Promise(requestAnimationFrame);
    },
    [scenario, seed],
  );
}

/**
 * Runs in the page. Gives each search the benchmark's seed, and listens to the search's reports.
 */
function overhearSearches() {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message) {
    if (message.name === "search" && window.benchmark) {
      message.request.seed = window.benchmark.seed;
      this.addEventListener("message", window.benchmark.hear);
    }
    post.call(this, message);
  };
}

/**
 * Runs in the page. Starts a search, and resolves when it ends or has a result with at most `known`
 * actions.
 */
function searchOnce(element, { seed, known }) {
  const began = performance.now();
  let ms = Infinity;
  return new Promise((resolve) => {
    const hear = ({ data }) => {
      const find = (data.progress ?? data.result)?.find;
      const actions = find?.interventions.length ?? Infinity;
      ms = Math.min(ms, find ? performance.now() - began : ms);
      if (!data.progress || actions <= known) {
        resolve({ ms, actions, worlds: find?.worlds ?? Infinity });
      }
    };
    window.benchmark = { seed, hear };
    element.controller.instruments.search("break");
  });
}

/** Runs in the page. Returns the durations of the next 180 frames, in milliseconds. */
async function timeFrames() {
  const times = [];
  while (times.length <= 180) {
    times.push(await new Promise(requestAnimationFrame));
  }
  return times.slice(1).map((it, at) => it - times[at]);
}
