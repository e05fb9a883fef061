// Measures the processor time that a playing cluster costs all of the browser's processes.
//
//     cargo xtask build && node benches/frames.mjs [--against FOLDER] [--rounds N] [--only TEXT]
//
// TEXT selects cases by name. The default, “laboratory”, is the site as it opens, once quiet and once busy. “replicas”
// selects bare stages of a fixed size. Each case takes turns with the floor, which is a canvas of the stage's size with
// four moving dots. All pages run on a supplied clock, so a second is sixty chances to draw, however long they take.
//
// FOLDER is the www/dist of another build, which then takes turns too. The status is 1 if a case costs more than 1.2
// times as much as in that build. `script` is the simulator, the scene and the painters. Run it on an idle machine.

import assert from "node:assert";
import { parseArgs } from "node:util";

import { DIST, launch, quantile, serve } from "./browser.mjs";
import { supplyClock } from "./clock.mjs";

const { values: options } = parseArgs({
  options: {
    against: { type: "string" },
    rounds: { type: "string", default: "5" },
    only: { type: "string", default: "laboratory" },
  },
});

const RATIO_MAX = 1.2;
/** The seconds of one round. Each round continues the run. */
const ROUND_S = 2;
/** Heartbeats get fewer frames after about half a minute of quiet, so the quiet case begins after this many seconds. */
const QUIET_S = 45;
const WINDOW = { width: 1366, height: 768 };
/** Every layout fits into this size without growing. */
const STAGE = { width: 1200, height: 640 };
const WORKLOADS = { idle: {}, loaded: { workload: { clients: 8, operations_per_second: 200, keys: 20 } } };
const CASES = [
  { name: "quiet laboratory", scenario: "first-election", skippedS: QUIET_S },
  { name: "busy laboratory", scenario: JSON.stringify({ replicas: 5, ...WORKLOADS.loaded }) },
  ...[5, 51].flatMap((replicas) =>
    Object.entries(WORKLOADS).flatMap(([load, workload]) =>
      [0.1, 3].map((speed) => ({
        name: `${replicas} replicas, ${load}, speed ${speed}`,
        bare: { scenario: { replicas, seed: 1, ...workload }, speed, stage: STAGE },
      })),
    ),
  ),
];

/** Runs in the page, and replaces it with a bare cluster. */
async function showBareCluster({ scenario, speed, stage }) {
  await customElements.whenDefined("raft-cluster");
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`raft-cluster::part(stage) { flex: none; width: ${stage.width}px; height: ${stage.height}px }`);
  document.adoptedStyleSheets = [sheet];
  const cluster = Object.assign(document.createElement("raft-cluster"), { scenario, speed, level: "none" });
  document.querySelector("link[rel=stylesheet]")?.remove();
  document.body.replaceChildren(cluster);
}

/** Runs in the page. Plays its cluster from a moment at which it has a leader, and returns the size of the stage. */
async function playElected(skippedS) {
  const cluster = document.querySelector("raft-cluster");
  const deadlineMs = Date.now() + 60_000;
  while (!cluster.snapshot) {
    if (Date.now() > deadlineMs) throw new Error("The cluster does not start.");
    await passTime(0.1, true);
  }
  cluster.controller.time.jumpTo(2_000_000);
  cluster.play();
  await passTime(skippedS, true);
  const { offsetWidth, offsetHeight } = cluster.shadowRoot.querySelector("raft-stage");
  return { width: offsetWidth, height: offsetHeight };
}

/** Runs in an empty page, and shows the cheapest picture that moves like heartbeats. */
function showFourDots(size) {
  const canvas = Object.assign(document.createElement("canvas"), size);
  document.body.append(canvas);
  const context = canvas.getContext("2d", { alpha: false });
  requestAnimationFrame(function draw(nowMs) {
    context.fillStyle = "#eee";
    context.fillRect(0, 0, size.width, size.height);
    context.fillStyle = "#06c";
    for (let dot = 0; dot < 4; dot += 1) {
      const angle = nowMs / 500 + dot;
      context.beginPath();
      context.arc(150 + 100 * Math.cos(angle), 150 + 100 * Math.sin(angle), 5, 0, 2 * Math.PI);
      context.fill();
    }
    requestAnimationFrame(draw);
  });
}

