/**
 * Tests the model under a host that calls it at awkward moments. The fixture `guest` checks after each
 * test that another cluster is unaffected.
 */
import { laboratory } from "../../src/app/element/arrangements.js";
import { partsIn } from "../../src/app/element/options.js";
import { expect } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { Guest, test } from "./guest.js";

const CLOSED = "NoWorldError: The cluster was closed before it answered.";
const TOO_MANY_REPLICAS = '{"replicas": 52}';

/** Returns the name and the message of the error that `act` throws. */
function errorOf(act: () => unknown): string | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    const { name, message } = error as Error;
    return `${name}: ${message}`;
  }
}

/** Returns the text of the element's banner, with that of its buttons. */
function bannerOf({ controller }: Guest): string {
  const parts = partsIn(null, "all");
  const options = { controls: "all", parts, width: "window", fillsWindow: false } as const;
  return textsIn(laboratory(controller, options), "div.banner").join();
}

/** Returns the messages that `act` passes to a method of the console, and keeps them out of the test's output. */
function logged(method: "error" | "warn", act: () => void): string[] {
  const original = console[method];
  const messages: string[] = [];
  console[method] = (message) => messages.push(String(message));
  try {
    act();
  } finally {
    console[method] = original;
  }
  return messages;
}

test("a world that is held after its end says so, and can't be given back", ({ lab, guest }) => {
  const heal = ({ controller }: Guest) => controller.actions.apply({ heal_all: {} }, "host");
  expect(errorOf(() => lab.simulation.free())).toBe(
    "TypeError: The element owns this simulation: remove the element from the page instead.",
  );
  expect(errorOf(() => heal(new Guest(lab)))).toBe(
    "NoWorldError: The cluster is not ready yet: wait for raft-ready.",
  );
  const held = guest.simulation;
  guest.leave();
  const uses = [() => held.view(), () => held.seed, () => held.proceed(), () => held.rewind(0)];
  expect(uses.map(errorOf)).toEqual(Array(4).fill(CLOSED));
  expect(errorOf(() => heal(guest))).toBe("NoWorldError: The cluster was removed from the page.");
});

test("a host's code that runs amid a call can't pull the world away from it", async ({ guest }) => {
  const leave = (): number => {
    guest.leave();
    return 1;
  };
  const calls: [() => unknown, RegExp][] = [
    [() => guest.controller.actions.apply({ toJSON: leave } as never, "host"), /^NoWorldError/],
    [() => guest.simulation.tick({ valueOf: leave } as never), /^SimulationError/],
    [() => guest.simulation.apply({ toJSON: leave } as never), /^NoWorldError/],
    [() => guest.simulation.replica({ toString: leave } as never, 5), /^SimulationError/],
  ];
  for (const [call, error] of calls) {
    expect(errorOf(call), String(call)).toMatch(error);
    await guest.enter();
  }
  // The host recurses until its stack overflows.
  const { simulation } = guest;
  const deeper = (): void => {
    simulation.view();
    deeper();
  };
  for (let times = 0; times < 2; times += 1) {
    expect(errorOf(deeper)).toMatch(/^RangeError/);
  }
  guest.controller.play();
  expect(await guest.outcomeOf(guest.put("still", "there"))).toBe("written");
});

test("a listener may leave, open another, or bring about what it listens to", async ({ guest }) => {
  const { controller } = guest;
  const open = (source: string) => controller.open(source, undefined, "host");
  for (const name of ["raft-notice", "raft-select", "raft-ready", "raft-error"] as const) {
    controller.play();
    const left = new Promise((resolve) => guest.once(name, () => resolve(guest.leave())));
    controller.selection.inspect({ kind: "replica", id: 1 });
    controller.selection.inspect(undefined);
    open("replicated-put");
    open(TOO_MANY_REPLICAS);
    await guest.outcomeOf(left);
    expect(controller.run, name).toBeUndefined();
    await guest.enter();
    // The source that was asked for outside the page is invalid, so the earlier run goes on.
    expect(controller.run, name).toBeDefined();
  }

  // The `open` in the listener comes later, and wins.
  guest.once("raft-ready", () => open("leader-crash"));
  open("replicated-put");
  expect(controller.source).toBe("leader-crash");
  expect(guest.simulation.scenario().title).toMatch(/leader/i);

  let errors = 0;
  guest.addEventListener("raft-error", () => {
    errors += 1;
    open(TOO_MANY_REPLICAS);
  });
  const warnings = logged("warn", () => open(TOO_MANY_REPLICAS));
  expect(warnings).toEqual([expect.stringContaining("raft-error")]);
  expect(errors).toBeGreaterThan(1);
  expect(errors).toBeLessThan(50);
  expect(controller.run).toBeDefined();
});

