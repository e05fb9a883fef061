/**
 * Tests hosts that use several clusters in arbitrary ways: a failure of one cluster does not affect
 * the others, and a caller learns why its request has no answer.
 */

import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, openPage, ready, speedUp, test, view } from "../cluster.js";
import { HOST_SEEDS, seeds } from "../wide.js";
import { anyHost } from "./any-host.mjs";

declare global {
  interface Window {
    other: RaftCluster;
    asker: RaftCluster;
    /** Resolves to the answer to a request, or to the reason why there is none. */
    outcome(answer: Promise<unknown> | undefined): Promise<string>;
  }
}

/**
 * Opens a page with a visible cluster that makes requests, and another cluster whose world must
 * survive.
 */
async function openTwo(page: Page): Promise<() => Promise<void>> {
  await openPage(page, "?scenario=first-election&seed=3");
  await page.evaluate(async () => {
    const make = async (id: string) => {
      const element = document.createElement("raft-cluster");
      element.id = id;
      element.seed = 5;
      const there = new Promise((resolve) => element.addEventListener("raft-ready", resolve));
      document.body.prepend(element);
      await there;
      return element;
    };
    window.other = await make("other");
    window.asker = await make("asker");
    window.asker.speed = 5;
    window.outcome = async (answer) => {
      const silence = new Promise((resolve) => setTimeout(() => resolve("silence"), 60_000));
      return Promise.race([answer, silence]).then(
        (told) => JSON.stringify(told),
        ({ name, message }: Error) => `${name}: ${message}`,
      );
    };
  });
  const world = await page.evaluateHandle(() => window.other.simulation);
  return async () => {
    expect(await page.evaluate((world) => window.other.simulation === world, world)).toBe(true);
    await expect(page.locator("#other").getByRole("alert")).toHaveCount(0);
  };
}

for (const seed of seeds(HOST_SEEDS, 1)) {
  test(`any sequence of calls leaves the other clusters alone, seed ${seed}`, {
    tag: "@wide",
  }, async ({ page }) => {
    await openPage(page, "?scenario=first-election");
    const told = await page.evaluate(anyHost, { seed, steps: 300 });
    expect(told.faults).toEqual([]);
    expect(told.settled).toBe(told.asked);
    expect(told.counts.answered).toBeGreaterThan(0);
    expect(told.counts.NoWorldError).toBeGreaterThan(20);
  });
}

test("a request by an element that leaves at once is rejected with the reason", async ({
  page,
}) => {
  const otherGoesOn = await openTwo(page);
  const told = await page.evaluate(async () => {
    const { asker, outcome } = window;
    const there = () =>
      new Promise((resolve) => asker.addEventListener("raft-ready", resolve, { once: true }));
    const left = async (leave: () => void) => {
      const answer = asker.put("x", "1");
      leave();
      const heard = await outcome(answer);
      if (!asker.isConnected) {
        const back = there();
        document.body.prepend(asker);
        await back;
      }
      return heard;
    };
    const moved = there();
    const told = {
      move: await left(() => document.querySelector("main")?.prepend(asker)).then(async (heard) => {
        await moved;
        return heard;
      }),
      remove: await left(() => asker.remove()),
      open: await left(() => asker.open("replicated-put")),
      restart: await left(() => asker.open(asker.scenario, asker.seed)),
      scenario: await left(() => {
        asker.scenario = "first-election";
      }),
      back: await left(() => asker.rewind(0)),
      dropped: await left(() => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File(['{"replicas": 3}'], "mine.json"));
        const frame = asker.renderRoot.querySelector(".cluster");
        frame?.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
      }),
    };
    asker.remove();
    return { ...told, gone: await outcome(asker.put("too", "late")) };
  });
  const left = "NoWorldError: The cluster was closed before it answered.";
  expect(told).toEqual({
    move: left,
    remove: left,
    open: left,
    restart: left,
    scenario: left,
    back: "NoWorldError: The run moved to another moment before the request was answered.",
    dropped: left,
    gone: "NoWorldError: The cluster was removed from the page.",
  });
  await otherGoesOn();
});