/** Opens a page whose time stands still. `measure` plays one round, and returns its frames and milliseconds per second. */
async function open(browser, url) {
  const page = await browser.newPage({ viewport: WINDOW });
  await page.addInitScript(supplyClock);
  await page.goto(url);
  const ofBrowser = await browser.newBrowserCDPSession();
  const ofPage = await page.context().newCDPSession(page);
  await ofPage.send("Performance.enable", { timeDomain: "threadTicks" });
  const clocks = async () => {
    const { processInfo } = await ofBrowser.send("SystemInfo.getProcessInfo");
    const { metrics } = await ofPage.send("Performance.getMetrics");
    return {
      processes: new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime])),
      script: metrics.find(({ name }) => name === "ScriptDuration").value,
    };
  };
  const measure = async () => {
    const before = await clocks();
    const frames = await page.evaluate((seconds) => passTime(seconds), ROUND_S);
    const after = await clocks();
    assert(frames > 0, `${url} draws nothing`);
    // Processes begin and end meanwhile, so each is compared with itself.
    const whole = [...after.processes].reduce((sum, [id, time]) => sum + time - (before.processes.get(id) ?? 0), 0);
    const script = after.script - before.script;
    return { frames: frames / ROUND_S, whole: (whole * 1000) / ROUND_S, script: (script * 1000) / ROUND_S };
  };
  return { page, measure };
}

async function openCluster(browser, url, { scenario = "first-election", bare, skippedS = 1 }) {
  const { page, measure } = await open(browser, `${url}?${new URLSearchParams({ seed: 1, scenario })}#laboratory`);
  if (bare) await page.evaluate(showBareCluster, bare);
  const size = await page.evaluate(playElected, skippedS);
  if (bare) assert.deepEqual(size, STAGE, "all builds draw a stage of the same size");
  return { page, measure, size };
}

/** Lets the pages take turns, and returns the costs of each round, in the order of the pages. */
async function measureInTurns(pages) {
  for (const { page } of pages) {
    // The browser optimises the code during the first frames, so they do not count.
    await page.evaluate(() => passTime(1));
  }
  const rounds = [];
  for (let round = 0; round < Number(options.rounds); round += 1) {
    const costs = [];
    for (const page of round % 2 === 0 ? pages : pages.toReversed()) {
      costs[pages.indexOf(page)] = await page.measure();
    }
    rounds.push(costs);
  }
  return rounds;
}

/** Prints the medians of a case. A ratio also gets its range, which shows the noise. */
function report(name, rounds) {
  const median = (figure) => quantile(rounds.map(figure), 0.5);
  const ratio = (figure) => {
    const [least, middle, most] = [0, 0.5, 1].map((share) => quantile(rounds.map(figure), share).toFixed(2));
    return `${middle} (${least} to ${most})`;
  };
  const summary = (at) => {
    const [frames, whole, script] = ["frames", "whole", "script"].map((cost) => median((costs) => costs[at][cost]).toFixed(0));
    return `${frames} frames and ${whole} ms per second, of which ${script} ms are script`;
  };
  console.log(`${name}: ${summary(1)}`);
  console.log(`  ${ratio(([floor, ours]) => ours.whole / floor.whole)} times the floor, with ${summary(0)}`);
  if (options.against) {
    const against = ([, ours, other]) => ours.whole / other.whole;
    console.log(`  ${ratio(against)} times the other build, with ${summary(2)}`);
    if (median(against) > RATIO_MAX) process.exitCode = 1;
  }
}

// Without a graphics card, the processor rasterises and composites every canvas.
const browser = await launch(["--disable-gpu", "--disable-software-rasterizer"]);
const sites = await Promise.all([DIST, options.against].filter(Boolean).map(serve));
try {
  for (const each of CASES.filter(({ name }) => name.includes(options.only))) {
    const builds = await Promise.all(sites.map(({ url }) => openCluster(browser, url, each)));
    const floor = await open(browser, "data:text/html,");
    await floor.page.evaluate(showFourDots, builds[0].size);
    const pages = [floor, ...builds];
    report(each.name, await measureInTurns(pages));
    await Promise.all(pages.map(({ page }) => page.close()));
  }
} finally {
  await browser.close();
  for (const { server } of sites) server.close();
}
