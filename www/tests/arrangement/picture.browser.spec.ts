/** The picture comes first, and the rows around it say what happens without moving it. */
import { violations } from "../access/axe.js";
import {
  call,
  choose,
  clickOnStage,
  expect,
  goTo,
  nextFrames,
  runFor,
  speedUp,
  test,
} from "../cluster.js";
import { host, rehost } from "../element/host-page.js";
import { boxOf, overlap } from "../looks.js";
import { use } from "../menus.mjs";
import { button, embed, SIZES } from "./embed.js";

/** A host's speed turns the narrator off, so the steps move by events. */
const BY_EVENTS = 'speed="0.1"';

for (const size of ["window", "frame", "phone"] as const) {
  test(`a ${size} is mostly stage, does not scroll, and no event moves the stage`, async ({
    sharedPage: page,
  }) => {
    const cluster = await embed(page, size);
    const stage = await boxOf(cluster.locator("raft-stage"));
    const share = (stage.width * stage.height) / (SIZES[size].width * SIZES[size].height);
    expect(share).toBeGreaterThan(size === "window" ? 0.6 : 2 / 3);
    expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);
    const changes: Parameters<typeof call<unknown>>[1][] = [
      (element) => element.step(),
      (element) => element.say("A long message. ".repeat(30)),
      (element) => element.apply({ isolate: { replica: 2 } }),
      (element) => element.controller.time.jumpTo(1_500_000),
      (element) => element.goTo(100),
      (element) => element.apply({ crash: { replica: 1 } }),
      (element) => element.open("no-such-scenario"),
    ];
    for (const change of changes) {
      await call(cluster, change);
      await nextFrames(page, 3);
      expect(await boxOf(cluster.locator("raft-stage")), String(change)).toEqual(stage);
      const overflow = await cluster
        .locator(".cluster")
        .evaluate((box) => [
          box.scrollWidth - box.clientWidth,
          box.scrollHeight - box.clientHeight,
        ]);
      expect(overflow, String(change)).toEqual([0, 0]);
    }
  });
}

test("a host's text has room for the element at each level", async ({ sharedPage: page }) => {
  await test.step("in a text column the stage is most of the element, and a phone has one menu and large buttons", async () => {
    await page.setViewportSize({ width: 716, height: 844 });
    const cluster = await host(page, "<raft-cluster paused></raft-cluster>");
    await expect(cluster.locator(".top").getByRole("button")).toHaveCount(3);
    const { height } = await boxOf(cluster);
    expect(height).toBeLessThan(620);
    expect((await boxOf(cluster.locator("raft-stage"))).height / height).toBeGreaterThan(2 / 3);
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(cluster.locator(".top").getByRole("button")).toHaveCount(1);
    for (const name of ["More controls", "Put", "Step back", "Play", "Step forward"]) {
      const box = await boxOf(button(cluster, name));
      expect(Math.min(box.width, box.height), name).toBeGreaterThanOrEqual(44);
    }
  });

  await test.step("from 600 px on, a figure's sentence is larger, and the stage yields the room", async () => {
    const cluster = await host(page, '<raft-cluster level="steps" paused></raft-cluster>');
    const heights: number[] = [];
    for (const [width, size] of [
      [599, "13px"],
      [600, "15px"],
      [1000, "15px"],
    ] as const) {
      await cluster.evaluate(({ style }, px) => style.setProperty("width", `${px}px`), width);
      await expect(cluster.locator("raft-now")).toHaveCSS("font-size", size);
      await nextFrames(page, 3);
      heights.push((await boxOf(cluster)).height);
    }
    expect(heights[1]).toBeCloseTo(heights[0] ?? 0, 0);
  });

  await test.step("the level none shows no button and no event number", async () => {
    const cluster = await embed(page, "phone", 'level="none" scenario="minority-partition"');
    await runFor(cluster, 1_500_000);
    // The stage's items are invisible buttons, for keyboards and screen readers.
    await expect(cluster.locator("button:visible:not([data-subject])")).toHaveCount(0);
    await expect(cluster.locator("p.status")).toHaveText("");
  });
});

