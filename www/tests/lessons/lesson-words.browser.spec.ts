/** The words of a step: their line breaks, their tips from the glossary, and the note about a broken rule. */
import { call, expect, test } from "../cluster.js";
import { decision } from "./lesson-files.js";
import { openScreen, press, showStep } from "./lesson-screens.js";

test("a step's text keeps its names together, and explains its terms", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-5.2");

  await test.step("no line ends between a number and its unit", async () => {
    await expect(cluster.locator("raft-guide .words")).toContainText(/25\u00a0ms/);
    await expect(cluster.locator(".offers")).toContainText(/500\u00a0ms/);
  });

  await test.step("a switch is drawn only where it works, and no line ends inside “x = 1”", async () => {
    await showStep(cluster, "lesson-1.3.2");
    await expect(cluster.locator(".flaw")).toBeVisible();
    await expect(cluster.locator(".flaw .switch")).toHaveCount(0);
    const value = (within: string) => cluster.locator(within).getByText("x = 1", { exact: true });
    await expect(value("h2")).toHaveCSS("white-space", "nowrap");
    await showStep(cluster, "lesson-1.3.4");
    await cluster.locator(".flaw .switch").click();
    const place = await call(cluster, ({ controller }) => controller.state.guide?.place);
    expect(place).toMatchObject({ chapter: 0, part: 8 });
    await showStep(cluster, "lesson-4.6");
    await press(cluster, "Hint");
    await expect(value(".answer")).toHaveCSS("white-space", "nowrap");
    await expect(cluster.locator(".flaw .switch")).toHaveCount(0);
  });

  await test.step("a word of the glossary explains itself to the pointer and to the keyboard", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await showStep(cluster, decision(3, 1));
    const tip = page.getByRole("tooltip");
    await cluster.locator(".word", { hasText: "follower" }).click();
    await expect(tip).toHaveText(/^A replica that stores what the leader sends/);
    await expect(tip).toBeInViewport({ ratio: 1 });
    await page.keyboard.press("Tab");
    await expect(tip).toHaveText(/^The replica that a majority has elected/);
    await page.keyboard.press("Escape");
    await expect(tip).toHaveCount(0);
  });
});
