/** The exam's result belongs to one sitting, and is final only when that sitting is complete. */
import { readFileSync } from "node:fs";
import { mock } from "node:test";
import { askedIn, peopleIn, rightIn } from "../../src/features/grading/class.js";
import { EXAM } from "../../src/features/guide/chapters/course.js";
import { Progress } from "../../src/features/guide/chapters/progress.js";
import { examPage, examStatus } from "../../src/features/guide/pages/exam.js";
import { questionOf } from "../../src/features/guide/state.js";
import { expect, test } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { type Learner, withLearner } from "./learner.js";
import { choose, press, pressOnly, screenOf } from "./learner-controls.js";
import { TASKS } from "./lesson-files.js";

const QUESTIONS = TASKS.filter(({ place }) => place.chapter === EXAM);
const ALL = [...QUESTIONS.keys()];

const saved = (name: string) =>
  readFileSync(new URL(`../../../tests/saved/files/${name}`, import.meta.url), "utf8");

function answer(learner: Learner, isRight: boolean): void {
  choose(learner, isRight);
  learner.guide.check();
}

function pageOf({ guide }: Learner): string {
  const { words, buttons, note } = examPage(guide.school, "");
  return textIn([words, " ", buttons, " ", note]);
}

/** Reads the progress anew from its text, as another tab does. */
function reload({ guide: { school } }: Learner): void {
  const { text } = school.progress;
  school.forget();
  school.progress.read(text);
}

test(
  "a sitting that is left at the length of an earlier edition is not finished",
  withLearner((learner) => {
    const { progress } = learner.guide.school;
    for (const count of [20, 22]) {
      progress.forget();
      progress.readCode(`progress__${"1".repeat(count - 1)}_`);
      learner.open(`exam-before.${count}`);
      answer(learner, true);
      reload(learner);
      expect(pageOf(learner)).toContain(`Continue without answers, at question ${count + 1}`);
      expect(pageOf(learner)).not.toContain("Your result");

      progress.readCode(`progress___${"1".repeat(count - 1)}`);
      learner.open(`exam-after.${count}`);
      answer(learner, true);
      reload(learner);
      expect(pageOf(learner)).toContain(`${count} of ${count} correct so far`);
      expect(pageOf(learner)).not.toContain("You made no mistakes.");
      const { people } = peopleIn(progress.code);
      const asked = [...people, ...peopleIn(progress.text).people].map((person) =>
        askedIn(person, "after", ALL),
      );
      expect(asked).toEqual([25, 25]);
    }
  }),
);

test(
  "a saved sitting of an earlier edition keeps its score",
  withLearner(({ guide: { school } }) => {
    school.progress.read(saved("0.4.0/progress.json"));
    expect(examStatus(school)).toBe("21 of 22 correct");
    const { people } = peopleIn(school.progress.text);
    expect(people.map((person) => askedIn(person, "after", ALL))).toEqual([22]);
  }),
);

test(
  "a saved retake is continued, and teachers see the earlier result until its last answer",
  withLearner((learner) => {
    const { school } = learner.guide;
    const graded = () =>
      peopleIn(school.progress.text).people.map(({ after }) => rightIn(after, ALL));
    school.progress.read(saved("0.10.0/progress.json"));
    expect(school.openQuestion("before")).toBe(20);
    expect(school.progress.answers("before")).toHaveLength(25);
    expect([examStatus(school), graded()]).toEqual(["20 of 25 correct", [20]]);
    learner.open("exam-after");
    expect(learner.state.place?.part).toBe(24);
    answer(learner, true);
    expect([examStatus(school), graded()]).toEqual(["24 of 25 correct", [24]]);
    expect(pageOf(learner)).toContain("Take the exam again");

    // The older file must not bring back the first result, or the retake.
    school.progress.read(saved("0.10.0/progress.json"));
    expect(examStatus(school)).toBe("24 of 25 correct");
    expect(pageOf(learner)).toContain("Take the exam again");
  }),
);

test(
  "a link holds an unfinished retake, as the file does",
  withLearner((learner) => {
    const { school } = learner.guide;
    const { progress } = school;
    progress.readCode(`progress__${"0".repeat(25)}_${"1".repeat(25)}`);
    for (const address of ["exam-before", ...Array(4).fill("exam-after")]) {
      learner.open(address);
      answer(learner, false);
    }
    const { text, code } = progress;
    const link = saved("0.12.0/progress.link").trim();
    expect(`#learn.${code}`).toBe(link);
    school.forget();
    school.addProgressAt(link);
    expect(progress.text).toBe(text);
    expect(pageOf(learner)).toContain("Continue at question 5");
    const { people } = peopleIn(`Ada ${link}`);
    expect(people.map(({ name, after }) => [name, rightIn(after, ALL)])).toEqual([["Ada", 25]]);
  }),
);

