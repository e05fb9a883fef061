/** Nothing sets a learner back in silence: no visit to the laboratory, no file and no link. */
import { overview } from "../../src/features/guide/pages/overview.js";
import { expect, test } from "../cluster.js";
import { textIn } from "../rendered.js";
import { type Learner, put, withLearner } from "./learner.js";

/** Does what the site does for “Laboratory” and then “Learn”. */
function visitLaboratory(learner: Learner): void {
  const { guide, controller } = learner;
  const { place, at } = learner.state;
  guide.close();
  controller.open("first-election");
  if (place) {
    guide.school.open(place, at);
  }
  guide.open();
  learner.drawFrame();
}

function mainButton({ guide }: Learner): string {
  return textIn(overview(guide.school, "").buttons);
}

function fileWith(stops: string[], done: number[] = []): string {
  return JSON.stringify({ solved: [], before: [], after: [], done, stops });
}

test(
  "a task keeps its cluster, its hints and its verdict across a visit to the laboratory",
  withLearner((learner) => {
    const seen = () => [learner.view.replicas, learner.state.hints, textIn(learner.column)];
    for (const address of ["lesson-1.1.5", "lesson-3.5", "lesson-4.6", "lesson-1.10"]) {
      learner.open(address);
      learner.guide.hint();
      // In lesson 1.10 the page makes the solution's read by itself.
      for (const move of learner.solution.filter(
        (it) => !("request" in it && "get" in it.request.operation),
      )) {
        learner.play(move);
        const before = seen();
        visitLaboratory(learner);
        expect(seen(), `${address}, ${JSON.stringify(move)}`).toEqual(before);
      }
      expect(learner.state.solved || learner.state.reached, address).toBe(true);
    }
  }),
);

test(
  "a move that is still playing, and a prediction, outlast the visit too",
  withLearner((learner) => {
    learner.open("lesson-1.1.5");
    learner.controller.attempt({ crash: { replica: 2 } });
    visitLaboratory(learner);
    learner.watch();
    expect(learner.feedback).toContain("Only one has crashed.");

    learner.open("lesson-1.6");
    learner.guide.choose(0);
    learner.guide.check();
    visitLaboratory(learner);
    learner.watch();
    expect(learner.feedback).toContain("You chose “Only x = 1”.");
  }),
);

test(
  "a finished task begins afresh after another part of the lessons",
  withLearner((learner) => {
    const { guide, controller } = learner;
    learner.open("lesson-3.5");
    learner.play(...learner.solution);
    const answers = learner.state.lesson.steps[0]?.task?.rule?.answers ?? [];
    guide.choose(answers.findIndex(({ right }) => right));
    guide.check();
    expect(learner.state.solved).toBe(true);
    guide.close();
    controller.open("first-election");
    guide.open();
    guide.school.progress.forget();
    learner.open("lesson-3");
    learner.open("lesson-3.5");
    expect([learner.state.made, learner.state.solved]).toEqual([[], false]);
  }),
);

test(
  "a file moves a learner on, and never back",
  withLearner((learner) => {
    const { school } = learner.guide;
    const { progress } = school;
    // Lesson 1 teaches its part 8 before its part 2.
    learner.open("lesson-1.2");
    learner.open("lesson-7.4");
    const { stops } = progress;
    for (const older of [["lesson-1.8.3"], ["lesson-7.0"], ["lesson-7.2", "lesson-1.1"]]) {
      school.addProgress(fileWith(older));
      expect(progress.stops, older.join()).toEqual(stops);
    }
    school.addProgress(fileWith(["lesson-5.2"]));
    expect(mainButton(learner)).toBe("Continue lesson 7");

    school.addProgress(fileWith(["lesson-1.6", "lesson-8.4"]));
    expect(school.stopIn(0).place.part).toBe(5);
    expect(mainButton(learner)).toBe("Continue lesson 8");
  }),
);

test(
  "a file from beyond a lesson's quiz leads past that quiz",
  withLearner((learner) => {
    const { school } = learner.guide;
    school.addProgress(fileWith(["lesson-4.quiz"], [1, 2, 3, 4]));
    for (const notBeyond of [fileWith([], [1, 2, 3]), school.progress.text]) {
      school.addProgress(notBeyond);
      expect(mainButton(learner)).toBe("Continue lesson 4");
    }
    school.addProgress(fileWith([], [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]));
    expect(mainButton(learner)).toBe("Take the exam");
    school.progress.undoAdding();
    expect(mainButton(learner)).toBe("Continue lesson 4");
  }),
);

test(
  "a look at a lesson that is done does not make it the one to continue",
  withLearner((learner) => {
    learner.guide.school.progress.read(fileWith([], [1, 2, 3, 4, 5, 6]));
    for (const address of ["lesson-6", "lesson-1.4"]) {
      learner.open(address);
      expect(mainButton(learner)).toBe("Start lesson 7");
    }
  }),
);

test(
  "a shown solution of a lesson's last task says that it does not count",
  withLearner((learner) => {
    const { guide } = learner;
    const last = [...Array(10).keys()].flatMap((it) => guide.school.tasksOf(it).at(-1) ?? []);
    for (const { place, step } of last) {
      guide.school.open(place, step);
      learner.watch();
      const task = learner.state.lesson.steps[step]?.task;
      if (task && !task.guess) {
        for (const _ of [...task.hints, "Show me how"]) {
          guide.hint();
        }
        learner.watch();
        guide.choose(task.rule?.answers.findIndex(({ right }) => right) ?? 0);
        guide.check();
        expect(learner.feedback).toContain("solve this task yourself");
        return;
      }
    }
    throw new Error("No lesson ends with a task of moves");
  }),
);

test(
  "the verdict on a crash is not about an earlier put",
  withLearner((learner) => {
    learner.open("lesson-1.1.6");
    learner.play({ crash: { replica: 1 } }, { crash: { replica: 2 } }, put("9"));
    learner.play({ crash: { replica: 5 } });
    expect(learner.feedback).toMatch(/^So far: Now try to put a new value\./);
  }),
);
