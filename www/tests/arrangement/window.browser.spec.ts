/** Our own site fits the window, from a phone on its side to a projector. */
import { call, expect, goTo, laidOut, openAsVisitor, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { button } from "./embed.js";

test("the sentence, the stage, the form and Play are in sight together, and a sentence moves nothing", async ({
  page,
}) => {
  const cluster = await openAsVisitor(page, "");
  const sentence = cluster.locator("raft-now .paced");
  const stage = cluster.locator("raft-stage");
  const sizes = [
    [844, 390],
    [853, 480],
    [932, 430],
    [683, 512],
    [360, 740],
    [1280, 720],
    [1920, 1080],
  ] as const;
  const parts = [stage, button(cluster, "Put"), button(cluster, "Play")];
  await goTo(cluster, 500_000);
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    for (const part of [page.locator(".welcome"), ...parts]) {
      await expect(part, `${width}×${height}`).toBeInViewport({ ratio: 0.99 });
    }
  }
  // The first request ends the welcome, whose room goes to the stage.
  await button(cluster, "Put").click();
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    await call(cluster, ({ controller }) => controller.open("first-election"));
    await goTo(cluster, 500_000);
    await expect(cluster.locator("raft-situation")).toBeVisible();
    const before = await boxOf(stage);
    await call(cluster, ({ controller }) => controller.apply({ crash: { replica: 2 } }));
    await laidOut(cluster);
    await expect(cluster.locator("raft-situation")).toBeHidden();
    expect(await boxOf(stage)).toEqual(before);
    for (const part of [sentence, ...parts]) {
      await expect(part, `${width}×${height}`).toBeInViewport({ ratio: 0.99 });
    }
    const box = await boxOf(sentence);
    expect(box.y + box.height).toBeLessThan(before.y);
    if (width >= 1280) {
      const size = await sentence.evaluate((it) =>
        Number.parseFloat(getComputedStyle(it).fontSize),
      );
      expect(size / height).toBeCloseTo(0.03, 2);
    }
  }
  const isMarked = await call(cluster, ({ shadowRoot }) => {
    const marks = shadowRoot?.querySelector("raft-stage")?.drawing?.look.marks;
    return [1, 2].map((id) => marks?.names(id));
  });
  expect(isMarked).toEqual([false, true]);
});

test("the sentence has at least 15 px, and a larger window never has a smaller one", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  const found: { width: number; height: number; px: number }[] = [];
  for (const width of [360, 577, 896, 1281, 1920]) {
    for (const height of [390, 544, 721, 1080]) {
      await page.setViewportSize({ width, height });
      // The line is replaced when the arrangement changes.
      const px = await call(cluster, ({ shadowRoot }) =>
        Number.parseFloat(getComputedStyle(shadowRoot?.querySelector(".line") as Element).fontSize),
      );
      const smaller = found.filter((it) => it.width <= width && it.height <= height);
      const least = Math.max(15, ...smaller.map((it) => it.px));
      expect(px, `${width}×${height}`).toBeGreaterThanOrEqual(least);
      found.push({ width, height, px });
    }
  }
});

test("on a desktop, a larger window never has a lower log cell", async ({ page }) => {
  const cluster = await openAsVisitor(page, "");
  await goTo(cluster, 500_000);
  await button(cluster, "Put").click();
  const found: { width: number; height: number; px: number }[] = [];
  for (const [width, height] of [
    [1024, 768],
    [1366, 543],
    [1366, 544],
    [1366, 599],
    [1366, 600],
    [1366, 768],
    [1280, 900],
    [1440, 900],
    [1600, 900],
    [1600, 1200],
    [1600, 1280],
  ] as const) {
    await page.setViewportSize({ width, height });
    await laidOut(cluster);
    const px = await call(cluster, ({ shadowRoot }) => {
      const stage = shadowRoot?.querySelector("raft-stage");
      const { logs, width = 0 } = stage?.drawing?.layout ?? {};
      return ((logs?.cellHeight ?? 0) * (stage?.clientWidth ?? 0)) / width;
    });
    const smaller = found.filter((it) => it.width <= width && it.height <= height);
    const least = Math.max(41, ...smaller.map((it) => it.px));
    expect.soft(px, `${width}×${height}`).toBeGreaterThan(least - 0.05);
    found.push({ width, height, px });
  }
});

test("at 400 %, a lesson scrolls as one page", async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 320, height: 180 });
  const cluster = await openAsVisitor(page, "#learn.lesson-2.1.2");
  await expect(cluster.locator("raft-guide h2")).toBeVisible();
  for (const part of [".guided", "raft-guide"]) {
    expect(
      await cluster.locator(part).evaluate((it) => it.scrollHeight - it.clientHeight),
    ).toBeLessThan(2);
  }
});
