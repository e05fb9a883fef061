/** The picture of a harm, the two endings of a lesson, and the layouts outside the lessons. */
import { call, choose, clickOnStage, expect, goTo, openPage, replica, test } from "../cluster.js";
import { openScreen, press } from "../lessons/lesson-screens.js";
import { boxOf, textsOf } from "../looks.js";
import { use } from "../menus.mjs";

test.use({ everyFrame: true });

test("one slider moves both endings, which stack on a phone and can be saved", {
  tag: "@journey",
}, async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-3.8.7");
  const [off, on] = [
    cluster.getByRole("img", { name: "Rule off" }),
    cluster.getByRole("img", { name: "Rule on" }),
  ];
  expect((await boxOf(off)).y).toBe((await boxOf(on)).y);
  await cluster.getByRole("slider").fill("290000");
  for (const panel of [off, on]) {
    await expect(panel).toHaveAccessibleName(/R1: x = 1. R2: x = 1. R3: x = 1\.$/);
  }
  const saved = page.waitForEvent("download");
  await press(cluster, "Save this picture");
  expect((await saved).suggestedFilename()).toBe("raftarium-two-endings.png");
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(async () => (await boxOf(off)).x - (await boxOf(on)).x).toBe(0);
});

test("the laboratory draws the harm in every layout, and only once it has occurred", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=ignores-older-log");
  await goTo(cluster, 800_000);
  expect(await textsOf(cluster, "front")).not.toContain("SAVED VALUE LOST");
  await goTo(cluster, 3_000_000);
  for (const [layout, own] of [
    ["Logs", "entry 2"],
    ["Disks", "Memory"],
    ["Regions", "Region 1"],
    ["Ring", "election timer"],
  ] as const) {
    // The menu offers “Regions” only if there are several.
    await (layout === "Regions"
      ? call(cluster, (it) => it.setAttribute("layout", "regions"))
      : use(cluster, layout));
    expect([...(await textsOf(cluster, "back")), ...(await textsOf(cluster, "front"))]).toEqual(
      expect.arrayContaining(["SAVED VALUE LOST", "no x = 1", "saved", own]),
    );
    // The ring's logs have the same headings as the rows, so no text distinguishes the two.
    const kind = await call(
      cluster,
      ({ shadowRoot }) => shadowRoot?.querySelector("raft-stage")?.layout?.kind,
    );
    expect(kind === "rows", layout).toBe(layout === "Logs");
  }
});

test("the attribute `layout` arranges the stage, whose replicas keep their menus", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  await call(cluster, (element) => element.setAttribute("layout", "rows"));
  await clickOnStage(cluster, 4);
  await choose(cluster, "Crash");
  await expect(replica(cluster, /^R4, crashed/)).toBeAttached();
  expect((await boxOf(replica(cluster, 1))).x).toBe((await boxOf(replica(cluster, 5))).x);
});

test("a question keeps its message on the stage once it is answered", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-3.8.3");
  await press(cluster, "No");
  await expect(cluster.locator(".yes")).toBeVisible();
  expect((await textsOf(cluster, "front")).join(" ")).toContain("Do you have");
});

test("a phone shows the whole situation, above the stage", async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openPage(page);
  await goTo(cluster, 1000);
  const sentence = cluster.locator("raft-situation").getByText("will ask for votes");
  await expect(sentence).toBeInViewport({ ratio: 1 });
  const { y, height } = await boxOf(sentence);
  expect(y + height).toBeLessThanOrEqual((await boxOf(cluster.locator("raft-stage"))).y + 1);
});
