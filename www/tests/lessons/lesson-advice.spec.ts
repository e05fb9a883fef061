/** The lessons say where to look and how to go on, and give no answer away. */
import { expect, test } from "@playwright/test";
import words from "../../../src/text/en/guide.json" with { type: "json" };
import stage from "../../../src/text/en/stage.json" with { type: "json" };
import { EXAM, placeText } from "../../src/features/guide/chapters/course.js";
import { questionsAsked } from "../../src/features/guide/chapters/outline.js";
import { withGuide } from "../../src/features/guide/controller.js";
import { buttons } from "../../src/features/guide/panel/buttons.js";
import { factsOf } from "../../src/features/guide/stage/facts.js";
import { answersAtOnce } from "../../src/features/guide/state.js";
import { watchText } from "../../src/features/guide/watch.js";
import { textIn, textsIn } from "../rendered.js";
import { put, withLearner } from "./learner.js";
import { CHAPTERS, TASKS } from "./lesson-files.js";

const isolate = (replica: number) => ({ isolate: { replica } });

test(
  "every step and task that plays has its own sentence on what to watch",
  withLearner((learner) => {
    const { guide } = learner;
    const lacking: string[] = [];
    for (const [chapter, { parts, watch, watch_task }] of CHAPTERS.entries()) {
      for (const part of parts.keys()) {
        const place = { chapter, part };
        guide.school.open(place);
        for (let hasMore = true; hasMore;) {
          const { at, lesson, textUs, phase } = learner.state;
          const { task, ruling } = lesson.steps[at] ?? {};
          const key = `${part + 1}.${at + 1}`;
          const taskPlays = task && (ruling || !answersAtOnce(learner.state));
          if ((textUs !== undefined && !watch?.[key]) || (taskPlays && !watch_task?.[key])) {
            lacking.push(placeText(place, at));
          }
          hasMore = phase === "moving" || guide.school.stepFrom(place, at, 1) < lesson.steps.length;
          if (hasMore) {
            guide.next();
          }
        }
      }
    }
    expect(lacking).toEqual([]);
  }),
);

test(
  "a step, a task and a teacher's task each say where to look",
  withLearner((learner) => {
    learner.open("lesson-4.1.2");
    learner.guide.next();
    expect(textIn(learner.column)).toContain("R5 has crashed, and the network has healed.");
    learner.open("lesson-10.6");
    learner.guide.letRun();
    expect(learner.feedback).toBe("Watch what R3 gets from R1.");
    const own = { ...learner.state, place: undefined };
    expect(watchText(learner.guide.school, own)).toBe("Watch R3, R1 and R2.");
  }),
);

test("in no lesson does one position beat guessing by more than one answer", () => {
  for (let chapter = 0; chapter < EXAM; chapter += 1) {
    const questions = TASKS.filter(({ place }) => place.chapter === chapter)
      .flatMap(({ task }) => task.guess ?? task.rule ?? [])
      .filter(({ several }) => !several);
    for (const position of [0, 1, 2]) {
      const offered = questions.filter(({ answers }) => position < answers.length);
      const byChance = offered.reduce((sum, { answers }) => sum + 1 / answers.length, 0);
      const correct = offered.filter(({ answers }) => answers[position]?.right).length;
      expect.soft(correct - byChance, `lesson ${chapter + 1}`).toBeLessThan(1.01);
    }
  }
});

test(
  "a put that comes too early is told to start again",
  withLearner((learner) => {
    for (const part of ["1.5", "3.5", "4.6", "8.2", "8.4", "10.2", "10.3"]) {
      learner.open(`lesson-${part}`);
      learner.play(put("1"));
      expect.soft(learner.feedback, part).toContain("Start again");
    }
  }),
);

test(
  "Undo stays until the first move is taken back, and repeated advice offers a way out",
  withLearner((learner) => {
    learner.open("lesson-10.3");
    learner.play(put("1"), { take_snapshot: { replica: 1 } });
    expect(learner.feedback).not.toContain(words.way_out);
    learner.guide.undo();
    expect(learner.feedback).toContain(words.way_out);
    expect(learner.feedback).toContain("Undo");
    learner.guide.undo();
    learner.play(put("1"));
    expect(learner.feedback).not.toContain(words.way_out);
  }),
);

