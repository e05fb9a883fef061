/** The places at which the lessons offer “Why?”, and the questions that it offers about entries. */
import { questionsOf } from "../../src/cluster/panels/inspector/questions.js";
import { EXAM } from "../../src/features/guide/chapters/course.js";
import type { GuideState } from "../../src/features/guide/guide-state.js";
import { offersWhy } from "../../src/features/guide/panel/offers-why.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { textsIn } from "../rendered.js";
import { withLearner } from "./learner.js";
import { screenOf } from "./learner-controls.js";

test(
  "the exam does not offer why",
  withLearner((learner) => {
    const offersAt = (address: string) => {
      learner.open(address);
      learner.controller.selection.inspect({ kind: "replica", id: 1 });
      expect(textsIn(screenOf(learner), ".about")).toHaveLength(1);
      return textsIn(screenOf(learner), "raft-lesson-why").length;
    };
    expect(["lesson-1.1.3", "exam-after.1"].map(offersAt)).toEqual([1, 0]);
  }),
);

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

test("a restarted leader is asked about the entry that waits, not about one that it forgot", ({
  lab,
}) => {
  lab.open("figure-8", 840_000);
  lab.controller.selection.inspect({ kind: "replica", id: 1 });
  const labels = questionsOf(lab.controller.state).map(({ label }) => label);
  expect(labels.filter((label) => /entry \d/.test(label))).toEqual([
    "Why is entry 2 not committed?",
    "Why doesn't R1 know that entry 1 is committed?",
  ]);
});
