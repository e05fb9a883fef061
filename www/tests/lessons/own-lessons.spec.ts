/** An author's own lessons in JSON: the reports of wrong steps, and their end. It needs no browser. */
import { expect, test } from "@playwright/test";
import { readLesson } from "../../pkg/raftarium.js";
import { withGuide } from "../../src/features/guide/controller.js";
import { buttons } from "../../src/features/guide/panel/buttons.js";
import { whereabouts } from "../../src/features/guide/panel/whereabouts.js";
import { stepPicture } from "../../src/features/guide/stage/step-picture.js";
import { Spotlight } from "../../src/picture/scene/spotlight.js";
import { textIn, textsIn } from "../rendered.js";
import { type Learner, withLearner } from "./learner.js";

const say = "A caption.";
const R1_STARTS = {
  seed: 1,
  replicas: 3,
  actions: [{ at_us: 0, do: { time_out: { replica: 1 } } }],
};
const { warn } = console;
let logged: string[] = [];

test.beforeEach(() => {
  logged = [];
  console.warn = (line) => logged.push(line);
});
test.afterEach(() => {
  console.warn = warn;
});

/** Plays every step, and returns the report that each shows. */
function reportsOf(learner: Learner, file: object): string[] {
  learner.controller.open(JSON.stringify(file));
  return learner.state.lesson.steps.map(() => {
    learner.watch();
    const report = textsIn(learner.column, ".mistake").join();
    learner.guide.next();
    return report;
  });
}

test(
  "a step whose event never comes is reported once, and the picture stays",
  withLearner((learner) => {
    const story = [{ say, on: "leader_elected" }, { say, on: "snapshot_taken" }, { say }];
    const missing = expect.stringContaining("Step 2 waits for the event “snapshot_taken”");
    expect(reportsOf(learner, { ...R1_STARTS, story })).toEqual(["", missing, missing]);
    learner.guide.show(1);
    expect(learner.view.leader).toBe(1);
    expect(logged).toEqual([missing]);
    learner.guide.back();
    expect(learner.state.mistake).toBeUndefined();
  }),
);

test(
  "a step after the run has stopped is reported, and stopped_by cures it",
  withLearner((learner) => {
    const story = [{ say }, { say, at_us: 100_000 }, { say, at_us: 200_000 }];
    const scenario = { ...R1_STARTS, flaw: "vote-not-persisted", story };
    const stopped = expect.stringMatching(/the run stopped.*R1.*stopped_by/);
    expect(reportsOf(learner, scenario)).toEqual(["", stopped, stopped]);
    expect(reportsOf(learner, { ...scenario, stopped_by: [] })).toEqual(["", "", ""]);
    expect(logged).toEqual([stopped]);
  }),
);

test(
  "without a seed, a step that never comes gets only a warning",
  withLearner((learner) => {
    const story = [{ say, on: "snapshot_taken" }];
    expect(reportsOf(learner, { replicas: 3, story })).toEqual([""]);
    expect(logged).toEqual([expect.stringContaining("Step 1")]);
  }),
);

test(
  "a false so is reported",
  withLearner((learner) => {
    const recording = { ...readLesson("first-election").recording, seed: 1, scenario: R1_STARTS };
    const steps = [3, 1].map((leader) => ({ say, at_us: 100_000, so: { leader } }));
    const report = expect.stringContaining("step 1 is false at 0.100 s");
    expect(reportsOf(learner, { title: "Mine", recording, steps })).toEqual([report, ""]);
    expect(logged).toEqual([report]);
  }),
);

test(
  "a single text, and a step while all replicas are down, are no mistakes",
  withLearner((learner) => {
    const actions = [1, 2, 3].map((replica) => ({ at_us: 0, do: { crash: { replica } } }));
    for (const story of [say, [{ say, at_us: 500_000 }]]) {
      expect(reportsOf(learner, { replicas: 3, actions, story })).toEqual([""]);
    }
  }),
);

test(
  "an author's copies of built-in scenarios raise no report, even if they end at a violation",
  withLearner(({ controller, guide }) => {
    for (const source of ["leader-crash", "votes-twice"]) {
      const lesson = readLesson(source);
      controller.open(JSON.stringify(lesson));
      expect(controller.state.guide).toMatchObject({
        isOwn: true,
        lesson: { title: lesson.title },
      });
      for (const at of lesson.steps.keys()) {
        guide.show(at);
      }
    }
    expect(logged).toEqual([]);
  }),
);

test(
  "only a built-in scenario leads on to the others",
  withLearner((learner) => {
    const controller = withGuide(learner.controller);
    const endOf = (source: string) => {
      controller.open(source);
      learner.guide.show(learner.state.lesson.steps.length - 1);
      learner.guide.next();
      const { state, column } = learner;
      return textIn([whereabouts(controller, state), column, buttons(controller, state, () => {})]);
    };
    expect(endOf("first-election")).toMatch(/All lessons.*Next:.*Next scenario/);
    expect(endOf(JSON.stringify({ story: [{ say }] }))).toBe("The end A caption. Start again Back");
  }),
);

test(
  "a figure is not called a lesson, and says “cut off”, which a lesson with a task does not",
  withLearner((learner) => {
    const controller = withGuide(learner.controller);
    const actions = [{ at_us: 0, do: { isolate: { replica: 1 } } }];
    const recording = { scenario: { actions }, seed: 1 };
    const shortfallWith = (last: object) => {
      const steps = [
        { say, at_us: 1000 },
        { say, ...last },
      ];
      controller.open(JSON.stringify({ title: "Mine", recording, steps }));
      learner.watch();
      const setting = { parts: undefined, reducedMotion: true };
      const { run, frame } = controller;
      const picture = run && frame && stepPicture(new Spotlight())(controller, run, frame, setting);
      return picture?.scene.replicas[0]?.shortfall;
    };
    expect(shortfallWith({ task: { goal: { leaders: 2 }, until_us: 9000 } })).toBeUndefined();
    expect(shortfallWith({})).toBe("cut_off");
    controller.attempt({ crash: { replica: 2 } });
    const { state, column } = learner;
    expect(state.phase).toBe("left");
    expect(textIn([column, buttons(controller, state, () => {})])).not.toMatch(/lesson/i);
  }),
);
