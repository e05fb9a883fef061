/** Tests virtual time: pause, step and speed, and that a hidden cluster stops. */

import { call, expect, leaderOf, nextFrames, openPage, speedUp, test, view } from "../cluster.js";
import { reopen } from "../laboratory/screen.js";

test("steps forth and back to the very same world", { tag: "@journey" }, async ({ page }) => {
  const cluster = await openPage(page);
  await speedUp(cluster, 1);
  await leaderOf(cluster);
  await cluster.getByRole("button", { name: "Pause" }).click();
  const step = async (name: string) => {
    await cluster.getByRole("button", { name }).click();
    return call(cluster, (element) => element.simulation?.digest());
  };
  const after = await step("Step forward");
  const before = await step("Step back");
  expect(before).not.toBe(after);
  expect(await step("Step forward")).toBe(after);
  expect(await step("Step back")).toBe(before);
});

test("time runs only in sight, and at the chosen speed", async ({ page }) => {
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window);
    Object.assign(window, { frames_: 0 });
    window.requestAnimationFrame = (callback) => {
      (window as unknown as { frames_: number }).frames_ += 1;
      return request(callback);
    };
  });
  const cluster = await openPage(page);

  await test.step("is still out of sight, and in a hidden tab", async () => {
    const nowUs = async () => (await view(cluster)).now_us;
    const moves = async () => {
      const before = await nowUs();
      await expect.poll(nowUs).toBeGreaterThan(before);
    };
    // The browser reports visibility changes a frame or two late.
    const rests = () =>
      expect(async () => {
        const before = await nowUs();
        await nextFrames(page, 3);
        expect(await nowUs()).toBe(before);
      }).toPass();
    await moves();
    await call(cluster, (element) => {
      element.style.marginBlockStart = "300vh";
    });
    await rests();
    await call(cluster, (element) => element.scrollIntoView());
    await moves();

    const setVisibility = (state: string) =>
      page.evaluate((state) => {
        Object.defineProperty(document, "visibilityState", { value: state, configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));
      }, state);
    await setVisibility("hidden");
    await rests();
    await setVisibility("visible");
    await moves();
  });

  await test.step("is still when paused, and asks for no frames", async () => {
    await call(cluster, (element) => element.pause());
    const frames = () => page.evaluate(() => (window as unknown as { frames_: number }).frames_);
    const { now_us } = await view(cluster);
    // Flashes fade for a moment. Then only this test asks for frames.
    const requestsInFiveFrames = async () => {
      const before = await frames();
      await nextFrames(page, 5);
      return (await frames()) - before;
    };
    await expect.poll(requestsInFiveFrames).toBe(5);
    expect((await view(cluster)).now_us).toBe(now_us);
  });

  await test.step("the speed slider goes from 1/100 to 100×", async () => {
    const slider = cluster.getByRole("slider", { name: "Speed" });
    await slider.press("Home");
    await expect(cluster.getByText("1/100×")).toBeVisible();
    expect(await call(cluster, (element) => element.speed)).toBe(0.01);
    await call(cluster, (element) => element.play());
    await slider.press("End");
    await expect(slider).toHaveAttribute("aria-valuetext", "100× of real time");
    await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(5e6);
  });

  await test.step("a large cluster at full speed slips rather than freezes", async () => {
    await reopen(cluster, "big-cluster", 0);
    await speedUp(cluster, 1 / 100);
    await expect(cluster.getByTitle("This computer can't run the simulation faster")).toHaveCount(
      0,
    );
    await call(cluster, (element) =>
      element.apply({ set_workload: { workload: { operations_per_second: 2000, clients: 8 } } }),
    );
    await speedUp(cluster, 100);
    await call(cluster, (element) => element.play());
    const before = (await view(cluster)).now_us;
    // Without a budget, each of these frames would take as long as ten seconds of this world.
    await page.evaluate(async () => {
      for (let frames = 0; frames < 20; frames += 1) {
        await new Promise(requestAnimationFrame);
      }
    });
    expect((await view(cluster)).now_us).toBeGreaterThan(before);
    await expect(cluster.getByTitle("This computer can't run the simulation faster")).toBeVisible();
  });
});
