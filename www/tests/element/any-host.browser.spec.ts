/**
 * Tests hosts that move several elements about in arbitrary ways: a failure of one cluster does not affect
 * the others, and a caller learns why its request has no answer. `any-host.spec.ts` tests the model alone.
 */

import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, ready, test } from "../cluster.js";
import { EVERY_CASE, HOST_SEEDS, seeds } from "../wide.js";
import { anyHost } from "./any-host.mjs";
import { host } from "./host-page.js";

declare global {
  interface Window {
    other: RaftCluster;
    asker: RaftCluster;
    /** Resolves to the answer to a request, or to the reason why there is none. */
    outcome(answer: Promise<unknown> | undefined): Promise<string>;
  }
}

/**
 * Opens a page with a visible cluster that makes requests, and another cluster. Returns a function that checks that
 * the other's world has survived.
 */
async function openTwo(page: Page): Promise<() => Promise<void>> {
  await host(
    page,
    `<main><raft-cluster id="asker" seed="5" speed="5" paused></raft-cluster></main>
    <raft-cluster id="other" seed="5" level="none" paused style="position: fixed; inset: auto 0 0 auto; width: 360px"></raft-cluster>`,
  );
  const other = page.locator("#other");
  await ready(other);
  // The window has both elements by their ids.
  await page.evaluate(() => {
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
    // A paused cluster notices a failure of the core only at its next call.
    await call(other, (element) => element.step());
    expect(await page.evaluate((world) => window.other.simulation === world, world)).toBe(true);
    await expect(other.getByRole("alert")).toHaveCount(0);
  };
}

for (const seed of seeds(HOST_SEEDS, 1)) {
  test(`any sequence of calls leaves the other clusters alone, seed ${seed}`, {
    tag: "@wide",
  }, async ({ sharedPage: page }) => {
    const steps = EVERY_CASE ? 300 : 120;
    const told = await page.evaluate(anyHost, { seed, steps });
    expect(told.faults).toEqual([]);
    expect(told.settled).toBe(told.asked);
    expect(told.counts.answered).toBeGreaterThan(0);
    expect(told.counts.NoWorldError).toBeGreaterThan(steps / 15);
  });
}

test("an element may be moved at any time", async ({ sharedPage: page }) => {
  const otherGoesOn = await openTwo(page);

  await test.step("copies, frames and twenty comings and goings are nothing special", async () => {
    const told = await page.evaluate(async () => {
      const { asker, outcome } = window;
      const there = (element: RaftCluster) =>
        new Promise((resolve) => element.addEventListener("raft-ready", resolve, { once: true }));
      const copy = asker.cloneNode(true) as RaftCluster;
      const early = copy.put("before", "it is anywhere");
      copy.id = "copy";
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
      const inFrame = getComputedStyle(
        asker.renderRoot.querySelector(".cluster") as Element,
      ).display;
      asker.pause();
      const back = there(asker);
      document.body.prepend(asker);
      frame.remove();
      await back;
      const atHome = getComputedStyle(
        asker.renderRoot.querySelector(".cluster") as Element,
      ).display;

      for (let times = 0; times < 20; times += 1) {
        const element = document.createElement("raft-cluster");
        element.level = times < 2 ? "all" : "none";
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

  await test.step("a request by an element that leaves at once is rejected with the reason", async () => {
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
        move: await left(() => document.querySelector("main")?.prepend(asker)).then(
          async (heard) => {
            await moved;
            return heard;
          },
        ),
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
