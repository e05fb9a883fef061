/** Solves a task of each kind with the page's own controls, at the moments at which the page pauses. */

import type { Locator } from "@playwright/test";
import { expect, test } from "../cluster.js";
import { CHAPTERS, decision, findTask, TASKS } from "./lesson-files.js";
import { choose, hurry, openScreen, press } from "./lesson-screens.js";

const guideOf = (cluster: Locator) => cluster.locator("raft-guide");
const verdict = (cluster: Locator) => cluster.locator("raft-guide .answer");
const paused = (cluster: Locator) => expect(guideOf(cluster)).toContainText("Paused.");

test("a lost reply gets one request into the log twice", { tag: "@journey" }, async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-7.2");
  await hurry(cluster);
  await press(cluster, "Put");
  await paused(cluster);
  await press(cluster, "Lose client messages");
  await paused(cluster);
  await press(cluster, "Deliver client messages");
  await expect(guideOf(cluster)).toContainText("the replicas applied it only once");
});

test("a guess is answered by the run, and a lesson's last task completes the lesson", {
  tag: "@journey",
}, async ({ page }) => {
  const last = TASKS.filter(({ place, task }) => {
    return task.guess && place.part + 1 === CHAPTERS[place.chapter]?.order?.at(-1);
  })[0];
  const { address, task, place } = last ?? findTask(() => false);
  const cluster = await openScreen(page, address);
  await expect(cluster.getByText("Solving this task completes the lesson.")).toBeVisible();
  await expect(cluster.getByRole("button", { name: "Check my answer" })).toBeDisabled();
  await choose(cluster, task.guess, false);
  await press(cluster, "Check my answer");
  await expect(verdict(cluster)).toContainText("Not quite.");
  await expect(verdict(cluster)).toContainText(String(task.happened));
  await expect(cluster.locator('[data-mark="✗"]')).toHaveCount(1);
  await expect(cluster.locator('[data-mark="✓"]').first()).toBeVisible();

  await press(cluster, "Next");
  await press(cluster, "Try the last task");
  await choose(cluster, task.guess, true);
  await press(cluster, "Check my answer");
  await expect(verdict(cluster)).toContainText("Correct.");
  await press(cluster, "Next");
  await expect(
    cluster.getByRole("heading", { name: `Lesson ${place.chapter + 1} is done` }),
  ).toBeVisible();
});

test("the arrow keys slow the clock until the read is stale", { tag: "@journey" }, async ({
  page,
}) => {
  const trial = (await openScreen(page, "#learn.lesson-8.9")).locator("raft-clock-trial");
  await expect(trial.getByRole("status")).toContainText("The margin holds");
  await trial.getByRole("slider").press("End");
  await trial.getByRole("slider").press("ArrowLeft");
  await expect(trial.getByRole("slider")).toHaveAccessibleName("R1’s clock runs 55% slow");
  await expect(trial.getByRole("status")).toContainText("stale read");
});

test("a wrong yes shows its harm to a screen reader, and “Undo” takes it back", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, decision(2, 2));
  const harm = cluster.locator("raft-stage .harm");
  await press(cluster, "Vote for R2");
  await expect(harm).toContainText("Two leaders. R2: leader of term 1; R1: leader of term 1");
  await press(cluster, "Undo");
  await expect(harm).toHaveText("");
});
