// Measures a report with 100,000 each of messages, lines and states: the time to open it, and the
// cost of a frame while panning, at zoom levels from half of the run down to a few dozen messages.
//
//     node benches/report.mjs
//     node benches/report.mjs operations    # a history of 100,000 operations instead
//
// "script" is the CPU time of the page's code in a frame. "frame" is the time from one frame to the
// next, including the browser's own drawing. On a 60 Hz screen it is at least 16.7 ms.

import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { longHistory, longRun } from "../www/tests/long-run.mjs";
import { launch, quantile, traced } from "./browser.mjs";

const things = process.argv[2] === "operations" ? "operations" : "messages";
const run = things === "operations" ? longHistory() : longRun();
const viewer = await readFile(new URL("../src/cli/programs/judge/viewer.html", import.meta.url), "utf8");
const report = viewer.replace('{"judged_run":0}', () => JSON.stringify(run));
const folder = await mkdtemp(join(tmpdir(), "raftarium-"));
const file = join(folder, "report.html");
const browser = await launch();
try {
  await writeFile(file, report);
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(pathToFileURL(file).href);
  const openedMs = await page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return performance.now();
  });
  console.log(`${(report.length / 1e6).toFixed(0)} MB are open and drawn after ${openedMs.toFixed(0)} ms`);
  console.log(`${things} in sight   script: median, p95   frame: median, p95 (ms)`);
  const canvas = page.locator("raft-report-diagram canvas");
  for (let halved = 1; halved <= 11; halved += 1) {
    await page.getByRole("button", { name: "Zoom in" }).click();
    if ([1, 4, 7, 11].includes(halved)) {
      const { frames, result } = await traced(browser, () => canvas.evaluate(pan));
      // Each frame has two callbacks: the report's, and the one that pans.
      const script = result.map((_, at) => (frames[2 * at]?.all ?? 0) + (frames[2 * at + 1]?.all ?? 0));
      const cells = [script, result].flatMap((ms) => [0.5, 0.95].map((it) => quantile(ms, it).toFixed(1)));
      console.log([Math.round(100_000 / 2 ** halved), ...cells].map((it) => `${it}`.padStart(12)).join(""));
    }
  }
} finally {
  await browser.close();
  await rm(folder, { recursive: true });
}

/**
 * Runs in the page. Pans back and forth, a little in each frame, and returns the duration of each
 * frame.
 */
async function pan(canvas) {
  const took = [];
  let before = await new Promise(requestAnimationFrame);
  for (let frame = 0; frame < 100; frame += 1) {
    canvas.dispatchEvent(new WheelEvent("wheel", { deltaX: frame < 50 ? -12 : 12 }));
    const now = await new Promise(requestAnimationFrame);
    took.push(now - before);
    before = now;
  }
  return took;
}
