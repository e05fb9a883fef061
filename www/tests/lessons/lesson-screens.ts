/** Shared by the tests of the lessons: ways to open a screen of the course and to act on it. */

import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { destinationIn } from "../../src/features/guide/chapters/course.js";
import type { Question } from "../../src/features/guide/guide-state.js";
import { call, expect, laidOut, ready } from "../cluster.js";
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

/**
 * Shows a step such as `lesson-3.4` in an open cluster, and waits until it is drawn. The progress and the
 * attempts at earlier steps are erased.
 */
export async function showStep(cluster: Locator, address: string): Promise<void> {
  const isOpen = await cluster.evaluate(
    async ({ controller }: RaftCluster, destination) => {
      const { school } = controller.guide;
      await school.load();
      school.forget();
      return destination !== undefined && school.openAt(destination);
    },
    destinationIn(address.replace("#learn.", "")),
  );
  expect(isOpen, address).toBe(true);
  await laidOut(cluster);
}

/** Imitates the browser's setting for the font size. The element ignores the page's size, so it gets its own. */
export function setFontSize(cluster: Locator, percent: number): Promise<void> {
  return cluster.evaluate((element, percent) => {
    document.documentElement.style.fontSize = `${percent}%`;
    element.style.fontSize = `${0.16 * percent}px`;
  }, percent);
}

/** Makes the guide play ten times as far in each frame, for a test that looks only at its pauses. */
export function hurry(cluster: Locator): Promise<void> {
  return call(cluster, ({ controller }) => {
    const { pace } = controller;
    const follow = pace.follow.bind(pace);
    pace.follow = (flow) =>
      follow(
        flow && { endUs: flow.endUs, after: (us, ms, speed) => flow.after(us, 10 * ms, speed) },
      );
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
