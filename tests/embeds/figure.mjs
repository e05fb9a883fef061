// The shipped frame as a figure: its query wins over its link, and it prints before the reader has scrolled to it.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

export async function isAFigure(browser, address, site) {
  const page = await browser.newPage();
  const isDrawn = () => document.querySelector("raft-cluster")?.snapshot;
  await page.goto(`${address}frame.html?layout=rows&speed=2`);
  await page.waitForFunction(isDrawn);
  const link = await page.locator("raft-cluster").evaluate(({ link }) => link);
  writeFileSync(
    join(site, "figure.html"),
    `<!doctype html><iframe style="margin-top: 300vh" width="800" height="580" src="frame.html?paused&layout=disk${link}"></iframe>`,
  );
  await page.goto(`${address}figure.html`);
  const [, frame] = page.frames();
  await frame.evaluate(async () => {
    const cluster = document.querySelector("raft-cluster");
    await cluster.loadFullModule();
    addEventListener("beforeprint", () => {
      globalThis.printed = cluster.shadowRoot.querySelector(".printout").textContent;
    });
  });
  await page.pdf();
  assert.match(await frame.evaluate(() => globalThis.printed), /Memory.*R5/);

  await page.locator("iframe").scrollIntoViewIfNeeded();
  await frame.waitForFunction(isDrawn);
  const shown = await frame.locator("raft-cluster").evaluate(({ paused, speed }) => ({ paused, speed }));
  assert.deepEqual(shown, { paused: true, speed: 2 });
  await page.close();
}
