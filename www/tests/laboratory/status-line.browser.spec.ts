/** The banner and the status line, when a run halts or is paused. */

import { call, expect, goTo, nextFrames, openPage, speedUp, test, view } from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { pickScenario, showTab, use } from "../menus.mjs";
import { reopen } from "./screen.js";

test("a run that halts says why", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);

  await test.step("the narration of a lost value is read as it plays, and its banner covers nothing", async () => {
    await showTab(cluster, "Search");
    await use(cluster, "Help");
    await cluster.getByRole("button", { name: "Lose a saved value" }).click();
    await expect(cluster.getByRole("tab", { selected: true })).toHaveText("Narration");
    await speedUp(cluster, 10);
    const banner = cluster.locator(".banner");
    await expect(banner).toContainText("x = 1 was saved");
    expect(await banner.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
    for (const part of ["raft-stage", "raft-client-form", "raft-timeline", "raft-side-panel"]) {
      expect(overlap(await boxOf(banner), await boxOf(cluster.locator(part))), part).toBe(false);
    }
    await expect(cluster.locator("raft-narration-panel [aria-current=step]")).toBeInViewport({
      ratio: 1,
    });
  });

  await test.step("after a stop the next scenario plays; one that is paused says so", async () => {
    await call(cluster, (element) => {
      element.open("commits-older-term");
      element.play();
    });
    await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
    await cluster.getByRole("button", { name: "Play", exact: true }).click();
    await expect(
      cluster.getByText(/The simulation has stopped because a property is broken/),
    ).toBeVisible();
    await pickScenario(cluster, "bridge");
    await expect(cluster.getByRole("button", { name: "Pause" })).toBeVisible();

    await page.keyboard.press("Escape");
    await cluster.getByRole("button", { name: "Pause" }).click();
    await pickScenario(cluster, "tied-vote");
    const atStart = cluster.getByText("Paused at the start: press Play.");
    await expect(atStart).toBeVisible();
    await call(cluster, (element) => element.step());
    await expect(atStart).toBeHidden();
  });

  await test.step("the message about a stale read leaves the form free, and goes when its moment is left", async () => {
    const banner = cluster.locator(".banner");
    await reopen(cluster, "reads-without-round", 0);
    await speedUp(cluster);
    await call(cluster, (element) => element.play());
    await expect(banner).toContainText(/entry \d+\. Planted flaw/);
    await cluster.getByRole("button", { name: "Put", exact: true }).click({ trial: true });
    await goTo(cluster, 900_000);
    await expect(banner).toBeHidden();
    await call(cluster, (element) => element.play());
    await expect(banner).toContainText("Stale read!");
    await call(cluster, (element) => element.play());
    await expect(banner).toBeHidden();
  });
});

test("a reader who wants less motion gets still pictures", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.clock.install();
  const cluster = await openPage(page);

  await test.step("starts paused where less motion is wanted", async () => {
    await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    await nextFrames(page, 3);
    expect((await view(cluster)).now_us).toBe(0);
  });

  await test.step("with less motion it says why it is paused, and goes on in still pictures", async () => {
    const notice = cluster.getByText(/Paused for reduced motion/);
    // The notice fits its line.
    for (const width of [360, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      await expect(notice).toBeVisible();
      await expect
        .poll(() => notice.evaluate((box) => box.scrollHeight - box.clientHeight))
        .toBe(0);
    }
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 600_000);
    await cluster.getByRole("button", { name: "Play", exact: true }).click();
    const front = cluster.locator("raft-stage canvas.front");
    const pictures = new Set<string>();
    for (let ms = 0; ms < 1500; ms += 150) {
      await page.clock.runFor(150);
      pictures.add(await front.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL()));
    }
    expect(pictures.size).toBeLessThanOrEqual(5);
    expect(pictures.size).toBeGreaterThan(1);
  });
});
