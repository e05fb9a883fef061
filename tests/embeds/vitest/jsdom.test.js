// Vitest runs this in jsdom, where people test their React and Vue pages. Its `Blob` and other classes are not those of Node.js.

import { expect, test } from "vitest";

test("a simulation elects a leader", async () => {
  const { ready, Simulation } = await import("raftarium/core");
  await ready();
  const simulation = new Simulation({ replicas: 3 }, 7);
  simulation.proceedUntil(1_000_000, 100_000);
  expect([1, 2, 3]).toContain(simulation.view().leader);
});

test.each(["raftarium/core", "raftarium/node"])("a node of %s elects itself, and restarts from its disk", async (entry) => {
  const { Node, ready } = await import(entry);
  await ready();
  const options = { cluster: "demo", id: 0, voters: [0] };
  const node = new Node(options);
  const disk = [];
  for (let ticks = 0; ticks < 100; ticks += 1) {
    node.tick();
    const write = node.takeWrite();
    if (!write) continue;
    disk.push(write.bytes);
    node.confirmWrite();
  }
  expect(node.leader).toBe(0);
  expect(new Node(options, disk).status().term).toBe(node.status().term);
});

test.each(["raftarium", "raftarium/inline"])("%s can be imported, and the tags are then defined", async (entry) => {
  const { RaftCluster } = await import(entry);
  await import("raftarium/raftarium.zh-Hans.js");
  expect(RaftCluster.version).toMatch(/^\d/);
  expect(["raft-cluster", "raft-logs", "raft-story"].filter((tag) => !customElements.get(tag))).toEqual([]);
});
