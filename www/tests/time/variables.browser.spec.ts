/** The page “Variables” of a menu on the stage: its place, its focus and its colours, while the reader steps. */

import type { Locator, Page } from "@playwright/test";
import type { RaftStage } from "../../src/cluster/stage/raft-stage.js";
import { violations } from "../access/axe.js";
import { button } from "../arrangement/embed.js";
import {
  choose,
  clickOnStage,
  expect,
  goTo,
  laidOut,
  openAsVisitor,
  replica,
  test,
  view,
} from "../cluster.js";
import { host } from "../element/host-page.js";
import { boxOf, overlap } from "../looks.js";
import { openHelp, openMenu } from "../menus.mjs";

/** Opens a figure just before the leader learns of a rejection. A host's speed makes it step by events. */
async function openFigure(page: Page): Promise<Locator> {
  await page.setViewportSize({ width: 750, height: 900 });
  const tag = `<raft-cluster scenario="log-repair" level="steps" speed="0.1" paused></raft-cluster>`;
  const cluster = await host(page, `<button>Elsewhere</button>${tag}`);
  await goTo(cluster, 562_000);
  return cluster;
}

test("a figure's variables stay open while the reader steps", async ({ sharedPage: page }) => {
  const cluster = await openFigure(page);

  await test.step("the keyboard steps from the variables and from the buttons, and Enter elsewhere closes them", async () => {
    const menu = cluster.locator("raft-action-menu");
    await replica(cluster, 1).press("Enter");
    await menu.getByRole("menuitem", { name: "Variables" }).press("Enter");
    await expect(menu.getByRole("group", { name: "Variables" })).toBeFocused();
    await page.keyboard.press(">");
    await expect(menu.locator("mark")).toHaveText(["R2:4 → 2"]);
    expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);
    const step = button(cluster, "Step forward");
    while (!(await step.evaluate((it) => it.matches(":focus")))) {
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
    await expect(menu.locator("mark")).toHaveCount(0);
    await expect(menu).toContainText("commitIndex");
    await page.getByRole("button", { name: "Elsewhere" }).press("Enter");
    await expect(menu).toHaveCount(0);
  });

  await test.step("Escape closes the variables while a step button has the focus", async () => {
    await goTo(cluster, 562_000);
    await clickOnStage(cluster, 1);
    await choose(cluster, "Variables");
    const step = button(cluster, "Step forward");
    await step.press("Enter");
    await page.keyboard.press("Escape");
    await view(cluster);
    expect(await cluster.locator("raft-action-menu").count()).toBe(0);
    await expect(step).toBeFocused();
  });

  for (const width of [750, 360]) {
    await test.step(`at ${width} px, the variables stay open beside the steps, and a step's whole text is in sight`, async () => {
      await page.setViewportSize({ width, height: 900 });
      await goTo(cluster, 562_000);
      const menu = cluster.locator("raft-action-menu");
      const status = cluster.locator("p.status");
      await clickOnStage(cluster, 1);
      await choose(cluster, "Variables");
      await button(cluster, "Step forward").click();
      await expect(menu.locator("mark")).toHaveText(["R2:4 → 2"]);
      while (!(await status.innerText()).includes("commitIndex 3 → 4")) {
        await button(cluster, "Step forward").click();
        await view(cluster);
        for (const part of [replica(cluster, 1), cluster.locator("raft-transport"), status]) {
          expect(overlap(await boxOf(menu), await boxOf(part))).toBe(false);
        }
        expect(await status.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
      }
      const list = await openMenu(cluster, "Time:");
      await expect(list.locator("kbd")).toHaveCount(0);
      await list.getByRole("button", { name: "Next event, skipping clock ticks" }).click();
      await view(cluster);
      expect((await list.isVisible()) && overlap(await boxOf(list), await boxOf(status))).toBe(
        false,
      );
      await button(cluster, "Play").click();
      await expect(menu.locator("mark")).toHaveCount(0);
      await expect(menu).toContainText("commitIndex");
      await page.getByRole("button", { name: "Elsewhere" }).click();
      await expect(menu).toHaveCount(0);
    });
  }

  await test.step("a changed value can be read in the forced colours of a dark theme", async () => {
    await goTo(cluster, 562_000);
    await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
    await clickOnStage(cluster, 1);
    await choose(cluster, "Variables");
    await button(cluster, "Step forward").click();
    const coloursOf = (part: string) =>
      cluster.locator(`raft-action-menu ${part}`).evaluate((it) => {
        const { color, backgroundColor } = getComputedStyle(it);
        return [color, backgroundColor];
      });
    expect(await coloursOf("mark")).toEqual(["rgb(255, 255, 255)", "rgb(0, 0, 0)"]);
  });
});

test("the help's variables leave the repair in sight, at each size", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  for (const [width, height] of [
    [1280, 800],
    [390, 844],
    [360, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    await openHelp(cluster, "Explore");
    await cluster.getByRole("button", { name: "Follow the paper's variables" }).click();
    await cluster.locator(".variables").waitFor();

    await test.step(`at ${width} px, they leave R2, and the messages on their way to it, in sight`, async () => {
      await laidOut(cluster);
      const menu = await boxOf(cluster.locator("raft-action-menu"));
      const [from, to] = [await boxOf(replica(cluster, 1)), await boxOf(replica(cluster, 2))];
      expect.soft(overlap(menu, to), `R2 at ${width} px`).toBe(false);
      for (const share of [0.35, 0.5, 0.65]) {
        const x = from.x + from.width / 2 + share * (to.x - from.x);
        const y = from.y + from.height / 2 + share * (to.y - from.y);
        const message = { x: x - 6, y: y - 6, width: 12, height: 12 };
        expect.soft(overlap(menu, message), `${share} of the way at ${width} px`).toBe(false);
      }
    });

    await test.step(`at ${width} px, they cover no message's words, at any step of the repair`, async () => {
      for (let step = 0; step < 4; step += 1) {
        await laidOut(cluster);
        const menu = await boxOf(cluster.locator("raft-action-menu"));
        const labels = await cluster.locator("raft-stage").evaluate((stage: RaftStage) => {
          const { x: left, y: top, width } = stage.getBoundingClientRect();
          const zoom = width / (stage.layout?.width ?? width);
          const own = stage.drawing?.plates.filter(({ message }) =>
            [message.from, message.to].includes(2),
          );
          return (own ?? []).map(({ x, y, r, halfWidth, lines }) => ({
            lines: lines.length,
            x: left + zoom * (x - halfWidth),
            y: top + zoom * (y - r),
            width: 2 * zoom * halfWidth,
            height: 2 * zoom * r,
          }));
        });
        // Beside the list, the narrowest phone has room only for an append's brief label.
        const linesMin = width > 360 ? 2 : 1;
        const readable = labels.map((label) => label.lines >= linesMin && !overlap(menu, label));
        expect.soft(readable, `R2's message at step ${step} and ${width} px`).toEqual([true]);
        await button(cluster, "Step forward").click();
      }
    });
  }
});
