/** The controls around the narrator's explanation of a request, on a phone and in a frame. */

import type { Locator, Page } from "@playwright/test";
import { violations } from "../access/axe.js";
import { button, SIZES } from "../arrangement/embed.js";
import {
  call,
  choose,
  clickOnStage,
  expect,
  goTo,
  nextFrames,
  openAsVisitor,
  runFor,
  test,
  view,
} from "../cluster.js";
import { rehost } from "../element/host-page.js";
import { boxOf, overlap } from "../looks.js";

/** Replaces the element of the loaded site with one that fills the window, paused after its first election. */
async function embedAgain(page: Page, size: keyof typeof SIZES): Promise<Locator> {
  await page.setViewportSize(SIZES[size]);
  const style = "<style>body { margin: 0 } raft-cluster { height: 100vh }</style>";
  const cluster = await rehost(page, "<raft-cluster></raft-cluster>", style);
  await goTo(cluster, 500_000);
  return cluster;
}

// The setting applies to the whole page, so in a shared tab it would outlast the test.
test("the reader sends requests, and skips and replays their explanations", async ({ page }) => {
  await page.setViewportSize(SIZES.phone);

  await test.step("a phone shows the opening's sentences, and the keyboard skips them", async () => {
    const cluster = await openAsVisitor(page);
    await expect(cluster.locator("raft-now .paced")).toBeVisible();
    await button(cluster, "Skip").press("Enter");
    await expect(button(cluster, "More requests")).toBeFocused();
    await expect(button(cluster, "Skip")).toHaveCount(0);
  });

  await test.step("a frame shows the speed, and one press shows Figure 2's variables beside the logs", async () => {
    const cluster = await embedAgain(page, "frame");
    await cluster.getByRole("slider", { name: "Speed" }).click({ position: { x: 4, y: 12 } });
    expect(await call(cluster, ({ speed }) => speed)).toBe(0.01);
    await button(cluster, "Put").click();
    await expect.poll(async () => (await view(cluster)).clients[0]?.current?.attempts).toBe(1);
    await expect(cluster.getByLabel("value", { exact: true })).toHaveValue("2");

    const menu = cluster.locator("raft-action-menu");
    await clickOnStage(cluster, 1);
    await expect(menu.getByRole("menuitem", { name: "Time out now" })).toBeVisible();
    await expect(menu.locator("dl")).toHaveCount(0);
    for (const name of ["Put here", "Put here", "Variables"]) {
      await clickOnStage(cluster, 2);
      await menu.getByRole("menuitem", { name }).click();
    }
    await expect(menu.locator("dl div")).toHaveText([
      "currentTerm 1",
      "votedFor R2",
      "log[] 3 entries",
      "commitIndex 1",
      "lastApplied 1",
      /^nextIndex\[\] R1:\d R3/,
      "matchIndex[] R1:1 R3:1 R4:1 R5:1",
    ]);
    for (const part of [
      cluster.locator("[data-subject^=entry]").first(),
      button(cluster, "Play"),
    ]) {
      expect(overlap(await boxOf(menu), await boxOf(part))).toBe(false);
    }
  });

  await test.step("“Put here” sends the form's key and value, and closes its menu", async () => {
    const cluster = await embedAgain(page, "frame");
    await cluster.getByLabel("key", { exact: true }).fill("y");
    await cluster.getByLabel("value", { exact: true }).fill("3");
    await clickOnStage(cluster, 2);
    await choose(cluster, "Put here");
    await expect(cluster.locator("raft-action-menu")).toHaveCount(0);
    await expect(cluster.locator("raft-now")).toContainText("Your put travels to R2");
    expect(await call(cluster, ({ controller }) => controller.state.inspected)).toBeUndefined();
    await runFor(cluster, 50_000);
    expect(await call(cluster, ({ simulation }) => simulation?.logCommands(2, 2, 1))).toEqual([
      "y=3",
    ]);
  });

  await test.step("one press skips an explanation, one replays it, and a setting turns it off", async () => {
    const cluster = await embedAgain(page, "phone");
    const line = cluster.locator("raft-now");
    const stage = await cluster.locator("raft-stage").boundingBox();
    await button(cluster, "Put").click();
    await expect(line).toContainText("Your put travels to R3");
    expect(await cluster.locator("raft-stage").boundingBox()).toEqual(stage);
    expect(await violations(page, { within: ["raft-cluster", ".messages"] })).toEqual([]);
    await button(cluster, "Skip").press("Enter");
    await expect(button(cluster, "More requests")).toBeFocused();
    await button(cluster, "Play").click();
    await button(cluster, "Replay this request").click();
    await expect(line).toContainText("Replay:");
    await button(cluster, "Pause").click();

    await button(cluster, "More controls").click();
    await cluster.getByRole("checkbox", { name: "Narrate, and slow down" }).uncheck();
    await expect(button(cluster, "Skip")).toHaveCount(0);
    const later = await embedAgain(page, "phone");
    await button(later, "Put").click();
    await nextFrames(page, 2);
    await expect(button(later, "Skip")).toHaveCount(0);
  });
});