test("a world that is held after its end says so, and can't be given back", async ({ page }) => {
  const otherGoesOn = await openTwo(page);
  const told = await page.evaluate(() => {
    const { asker, other } = window;
    const said = (act: () => unknown) => {
      try {
        return String(act());
      } catch (error) {
        const { name, message } = error as Error;
        return `${name}: ${message}`;
      }
    };
    const held = asker.simulation;
    const free = said(() => other.simulation?.free());
    const before = said(() => document.createElement("raft-cluster").apply({ heal_all: {} }));
    asker.remove();
    return {
      free,
      before,
      view: said(() => held?.view()),
      seed: said(() => held?.seed),
      proceed: said(() => held?.proceed()),
      rewind: said(() => held?.rewind(0)),
      apply: said(() => asker.apply({ heal_all: {} })),
    };
  });
  const left = "NoWorldError: The cluster was closed before it answered.";
  expect(told).toEqual({
    free: "TypeError: The element owns this simulation: remove the element from the page instead.",
    before: "NoWorldError: The cluster is not ready yet: wait for raft-ready.",
    view: left,
    seed: left,
    proceed: left,
    rewind: left,
    apply: "NoWorldError: The cluster was removed from the page.",
  });
  await otherGoesOn();
});

test("a host's code that runs amid a call can't pull the world away from it", async ({ page }) => {
  const otherGoesOn = await openTwo(page);
  const told = await page.evaluate(async () => {
    const { asker, outcome } = window;
    const there = () =>
      new Promise((resolve) => asker.addEventListener("raft-ready", resolve, { once: true }));
    const names: string[] = [];
    const leave = (): number => {
      asker.remove();
      return 1;
    };
    const tries: (() => unknown)[] = [
      () => asker.apply({ toJSON: leave } as never),
      () => asker.simulation?.tick({ valueOf: leave } as never),
      () => asker.simulation?.apply({ toJSON: leave } as never),
      () => asker.simulation?.replica({ toString: leave } as never, 5),
    ];
    for (const attempt of tries) {
      try {
        attempt();
        names.push("done");
      } catch (error) {
        names.push((error as Error).name);
      }
      if (!asker.isConnected) {
        const back = there();
        document.body.prepend(asker);
        await back;
      }
    }
    // The host recurses until its stack overflows.
    const deeper = (): void => {
      asker.simulation?.view();
      deeper();
    };
    for (let times = 0; times < 2; times += 1) {
      try {
        deeper();
      } catch (error) {
        names.push((error as Error).name);
      }
    }
    asker.play();
    return { names, answer: await outcome(asker.put("still", "there")) };
  });
  expect(told.names.slice(0, 4)).toEqual([
    "NoWorldError",
    "SimulationError",
    "NoWorldError",
    "SimulationError",
  ]);
  expect(told.names.slice(4)).toEqual(["RangeError", "RangeError"]);
  expect(told.answer).toBe('"written"');
  await otherGoesOn();
});

test("a listener may leave, open another, or bring about what it listens to", async ({ page }) => {
  const otherGoesOn = await openTwo(page);
  const logged: string[] = [];
  page.on("console", (message) => logged.push(message.text()));
  const told = await page.evaluate(async () => {
    const { asker } = window;

    const back = async () => {
      if (!asker.isConnected) {
        const there = new Promise((resolve) => {
          asker.addEventListener("raft-ready", resolve, { once: true });
        });
        document.body.prepend(asker);
        await there;
      }
    };
    for (const name of ["raft-notice", "raft-select", "raft-ready", "raft-error"] as const) {
      asker.play();
      const left = new Promise((resolve) => {
        asker.addEventListener(name, () => resolve(asker.remove()), { once: true });
      });
      asker.inspect({ kind: "replica", id: 1 });
      asker.inspect(undefined);
      asker.open("replicated-put");
      asker.open('{"replicas": 52}');
      await left;
      await new Promise(requestAnimationFrame);
      await back();
    }
    // The `open` in the listener comes later, and wins.
    asker.addEventListener("raft-ready", () => asker.open("leader-crash"), { once: true });
    asker.open("replicated-put");
    const scenario = asker.scenario;
    const title = asker.simulation?.scenario().title;
    let errors = 0;
    const again = () => {
      errors += 1;
      asker.open('{"replicas": 52}');
    };
    asker.addEventListener("raft-error", again);
    asker.open('{"replicas": 52}');
    asker.removeEventListener("raft-error", again);
    return { scenario, title, errors, still: asker.simulation !== undefined };
  });
  expect(told).toMatchObject({ scenario: "leader-crash", still: true });
  expect(told.title).toMatch(/leader/i);
  expect(told.errors).toBeGreaterThan(1);
  expect(told.errors).toBeLessThan(50);
  expect(logged.filter((text) => text.includes("core"))).toEqual([]);
  await otherGoesOn();
});

