/** The browser keeps a learner's progress across reloads, visits and tabs, and a link adds to it. */
import type { Locator } from "@playwright/test";
import { call, expect, test } from "../cluster.js";
import { CHAPTERS } from "./lesson-files.js";
import { openScreen, press } from "./lesson-screens.js";

const card = (cluster: Locator, chapter: number) =>
  cluster.locator(".card").filter({ hasText: CHAPTERS[chapter]?.title ?? "" });

test("a learner who returns goes on at the same step", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-3.99");

  await test.step("an address of a lesson that does not exist opens the list of lessons", async () => {
    await expect(cluster.getByRole("heading", { name: "Raft in ten lessons" })).toBeVisible();
  });

  await test.step("a reload stays on its step, a return offers to continue, and “Forget” erases it", async () => {
    await page.goto("./#learn.lesson-4");
    await press(cluster, "Next");
    const second = cluster.getByRole("img", { name: /^Step 2 of/ });
    await expect(second).toBeVisible();
    await expect(page).not.toHaveURL(/#learn\.lesson-4(\.1)?$/);
    await page.reload();
    await expect(second).toBeVisible();

    await page.goto("about:blank");
    await openScreen(page);
    await expect(page.locator(".first-picture")).toBeHidden();
    await expect(cluster.locator("ol").first().locator(".card")).toHaveCount(4);
    await expect(card(cluster, 3)).toContainText("Step 2 of");
    await press(cluster, "Continue lesson 4");
    await expect(second).toBeVisible();

    await page.getByRole("link", { name: "Learn" }).click();
    await press(cluster, "Forget");
    expect(await page.evaluate(() => localStorage.length)).toBe(0);
    await expect(cluster.getByRole("button", { name: "Start lesson 1" })).toBeVisible();
    await press(cluster, "Undo");
    await expect(cluster.getByRole("button", { name: "Continue lesson 4" })).toBeVisible();
  });

  await test.step("a link moves a student on within a lesson that has not been downloaded yet", async () => {
    await page.goto("./#learn.lesson-9.1");
    await expect(cluster.getByTitle("All lessons")).toContainText("Lesson 9");
    await page.goto("about:blank");
    await openScreen(page, "#learn.progress____d0_s9.4");
    await press(cluster, "Continue lesson 9");
    await expect(page).toHaveURL(/lesson-9\.4$/);
  });
});

test("links add progress, which all tabs share", async ({ page, context }) => {
  const cluster = await openScreen(page, "#learn.progress_3k.8__11");

  await test.step("an old link to progress opens the lessons, and its completed lessons are kept", async () => {
    await expect(card(cluster, 0)).toContainText("✓ Done");
    await expect(page).toHaveURL(/#learn\.lessons$/);
    await page.reload();
    await expect(card(cluster, 0)).toContainText("✓ Done");
    await expect(card(cluster, 1)).not.toContainText("Done");
    await expect(cluster.getByRole("button", { name: "Start lesson 2" })).toBeVisible();

    // Another person's link leaves the learner's exam answers as they are.
    await page.goto("./#learn.progress_3k.8__100");
    await expect(cluster.getByText(/so yours were kept/)).toBeVisible();
    await expect(card(cluster, 10)).toContainText("2 of 2");
  });

  await press(cluster, "Forget");
  const other = await openScreen(await context.newPage(), "#learn.lessons");
  await expect(other.getByText("0 of 10 done")).toBeVisible();

  await test.step("a link says that it has added progress, which can be undone, and another tab shows it", async () => {
    await page.goto("./#learn.progress_3k__11");
    await expect(cluster.locator(".keeping output")).toHaveText(/was added/);
    await expect(other.getByText("1 of 10 done")).toBeVisible();
    await press(cluster, "Undo");
    await expect(cluster.getByText("0 of 10 done")).toBeVisible();
    expect(await call(cluster, (it) => it.controller.guide.school.progress.isEmpty)).toBe(true);
  });

  await test.step("“Undo” after “Forget” keeps what another tab has added since", async () => {
    await page.goto("./#learn.progress____d2");
    await expect(cluster.locator(".keeping output")).toHaveText(/was added/);
    await press(cluster, "Forget");
    await expect(cluster.getByText("0 of 10 done")).toBeVisible();
    await expect(other.getByText("0 of 10 done")).toBeVisible();
    await other.page().goto("./#learn.progress____d4");
    await expect(cluster.getByText("1 of 10 done")).toBeVisible();
    await other.page().close();
    await press(cluster, "Undo");
    await expect(cluster.getByText("2 of 10 done")).toBeVisible();
  });
});
