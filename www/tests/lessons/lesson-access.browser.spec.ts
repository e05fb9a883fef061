/** The lessons on a phone, by keyboard and with large type. */

import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { violations } from "../access/axe.js";
import { call, clickOnStage, expect, ready, replica, test } from "../cluster.js";
import { EVERY_CASE } from "../wide.js";
import { type CourseTask, findTask, TASKS } from "./lesson-files.js";
import { choose, openScreen, press, setFontSize, showStep } from "./lesson-screens.js";

const QUESTIONS = TASKS.filter(({ task }) => task.guess ?? task.decide);

/**
 * Opens each question, and returns its faults: a form that is shown, or a choice that stays covered although
 * “More” is pressed for as long as it is offered.
 */
function faultsOfQuestions(cluster: Locator, questions: CourseTask[]): Promise<string[]> {
  return cluster.evaluate(async (element, questions) => {
    const { controller, renderRoot } = element as RaftCluster;
    const guide = renderRoot.querySelector("raft-guide");
    const root = guide?.shadowRoot;
    // A frame brings the layout and the scroll event, and the guide then updates “More”.
    const settle = async () => {
      await new Promise(requestAnimationFrame);
      await guide?.updateComplete;
    };
    const isInView = (choice: Element) => {
      const { left, top, bottom } = choice.getBoundingClientRect();
      return [top + 4, bottom - 4].every((y) =>
        choice.contains(root?.elementFromPoint(left + 12, y) ?? null),
      );
    };
    await controller.guide.school.load();
    const faults: string[] = [];
    for (const { place, step, address } of questions) {
      controller.guide.school.open(place, step);
      // The first frame gives the stage the height that its rows need.
      await settle();
      await settle();
      let unseen = [...(root?.querySelectorAll(".answers button") ?? [])];
      if (
        unseen.length < 2 ||
        renderRoot.querySelector("raft-guide-bar")?.renderRoot.querySelector("form")
      ) {
        faults.push(`${address} has a form, or no choices`);
      }
      for (let presses = 0; presses < 10; presses += 1) {
        unseen = unseen.filter((choice) => !isInView(choice));
        const more = root?.querySelector<HTMLElement>(".more");
        if (unseen.length === 0 || !more) {
          break;
        }
        more.click();
        await settle();
      }
      faults.push(...unseen.map((choice) => `${address} hides ${choice.textContent?.trim()}`));
    }
    return faults;
  }, questions);
}

test.describe("on a phone", () => {
  test.use({ hasTouch: true });

  test("every choice of every question is in view, or “More” leads to it", {
    tag: "@wide",
  }, async ({ sharedPage: page }) => {
    expect(QUESTIONS.length).toBeGreaterThan(30);
    const cluster = await openScreen(page, "#learn.lesson-1.1");
    // The sample of a phone has every `stride`th question.
    for (const { width, height, stride } of [
      { width: 390, height: 844, stride: 10 },
      { width: 360, height: 640, stride: 3 },
    ]) {
      await page.setViewportSize({ width, height });
      const questions = QUESTIONS.filter((_, at) => EVERY_CASE || at % stride === 0);
      expect.soft(await faultsOfQuestions(cluster, questions), `${width} × ${height}`).toEqual([]);
    }
  });
});

