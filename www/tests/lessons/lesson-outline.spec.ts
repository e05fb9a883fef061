/** The length and the rhythm of the lessons. */

import { EXAM } from "../../src/features/guide/chapters/course.js";
import { sectionsOf } from "../../src/features/guide/chapters/outline.js";
import { expect, test } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { withLearner } from "./learner.js";
import { CHAPTERS, scenarioSteps, TASKS } from "./lesson-files.js";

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

test(
  "a skipped step keeps its address",
  withLearner((learner) => {
    learner.open("lesson-3.8.2");
    expect(textsIn(learner.column, "h2")).toEqual(["R1 refuses"]);
  }),
);
