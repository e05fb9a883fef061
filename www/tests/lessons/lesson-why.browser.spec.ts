/** "Why?" inside the lessons, and the questions that it offers about entries. */

import type { Locator, Page } from "@playwright/test";
import { EXAM } from "../../src/features/guide/chapters/course.js";
import type { GuideState } from "../../src/features/guide/guide-state.js";
import { offersWhy } from "../../src/features/guide/panel/offers-why.js";
import { violations } from "../access/axe.js";
import { call, clickOnStage, expect, goTo, openPage, ready, test } from "../cluster.js";

/** Opens a step of the guide, and waits until time stands still at its moment. */
async function openStep(page: Page, address: string): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./#learn.${address}`);
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.state.guide?.phase))
    .toBe("waiting");
  return cluster;
}

const whereabouts = (cluster: Locator) =>
  call(cluster, ({ controller: { state }, simulation }) => [
    state.guide?.at,
    state.guide?.phase,
    simulation?.nowUs,
  ]);

test("a lesson answers why by keyboard on a small phone, and stays where it is", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openStep(page, "agreement.3");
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

test("the exam does not offer why", async ({ page }) => {
  const cluster = await openStep(page, "exam-after.1");
  await call(cluster, (element) => element.inspect({ kind: "replica", id: 1 }));
  await expect(cluster.locator("raft-guide-bar .about")).toBeVisible();
  await expect(cluster.locator("raft-lesson-why")).toHaveCount(0);
});

test("why is not offered while it could give an answer away", () => {
  const offers = (tasks: object[], state: Partial<GuideState> = {}) => {
    const lesson = { steps: tasks.map((task) => ({ task })) };
    return offersWhy({ lesson, at: 0, ...state } as GuideState);
  };
  expect(offers([{}])).toBe(true);
  expect(offers([{ guess: {} }])).toBe(false);
  expect(offers([{ guess: {} }], { guessed: true })).toBe(true);
  expect(offers([{ guess: {} }], { guessed: true, place: { chapter: EXAM, part: 0 } })).toBe(false);
  // An answer names the broken rule long before the lesson asks for it.
  expect(offers([{ rule: {} }])).toBe(false);
  expect(offers([{}, { rule: {} }])).toBe(false);
  expect(offers([{ rule: {} }], { solved: true })).toBe(true);
});

test("a restarted leader is asked about the entry that waits, not about one that it forgot", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=figure-8");
  await goTo(cluster, 840_000);
  await call(cluster, (element) => element.inspect({ kind: "replica", id: 1 }));
  const why = cluster.getByRole("region", { name: "Why?" });
  await expect(why.getByRole("button", { name: /entry \d/ })).toHaveText([
    "Why is entry 2 not committed?",
    "Why doesn't R1 know that entry 1 is committed?",
  ]);
});
