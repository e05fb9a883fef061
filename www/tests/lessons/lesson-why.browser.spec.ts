/** The sheet “Why?” inside the lessons. */

import type { Locator } from "@playwright/test";
import { violations } from "../access/axe.js";
import { call, clickOnStage, expect, test } from "../cluster.js";
import { openScreen } from "./lesson-screens.js";

const whereabouts = (cluster: Locator) =>
  call(cluster, ({ controller: { state }, simulation }) => [
    state.guide?.at,
    state.guide?.phase,
    simulation?.nowUs,
  ]);

test("a lesson answers why by keyboard on a small phone, and stays where it is", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-1.1.3");
  const before = await whereabouts(cluster);
  const button = cluster.getByRole("button", { name: "Why?", exact: true });
  const sheet = cluster.getByRole("dialog", { name: "Why?" });

  await clickOnStage(cluster, 3);
  await expect(button).toBeInViewport({ ratio: 1 });
  await button.press("Enter");
  await expect(sheet.locator(".answer")).toContainText("R3 leads term 1");
  await expect(sheet).toBeInViewport({ ratio: 1 });
  await sheet
    .getByRole("button", { name: /entry \d+/ })
    .first()
    .press("Enter");
  await expect(sheet.locator(".answer")).toContainText(/^Entry \d+ from term 1 is/);
  expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Escape");
  await expect(sheet).toBeHidden();
  await expect(button).toBeFocused();

  await call(cluster, (element) => element.inspect({ kind: "entry", replica: 3, index: 1 }));
  await button.press("Enter");
  await expect(sheet.locator(".answer")).toContainText("Entry 1 from term 1 is committed");
  await page.keyboard.press("Escape");

  await call(cluster, (element) => {
    const [id = 0] = element.simulation?.messages() ?? [];
    element.inspect({ kind: "message", id });
  });
  await button.press("Enter");
  await expect(sheet.locator(".answer")).toContainText(/If it arrived now|on its way/);
  expect(await whereabouts(cluster)).toEqual(before);
});
