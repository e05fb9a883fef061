// Helpers for the browser benchmarks: a server for a build's www/dist, and the browser that the
// page's tests use, which is RAFTARIUM_CHROMIUM or else Chromium on the PATH.

import { accessSync, constants } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { serve as serveFolder } from "../tests/embeds/serve.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const { chromium } = createRequire(join(root, "www/package.json"))("@playwright/test");

/** The folder with this build's site. */
export const DIST = join(root, "www/dist");

/**
 * Serves a folder on a free port, with cross-origin isolation, which the browser requires for a
 * high-resolution clock.
 */
export async function serve(folder) {
  const headers = { "cross-origin-opener-policy": "same-origin", "cross-origin-embedder-policy": "require-corp" };
  const server = await serveFolder(folder, headers, { knowsMjs: true });
  return { server, url: server.address };
}

function findChromium() {
  if (process.env.RAFTARIUM_CHROMIUM) {
    return process.env.RAFTARIUM_CHROMIUM;
  }
  const names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
  for (const folder of (process.env.PATH ?? "").split(delimiter)) {
    for (const name of names) {
      try {
        accessSync(join(folder, name), constants.X_OK);
        return join(folder, name);
      } catch {
        // There is no such executable here. Try the next candidate.
      }
    }
  }
  throw new Error("Chromium was not found: install it, or set RAFTARIUM_CHROMIUM to its path");
}

/** Starts the browser, with any further command-line flags. */
export function launch(flags = []) {
  return chromium.launch({
    executablePath: findChromium(),
    args: ["--disable-background-networking", ...flags, ...(process.getuid?.() === 0 ? ["--no-sandbox"] : [])],
  });
}

/**
 * Measures the CPU time of each frame while `during` runs, in milliseconds. `callback` is the time
 * of the frame's callback; `all` adds the event listeners that ran since the previous frame.
 */
export async function traced(browser, during) {
  const session = await browser.newBrowserCDPSession();
  const events = [];
  session.on("Tracing.dataCollected", ({ value }) => {
    events.push(...value.filter(({ tdur }) => tdur !== undefined));
  });
  const traceConfig = { includedCategories: ["devtools.timeline"], excludedCategories: ["*"] };
  await session.send("Tracing.start", { transferMode: "ReportEvents", traceConfig });
  const result = await during();
  const complete = new Promise((done) => session.once("Tracing.tracingComplete", done));
  await session.send("Tracing.end");
  await complete;
  await session.detach();
  const frames = [];
  let before = 0;
  for (const { name, tdur } of events.sort((a, b) => a.ts - b.ts)) {
    if (name === "EventDispatch") {
      before += tdur / 1000;
    } else if (name === "FireAnimationFrame") {
      frames.push({ callback: tdur / 1000, all: before + tdur / 1000 });
      before = 0;
    }
  }
  return { frames, result };
}

export function quantile(numbers, share) {
  const sorted = [...numbers].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
}
