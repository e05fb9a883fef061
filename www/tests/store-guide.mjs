// The code of the library's guide as a page, for the tests in Chromium and WebKit.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** Returns the guide's page, which must be served beside `raftarium-node.js`. Tests can reach its functions and disks. */
export function guidePage() {
  const guide = readFileSync(new URL("../../docs/src/library.md", import.meta.url), "utf8");
  const page = /```html\n(.*?)```/s.exec(guide)?.[1] ?? assert.fail("the guide has no page");
  const exposed = "Object.assign(window, { ask, nextSequence, disks });";
  return `<link rel="icon" href="data:,">${page.replace("</script>", `${exposed}$&`)}`;
}