test(
  "an unfinished exam gives no score for a theme that it has not reached",
  withLearner((learner) => {
    learner.open("exam-after");
    answer(learner, true);
    const scores = textIn(examPage(learner.guide.school, "").main).match(/\d+ of \d+/g);
    expect(scores).toEqual([expect.stringMatching(/^1 of/)]);
  }),
);

test(
  "an address without a question begins a retake of a complete sitting",
  withLearner((learner) => {
    const { progress } = learner.guide.school;
    progress.readCode(`progress__${"0".repeat(25)}_`);
    learner.open("exam-before");
    answer(learner, true);
    const reloaded = new Progress();
    reloaded.read(progress.text);
    expect(reloaded.answers("before")).toEqual(Array(25).fill(false));
    expect(pageOf(learner)).toContain("Continue without answers, at question 2");
  }),
);

test(
  "a revealed answer is final, after “Watch again”, “Back” and a reload",
  withLearner((learner) => {
    const { guide } = learner;
    const reopenings = [
      () => guide.again(),
      () => {
        guide.next();
        guide.back();
      },
      () => {
        reload(learner);
        learner.open("exam-after.4");
      },
      () => guide.again(),
    ];
    for (const isRight of [false, true]) {
      guide.school.progress.forget();
      learner.open("exam-after.4");
      answer(learner, isRight);
      learner.watch();
      for (const reopen of reopenings) {
        reopen();
        learner.watch();
        expect(questionOf(learner.state)).toBeUndefined();
        expect(learner.feedback).toMatch(isRight ? /^Correct\./ : /^Not quite\./);
        answer(learner, !isRight);
        expect(guide.school.progress.answers("after")[3]).toBe(isRight);
      }
      // Only the verdict is saved, so the page can't name the choices that were made.
      expect(textIn(learner.column)).not.toMatch(/missed|You chose/);
    }
  }),
);

test(
  "a visit to the laboratory carries no answer into another sitting",
  withLearner((learner) => {
    const { guide, controller } = learner;
    learner.open("exam-before.25");
    answer(learner, false);
    guide.close();
    controller.open("first-election");
    guide.open();
    learner.open("exam-after.25");
    expect(guide.school.progress.answers("after")).toEqual([]);
    expect(learner.state.chosen).toEqual([]);
  }),
);

test(
  "without answers, a question can be answered again until the result is shown",
  withLearner((learner) => {
    const first = () => learner.guide.school.progress.answers("before")[0];
    for (const isRight of [false, true]) {
      learner.open("exam-before.1");
      answer(learner, isRight);
      expect(first()).toBe(isRight);
    }
    learner.open("exam-before.25");
    answer(learner, true);
    learner.open("exam-before.1");
    expect(questionOf(learner.state)).toBeUndefined();
    expect(learner.feedback).toBe("");
  }),
);

test(
  "the exam keeps a numbered list of choices in order",
  withLearner((learner) => {
    // With these numbers, shuffling reverses a list.
    const random = mock.method(Math, "random", () => 0);
    try {
      learner.open("exam-after.4");
      expect(textsIn(learner.column, "button")).toEqual(["Entry 1", "Entry 2", "Entry 3"]);
    } finally {
      random.mock.restore();
    }
  }),
);

test(
  "the exam without answers shows no result until its last question is answered",
  withLearner((learner) => {
    learner.open("exam-before");
    choose(learner, true);
    press(learner, "Next question");
    expect(textsIn(screenOf(learner), ".where")[0]).toContain("Question 2 of");
    expect(learner.feedback).toBe("");
    expect(pageOf(learner)).toContain("without answers, at question 2");
    expect(pageOf(learner)).not.toContain("Your result");

    learner.open(`exam-before.${QUESTIONS.length}`);
    choose(learner, false);
    pressOnly(learner, "See my result");
    expect(learner.controller.state.coursePage).toEqual({ kind: "exam" });
    expect(pageOf(learner)).toContain("1 of 2 correct so far");
  }),
);