test("no default scenario starts after a listener to the first error has removed the element, or opened another", async ({
  lab,
  guest,
}) => {
  const mistyped = async (react: (cluster: Guest) => void) => {
    const cluster = new Guest(lab);
    cluster.controller.source = "failovr";
    cluster.once("raft-error", () => react(cluster));
    await cluster.enter();
    expect(cluster.failures).toMatchObject([{ code: "scenario" }]);
    return cluster;
  };
  const removed = await mistyped((cluster) => cluster.leave());
  expect(await guest.outcomeOf(removed.put("x", "1"))).toMatchObject({ name: "NoWorldError" });
  expect(removed.controller.run).toBeUndefined();
  const replaced = await mistyped(({ controller }) => controller.open({ title: "Instead" }));
  expect(replaced.simulation.scenario().title).toBe("Instead");
  replaced.leave();
});

test("an answer resolves its request, whoever takes the notices", async ({ guest }) => {
  const { controller, simulation } = guest;
  controller.pause();
  const taken = guest.put("a", "1");
  for (let events = 0; events < 3_000; events += 1) {
    simulation.proceed();
    simulation.notices();
  }
  expect(await guest.outcomeOf(taken)).toBe("written");

  // Jump over more events than the world remembers, and then rewind past a request.
  const skipped = guest.put("b", "2");
  controller.goTo(simulation.events + 20_000);
  expect(await guest.outcomeOf(skipped)).toBe("written");
  const stepped = guest.put("c", "3");
  for (let steps = 0; steps < 400; steps += 1) {
    controller.steps.forwards("event");
  }
  controller.goTo(simulation.events - 1);
  expect(await guest.outcomeOf(stepped)).toBe("written");
});

test("what was asked for out of the page is what begins in it", async ({ guest }) => {
  const { controller } = guest;
  const titleOnReturn = async () => {
    await guest.enter();
    return guest.simulation.scenario().title;
  };
  controller.source = { replicas: 3, title: "first" };
  guest.leave();
  expect(await titleOnReturn()).toBe("first");
  guest.leave();
  controller.open({ replicas: 3, title: "second" }, undefined, "host");
  expect(await titleOnReturn()).toBe("second");
  // The interventions are not lost, though no frame has shown them.
  controller.actions.apply({ crash: { replica: 2 } }, "host");
  const digest = guest.simulation.digest();
  guest.leave();
  expect(await titleOnReturn()).toBe("second");
  expect(guest.simulation.digest()).toBe(digest);
});

test("a recording that can't be replayed pauses its own cluster only", async ({ lab, guest }) => {
  const { controller } = guest;
  const wrong = { after_events: 7, at_us: 0, action: { restart: { replica: 1 } } };
  const recording = { behaviour: 4, scenario: { replicas: 3 }, seed: 5, interventions: [wrong] };
  controller.open(recording as never, undefined, "host");
  controller.play();
  await guest.outcomeOf(new Promise<void>((resolve) => guest.once("raft-error", resolve)));
  expect(bannerOf(guest)).toContain("The recording can't be replayed");
  expect([controller.playing, lab.controller.playing]).toEqual([false, true]);

  // The cluster keeps working, also after it is removed from the page and put back.
  controller.play();
  lab.playUntil(() => guest.simulation.events > 20);
  guest.leave();
  await guest.enter();
  expect(guest.simulation.events).toBeGreaterThan(20);
});

test("a fault of the page's own in drawing is no fault of the core", ({ lab, guest }) => {
  guest.controller.observe({
    drawFrame() {
      throw new TypeError("no brush");
    },
  });
  guest.controller.play();
  expect(logged("error", () => lab.drawFrame())).toEqual(["TypeError: no brush"]);
  expect(guest.failures.splice(0)).toMatchObject([{ code: "page" }]);
  expect(bannerOf(guest)).toContain("The page could not show the cluster: no brush.");
  expect(bannerOf(guest)).not.toContain("Save this run");
});
