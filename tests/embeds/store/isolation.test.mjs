// Tests that a wrong call harms no other object of the core, however often it is made.

import assert from "node:assert/strict";
import { test } from "node:test";
import { describe, Node, ready, Simulation } from "raftarium/core";

const OPTIONS = { cluster: "test", id: 1, voters: [1], seed: 1 };
const PUT = { type: "put", key: "x", value: "1", client: 1, sequence: 1 };

function throwsOften(call, name, message) {
  // Without a guard, 1,300 ticks of a freed node use up the core's stack.
  for (let count = 0; count < 3_000; count += 1) assert.throws(call, { name, code: "argument", message });
}

function assertWorks(node, request = PUT) {
  while (node.leader === null) node.tick();
  node.request(request);
  node.takeWrite();
  assert.equal(node.confirmWrite().replies[0].status, "ok");
}

test("a call before ready says so", async () => {
  throwsOften(() => new Node(OPTIONS), "NodeError", /await ready\(\) first/);
  throwsOften(() => describe(new Uint8Array()), "NodeError", /await ready\(\) first/);
  throwsOften(() => new Simulation("{}"), "SimulationError", /await ready\(\) first/);
  await ready();
  assertWorks(new Node(OPTIONS));
});

test("a freed object refuses calls, and may be freed again", () => {
  const other = new Node(OPTIONS);
  const node = new Node(OPTIONS);
  const simulation = new Simulation("{}", 1);
  for (const object of [node, simulation, node, simulation]) object.free();
  for (const call of [() => node.tick(), () => node.leader, () => node.request(PUT), () => node.status()]) {
    throwsOften(call, "NodeError", /the Node was freed/);
  }
  for (const call of [() => simulation.view(), () => simulation.nowUs]) {
    throwsOften(call, "SimulationError", /was freed/);
  }
  throwsOften(() => other.tick.call(globalThis), "NodeError", /needs bind/);
  assertWorks(other);
});

test("a getter may throw, call its object or free it", () => {
  const node = new Node(OPTIONS);
  const withGetter = (object, name, get) => Object.defineProperty(object, name, { get, enumerable: true });
  const fail = () => assert.fail("mine");
  const { proxy, revoke } = Proxy.revocable([], {});
  revoke();
  throwsOften(() => node.request(withGetter({ ...PUT }, "value", fail)), "NodeError", /^request: .*mine/);
  throwsOften(() => node.changeMembers(withGetter([1], 0, fail)), "NodeError", /^voters: .*mine/);
  throwsOften(() => new Node(withGetter({ ...OPTIONS }, "id", fail)), "NodeError", /^options: .*mine/);
  throwsOften(() => new Node(OPTIONS, proxy), "NodeError", /^stored: cannot be read/);
  throwsOften(() => node.receive(new Proxy(new Uint8Array(), {})), "NodeError", /^message: must be/);
  assertWorks(node, withGetter({ ...PUT }, "value", () => `led by ${node.leader}`));
  assert.throws(() => node.request(withGetter({ ...PUT }, "value", () => node.free() ?? "1")), /was freed/);

  const simulation = new Simulation("{}", 1);
  throwsOften(() => simulation.apply(withGetter({}, "crash", fail)), "SimulationError", /^action:/);
  simulation.apply(withGetter({}, "crash", () => ({ replica: simulation.seed })));
  assert.equal(simulation.view().replicas[0].status, "crashed");
});

test("a mistyped scenario name and a forgotten argument are reported as that", () => {
  const error = { name: "SimulationError", code: "scenario", path: "scenario" };
  for (const name of ["failovr", "figure 8", "Failover"]) {
    assert.throws(() => new Simulation(name), { ...error, message: new RegExp(`no built-in scenario .${name}`) });
  }
  for (const text of ["", "null", "replicas: 3", '{ "replicas": 3']) {
    assert.throws(() => new Simulation(text), { ...error, message: /^(?!.*built-in)/ });
  }
  const simulation = new Simulation("failover");
  assert.throws(() => simulation.store(1), { code: "argument", path: "limit", message: /missing/ });
  assert.throws(() => simulation.store(1, 0.5), { code: "argument", path: "limit", message: /0\.5/ });
});