test("a phone has room for a verdict, its choices and its picture", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const { address, task } = findTask(({ guess }) => guess?.several);
  const cluster = await openScreen(page, address);

  await test.step("on a phone the verdict leaves the choices in view, and axe finds no fault", async () => {
    await choose(cluster, task.guess, false);
    await press(cluster, "Check my answer");
    await expect(cluster.locator("raft-guide .not")).toBeInViewport({ ratio: 0.95 });
    for (const choice of await cluster.locator(".answers button").all()) {
      await expect(choice).toBeInViewport({ ratio: 0.95 });
    }
    expect(await violations(page)).toEqual([]);
    await page.setViewportSize({ width: 360, height: 560 });
    expect(await violations(page)).toEqual([]);
  });

  await test.step("a small phone shows the logs beside a verdict, and every action of a replica", async () => {
    await page.setViewportSize({ width: 360, height: 640 });
    await showStep(cluster, "lesson-1.6");
    await press(cluster, "Only x = 1");
    await press(cluster, "Check my answer");
    await expect(cluster.locator(".not")).toBeInViewport();
    await expect(cluster.locator("raft-stage")).toBeInViewport({ ratio: 1 });
    expect(
      await call(cluster, ({ renderRoot }) =>
        renderRoot.querySelector("raft-stage")?.boxesOf({ cell: { replica: 3, index: 3 } }),
      ),
    ).toHaveLength(1);
    await showStep(cluster, "lesson-9.4");
    await expect(cluster.getByRole("heading")).toHaveText("There and back");
    await replica(cluster, 1).press("Enter");
    for (const name of ["Remove it from the cluster", "Why?", "Close"]) {
      await expect(cluster.getByRole("button", { name, exact: true })).toBeInViewport({ ratio: 1 });
    }
  });
});

test("a lesson can be followed by keyboard and with large type", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.lesson-1.1");

  await test.step("“Next” has the focus on arrival, and an action leaves the focus in the ring", async () => {
    const step = (number: number) => cluster.getByRole("img", { name: `Step ${number} of` });
    await expect(cluster.getByRole("button", { name: "Next" })).toBeFocused();
    const keys = { Enter: 4, Space: 5, ArrowLeft: 4, ArrowRight: 5 };
    for (const [key, number] of Object.entries(keys)) {
      await page.keyboard.press(key);
      await expect(step(number)).toBeVisible();
    }

    await page.goto("./#learn.lesson-1.1.5");
    await expect(step(6)).toBeVisible();
    // Escape closes the actions, whether the focus is among them or back on the replica.
    for (const keys of [["Escape"], ["Shift+Tab", "Escape"]]) {
      await replica(cluster, 2).press("Enter");
      await expect(cluster.locator(".about")).toBeVisible();
      for (const key of keys) {
        await page.keyboard.press(key);
      }
      await expect(cluster.locator(".about")).toHaveCount(0);
      await expect(replica(cluster, 2)).toBeFocused();
    }
    // A click on the picture leaves the focus outside the cluster.
    await clickOnStage(cluster, 2);
    await expect(cluster.locator(".about")).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(cluster.locator(".about")).toHaveCount(0);
    await replica(cluster, 2).press("Enter");
    await expect(cluster.getByRole("button", { name: "Crash", exact: true })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(replica(cluster, /^R2, crashed/)).toBeFocused();
  });

  await test.step("with large type the stage stays large, and hidden text is announced", async () => {
    await showStep(cluster, "lesson-1.1");
    await setFontSize(cluster, 200);
    const stageHeight = async () => (await cluster.locator("raft-stage").boundingBox())?.height;
    await expect.poll(stageHeight).toBeGreaterThan(500);
    await expect(cluster.locator("raft-guide-bar form")).toHaveCount(0);
    await expect(cluster.getByRole("button", { name: "Next" })).toBeInViewport({ ratio: 0.95 });
    await cluster.getByText("More ↓").click();
    const scrolled = () => cluster.locator("raft-guide").evaluate(({ scrollTop }) => scrollTop);
    await expect.poll(scrolled).toBeGreaterThan(0);
  });
});

test("a lesson in another element does not take the focus", async ({ sharedPage: page }) => {
  await openScreen(page, "#learn.lesson-1.1");
  await page.evaluate(() => {
    document.body.innerHTML = '<raft-cluster scenario="lesson-2"></raft-cluster>';
  });
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  await expect(cluster.getByTitle("All lessons")).toContainText("Lesson 2");
  await call(cluster, ({ controller }) => controller.guide.school.openPage({ kind: "lessons" }));
  await expect(cluster.locator(".card").first()).toBeVisible();
  expect(await page.evaluate(() => document.activeElement?.localName)).toBe("body");
});