test("no default scenario starts after a listener to the first error has removed the element, or opened another", async ({
  page,
}) => {
  await openPage(page);
  const seen = await page.evaluate(async () => {
    const mistyped = async (react: (element: RaftCluster) => void) => {
      const element = Object.assign(document.createElement("raft-cluster"), {
        scenario: "failovr",
        paused: true,
      });
      document.body.prepend(element);
      await new Promise((resolve) => {
        element.addEventListener("raft-error", () => resolve(react(element)), { once: true });
      });
      return element;
    };
    const removed = await mistyped((element) => element.remove());
    let answer = "pending";
    removed.put("x", "1").catch(({ name }: Error) => (answer = name));
    const replaced = await mistyped((element) => element.open({ title: "Instead" }));
    return {
      answer,
      hasRun: removed.simulation !== undefined,
      title: replaced.simulation?.scenario().title,
    };
  });
  expect(seen).toEqual({ answer: "NoWorldError", hasRun: false, title: "Instead" });
});

test("an answer resolves its request, whoever takes the notices", async ({ page }) => {
  const otherGoesOn = await openTwo(page);
  const told = await page.evaluate(async () => {
    const { asker, outcome } = window;
    asker.pause();
    const answer = asker.put("a", "1");
    let notices = 0;
    for (let events = 0; events < 3_000; events += 1) {
      asker.simulation?.proceed();
      notices += asker.simulation?.notices().length ?? 0;
    }
    const taken = await outcome(answer);

    // Jump over more events than the world remembers, and then rewind past a request.
    const late = asker.put("b", "2");
    const events = asker.simulation?.view().events ?? 0;
    asker.goTo(events + 20_000);
    const skipped = await outcome(late);
    const stepped = asker.put("c", "3");
    for (let ticks = 0; ticks < 400; ticks += 1) {
      asker.step();
    }
    asker.rewind((asker.simulation?.view().events ?? 0) - 1);
    return { notices, taken, skipped, stepped: await outcome(stepped) };
  });
  expect(told).toMatchObject({ taken: '"written"', skipped: '"written"', stepped: '"written"' });
  await otherGoesOn();
});

test("what was asked for out of the page is what begins in it", async ({ page }) => {
  await openTwo(page);
  const told = await page.evaluate(async () => {
    const { asker } = window;
    const titles: (string | undefined)[] = [];
    const back = async () => {
      const there = new Promise((resolve) => {
        asker.addEventListener("raft-ready", resolve, { once: true });
      });
      document.body.prepend(asker);
      await there;
      titles.push(asker.simulation?.scenario().title);
    };
    asker.scenario = { replicas: 3, title: "first" };
    asker.remove();
    await back();
    asker.remove();
    asker.open({ replicas: 3, title: "second" });
    await back();
    // The interventions are not lost, though no frame has shown them.
    asker.apply({ crash: { replica: 2 } });
    const digest = asker.simulation?.digest();
    asker.remove();
    await back();
    return { titles, same: asker.simulation?.digest() === digest };
  });
  expect(told).toEqual({ titles: ["first", "second", "second"], same: true });
});

