/** The course in the page: its arc from the first visit to the exam's result, and a task of each kind. */

import type { Locator } from "@playwright/test";
import { EXAM } from "../../src/features/guide/chapters/course.js";
import { call, expect, ready, test } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { put, withLearner } from "./learner.js";
import { CHAPTERS, findTask, TASKS } from "./lesson-files.js";
import { choose, hurry, openScreen, press } from "./lesson-screens.js";

const QUESTIONS = TASKS.filter(({ place }) => place.chapter === EXAM);
const card = (cluster: Locator, chapter: number) =>
  cluster.locator(".card").filter({ hasText: CHAPTERS[chapter]?.title ?? "" });
const verdict = (cluster: Locator) => cluster.locator("raft-guide .answer");

test("a first visitor is in lesson 1, whose dots count each screen up to its rule", async ({
  page,
}) => {
  const cluster = await openScreen(page);
  const { title, order, rule } = CHAPTERS[0] ?? {};
  await page.getByRole("link", { name: "Try it with five" }).click();
  await expect(cluster.getByTitle("All lessons")).toHaveText(`Lesson 1 ${title}`);

  expect(await page.evaluate(() => localStorage.length)).toBe(0);

  const dots = cluster.locator(".dots:visible");
  const count = await dots.locator("i").count();
  const parts = new Set<number | undefined>();
  for (let screen = 2; screen < count; screen += 1) {
    await expect(dots).toHaveAttribute("aria-label", `Step ${screen} of ${count}`);
    const part = await call(cluster, ({ controller }) => {
      const { place } = controller.state.guide ?? {};
      controller.guide.next();
      return place && place.part + 1;
    });
    parts.add(part);
  }
  expect([...parts]).toEqual(order);
  await expect(dots).toHaveAttribute("aria-label", `Step ${count} of ${count}`);
  await expect(cluster.locator(".rule li")).toHaveText([...(rule?.lines ?? [])]);
  await expect(cluster.getByRole("link", { name: /In Search of/ })).toHaveAttribute(
    "href",
    /raft\.pdf$/,
  );
  await expect(page).toHaveURL(/#learn\.lesson-1\.rule$/);

  await press(cluster, "Back");
  await expect(dots).toHaveAttribute("aria-label", `Step ${count - 1} of ${count}`);
  await page.goBack();
  await press(cluster, "Read all ten rules");
  const lines = CHAPTERS.flatMap((chapter) => chapter.rule?.lines ?? []);
  await expect(cluster.locator(".rule li")).toHaveText(lines);
});

test("a reload stays on its step, a return offers to continue, and “Forget” erases it", async ({
  page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-4");
  await press(cluster, "Next");
  const second = cluster.getByRole("img", { name: /^Step 2 of/ });
  await expect(second).toBeVisible();
  await expect(page).not.toHaveURL(/#learn\.lesson-4(\.1)?$/);
  await page.reload();
  await expect(second).toBeVisible();

  await page.goto("about:blank");
  await openScreen(page);
  await expect(page.locator(".first-picture")).toBeHidden();
  await expect(cluster.locator("ol").first().locator(".card")).toHaveCount(4);
  await expect(card(cluster, 3)).toContainText("Step 2 of");
  await press(cluster, "Continue lesson 4");
  await expect(second).toBeVisible();

  await page.getByRole("link", { name: "Learn" }).click();
  await press(cluster, "Forget");
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
  await expect(cluster.getByRole("button", { name: "Start lesson 1" })).toBeVisible();
  await press(cluster, "Undo");
  await expect(cluster.getByRole("button", { name: "Continue lesson 4" })).toBeVisible();
});

test("an old link to progress opens the lessons, and its completed lessons are kept", async ({
  page,
}) => {
  const cluster = await openScreen(page, "#learn.progress_3k.8__11");
  await expect(card(cluster, 0)).toContainText("✓ Done");
  await expect(page).toHaveURL(/#learn\.lessons$/);
  await page.reload();
  await expect(card(cluster, 0)).toContainText("✓ Done");
  await expect(card(cluster, 1)).not.toContainText("Done");
  await expect(cluster.getByRole("button", { name: "Start lesson 2" })).toBeVisible();

  // Another person's link leaves the learner's exam answers as they are.
  await page.goto("./#learn.progress_3k.8__100");
  await expect(cluster.getByText(/so yours were kept/)).toBeVisible();
  await expect(card(cluster, 10)).toContainText("2 of 2");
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

test("a lesson's last question can be tried again at once", async ({ sharedPage: page }) => {
  const { address, task } = findTask(({ happened }) =>
    happened?.includes("replaced R3 as a voter"),
  );
  const cluster = await openScreen(page, address);
  await choose(cluster, task.guess, false);
  await press(cluster, "Check my answer");
  await expect(cluster.locator("raft-guide .big")).toHaveText("Try again");
  await press(cluster, "Try again");
  await choose(cluster, task.guess, true);
  await press(cluster, "Check my answer");
  await expect(verdict(cluster)).toContainText("Correct.");
  await expect(cluster.getByText(/completes the lesson|Try again/)).toHaveCount(0);
});

test("a correct choice that was left out is marked as missed", async ({ sharedPage: page }) => {
  const cluster = await openScreen(page, "#learn.lesson-6.5");
  await press(cluster, "Its term");
  await press(cluster, "Whom it voted for");
  await press(cluster, "Check my answer");
  await expect(cluster.locator('[data-mark="✓"]')).toHaveText([
    "Its term ✓",
    "Whom it voted for ✓",
    "Its log missed",
  ]);
});

test(
  "a task that limits the actions says that a put is not one",
  withLearner((learner) => {
    learner.open("lesson-6.2");
    expect(textsIn(learner.column, ".means")[0]).toContain("1 action left. A put does not count.");
  }),
);

test(
  "success says what happened before it asks, and a shown solution earns no praise",
  withLearner((learner) => {
    const { address, task, place } = findTask(
      ({ rule, solution }) => rule && solution.length === 1,
    );
    const { guide } = learner;
    const solved = () => JSON.parse(guide.school.progress.text).solved;
    const answer = (right: boolean) => {
      guide.choose(task.rule?.answers.findIndex((it) => Boolean(it.right) === right) ?? -1);
      guide.check();
      return learner.feedback;
    };
    const question = `${task.happened} Which rule is broken here?`;
    learner.open(address);
    for (const _ of [...task.hints, "Show me how"]) {
      guide.hint();
    }
    learner.watch();
    expect(textIn(learner.column)).toContain(`This is what happened ${question}`);
    expect(answer(true)).toContain("Correct.");
    expect(solved()).toEqual([]);

    guide.again();
    learner.watch();
    learner.play(...learner.solution);
    expect(textIn(learner.column)).toContain(`You did it ${question}`);
    expect(answer(false)).toContain("Not quite.");
    expect(answer(true)).toContain(String(task.learned));
    expect(learner.feedback).not.toContain("The shortest solution");
    expect(solved()).toEqual([`${place.chapter + 1}.${place.part + 1}`]);
  }),
);

test(
  "time waits after the first right move, and a detour is shown the shortest way",
  withLearner((learner) => {
    learner.open("lesson-1.1.5");
    learner.play({ crash: { replica: 2 } });
    expect(learner.feedback).toMatch(
      /So far: Only one has crashed\. .*\s*Paused\. Make your next move, or press Continue\./,
    );
    learner.play({ restart: { replica: 2 } }, { crash: { replica: 2 } });
    learner.play({ crash: { replica: 4 } }, put("8"));
    expect(learner.feedback).toContain("✓ Done.");
    expect(learner.feedback).toMatch(
      /The shortest solution we know: Crash R\d\. Crash R\d\. Put x = 8\./,
    );
  }),
);

test("an action without a place on the stage is offered as a button", async ({
  sharedPage: page,
}) => {
  const { address, task } = findTask(
    ({ offers, solution, rule }) => offers.length > 1 && solution.length === 1 && !rule,
  );
  const right = task.offers.find(
    (offer) => JSON.stringify(offer.do) === JSON.stringify(task.solution[0]?.do),
  );
  const cluster = await openScreen(page, address);
  await hurry(cluster);
  await press(cluster, right?.say ?? "");
  await expect(verdict(cluster)).toContainText(`✓ Done. ${task.happened}`);
});

test("the exam shuffles its choices, and its result links the weak themes to lessons", async ({
  page,
}) => {
  // With these numbers, shuffling reverses a list.
  await page.addInitScript(() => {
    Math.random = () => 0;
  });
  const cluster = await openScreen(page, "#learn.lesson-10.rule");
  await press(cluster, "Take the exam");
  await press(cluster, "Start the exam");
  const [first, last] = [QUESTIONS[0]?.task.guess, QUESTIONS.at(-1)?.task.guess];
  const counter = cluster.getByText(`Question 1 of ${QUESTIONS.length}`);
  expect(await counter.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(
    0,
  );
  const reversed = first?.answers.map(({ say }) => say).reverse() ?? [];
  await expect(cluster.locator(".answers button")).toHaveText(reversed);
  await choose(cluster, first, true);
  await press(cluster, "Check my answer");
  await expect(verdict(cluster)).toContainText("Correct.");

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

test("the exam keeps a numbered list of choices in order", async ({ page }) => {
  await page.addInitScript(() => {
    Math.random = () => 0;
  });
  const cluster = await openScreen(page, QUESTIONS[3]?.address);
  await expect(cluster.locator(".answers button")).toHaveText(["Entry 1", "Entry 2", "Entry 3"]);
});

test("the exam without answers shows no result until its last question is answered", async ({
  page,
}) => {
  const cluster = await openScreen(page, "#learn.exam-before");
  await choose(cluster, QUESTIONS[0]?.task.guess, true);
  await press(cluster, "Next question");
  await expect(cluster.getByTitle("All lessons")).toContainText("Question 2 of");
  await expect(verdict(cluster)).toHaveText("");
  await page.goto("./#learn.exam");
  await expect(
    cluster.getByRole("button", { name: /without answers, at question 2/ }),
  ).toBeVisible();
  await expect(cluster.getByText("Your result")).toHaveCount(0);

  await page.goto(`./#learn.exam-before.${QUESTIONS.length}`);
  await choose(cluster, QUESTIONS.at(-1)?.task.guess, false);
  await press(cluster, "See my result");
  await expect(cluster.getByText("1 of 2 correct so far")).toBeVisible();
});

test("an address of a lesson that does not exist opens the list of lessons", async ({ page }) => {
  await page.goto("./#learn.lesson-3.99");
  const cluster = page.locator("raft-cluster");
  await ready(cluster);
  await expect(cluster.getByRole("heading", { name: "Raft in ten lessons" })).toBeVisible();
});
