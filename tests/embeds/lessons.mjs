// Lessons and sheets in other pages, with the shipped script and the shipped frame.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** A lesson opens by its name without touching storage, and the manual's sheet starts in a strict sandbox. */
export async function showsLessons(browser, address, site) {
  const manual = readFileSync(new URL("../../docs/src/files.md", import.meta.url), "utf8");
  const [, sheet] = /<raft-cluster scenario='(.*?)'>/s.exec(manual);
  const query = new URLSearchParams({ scenario: JSON.stringify({ ...JSON.parse(sheet), own_seed: true }) });
  writeFileSync(
    join(site, "lessons.html"),
    `<!doctype html><meta charset="utf-8"><script src="raftarium.js" defer></script>
    <iframe sandbox="allow-scripts" width="700" height="560" src="frame.html?${query}"></iframe>
    <raft-cluster scenario="lesson-3"></raft-cluster>`,
  );
  const page = await browser.newPage({ viewport: { width: 800, height: 1200 }, reducedMotion: "reduce" });
  await page.addInitScript(() => {
    const get = () => {
      globalThis.usedStorage = true;
    };
    Object.defineProperty(window, "localStorage", { get });
  });
  await page.goto(`${address}lessons.html`);
  const lesson = page.locator("raft-cluster");
  await lesson.getByText("Lesson 3", { exact: true }).waitFor();
  await lesson.getByRole("button", { name: "Skip", exact: true }).click();
  assert.equal(await page.evaluate(() => globalThis.usedStorage), undefined);

  const frame = page.frameLocator("iframe");
  await frame.getByLabel("Student number", { exact: true }).fill("4711");
  await frame.getByRole("button", { name: "Start", exact: true }).click();
  await frame.getByText("No. 4711").waitFor();
  await frame.getByText("Task 1 of 2 · 3 points").waitFor();
  await page.close();
}
