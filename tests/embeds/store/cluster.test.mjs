// Tests clusters of three nodes whose messages take time.

import assert from "node:assert/strict";
import { test } from "node:test";
import * as core from "raftarium/core";
import * as store from "raftarium/node";
// The options of "In a page" in the manual.
import { timeouts } from "./timeouts.mjs";

await Promise.all([core.ready(), store.ready()]);

/** Starts a node from each of the modules. */
function cluster(modules, { delayTicks = 1, disks = [[], [], []], ...options }) {
  const nodes = modules.map(({ Node }, id) => new Node({ cluster: "test", id, voters: [0, 1, 2], ...options }, disks[id]));
  const arrivals = Array.from({ length: delayTicks }, () => []);
  function run(ticks) {
    for (let tick = 0; tick < ticks; tick += 1) {
      for (const { to, bytes } of arrivals.shift()) nodes[to].receive(bytes);
      const sent = nodes.flatMap((node, id) => {
        node.tick();
        const write = node.takeWrite();
        if (!write) return [];
        disks[id] = write.replaces ? [write.bytes] : [...disks[id], write.bytes];
        return node.confirmWrite().messages;
      });
      arrivals.push(sent);
    }
  }
  return { nodes, disks, run, leader: () => nodes.find((node, id) => node.leader === id) };
}

test("the nodes of both modules exchange messages and disks", () => {
  assert.notEqual(core.Node, store.Node);
  const first = cluster([core, store, core], { seed: 1, snapshot_entries: 3 });
  first.run(100);
  for (let sequence = 1; sequence <= 4; sequence += 1) {
    first.leader().request({ type: "put", key: "x", value: `${sequence}`, client: 1, sequence });
    first.run(10);
  }
  const swapped = cluster([store, core, store], { seed: 2, disks: first.disks });
  swapped.run(100);
  for (const node of [...first.nodes, ...swapped.nodes]) assert.deepEqual(node.view().store, [["x", "4"]]);
});

test("messages of 300 ms need the manual's timeouts, which elect a leader and keep it", () => {
  for (let seed = 1; seed <= 10; seed += 1) {
    const hasty = cluster([store, store, store], { seed, delayTicks: 30 });
    hasty.run(1_500);
    assert.equal(hasty.leader(), undefined);

    const { run, leader } = cluster([store, store, store], { seed, delayTicks: 30, ...timeouts });
    run(1_500);
    const { term } = leader().status();
    run(1_500);
    assert.equal(leader().status().term, term);
  }
});
