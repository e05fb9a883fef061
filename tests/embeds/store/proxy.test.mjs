// Tests that an object's memory is freed exactly once, however a framework has wrapped the object.

import assert from "node:assert/strict";
import { test } from "node:test";
import { reactive, readonly } from "vue";

/** The objects that a garbage collection would free. Unlike a real collection, this gives the same result each time. */
const registered = new Set();
globalThis.FinalizationRegistry = class {
  register = (_object, _address, token) => registered.add(token);
  unregister = (token) => registered.delete(token);
};
const core = await import("raftarium/core");
const store = await import("raftarium/node");
await Promise.all([core.ready(), store.ready()]);

const OPTIONS = { cluster: "test", id: 1, voters: [1], seed: 1 };

/** For each class, a function that makes an object, and one that uses it. */
const CLASSES = {
  Node: [() => new store.Node(OPTIONS), (node) => assert.equal(node.status().id, 1)],
  "Node of the core": [() => new core.Node(OPTIONS), (node) => assert.equal(node.leader, null)],
  Simulation: [() => new core.Simulation("{}", 7), (simulation) => assert.equal(simulation.seed, 7)],
};
const WRAPPERS = {
  proxy: (object) => new Proxy(object, {}),
  reactive,
  readonly: (object) => readonly(reactive(object)),
  copy: (object) => Object.assign(Object.create(Object.getPrototypeOf(object)), object),
};

for (const [name, [make, use]] of Object.entries(CLASSES)) {
  test(`a wrapped ${name} works, and is freed once`, () => {
    for (const [kind, wrap] of Object.entries(WRAPPERS)) {
      for (const free of ["free", Symbol.dispose]) {
        const object = make();
        const wrapped = wrap(object);
        use(wrapped);
        assert.ok(registered.has(object));
        wrapped[free]();
        assert.ok(!registered.has(object), `${kind}: a garbage collection would free it again`);
        // This object is likely to get the same address.
        const next = make();
        for (const freed of [wrapped, object]) {
          freed[free]();
          assert.throws(() => use(freed), /was freed/, kind);
        }
        use(next);
      }
    }
  });
}
