/** Our own site fits the window, from a phone on its side to a projector. */
import { call, expect, goTo, laidOut, openAsVisitor, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { use } from "../menus.mjs";
import { EVERY_SIZE } from "../wide.js";
import { button } from "./embed.js";

test("the first visit fits each window", { tag: "@wide" }, async ({ page }) => {
  const cluster = await openAsVisitor(page, "");

  await test.step("the sentence, the stage, the form and Play are in sight together, and a sentence moves nothing", async () => {
    const sentence = cluster.locator("raft-now .paced");
    const stage = cluster.locator("raft-stage");
    const sample = [
      [844, 390],
      [360, 740],
      [1280, 720],
    ] as const;
    const others = [
      [853, 480],
      [932, 430],
      [683, 512],
      [1920, 1080],
    ] as const;
    const sizes = EVERY_SIZE ? [...sample, ...others] : sample;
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
      await call(cluster, ({ controller }) => controller.actions.apply({ crash: { replica: 2 } }));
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

  await test.step("on a desktop, a larger window never has a lower log cell", async () => {
    const found: { width: number; height: number; px: number }[] = [];
    const sizes = [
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
    ] as const;
    // The sample has the heights at which the rows around the stage change.
    for (const [width, height] of sizes.filter(([width]) => EVERY_SIZE || width === 1366)) {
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
});

test("the side panel opens with “Explain”, the narration, “Why?” or a tool", async ({ page }) => {
  const cluster = await openAsVisitor(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  const narration = button(cluster, "Read the whole narration");
  expect(await cluster.locator("raft-now").ariaSnapshot()).toMatch(/text: .*R5 leads/);
  for (const [tab, open] of [
    ["Narration", () => button(cluster, "Explain").click()],
    ["Why?", () => page.keyboard.press("w")],
    ["Settings", () => use(cluster, "Settings")],
    ["Narration", () => narration.click()],
  ] as const) {
    await expect(cluster.getByRole("tab")).toHaveCount(0);
    await open();
    await expect(cluster.getByRole("tab", { selected: true })).toHaveText(tab);
    await button(cluster, "Close the panel").click();
    await expect(button(cluster, "Explain")).toBeFocused();
  }
});

test("the sentence fits each window", { tag: "@wide" }, async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openAsVisitor(page);

  await test.step("a phone shows the whole situation, above the stage", async () => {
    await goTo(cluster, 1000);
    const sentence = cluster.locator("raft-situation").getByText("will ask for votes");
    await expect(sentence).toBeInViewport({ ratio: 1 });
    const { y, height } = await boxOf(sentence);
    expect(y + height).toBeLessThanOrEqual((await boxOf(cluster.locator("raft-stage"))).y + 1);
  });

  await test.step("the sentence has at least 15 px, and a larger window never has a smaller one", async () => {
    const found: { width: number; height: number; px: number }[] = [];
    for (const width of EVERY_SIZE ? [360, 577, 896, 1281, 1920] : [577, 1281]) {
      for (const height of EVERY_SIZE ? [390, 544, 721, 1080] : [390, 544, 721]) {
        await page.setViewportSize({ width, height });
        // The line is replaced when the arrangement changes.
        const px = await call(cluster, ({ shadowRoot }) =>
          Number.parseFloat(
            getComputedStyle(shadowRoot?.querySelector(".line") as Element).fontSize,
          ),
        );
        const smaller = found.filter((it) => it.width <= width && it.height <= height);
        const least = Math.max(15, ...smaller.map((it) => it.px));
        expect(px, `${width}×${height}`).toBeGreaterThanOrEqual(least);
        found.push({ width, height, px });
      }
    }
  });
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