test("a recording that can't be replayed pauses its own cluster only", async ({ page }) => {
  const otherGoesOn = await openTwo(page);
  await page.evaluate(() => {
    const wrong = { after_events: 7, at_us: 0, action: { restart: { replica: 1 } } };
    window.asker.open({
      behaviour: 4,
      scenario: { replicas: 3 },
      seed: 5,
      interventions: [wrong],
    } as never);
    window.asker.play();
  });
  const asker = page.locator("#asker");
  await expect(asker.getByRole("alert")).toContainText("The recording can't be replayed");
  await otherGoesOn();
  // The cluster keeps working, also after it is removed from the page and put back.
  await speedUp(asker);
  await call(asker, (element) => element.play());
  await expect.poll(async () => (await view(asker)).events).toBeGreaterThan(20);
  await page.evaluate(() => document.querySelector("main")?.prepend(window.asker));
  await ready(asker);
  expect((await view(asker)).events).toBeGreaterThan(20);
  await otherGoesOn();
});

test("a fault of the page's own in drawing is no fault of the core", async ({
  page,
  complaints,
}) => {
  const otherGoesOn = await openTwo(page);
  await page.evaluate(() => {
    const { asker } = window;
    const stage = asker.renderRoot.querySelector("raft-stage");
    if (stage) {
      stage.drawFrame = () => {
        throw new TypeError("no brush");
      };
    }
    asker.play();
  });
  const alert = page.locator("#asker").getByRole("alert");
  await expect(alert).toContainText("The page could not show the cluster: no brush.");
  await expect(alert.getByRole("button", { name: "Save this run" })).toHaveCount(0);
  expect(complaints.splice(0).join()).toContain("no brush");
  await otherGoesOn();
});

test("copies, frames and twenty comings and goings are nothing special", async ({ page }) => {
  const otherGoesOn = await openTwo(page);
  const told = await page.evaluate(async () => {
    const { asker, outcome } = window;
    const there = (element: RaftCluster) =>
      new Promise((resolve) => element.addEventListener("raft-ready", resolve, { once: true }));
    const copy = asker.cloneNode(true) as RaftCluster;
    const early = copy.put("before", "it is anywhere");
    copy.speed = 20;
    document.body.prepend(copy);
    copy.play();
    const copied = await outcome(early);
    copy.remove();

    const frame = document.createElement("iframe");
    frame.style.cssText = "position: fixed; inset: 0; width: 900px; height: 600px";
    document.body.append(frame);
    const answer = asker.put("lost", "on the way");
    frame.contentDocument?.body.append(asker);
    const lost = await outcome(answer);
    asker.speed = 20;
    asker.play();
    const framed = await outcome(asker.put("in", "a frame"));
    asker.inspect({ kind: "replica", id: 1 });
    await new Promise(requestAnimationFrame);
    const inFrame = getComputedStyle(asker.renderRoot.querySelector(".cluster") as Element).display;
    const back = there(asker);
    document.body.prepend(asker);
    frame.remove();
    await back;
    const atHome = getComputedStyle(asker.renderRoot.querySelector(".cluster") as Element).display;

    for (let times = 0; times < 20; times += 1) {
      const element = document.createElement("raft-cluster");
      // The element must be visible, or its world would not start.
      document.body.prepend(element);
      if (times % 2 === 0) {
        await there(element);
      }
      void element.put("x", "1");
      element.remove();
      document.body.prepend(element);
      element.remove();
    }
    return { copied, lost, framed, inFrame, atHome };
  });
  expect(told).toEqual({
    copied: '"written"',
    lost: "NoWorldError: The cluster was closed before it answered.",
    framed: '"written"',
    inFrame: "flex",
    atHome: "flex",
  });
  await otherGoesOn();
});

test("without a core, a request is rejected with the reason", async ({ page, complaints }) => {
  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto("./");
  const cluster = page.locator("raft-cluster");
  await expect(cluster.getByRole("alert")).toContainText("The simulator could not be loaded.");
  const said = await call(cluster, (element) =>
    element.put("x", "1").catch(({ name, message }: Error) => `${name}: ${message}`),
  );
  expect(said).toContain("NoWorldError: The simulator could not be loaded.");
  complaints.splice(0);
});
