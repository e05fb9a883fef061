// Starts the three engines behind one interface, all with the same fonts.

import assert from "node:assert/strict";
import process, { env } from "node:process";
import { fileURLToPath } from "node:url";
import { launch } from "puppeteer-core";
import { PINNED_FONTS } from "../fonts.mjs";
import { launchWebKit } from "../webkit.mjs";

/** Nothing here measures time: a machine with other work to do may be slow. */
export const TIMEOUT_MS = 120_000;

const FIREFOX_PREFERENCES = {
  // A tab may otherwise read only the system's fonts, and draws a box for each letter.
  "security.sandbox.content.read_path_whitelist": fileURLToPath(new URL("../..", import.meta.url)),
  // Scroll bars take no room in the other two engines.
  "ui.useOverlayScrollbars": 1,
};

/** @typedef {Omit<import("../webkit.mjs").WebKit, "click" | "type"> & { name: string }} Engine */

/**
 * Starts the browser that `RAFTARIUM_CHROMIUM`, `RAFTARIUM_FIREFOX` or `RAFTARIUM_WEBKIT` names.
 *
 * @param {"chromium" | "firefox" | "webkit"} name
 * @returns {Promise<Engine>}
 */
export async function launchEngine(name) {
  const variable = `RAFTARIUM_${name.toUpperCase()}`;
  const executablePath = env[variable];
  assert.ok(executablePath, `\`cargo xtask test engines\` sets ${variable}`);
  if (name === "webkit") {
    return { name, ...(await launchWebKit(executablePath, PINNED_FONTS)) };
  }
  // Chromium's sandbox refuses to start as root (containers, CI).
  const asRoot = process.getuid?.() === 0 ? ["--no-sandbox"] : [];
  const browser = await launch({
    executablePath,
    env: PINNED_FONTS,
    timeout: TIMEOUT_MS,
    defaultViewport: { width: 1280, height: 800 },
    ...(name === "firefox"
      ? { browser: "firefox", extraPrefsFirefox: FIREFOX_PREFERENCES }
      : { args: ["--disable-background-networking", "--disable-gpu", ...asRoot] }),
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  return {
    name,
    goto: (address) => page.goto(address),
    evaluate: (script) => page.evaluate(script),
    screenshot: async () => Buffer.from(await page.screenshot()),
    close: () => browser.close(),
  };
}