test(
  "advice moves on once it has been followed",
  withLearner((learner) => {
    learner.open("lesson-10.2");
    learner.play(put("1"), { crash: { replica: 3 } });
    expect(learner.feedback).toContain("R3 must miss a put");
    learner.play(put("2"));
    expect(learner.feedback).toContain("bring R3 back");
    learner.open("lesson-9.3");
    expect(learner.play(isolate(3), isolate(2)).missing).toContain("Now ask for the new voters");
    learner.open("lesson-8.4");
    expect(learner.play(...learner.solution.slice(0, 1)).missing).toContain("Now cut R1 off");
    expect(learner.play(isolate(1)).missing).toContain("press Continue");
    learner.watchUntil(({ leader }) => leader !== undefined && leader !== 1);
    learner.watch();
    expect(learner.feedback).toContain("Put it");
  }),
);

test(
  "a session is drawn as expired only where an entry has ended it",
  withLearner((learner) => {
    const expiredAt = () =>
      factsOf(learner.state, learner.controller.session.world(), learner.view)
        .facts.remarks.filter(({ isAlarm }) => isAlarm)
        .map(({ end }) => end);
    learner.open("lesson-7.6.2");
    expect(expiredAt()).toEqual([]);
    learner.guide.choose(0);
    learner.guide.check();
    learner.watch();
    expect(expiredAt()).toEqual([1]);
  }),
);

test(
  "the stage says that a client sends once only in the parts that list this topic",
  withLearner((learner) => {
    const notedIn = (address: string) => {
      learner.open(address);
      const { facts } = factsOf(learner.state, learner.controller.session.world(), learner.view);
      return facts.remarks.some(({ lines }) => lines.includes(stage.sends_once));
    };
    // All three clusters have such a client.
    expect(["lesson-7.4", "lesson-7.5", "lesson-7.7"].map(notedIn)).toEqual([true, true, false]);
  }),
);

test(
  "a store that a restart empties after a wrong answer is explained",
  withLearner((learner) => {
    learner.open("lesson-4.10.2");
    learner.guide.choose(0);
    learner.watch();
    expect(learner.feedback).toContain("R3 has restarted, so its store is empty");
  }),
);

test("the exam covers lessons 2 to 10, and a sitting counts the questions of its edition", () => {
  const { lessons = {}, parts = [] } = CHAPTERS[EXAM] ?? {};
  expect(new Set(Object.values(lessons))).toEqual(new Set([2, 3, 4, 5, 6, 7, 8, 9, 10]));
  const asked = (length: number) => questionsAsked(Array(length), [...parts.keys()]).length;
  expect([20, 22, 23].map(asked)).toEqual([20, 22, 25]);
});

test(
  "the advice in lesson 4's last task is the same for every value",
  withLearner((learner) => {
    const crash = (replica: number) => ({ crash: { replica } });
    const adviceFor = (value: string) =>
      [
        [put(value)],
        [crash(2), put(value), crash(1)],
        [crash(3), put(value), { restart: { replica: 3 } }],
        [crash(2), crash(3), put(value)],
      ].map((moves) => {
        learner.open("lesson-4.6");
        const { notYet, missing } = learner.play(...moves);
        const cases = learner.state.lesson.steps[0]?.task?.not_yet ?? [];
        return [...cases, ...learner.guide.school.waitingAdviceAt(learner.state)].findIndex(
          ({ say }) => say === (notYet ?? missing),
        );
      });
    expect([adviceFor("1"), adviceFor("5")]).toEqual([
      [2, 5, 1, 8],
      [2, 5, 1, 8],
    ]);
  }),
);

test(
  "a wrong answer to the last task of lesson 2 leads to “Try again”",
  withLearner((learner) => {
    const { guide, controller } = learner;
    for (const { place, step } of guide.school.tasksOf(1).slice(-1)) {
      guide.school.open(place, step);
    }
    learner.watch();
    const answers = learner.state.lesson.steps[learner.state.at]?.task?.guess?.answers ?? [];
    guide.choose(answers.findIndex(({ right }) => !right));
    learner.watch();
    expect(learner.feedback).toContain("Solving this task completes the lesson.");
    const shown = buttons(withGuide(controller), learner.state, () => undefined);
    expect(textsIn(shown, ".big")).toEqual(["Try again"]);
  }),
);
