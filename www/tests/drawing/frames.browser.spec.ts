/**
 * Tests the cost of a frame by counting calls into the core and draws on the back canvas. Frame
 * times are not tested, since machines differ.
 */
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, nextFrames, openElected, speedUp, test, view } from "../cluster.js";

test.use({ everyFrame: true });

/** Counts the calls into the core by name, and the frames drawn, during thirty animation frames. */
function countCalls(cluster: Locator): Promise<{ calls: Record<string, number>; frames: number }> {
  return call(cluster, async (element) => {
    const prototype = Object.getPrototypeOf(element.simulation);
    const before = Object.getOwnPropertyDescriptors(prototype);
    const calls: Record<string, number> = {};
    for (const [name, { value }] of Object.entries(before)) {
      if (typeof value === "function" && name !== "constructor") {
        prototype[name] = function (this: unknown, ...args: unknown[]) {
          calls[name] = (calls[name] ?? 0) + 1;
          return value.apply(this, args);
        };
      }
    }
    for (let frame = 0; frame < 30; frame += 1) {
      await new Promise(requestAnimationFrame);
    }
    Object.defineProperties(prototype, before);
    return { calls, frames: calls.view ?? 0 };
  });
}

const sum = (numbers: number[]) => numbers.reduce((all, number) => all + number, 0);

test("in slow motion JavaScript makes every tick and delivery happen", { tag: "@journey" }, async ({
  page,
}) => {
  const cluster = await openElected(page);
  await speedUp(cluster, 0.5);
  await call(cluster, (element) => element.play());
  const { calls } = await countCalls(cluster);
  expect(calls.tick).toBeGreaterThan(0);
  expect(calls.deliver).toBeGreaterThan(0);
  expect(calls.proceedUntil).toBe(undefined);
});

interface Draws {
  back: number;
  front: number;
}

/** Starts counting the draws on the back canvas, and the clears of the front canvas. */
async function countDraws(page: Page): Promise<() => Promise<Draws>> {
  await page.evaluate(() => {
    const draws: Draws = { back: 0, front: 0 };
    const prototype = CanvasRenderingContext2D.prototype;
    for (const name of ["fillRect", "fillText", "stroke", "fill", "drawImage"] as const) {
      const draw = prototype[name] as (...args: unknown[]) => void;
      Object.assign(prototype, {
        [name](this: CanvasRenderingContext2D, ...args: unknown[]) {
          draws.back += this.canvas.className === "back" ? 1 : 0;
          draw.apply(this, args);
        },
      });
    }
    const clear = prototype.clearRect;
    prototype.clearRect = function (...args) {
      draws.front += this.canvas.className === "front" ? 1 : 0;
      clear.apply(this, args);
    };
    Object.assign(window, { draws_: draws });
  });
  return () => page.evaluate(() => ({ ...(window as never as { draws_: Draws }).draws_ }));
}

test("a frame of a calm cluster changes little", async ({ page }) => {
  // Sixty frames a second, however busy this machine is.
  await page.clock.install();
  const cluster = await openElected(page);

  await test.step("while paused, frames draw nothing on the canvas behind", async () => {
    // Let pending redraws finish.
    await nextFrames(page, 5);
    const draws = await countDraws(page);
    await call(cluster, async (element) => {
      for (let frame = 0; frame < 20; frame += 1) {
        element.controller.redraw();
        await new Promise(requestAnimationFrame);
      }
    });
    const { back, front } = await draws();
    expect(front).toBeGreaterThan(10);
    expect(back).toBe(0);

    // Only the changed part is redrawn: the row of the selected replica.
    await call(cluster, (element) => element.select([2]));
    await expect.poll(async () => (await draws()).back).toBeGreaterThan(0);
    const row = (await draws()).back;
    await call(cluster, (element) => element.refreshTheme());
    await expect.poll(async () => (await draws()).back).toBeGreaterThan(3 * row);
  });

  await test.step("while it plays, a frame changes the canvases and moves the timeline's handle, and no text", async () => {
    await call(cluster, (element) => element.select([]));
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 600_000);
    await speedUp(cluster, 1);
    const changes = await cluster.evaluateHandle((element: RaftCluster) => {
      const roots: Node[] = [];
      const collect = (node: Element) => {
        if (node.shadowRoot) {
          roots.push(node.shadowRoot);
        }
        for (const child of [...node.children, ...(node.shadowRoot?.children ?? [])]) {
          collect(child);
        }
      };
      collect(element);
      /** The moments at which text or elements changed. The clock stands still within a frame. */
      const moments = new Set<number>();
      const observer = new MutationObserver(() => moments.add(performance.now()));
      for (const root of roots) {
        observer.observe(root, { subtree: true, childList: true, characterData: true });
      }
      element.play();
      return moments;
    });
    await page.clock.runFor(1000);
    // The DOM changes only with the panels, which are updated eight times a second.
    const changed = await changes.evaluate(({ size }) => size);
    expect(changed).toBeGreaterThan(4);
    expect(changed).toBeLessThanOrEqual(10);
  });
});

