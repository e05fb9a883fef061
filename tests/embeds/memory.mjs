// The memory that `raftarium.js` costs each reader.

import assert from "node:assert/strict";

/** The decoder keeps the whole dictionary of the packed module, which would be 64 MiB by default. */
export async function unpacksInLittleMemory(browser, address) {
  const page = await browser.newPage();
  await page.addInitScript(() => {
    const { instantiate } = WebAssembly;
    globalThis.memories = [];
    WebAssembly.instantiate = async (...inputs) => {
      const made = await instantiate(...inputs);
      memories.push((made.instance ?? made).exports.memory);
      return made;
    };
  });
  await page.goto(`${address}index.html`);
  await page.waitForFunction(() => document.querySelector("raft-cluster").snapshot);
  const sizes = await page.evaluate(() => memories.map(({ buffer }) => buffer.byteLength));
  assert.ok(sizes.length > 0 && Math.max(...sizes) < 16e6, `the wasm modules have ${sizes} bytes of memory`);
  await page.close();
}
