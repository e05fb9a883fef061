/** The exam in the page: its questions, its result, and a retake. */
import { EXAM } from "../../src/features/guide/chapters/course.js";
import { expect, test } from "../cluster.js";
import { CHAPTERS, TASKS } from "./lesson-files.js";
import { choose, openScreen, press } from "./lesson-screens.js";

const QUESTIONS = TASKS.filter(({ place }) => place.chapter === EXAM);

test("the exam can be taken, and taken again", async ({ page }) => {
  // With these numbers, shuffling reverses a list.
  await page.addInitScript(() => {
    Math.random = () => 0;
  });
  const cluster = await openScreen(page, "#learn.lesson-10.rule");

  await test.step("the exam shuffles its choices, and its result links the weak themes to lessons", async () => {
    await press(cluster, "Take the exam");
    await press(cluster, "Start the exam");
    const [first, last] = [QUESTIONS[0]?.task.guess, QUESTIONS.at(-1)?.task.guess];
    const counter = cluster.getByText(`Question 1 of ${QUESTIONS.length}`);
    expect(
      await counter.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth),
    ).toBe(0);
    const reversed = first?.answers.map(({ say }) => say).reverse() ?? [];
    await expect(cluster.locator(".answers button")).toHaveText(reversed);
    await choose(cluster, first, true);
    await press(cluster, "Check my answer");
    await expect(cluster.locator("raft-guide .answer")).toContainText("Correct.");

    await page.goto(`./${QUESTIONS.at(-1)?.address}`);
    await choose(cluster, last, false);
    await press(cluster, "Check my answer");
    await press(cluster, "See my result");
    await expect(cluster.getByText("1 of 2 correct so far")).toBeInViewport();
    await expect(cluster.getByRole("button", { name: "Continue at question 2" })).toBeVisible();
    const { parts = [], lessons = {} } = CHAPTERS[EXAM] ?? {};
    const theme = Object(parts.at(-1)).title;
    await expect(cluster.locator("[data-weak]")).toContainText(theme);
    await press(cluster, `Review lesson ${lessons[theme]}`);
    await expect(cluster.getByTitle("All lessons")).toContainText(`Lesson ${lessons[theme]} `);
  });

  await test.step("a retake can be continued after a reload, and replaces the result once it is complete", async () => {
    await page.goto("./#learn.exam");
    await press(cluster, "Forget");
    await page.goto(`./#learn.progress___${"11110".repeat(5)}`);
    await page.goto("./#learn.exam");
    await press(cluster, "Take the exam again");
    await choose(cluster, QUESTIONS[0]?.task.guess, false);
    await press(cluster, "Check my answer");
    await page.goto("./#learn.exam");
    await page.reload();
    await expect(cluster.locator(".score")).toHaveText("20 of 25 correct");
    await expect(cluster.locator("raft-lessons .words")).toContainText("0 of 1 correct so far");
    await press(cluster, "Continue at question 2");
    await expect(cluster.getByTitle("All lessons")).toContainText("Question 2 of");
  });
});
