/** Shared by the tests of the lessons: ways to open a screen of the course and to act on it. */

import type { Locator, Page } from "@playwright/test";
import type { Question } from "../../src/features/guide/guide-state.js";
import type { Pace } from "../../src/model/core/pace.js";
import { call, expect, ready } from "../cluster.js";
import { visit } from "../fixture/shared-tab.js";

/** Opens an address with reduced motion and at the fastest pace, and waits for the cluster. */
export async function openScreen(page: Page, address = "#learn"): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit(page, address);
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  const isThere = () =>
    call(cluster, ({ controller: { state } }) => Boolean(state.coursePage ?? state.guide?.place));
  await expect.poll(isThere).toBe(true);
  await call(cluster, ({ controller }) => {
    controller.guide.haste = "faster";
  });
  return cluster;
}

/** Makes the guide play ten times as far in each frame, for a test that looks only at its pauses. */
export function hurry(cluster: Locator): Promise<void> {
  return call(cluster, ({ controller }) => {
    const pace: Pace = Object.getPrototypeOf(controller.pace);
    const { follow } = pace;
    pace.follow = function (flow) {
      follow.call(
        this,
        flow && { endUs: flow.endUs, after: (us, ms, speed) => flow.after(us, 10 * ms, speed) },
      );
    };
  });
}

export function press(cluster: Locator, name: string | RegExp): Promise<void> {
  return cluster.getByRole("button", { name, exact: true }).click();
}

/** Chooses all right answers of a question, or one wrong answer. */
export async function choose(cluster: Locator, question: Question | undefined, right: boolean) {
  const fitting = question?.answers.filter((answer) => Boolean(answer.right) === right) ?? [];
  for (const { say } of right ? fitting : fitting.slice(0, 1)) {
    await cluster.locator(".answers").getByRole("button", { name: say, exact: true }).click();
  }
}
