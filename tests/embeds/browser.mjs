// The Chromium in which the sites are opened. As in the page tests, its tabs share a context, because a new context needs a
// new process, and a playing cluster gets few frames.

import { createRequire } from "node:module";
import { BETWEEN_FRAMES_MS, spareFrames } from "../../www/tests/fixture/frames.mjs";
import { LAUNCH_OPTIONS } from "../../www/tests/fixture/launch.mjs";

const { chromium } = createRequire(new URL("../../www/package.json", import.meta.url))("@playwright/test");

/** A system's theme may make external requests, but the cluster must not need them. A route would slow down all other requests. */
const ONLY_THIS_MACHINE = ["--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];

export async function launchBrowser() {
  const browser = await chromium.launch({ ...LAUNCH_OPTIONS, args: [...LAUNCH_OPTIONS.args, ...ONLY_THIS_MACHINE] });
  const context = await browser.newContext();
  // An empty tab keeps the process alive between two pages.
  const keeper = await context.newPage();
  const session = await context.newCDPSession(keeper);
  const visited = new Set();

  async function newTab() {
    for (const origin of visited) await session.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
    visited.clear();
    const page = await context.newPage();
    page.on("framenavigated", (frame) => {
      const [origin] = /^(file:\/\/|http:\/\/[^/]+)/.exec(frame.url()) ?? [];
      if (origin) visited.add(origin);
    });
    return page;
  }

  return {
    /** Opens a tab without stored data. It takes Playwright's options, and those that no tab can have get a new context. */
    async newPage({ viewport, reducedMotion, ...ofContext } = {}) {
      const page = await (Object.keys(ofContext).length > 0 ? browser.newPage(ofContext) : newTab());
      // As in the page tests: nothing here measures time, and a busy machine may be slow.
      page.setDefaultTimeout(120_000);
      if (viewport) await page.setViewportSize(viewport);
      if (reducedMotion) await page.emulateMedia({ reducedMotion });
      await page.addInitScript(spareFrames, BETWEEN_FRAMES_MS);
      return page;
    },
    /** Closes the tabs that a failed check has left open, which would slow down the shared process. */
    async closePages() {
      for (const page of context.pages().filter((page) => page !== keeper)) await page.close();
    },
    close: () => browser.close(),
  };
}
