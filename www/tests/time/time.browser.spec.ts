/** Tests virtual time: pause, step, rewind and speed, and that a hidden cluster stops. */
import {
  call,
  expect,
  leaderOf,
  nextFrames,
  openElected,
  openPage,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { showTab } from "../menus.mjs";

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

test("goes back to a moment of the list of events", async ({ sharedPage: page }) => {
  const cluster = await openElected(page);
  await showTab(cluster, "Events");
  const eventList = cluster.locator("raft-event-list");
  const line = eventList.getByRole("listitem").filter({ hasText: "starts an election" }).first();
  await line.getByRole("button").click();
  await expect.poll(async () => (await view(cluster)).leader).toBe(undefined);
  await expect(
    eventList.getByRole("listitem").filter({ hasText: "is elected leader" }),
  ).toHaveCount(0);
  const candidates = (await view(cluster)).replicas.filter(({ role }) => role === "candidate");
  expect(candidates).toHaveLength(1);
});

test("is still when paused, and asks for no frames", async ({ page }) => {
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window);
    Object.assign(window, { frames_: 0 });
    window.requestAnimationFrame = (callback) => {
      (window as unknown as { frames_: number }).frames_ += 1;
      return request(callback);
    };
  });
  const cluster = await openPage(page);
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

test("is still out of sight, and in a hidden tab", async ({ page }) => {
  const cluster = await openPage(page);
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

test("starts paused where less motion is wanted", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const cluster = await openPage(page);
  await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await nextFrames(page, 3);
  expect((await view(cluster)).now_us).toBe(0);
});

test("the speed slider goes from 1/100 to 100×", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  const slider = cluster.getByRole("slider", { name: "Speed" });
  await slider.press("Home");
  await expect(cluster.getByText("1/100×")).toBeVisible();
  expect(await call(cluster, (element) => element.speed)).toBe(0.01);
  await slider.press("End");
  await expect(slider).toHaveAttribute("aria-valuetext", "100× of real time");
  await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(5e6);
});

test("a large cluster at full speed slips rather than freezes", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=big-cluster");
  await call(cluster, (element) =>
    element.apply({ set_workload: { workload: { operations_per_second: 2000, clients: 8 } } }),
  );
  await speedUp(cluster, 100);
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
