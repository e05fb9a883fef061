/** The length and the rhythm of the lessons. */
import { EXAM } from "../../src/features/guide/chapters/course.js";
import { sectionsOf } from "../../src/features/guide/chapters/outline.js";
import { expect, test } from "../cluster.js";
import { CHAPTERS, scenarioSteps, TASKS } from "./lesson-files.js";
import { openScreen, press } from "./lesson-screens.js";

/** Each lesson as a letter per screen: `A` if the learner acts or answers. The opening, the quiz and the rule card count. */
const RHYTHMS = CHAPTERS.slice(0, EXAM).map((chapter, at) => {
  const screens = sectionsOf(chapter, scenarioSteps).flatMap(({ part, steps, shown }) =>
    shown.map((step) => (steps[step]?.task || chapter.clock_trial === part + 1 ? "A" : "-")),
  );
  return `${at === 0 ? "A" : ""}${screens.join("")}${chapter.quiz ? "A" : ""}-`;
});

test("lessons 1 to 4 have at most 65 screens", () => {
  expect(RHYTHMS.slice(0, 4).join("").length).toBeLessThanOrEqual(65);
});

test("the learner acts on at least one of any four screens in a row", () => {
  expect(RHYTHMS.filter((rhythm) => rhythm.includes("----"))).toEqual([]);
});

test("lessons 3 and 4 begin with moves on the cluster, and Figure 8 is caused before it is named", () => {
  for (const [at, chapter] of [...CHAPTERS.entries()].slice(2, 4)) {
    const screens = sectionsOf(chapter, scenarioSteps).flatMap(({ part, steps, shown }) =>
      shown.map((step) => ({
        say: steps[step]?.say,
        task: TASKS.find(
          (it) => it.place.chapter === at && it.place.part === part && it.step === step,
        )?.task,
      })),
    );
    const first = screens.findIndex(({ task }) => task?.solution.length);
    expect([0, 1, 2, 3]).toContain(first);
    const named = screens.findIndex((screen) => JSON.stringify(screen).includes("Figure 8"));
    expect(named).toBe(at === 3 ? first : -1);
  }
});

test("a skipped step and a repeat keep their addresses, and each card has its minutes", async ({
  page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-3.8.2");
  await expect(cluster.getByRole("heading")).toHaveText("R1 refuses");
  await page.goto("./#learn.lesson-1.rule");
  await press(cluster, "Find the broken rule");
  await expect(page).toHaveURL(/lesson-1\.7$/);
  await press(cluster, "Lesson 1 More practice");
  await expect(cluster.locator(".card", { hasText: /about \d+ min/ })).toHaveCount(10);
});

test("the big button stays in its place, so a double click chooses no answer", async ({
  sharedPage: page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-2.1");
  const before = await cluster.locator(".big").boundingBox();
  await cluster.locator(".big").dblclick();
  await expect(cluster.locator(".answers button:enabled")).toHaveCount(2);
  expect(await cluster.locator(".big").boundingBox()).toEqual(before);
});
