/** Small screens and fingers. */
import {
  call,
  expect,
  goTo,
  openAsVisitor,
  openPage,
  replica,
  runFor,
  speedUp,
  test,
} from "../cluster.js";
import { boxOf, overlap, textsOf } from "../looks.js";
import { MORE, opener, openMenu, use } from "../menus.mjs";

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

test("the stage, play and the narration are in sight together", async ({ sharedPage: page }) => {
  // The headline takes the narrator's place when there is nothing to tell.
  const sentence = ".top > .line > :is(raft-now[tells], raft-situation):visible";
  const cluster = page.locator("raft-cluster");
  // Four states: the start, with a button to heal links, with a broken rule, and after the
  // violation.
  for (const [scenario, us, told] of [
    ["leader-crash", 500_000, sentence],
    ["diverging-log", 1_500_000, sentence],
    ["commits-older-term", 700_000, sentence],
    ["commits-older-term", undefined, ".banner"],
  ] as const) {
    if (us === undefined) {
      await speedUp(cluster, 10);
      await call(cluster, (element) => element.play());
      await expect(cluster.locator(told)).toBeVisible();
    } else {
      await openPage(page, `?scenario=${scenario}`);
      await goTo(cluster, us);
    }
    const play = cluster.getByRole("button", { name: "Play", exact: true });
    const seen = [cluster.locator("raft-stage"), cluster.locator(told), play];
    const parts = await Promise.all(seen.map(boxOf));
    for (const [at, { y, height }] of parts.entries()) {
      expect(y, `${scenario}, ${told}, ${at}`).toBeGreaterThanOrEqual(0);
      expect(y + height, `${scenario}, ${told}, ${at}`).toBeLessThanOrEqual(740);
    }
    expect(parts[0]?.height).toBeGreaterThan(300);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    // The timeline is beside Play, and fits on one screen with the stage.
    const timeline = await boxOf(cluster.locator("raft-scrubber"));
    expect(timeline.y - (await boxOf(play)).y).toBeLessThan(60);
    expect(timeline.y + timeline.height - (parts[0]?.y ?? 0)).toBeLessThan(740);
  }
  // Going back to before the narration leaves the buttons where they are.
  const first = await openPage(page, "?scenario=agreement");
  const heights = [];
  for (const us of [1_015_000, 900_000]) {
    await goTo(first, us);
    heights.push((await boxOf(first.locator(".top > .line"))).height);
  }
  expect(heights[1]).toBeCloseTo(heights[0] ?? 0, -1);
});

test("a finger operates the laboratory", async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);

  await test.step("fingers find targets of 40 pixels", async () => {
    await openMenu(cluster, "Scenario:");
    const targets = await cluster
      .locator(".top, raft-transport, raft-client-form, raft-side-panel")
      .locator("button, select, input:not(.unseen)")
      .evaluateAll((controls) =>
        controls
          .filter((control) => control.checkVisibility())
          .map((control) => {
            const { width, height } = control.getBoundingClientRect();
            return { html: control.outerHTML, width, height };
          }),
      );
    expect(targets.length).toBeGreaterThan(10);
    expect(targets.filter(({ width, height }) => width < 40 || height < 40)).toEqual([]);

    await opener(cluster, MORE).tap();

    // A tap opens the actions, a long press selects.
    const box = await cluster.locator("raft-stage-a11y [data-subject='replica 2']").boundingBox();
    const [x, y] = [(box?.x ?? 0) + (box?.width ?? 0) / 2, (box?.y ?? 0) + (box?.height ?? 0) / 2];
    await page.touchscreen.tap(x, y);
    await expect(cluster.getByRole("menuitem", { name: "Crash", exact: true })).toBeVisible();
    await cluster.getByRole("button", { name: "Close the menu" }).tap();
    await expect(cluster.getByRole("menuitem")).toHaveCount(0);
    const touch = { pointerType: "touch", pointerId: 7, clientX: x, clientY: y, bubbles: true };
    const canvas = cluster.locator("raft-stage canvas.front");
    await canvas.dispatchEvent("pointerdown", touch);
    await expect
      .poll(() => call(cluster, (element) => element.controller.state.selected))
      .toEqual([2]);
    await canvas.dispatchEvent("pointerup", touch);
  });

  await test.step("touch users are not shown keyboard shortcuts", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await openPage(page, "?scenario=leader-crash");
    await goTo(cluster, 500_000);
    const { x, y, width, height } = await boxOf(replica(cluster, 2));
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    await cluster.getByRole("menuitem", { name: "Crash", exact: true }).tap();
    await expect(replica(cluster, 2)).toBeFocused();
    expect(await call(cluster, ({ controller }) => controller.state.status)).not.toContain(
      "Arrows",
    );
  });

  await test.step("in a low window, the view “Logs” has room for the list of keys", async () => {
    await page.setViewportSize({ width: 390, height: 664 });
    await openAsVisitor(page);
    await goTo(cluster, 500_000);
    await call(cluster, (element) => {
      for (const key of "xyz") {
        element.apply({ request: { operation: { put: { key, value: "1" } } } });
      }
    });
    await runFor(cluster, 1_000_000);
    const stage = cluster.locator("raft-stage");
    const { height } = await boxOf(stage);
    await use(cluster, "Logs");
    await expect.poll(async () => (await boxOf(stage)).height).toBe(height);
    await expect(cluster.getByRole("toolbar", { name: "Store" }).getByRole("button")).toHaveCount(
      3,
    );
  });
});

test("a lost write can be followed back to the moment that decided it", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=ignores-older-log");
  await goTo(cluster, 500_000);
  const stage = await boxOf(cluster.locator("raft-stage"));
  await call(cluster, (element) => element.say("A passing message."));
  expect(overlap(await boxOf(cluster.locator("p.status")), stage)).toBe(false);
  expect((await textsOf(cluster, "front")).join()).toContain("R3,store empty,term 1");
  await speedUp(cluster);
  await call(cluster, (element) => element.play());
  const banner = cluster.locator(".banner");
  await expect(banner.locator("p")).toBeInViewport({ ratio: 1 });
  await banner.getByRole("button", { name: "Since when" }).tap();
  await cluster.getByRole("button", { name: "Go to that moment" }).tap();
  await expect(cluster.locator("raft-stage")).toBeInViewport({ ratio: 1 });
  const axis = await boxOf(cluster.locator("raft-scrubber canvas"));
  const label = await boxOf(cluster.locator("raft-chance button"));
  expect(label.y).toBeGreaterThanOrEqual(axis.y + axis.height);
});
