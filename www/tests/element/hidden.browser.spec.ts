/** A cluster that is in the window but invisible, as on a deck's other slides, is off screen. */
import type { Locator, Page } from "@playwright/test";
import { afterTimers, call, expect, test } from "../cluster.js";
import { host } from "./host-page.js";

const TAG = `<raft-cluster scenario="first-election" level="none"></raft-cluster>`;

const nowUs = (cluster: Locator) => call(cluster, ({ simulation }) => simulation?.nowUs ?? 0);

async function expectRunning(cluster: Locator): Promise<void> {
  await expect.poll(() => nowUs(cluster)).toBeGreaterThan(await nowUs(cluster));
}

async function expectStill(page: Page, cluster: Locator): Promise<void> {
  await expect.poll(() => call(cluster, ({ controller }) => controller.state.offScreen)).toBe(true);
  // A frame may have been requested before.
  await afterTimers(page, 300);
  const before = await nowUs(cluster);
  const frames = await page.evaluate(async () => {
    const request = requestAnimationFrame;
    let frames = 0;
    window.requestAnimationFrame = (call) => {
      frames += 1;
      return request(call);
    };
    await new Promise((resolve) => setTimeout(resolve, 900));
    window.requestAnimationFrame = request;
    return frames;
  });
  expect([frames, await nowUs(cluster)]).toEqual([0, before]);
}

test("an invisible cluster stands still", async ({ page }) => {
  const cluster = await host(
    page,
    `<input type="checkbox" id="hide"><section><div>${TAG}</div></section>`,
    "<style>:checked + section { opacity: 0 }</style>",
  );

  await test.step("a cluster on a hidden slide neither runs nor draws, and goes on when shown", async () => {
    const style = (text: string) =>
      page
        .locator("body > section")
        .evaluate((slide, text) => slide.setAttribute("style", text), text);
    const fade = "transition: opacity 0.3s;";
    for (const [hidden, shown] of [
      ["opacity: 0", ""],
      ["visibility: hidden", ""],
      [`${fade} opacity: 0`, fade],
    ] as const) {
      await style(hidden);
      await expectStill(page, cluster);
      await style(shown);
      await expectRunning(cluster);
    }
  });

  await test.step("a slide may be hidden and shown by a style alone", async () => {
    // The end of a transition would tell the cluster.
    await page.locator("body > section").evaluate((slide) => slide.removeAttribute("style"));
    await call(cluster, (element) => element.pause());
    await afterTimers(page, 1000);
    await page.locator("#hide").check();
    await call(cluster, (element) => void Object.assign(element, { paused: false }));
    await expectStill(page, cluster);
    await page.locator("#hide").uncheck();
    await expectRunning(cluster);
  });

  await test.step("a page may keep its cluster transparent until `raft-ready`", async () => {
    const startedUs = await page.evaluate(async () => {
      const element = document.createElement("raft-cluster");
      element.level = "none";
      element.style.opacity = "0";
      document.body.replaceChildren(element);
      await new Promise((resolve) => element.addEventListener("raft-ready", resolve));
      await new Promise((resolve) => setTimeout(resolve, 600));
      element.style.opacity = "1";
      return element.simulation?.nowUs;
    });
    expect(startedUs).toBe(0);
    await expectRunning(cluster);
  });

  await test.step("a script's call lets a transparent cluster run, until it is next shown", async () => {
    const answer = await page.evaluate(() => {
      const element = document.createElement("raft-cluster");
      element.level = "none";
      element.style.opacity = "0";
      element.speed = 1;
      document.body.replaceChildren(element);
      return element.put("x", "1");
    });
    expect(answer).toBe("written");
    await cluster.evaluate(({ style }) => Object.assign(style, { opacity: "1" }));
    await afterTimers(page, 100);
    await cluster.evaluate(({ style }) => Object.assign(style, { visibility: "hidden" }));
    await expectStill(page, cluster);
    await call(cluster, (element) => element.play());
    await expectRunning(cluster);
  });
});
