/** The two endings of a lesson, and the layouts outside the lessons. */
import { call, choose, clickOnStage, expect, goTo, openPage, replica, test } from "../cluster.js";
import { openScreen, press } from "../lessons/lesson-screens.js";
import { boxOf, textsOf } from "../looks.js";
import { use } from "../menus.mjs";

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

test("the host and the reader choose the stage's layout", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);

  await test.step("the attribute `layout` arranges the stage, whose replicas keep their menus", async () => {
    await call(cluster, (element) => element.setAttribute("layout", "rows"));
    await clickOnStage(cluster, 4);
    await choose(cluster, "Crash");
    await expect(replica(cluster, /^R4, crashed/)).toBeAttached();
    expect((await boxOf(replica(cluster, 1))).x).toBe((await boxOf(replica(cluster, 5))).x);
  });

  await test.step("each choice draws its own layout", async () => {
    for (const [layout, own] of [
      ["Disks", "Memory"],
      ["Logs", "entry 1"],
      ["Regions", "Region 1"],
      ["Ring", "election timer"],
    ] as const) {
      // The menu offers “Regions” only if there are several.
      await (layout === "Regions"
        ? call(cluster, (it) => it.setAttribute("layout", "regions"))
        : use(cluster, layout));
      expect([...(await textsOf(cluster, "back")), ...(await textsOf(cluster, "front"))]).toContain(
        own,
      );
      // The ring's logs have the same headings as the rows, so no text distinguishes the two.
      const kind = await call(
        cluster,
        ({ shadowRoot }) => shadowRoot?.querySelector("raft-stage")?.layout?.kind,
      );
      expect(kind === "rows", layout).toBe(layout === "Logs");
    }
  });
});
