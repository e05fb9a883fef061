/**
 * Tests recovery from a trap in the core. The core's memory is filled so that the next allocation
 * fails. That core is then unusable, and the world continues in a fresh core.
 */
import { mock } from "node:test";
import { initSync } from "../../pkg/raftarium.js";
import { CORE } from "../../src/base/wasm/load.js";
import { expect } from "../cluster.js";
import { FRAMES_MAX } from "../driver.js";
import { Laboratory, test } from "../laboratory/model.js";

/** Each test here claims 4 GiB of memory, so no other test runs beside it. */
const ALONE = { lock: "-exclusive-" };

let logged: unknown[];
let firstLife: number;

test.beforeEach(() => {
  // The constructor loads the core. An allocation could use the memory that earlier tests have freed in it.
  new Laboratory();
  CORE.renew(CORE.life);
  firstLife = CORE.life;
  logged = [];
  mock.method(console, "error", (error: unknown) => logged.push(error));
});
test.afterEach(() => mock.restoreAll());

/** Grows the core's memory to the maximum of 65,536 pages, so that it cannot grow further. */
function fillMemory(): void {
  // Once the core is loaded, this returns its present instance.
  const { memory } = initSync({ module: new Uint8Array() });
  memory.grow(65_536 - memory.buffer.byteLength / 65_536);
}

function playIntoTrap(lab: Laboratory): void {
  const { controller } = lab;
  fillMemory();
  controller.speed = 100;
  controller.play();
  for (let frame = 0; frame < FRAMES_MAX && controller.state.failure === undefined; frame += 1) {
    lab.drawFrame();
  }
}

test(
  "a core without memory left is replaced, and the world played again",
  ALONE,
  async ({ lab }) => {
    const { controller } = lab;
    const answerTo = (...request: Parameters<typeof controller.ask>) => {
      const answer = controller.ask(...request);
      lab.playUntil(() => !controller.session.awaited);
      return answer;
    };
    lab.open("replicated-put");
    expect(await answerTo({ put: { key: "before", value: "the fault" } })).toBe("written");
    const { seed } = controller;
    playIntoTrap(lab);
    expect(controller.state.failure).toContain("bug in this program");
    expect(controller.state.failure).toContain("The run was replayed up to that moment");
    expect(controller.playing).toBe(false);
    expect(logged.join()).toContain("unreachable");
    expect(CORE.life).toBe(firstLife + 1);

    controller.speed = 1;
    expect(await answerTo({ get: { key: "before" } })).toEqual({ value: { value: "the fault" } });
    expect(controller.seed).toBe(seed);
  },
);

test("a trap while another scenario is opened costs nothing", ALONE, ({ lab }) => {
  const { controller } = lab;
  lab.elect();
  const { source } = controller;
  const { events } = lab.view;
  const sent = mock.method(controller, "send");
  fillMemory();
  // This text is larger than any memory that the core has allocated and freed so far.
  controller.open({ story: "Long. ".repeat(2_000_000) }, undefined, "host");
  expect(sent.mock.calls.map((call) => call.arguments)).toContainEqual([
    "raft-error",
    expect.objectContaining({ code: "core" }),
  ]);
  expect(controller.source).toBe(source);
  expect(logged).not.toEqual([]);
  expect(lab.view.events).toBe(events);
  lab.open("big-cluster");
  expect(lab.view.replicas.length).toBeGreaterThan(5);
});

test("two on a page share the fault, and both recover", ALONE, ({ lab: first }) => {
  const second = new Laboratory();
  second.controller.pause();
  second.controller.wanted.open({ source: "{}" }, 8);
  second.apply({ crash: { replica: 2 } });
  const { events } = second.view;

  playIntoTrap(first);
  expect(first.controller.state.failure).toContain("The run was replayed");
  second.controller.steps.forwards("event");
  expect(second.controller.state.failure).toContain("in another cluster of this page");
  // The cluster may recover before the step, and then takes it.
  expect([events, events + 1]).toContain(second.view.events);
  expect(second.view.replicas[1]?.status).toBe("crashed");
  expect(CORE.life).toBe(firstLife + 1);
  second.controller.session.detach();
});
