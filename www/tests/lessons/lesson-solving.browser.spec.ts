/** Solves tasks of the later lessons with the page's own controls, at the moments at which the page pauses. */

import type { Locator } from "@playwright/test";
import { clickOnStage, expect, test } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { put, withLearner } from "./learner.js";
import { hurry, openScreen, press } from "./lesson-screens.js";

const guideOf = (cluster: Locator) => cluster.locator("raft-guide");
const paused = (cluster: Locator) => expect(guideOf(cluster)).toContainText("Paused.");

async function actOn(cluster: Locator, replica: number, action: string | RegExp): Promise<void> {
  await clickOnStage(cluster, replica);
  await cluster.locator("raft-guide-bar").getByRole("button", { name: action }).click();
}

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

test("a snapshot without sessions shows its harm before the rule is asked for", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-10.6");
  await expect(guideOf(cluster)).toContainText("Select a replica");
  await actOn(cluster, 1, /snapshot/);
  await paused(cluster);
  await actOn(cluster, 3, "Restart");
  await expect(guideOf(cluster)).toContainText("R3 would apply it again");
  await press(cluster, "A snapshot holds the clients’ sessions.");
  await press(cluster, "Check my answer");
  await expect(guideOf(cluster)).toContainText("including the sessions");
});

test("two candidates among three replicas get a verdict", async ({ sharedPage: page }) => {
  const cluster = await openScreen(page, "#learn.lesson-2.5");
  await actOn(cluster, 1, "Time out");
  await actOn(cluster, 2, "Time out");
  await press(cluster, "Continue");
  await expect(cluster.locator(".not")).toContainText(
    "R1 won an election. A replica still had its vote to give",
  );
});

test(
  "a put that is too slow is told its time and the goal",
  withLearner((learner) => {
    learner.open("lesson-10.5.2");
    learner.play(put("1"));
    expect(textsIn(learner.column, ".not")[0]).toMatch(
      /“x = 1 saved” after 48\d\sms\. The goal is 80\sms\./,
    );
  }),
);