test("an embedded cluster shows its reader what each move has done", async ({
  sharedPage: page,
}) => {
  const cluster = await embed(page, "window", BY_EVENTS);

  await test.step("a wide element keeps the narration in sight beside a named step", async () => {
    await button(cluster, "Step forward").click();
    await expect(cluster.locator("p.status")).toContainText("Just now:");
    await expect(cluster.locator("raft-now .narration")).toBeVisible();
    await button(cluster, "Step back").click();
    await expect(cluster.locator("p.status")).toContainText("Next:");
  });

  await test.step("at the level steps, the future is dashed", async () => {
    await embed(page, "frame", `level="steps" ${BY_EVENTS}`);
    const undone = cluster.locator("raft-scrubber .undone");
    await expect(undone).toBeHidden();
    await call(cluster, (element) => element.apply({ crash: { replica: 3 } }));
    await goTo(cluster, 250_000);
    const [whole, dashed] = [await boxOf(cluster.locator("raft-scrubber")), await boxOf(undone)];
    expect((dashed.x - whole.x) / whole.width).toBeCloseTo(0.25);
    expect(dashed.width / whole.width).toBeCloseTo(0.25);
  });

  await embed(page, "frame");

  await test.step("a new reader is invited to click, and hears of the result while the panel stays closed", async () => {
    const invitation = cluster.getByText("Click a replica, then Crash.");
    await expect(invitation).toBeVisible();
    await clickOnStage(cluster, 2);
    await choose(cluster, /^Crash/);
    await expect(invitation).toHaveCount(0);
    await speedUp(cluster);
    await button(cluster, "Play").click();
    await expect(cluster.locator(".voice")).toContainText("term 2");
    await expect(cluster.locator("raft-situation p")).toHaveText(/leads term 2\. R2 has crashed\./);
    await expect(cluster.getByRole("tab")).toHaveCount(0);
  });

  await test.step("in a frame, an explanation leaves the logs in sight and folds the branches", async () => {
    await goTo(cluster, 400_000);
    await call(cluster, ({ controller }) => {
      controller.attempt({ crash: { replica: 1 } });
      controller.selection.askWhy(2, 1);
    });
    await expect(cluster.locator("raft-why .answer")).toBeInViewport({ ratio: 1 });
    expect(
      overlap(await boxOf(cluster.locator(".sides")), await boxOf(cluster.locator("raft-stage"))),
    ).toBe(false);
    await expect(button(cluster, "Play")).toBeInViewport({ ratio: 1 });
    await button(cluster, "Branches (2)").click();
    await expect(cluster.getByRole("treeitem", { selected: true })).toBeFocused();
  });
});

test("the side panel is open only if a link or a host asks for it", async ({
  sharedPage: page,
}) => {
  await test.step("a link or a host that names the panel shows it, and it covers nothing", async () => {
    const cluster = await embed(page, "frame");
    const closed = await call(cluster, ({ link }) => link);
    await use(cluster, "Table");
    const open = await call(cluster, ({ link }) => link);
    for (const [attributes, part] of [
      [`link="${open}"`, "raft-table"],
      ['parts="ring logs story"', "raft-narration-panel"],
      ['parts="ring narration"', "raft-event-list"],
      ['parts="ring story" level="play"', "raft-narration-panel"],
    ] as const) {
      await rehost(page, `<raft-cluster paused ${attributes}></raft-cluster>`);
      await expect(cluster.locator(part)).toBeVisible();
      expect(
        overlap(await boxOf(cluster.locator(part)), await boxOf(cluster.locator("raft-stage"))),
      ).toBe(false);
    }
    await rehost(page, `<raft-cluster link="${closed}"></raft-cluster>`);
    await expect(button(cluster, "Explain")).toHaveAttribute("aria-expanded", "false");
  });

  await test.step("an old link opens its default tab only beside the stage, so a frame does not scroll", async () => {
    const link =
      "#run.1.AUMAvP8CBAUIZmlndXJlLTgGhLKgtgEKAQ0LCgkIBwK-AwTAsS4PDw4EvgMGwLEuCQWTsdKqCxEPAgEFA6CcAQcGBXN0b3J5.220126";
    for (const [size, panel] of [
      ["frame", "closed"],
      ["phone", "closed"],
      ["window", "docked"],
    ] as const) {
      const cluster = await embed(page, size, `link="${link}"`);
      await expect(cluster.locator(".sides")).toHaveAttribute("data-panel", panel);
      await expect(button(cluster, "Read the whole narration")).toBeInViewport();
    }
  });
});
