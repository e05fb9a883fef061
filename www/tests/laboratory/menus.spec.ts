import {
  call,
  clickOnStage,
  expect,
  nextFrames,
  openElected,
  openPage,
  replica,
  test,
  view,
} from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { showTab } from "../menus.mjs";

test("the keys work wherever no field has the focus, and the page stays where it is", async ({
  page,
}) => {
  const cluster = await openPage(page);
  await page.keyboard.press("Space");
  await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  const { events } = await view(cluster);
  await page.keyboard.press(".");
  await expect.poll(async () => (await view(cluster)).events).toBe(events + 1);
  await page.keyboard.press("+");
  expect(await call(cluster, (element) => element.speed)).toBe(1 / 5);
  await page.keyboard.press("ArrowRight");
  await expect(cluster.locator("raft-stage-a11y button:focus")).toHaveCount(1);

  // In a text field, shortcut keys type their letters.
  const key = cluster.getByLabel("key", { exact: true });
  await key.fill("");
  await key.press("Space");
  await key.press("h");
  await expect(key).toHaveValue(" h");
  expect(await call(cluster, (element) => element.playing)).toBe(false);
  // On a button, the space bar presses the button instead of toggling play.
  await cluster.getByRole("tab", { name: "Events" }).focus();
  await page.keyboard.press("Space");
  expect(await call(cluster, (element) => element.playing)).toBe(false);
  await page.locator("body").evaluate(() => (document.activeElement as HTMLElement).blur());
  await page.keyboard.press("?");
  await expect(cluster.getByRole("dialog", { name: "What you can do" })).toBeVisible();
});

test("the menu is grouped, says what a line does, and is not over what it is about", async ({
  page,
}) => {
  const cluster = await openElected(page);
  const menu = cluster.locator("raft-action-menu");
  for (const [width, height] of [
    [360, 740],
    [1280, 800],
  ] as const) {
    await page.setViewportSize({ width, height });
    // One frame lays out the page, and the next draws the replicas in their new places.
    await nextFrames(page, 3);
    for (let id = 1; id <= 5; id += 1) {
      await clickOnStage(cluster, id);
      await expect(menu).toBeVisible();
      expect(overlap(await boxOf(menu), await boxOf(replica(cluster, id))), `R${id}`).toBe(false);
      await page.keyboard.press("Escape");
    }
  }
  await clickOnStage(cluster, 2);
  await expect(menu.getByRole("menuitem")).toHaveText(["Crash", "Pause", "Cut off", "More …"]);
  // An item is explained only when the user points at it.
  await expect(menu.getByText("Point at a line to see what it does.")).toBeVisible();
  await menu.getByRole("menuitem", { name: "More" }).click();
  await expect(menu.getByRole("group")).toHaveCount(5);
  await menu.getByRole("menuitem", { name: "Crash" }).hover();
  await expect(menu.getByText("Crash: it loses its memory but keeps its disk.")).toBeVisible();
  await menu.getByRole("menuitem", { name: "Cut off" }).hover();
  await expect(menu.getByText(/^Cut off: all messages between it and the other/)).toBeVisible();

  // The menu closes when the user clicks elsewhere.
  await showTab(cluster, "Table");
  await expect(menu).toHaveCount(0);
  await clickOnStage(cluster, 2);
  await expect(menu).toHaveCount(1);
  await page.getByRole("heading", { name: "Raftarium" }).click();
  await expect(menu).toHaveCount(0);
});
