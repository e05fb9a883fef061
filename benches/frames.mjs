// Measures the processor time of a frame, and compares it with that of another build.
//
//     cargo xtask build && node benches/frames.mjs [--against FOLDER] [--rounds N] [--only TEXT]
//
// FOLDER is the www/dist of the other build, and TEXT selects cases by name. Both builds play the same frames of the
// same run, on a stage of the same size, and take turns. `script` is the simulator, the scene and the painters. `whole`
// is the page's process, so it adds layout, rasterising and garbage collection. The status is 1 if a whole frame costs
// more than 1.2 times that of the other build.
//
// The case “quiet laboratory” instead plays the site as it opens, with all its controls and only heartbeats, in real
// time. Its figures are per second, because a build may skip frames. Run it on an idle machine.

import assert from "node:assert";
import { parseArgs } from "node:util";

import { DIST, launch, quantile, serve } from "./browser.mjs";

const { values: options } = parseArgs({
  options: {
    against: { type: "string" },
    rounds: { type: "string", default: "5" },
    only: { type: "string", default: "" },
  },
});

const RATIO_MAX = 1.2;
/** The frames of one round. Each round continues the run. */
const FRAMES = 60;
/** Every layout fits into this size without growing. */
const STAGE = { width: 1200, height: 640 };
/** The wall time of one round in the quiet laboratory. */
const QUIET_MS = 3000;
const WORKLOADS = { idle: {}, loaded: { workload: { clients: 8, operations_per_second: 200, keys: 20 } } };
const CASES = [5, 51].flatMap((replicas) =>
  Object.entries(WORKLOADS).flatMap(([load, workload]) =>
    [0.1, 3].map((speed) => ({
      name: `${replicas} replicas, ${load}, speed ${speed}`,
      unit: "ms",
      prepare: (page, url) => prepareFrames(page, url, { replicas, seed: 1, ...workload }, speed),
    })),
  ),
);
CASES.push({ name: "quiet laboratory", unit: "ms per second", prepare: prepareQuiet });

/** Runs in the page. Each frame seems to take a sixtieth of a second, so a slow build draws the same moments. */
function steadyFrames() {
  const request = requestAnimationFrame;
  let [frames, lastMs] = [0, 0];
  window.requestAnimationFrame = (callback) =>
    request((nowMs) => {
      frames += nowMs === lastMs ? 0 : 1;
      lastMs = nowMs;
      callback((frames * 1000) / 60);
    });
}

/** Runs in the page, and replaces it with a bare cluster that has elected a leader. */
async function showCluster({ scenario, speed, stage }) {
  await customElements.whenDefined("raft-cluster");
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`raft-cluster::part(stage) { flex: none; width: ${stage.width}px; height: ${stage.height}px }`);
  document.adoptedStyleSheets = [sheet];
  const cluster = Object.assign(document.createElement("raft-cluster"), { scenario, speed, level: "none", paused: true });
  document.querySelector("link[rel=stylesheet]")?.remove();
  document.body.replaceChildren(cluster);
  await new Promise((ready) => cluster.addEventListener("raft-ready", ready));
  cluster.controller.time.seek({ to: { time_us: 2_000_000 } });
  while (cluster.snapshot?.view.now_us !== 2_000_000) await new Promise(requestAnimationFrame);
}

/** Runs in the page, and returns the size of the stage. */
async function play(frames) {
  const cluster = document.querySelector("raft-cluster");
  cluster.play();
  for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
  cluster.pause();
  await new Promise(requestAnimationFrame);
  const { offsetWidth, offsetHeight } = cluster.shadowRoot.querySelector("raft-stage");
  return { width: offsetWidth, height: offsetHeight };
}

async function openLaboratory(page, url) {
  await page.goto(`${url}#laboratory`);
  await page.waitForFunction(() => document.querySelector("raft-cluster")?.snapshot);
}

/** Returns a function that plays one round, and returns its number of frames. */
async function prepareFrames(page, url, scenario, speed) {
  await page.addInitScript(steadyFrames);
  await openLaboratory(page, url);
  await page.evaluate(showCluster, { scenario, speed, stage: STAGE });
  return async () => {
    assert.deepEqual(await page.evaluate(play, FRAMES), STAGE, "all builds draw a stage of the same size");
    return FRAMES;
  };
}

/** Returns a function that plays one round, and returns its number of seconds. */
async function prepareQuiet(page, url) {
  await openLaboratory(page, url);
  await page.evaluate(() => document.querySelector("raft-cluster").controller.time.jumpTo(2_000_000));
  return () =>
    page.evaluate(async (ms) => {
      const cluster = document.querySelector("raft-cluster");
      const beganMs = performance.now();
      cluster.play();
      await new Promise((resolve) => setTimeout(resolve, ms));
      cluster.pause();
      return (performance.now() - beganMs) / 1000;
    }, QUIET_MS);
}

/** Opens a case in a process of its own. `measure` plays on, and returns the milliseconds per frame or second. */
async function open(browser, url, prepare) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const playRound = await prepare(page, url);
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const clocks = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
  };
  const measure = async () => {
    const before = await clocks();
    const units = await playRound();
    const after = await clocks();
    const perUnit = (clock) => ((after[clock] - before[clock]) * 1000) / units;
    return { script: perUnit("ScriptDuration"), whole: perUnit("ProcessTime") };
  };
  return { page, measure };
}

// Without a graphics card, the page's own process rasterises its canvases.
const browser = await launch(["--disable-gpu", "--disable-software-rasterizer"]);
const sites = await Promise.all([DIST, options.against].filter(Boolean).map(serve));
try {
  for (const { name, unit, prepare } of CASES.filter(({ name }) => name.includes(options.only))) {
    const builds = await Promise.all(sites.map(({ url }) => open(browser, url, prepare)));
    for (const { measure } of builds) {
      // The browser optimises the code during the first frames, so they do not count.
      await measure();
    }
    const rounds = [];
    for (let round = 0; round < Number(options.rounds); round += 1) {
      const costs = [];
      for (const build of round % 2 === 0 ? builds : builds.toReversed()) {
        costs[builds.indexOf(build)] = await build.measure();
      }
      rounds.push(costs);
    }
    const median = (figure) => quantile(rounds.map(figure), 0.5);
    const ratio = (cost) => median(([ours, other]) => ours[cost] / other[cost]);
    const figures = ["whole", "script"].map((cost) => {
      const against = options.against ? ` (${ratio(cost).toFixed(2)} times the other build)` : "";
      return `${cost} ${median(([ours]) => ours[cost]).toFixed(1)} ${unit}${against}`;
    });
    console.log(`${name}: ${figures.join(", ")}`);
    if (options.against && ratio("whole") > RATIO_MAX) process.exitCode = 1;
    await Promise.all(builds.map(({ page }) => page.close()));
  }
} finally {
  await browser.close();
  for (const { server } of sites) server.close();
}
