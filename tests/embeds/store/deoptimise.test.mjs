// Provokes the abort of Node.js 20 and 22 that `src/wasm/core/lib.rs` describes. In a real program, the garbage
// collection for a large snapshot deoptimises the caller.

import assert from "node:assert/strict";
import { Node, ready } from "raftarium/core";

await ready();
const node = new Node({ cluster: "test", id: 1, voters: [1], seed: 1 });
const takeWrite = () => node.takeWrite();
const deoptimise = new Function("caller", "%DeoptimizeFunction(caller)");

let calls = 0;
// The core sets this field of a write, so the setter runs during the call.
Object.defineProperty(Object.prototype, "replaces", {
  set() {
    calls += 1;
    [takeWrite, node.takeWrite].forEach(deoptimise);
  },
});

for (let count = 0; count < 300_000; count += 1) if (takeWrite()) node.confirmWrite();
while (node.leader === null) node.tick();
assert.ok(takeWrite());
assert.equal(calls, 2);
