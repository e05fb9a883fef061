/** The focus stays in the cluster when the control that has it is disabled or disappears. */
import type { Locator } from "@playwright/test";
import { button, embed, SIZES } from "../arrangement/embed.js";
import { clickOnStage, expect, goTo, nextFrames, openAsVisitor, test } from "../cluster.js";
import { use } from "../menus.mjs";

async function expectFocusIn(cluster: Locator): Promise<void> {
  // The browser takes the focus from a hidden control only at the end of a frame.
  await nextFrames(cluster.page(), 4);
  expect(await cluster.evaluate((element) => element === document.activeElement)).toBe(true);
}

test("the cluster keeps the focus, unless the reader leaves it", async ({ sharedPage: page }) => {
  await test.step("“Undo” keeps the focus when nothing is left to undo", async () => {
    await page.setViewportSize(SIZES.window);
    const cluster = await openAsVisitor(page);
    await goTo(cluster, 500_000);
    await button(cluster, "Put").click();
    const undo = button(cluster, "Undo");
    await expect(undo).toBeEnabled();
    await undo.press("Enter");
    await expect(undo).toBeDisabled();
    await expectFocusIn(cluster);
    await expect(undo).toBeFocused();
  });

  const cluster = await embed(page, "window");

  await test.step("the focus survives another width, also behind a dialog", async () => {
    await button(cluster, "Explain").focus();
    await page.setViewportSize(SIZES.frame);
    await expect(button(cluster, "More controls")).toBeVisible();
    await expectFocusIn(cluster);

    await use(cluster, "Help");
    await expect(cluster.getByRole("dialog")).toBeVisible();
    await page.setViewportSize(SIZES.window);
    await expect(button(cluster, "More controls")).toBeHidden();
    await page.keyboard.press("Escape");
    await expectFocusIn(cluster);
  });

  await test.step("the focus survives “Replay”, but a reader may leave the cluster", async () => {
    await button(cluster, "Put").click();
    await goTo(cluster, 700_000);
    const replay = button(cluster, /^Replay/);
    await replay.focus();
    await goTo(cluster, 400_000);
    await expect(replay).toBeHidden();
    await expectFocusIn(cluster);

    await button(cluster, "Explain").focus();
    await button(cluster, "Explain").blur();
    await nextFrames(page, 4);
    expect(await page.evaluate(() => document.activeElement?.localName)).toBe("body");
  });

  await test.step("a press beside the cluster closes its menu, and leaves the focus to the page", async () => {
    await cluster.evaluate((element) => element.insertAdjacentHTML("beforebegin", "<p>Beside</p>"));
    await clickOnStage(cluster, 1);
    await expect(cluster.getByRole("menuitem").first()).toBeVisible();
    await page.getByText("Beside").click();
    await nextFrames(page, 4);
    expect(await page.evaluate(() => document.activeElement?.localName)).toBe("body");
  });
});