test("a frame of a busy cluster costs little", async ({ page }) => {
  const cluster = await openElected(page);

  await test.step("a frame calls into the core a few times, however much happens in it", async () => {
    await call(cluster, (element) =>
      element.apply({ set_workload: { workload: { operations_per_second: 500, clients: 8 } } }),
    );
    await speedUp(cluster, 10);
    await call(cluster, (element) => element.play());
    await nextFrames(page, 3);
    const before = (await view(cluster)).events;
    const { calls, frames } = await countCalls(cluster);
    const events = (await view(cluster)).events - before;
    expect(frames).toBeGreaterThan(2);
    expect(events).toBeGreaterThan(50 * frames);
    // The budget: two calls per 500 events, five stores that may have changed, and for the logs their
    // differences, up to three windows, and the new entries of each of the five replicas.
    expect(sum(Object.values(calls)) / frames).toBeLessThan(21 + (2 * events) / 500 / frames);
    expect([calls.tick, calls.deliver, calls.nextDue]).toEqual([undefined, undefined, undefined]);
  });

  await test.step("in a crowd replicas are plain discs, and the traces of messages are on a canvas of their own", async () => {
    const scenario = {
      replicas: 51,
      timing: { election_timeout_ticks_min: 30, election_timeout_ticks_max: 120 },
      workload: { clients: 1, operations_per_second: 100 },
    };
    await cluster.evaluate((element: RaftCluster, scenario) => element.open(scenario), scenario);
    await goTo(cluster, 1_000_000);
    expect((await view(cluster)).leader).toBeGreaterThan(0);
    await speedUp(cluster, 3);
    await call(cluster, (element) => element.play());
    const between = cluster.locator("canvas.between");
    await expect(between).toBeVisible();
    const drawn = await call(cluster, async () => {
      const prototype = CanvasRenderingContext2D.prototype;
      const { arc, drawImage, clearRect } = prototype;
      const drawn = { curves: 0, canvases: 0, traces: 0, frames: 0 };
      const isFront = ({ canvas }: CanvasRenderingContext2D) => canvas.className === "front";
      prototype.arc = function (...args) {
        drawn.curves += isFront(this) ? 1 : 0;
        drawn.traces += this.canvas.className === "between" ? 1 : 0;
        arc.apply(this, args);
      };
      prototype.clearRect = function (...args) {
        drawn.frames += isFront(this) ? 1 : 0;
        clearRect.apply(this, args);
      };
      prototype.drawImage = function (this: CanvasRenderingContext2D, ...args: unknown[]) {
        drawn.canvases += isFront(this) && args[0] instanceof HTMLCanvasElement ? 1 : 0;
        (drawImage as (...args: unknown[]) => void).apply(this, args);
      } as typeof drawImage;
      for (let frame = 0; frame < 10; frame += 1) {
        await new Promise(requestAnimationFrame);
      }
      Object.assign(prototype, { arc, drawImage, clearRect });
      return drawn;
    });
    expect(drawn.frames).toBeGreaterThan(2);
    // A disc and a timer for each replica, and some badges and flashes.
    expect(drawn.curves / drawn.frames).toBeLessThan(3 * 51);
    expect(drawn.canvases).toBe(0);
    expect(drawn.traces).toBeGreaterThan(0);

    // At a speed where messages can be followed, they are drawn individually on the front canvas.
    await speedUp(cluster, 0.1);
    await expect(between).toBeHidden();
  });
});
