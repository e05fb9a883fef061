// The code of the library's guide as a page, for the tests in Chromium and WebKit.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** Returns the page that the guide's instructions lead to. It must be served beside `raftarium-node.js`. */
export function guidePage() {
  const guide = readFileSync(new URL("../../docs/src/library.md", import.meta.url), "utf8");
  const blockWith = (/** @type {string} */ words) =>
    guide.split(/```\w*/).find((block, at) => at % 2 === 1 && block.includes(words)) ?? "";
  const program = blockWith("function ask")
    .replace("raftarium/node", "./raftarium-node.js")
    .replace(
      /const nodes.*\nconst disks.*/,
      blockWith("const timeouts") + blockWith("localStorage"),
    )
    .replace(/.*confirmWrite/, "save(id);$&")
    .replaceAll(/sequence: \d/g, "sequence: nextSequence()")
    .replaceAll("console.log", "printed.push");
  assert.ok(program.includes("...timeouts"));
  return `<link rel="icon" href="data:,"><script type="module">
    window.printed = []; ${program} Object.assign(window, { ask, nextSequence, disks });</script>`;
}
