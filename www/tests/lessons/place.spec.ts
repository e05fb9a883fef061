/** A student finds the same place after a visit to the laboratory or the list of lessons, and after a reload. */

import { readFileSync } from "node:fs";
import { mock } from "node:test";
import { peopleIn } from "../../src/features/grading/class.js";
import { EXAM, placeText } from "../../src/features/guide/chapters/course.js";
import { overview } from "../../src/features/guide/pages/overview.js";
import { isTrying, questionOf } from "../../src/features/guide/state.js";
import { expect, test } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { EVERY_CASE, generator, seeds } from "../wide.js";
import { Learner, withLearner } from "./learner.js";
import { CHAPTERS, TASKS } from "./lesson-files.js";
import { SHEET } from "./sample-lessons.js";

const PRESSES = 8;

/** Gives Node the two storages of a new tab in a new browser. */
function emptyStorages(): void {
  for (const name of ["localStorage", "sessionStorage"]) {
    const items = new Map<string, string>();
    const value = {
      getItem: (key: string) => items.get(key) ?? null,
      setItem: items.set.bind(items),
    };
    Object.defineProperty(globalThis, name, { value, configurable: true });
  }
}

test.afterEach(() => {
  mock.restoreAll();
  Reflect.deleteProperty(globalThis, "localStorage");
  Reflect.deleteProperty(globalThis, "sessionStorage");
});

/** Raftarium's own page, which opens an address again after each absence. */
class Tab {
  learner: Learner;
  /** The address of a step, or an exercise. */
  #address: string;

  constructor(address: string) {
    emptyStorages();
    this.#address = address;
    this.learner = this.#load();
    this.learner.guide.school.progress.forget();
    this.#openAddress();
    if (address === SHEET) {
      this.learner.guide.homework.start("4711");
    }
  }

  leaveFor(where: "a reload" | "the laboratory" | "the list"): void {
    const { guide, controller, state } = this.learner;
    this.#address = state.place ? placeText(state.place, state.at) : this.#address;
    if (where === "a reload") {
      controller.session.detach();
      this.learner = this.#load();
    } else if (where === "the list" && state.place) {
      guide.school.openPage({ kind: "lessons" });
    } else if (state.place) {
      guide.close();
      controller.open("first-election");
      guide.open();
    } else {
      // The laboratory shows an exercise's own run.
      guide.close();
      controller.attempt({ crash: { replica: 5 } });
      guide.open();
      return;
    }
    this.#openAddress();
  }

  /** Returns all that the student sees once the guide waits. */
  look() {
    const { learner } = this;
    if (learner.state.phase !== "over") {
      learner.watch();
    }
    const { place, at, phase, chosen, hints, made, exercise } = learner.state;
    const text = textIn(learner.column);
    return { place, at, phase, chosen, hints, made, exercise, text, view: learner.view };
  }

  #load(): Learner {
    const learner = new Learner();
    const { guide } = learner;
    guide.school.chapters = CHAPTERS;
    guide.haste = "faster";
    guide.homework.keepsInBrowser = true;
    guide.school.work.keepInTab("work");
    learner.controller.wanted.open({ source: "agreement" }, undefined);
    guide.open();
    return learner;
  }

  #openAddress(): void {
    if (this.#address.startsWith("{")) {
      this.learner.controller.open(this.#address);
    } else {
      this.learner.open(this.#address);
    }
  }
}

/** Presses one of the controls that the page shows. The moves of the solution are more likely than others. */
function pressAtRandom(learner: Learner, below: (limit: number) => number): void {
  const { guide, controller, state } = learner;
  const raw = controller.state.guide;
  const question = raw && questionOf(raw);
  const presses: (() => unknown)[] = [];
  if (state.phase === "over") {
    presses.push(() => guide.back());
  } else if (question) {
    presses.push(() => guide.choose(below(question.answers.length)));
    if (state.chosen.length > 0) {
      presses.push(() => guide.check());
    }
  } else if (raw && isTrying(raw) && state.ended) {
    presses.push(
      () => guide.undo(),
      () => guide.resume(),
    );
  } else if (raw && isTrying(raw)) {
    const offered = learner.offered();
    const right = learner.solution[state.made.length];
    const isPossible = right && learner.simulation.refusal(right) === undefined;
    const hintCount = state.lesson.steps[state.at]?.task?.hints.length ?? 0;
    for (const move of [offered[below(offered.length)], isPossible ? right : offered[0]]) {
      presses.push(() => move && controller.attempt(move));
    }
    if (!state.exercise || state.hints < hintCount) {
      presses.push(() => guide.hint());
    }
    if (state.rests) {
      presses.push(() => guide.letRun());
    }
    if (state.exercise) {
      presses.push(() => guide.next());
    }
  } else if (state.exercise) {
    presses.push(() => guide.next());
  } else if (state.place?.chapter !== EXAM) {
    presses.push(() => guide.resume());
  }
  presses[below(presses.length)]?.();
}

/** Plays a task at random, and returns what the student sees after each press. `between` may leave and return. */
function playAtRandom(address: string, seed: number, between: (tab: Tab) => void) {
  const below = generator(seed);
  const tab = new Tab(address);
  const seen = Array.from({ length: PRESSES }, () => {
    tab.look();
    pressAtRandom(tab.learner, below);
    between(tab);
    return tab.look();
  });
  tab.learner.controller.session.detach();
  return seen;
}

test("a student who leaves and reloads at random sees the same as one who stays", {
  tag: "@wide",
}, () => {
  // The exam shuffles its choices at each visit.
  mock.method(Math, "random", () => 0);
  const tasks = TASKS.map(({ address }) => address);
  const kinds = [
    TASKS.filter(({ task }) => task.solution.length > 0).map(({ address }) => address),
    tasks,
    [SHEET],
    tasks
      .filter((address) => address.includes("exam"))
      .map((it) => it.replace(/after\..*/, "before.1")),
  ];
  for (const seed of seeds(EVERY_CASE ? 24 : 8, 1)) {
    const below = generator(seed * 7919);
    const kind = kinds[seed % kinds.length] ?? [];
    const address = kind[below(kind.length)] ?? "";
    const stayed = playAtRandom(address, seed, () => undefined);
    const left = playAtRandom(address, seed, (tab) => {
      // The student may leave while the cluster still reacts.
      if (below(2) === 0) {
        tab.look();
      }
      tab.leaveFor((["a reload", "the laboratory", "the list"] as const)[below(3)] ?? "a reload");
    });
    for (const [at, seen] of left.entries()) {
      expect(seen, `seed ${seed}, ${address.slice(0, 30)}, press ${at + 1}`).toEqual(stayed[at]);
    }
  }
});

test("an unfinished task keeps its moves and hints while the student reads another step", () => {
  const detours: Record<string, (tab: Tab, address: string) => void> = {
    "Back and Next": ({ learner }) => {
      learner.guide.back();
      learner.watch();
      learner.guide.next();
    },
    "Skip and Back": ({ learner }) => {
      const { guide, controller, state } = learner;
      guide.next();
      learner.watch();
      // After a lesson's last task, “Back” is on its quiz or its rule.
      if (controller.state.coursePage && state.place) {
        guide.school.openLastStep(state.place.chapter);
      } else {
        guide.back();
      }
    },
    "Back, a reload and the browser's Back": (tab, address) => {
      tab.learner.guide.back();
      tab.leaveFor("a reload");
      tab.learner.open(address);
    },
  };
  // The step before the task is in another part, or in the same.
  for (const address of ["lesson-3.5", "lesson-8.2", "lesson-10.5.2"]) {
    const tab = new Tab(address);
    tab.learner.guide.hint();
    tab.learner.play(...tab.learner.solution.slice(0, 2));
    const look = () => ({ ...tab.look(), place: tab.learner.state.place?.part });
    const before = look();
    for (const [name, detour] of Object.entries(detours)) {
      detour(tab, address);
      expect(look(), `${address}, ${name}`).toEqual(before);
    }
    tab.learner.guide.resume();
    detours["Back and Next"]?.(tab, address);
    expect(tab.look()).toMatchObject({ made: [], hints: 1 });
    tab.learner.controller.session.detach();
  }
});

test(
  "a sheet in a tag keeps a skipped task's moves, until its host opens it again",
  withLearner((learner) => {
    const { guide, controller } = learner;
    const skipAfterMove = () => {
      learner.watch();
      learner.play({ isolate: { replica: 1 } });
      guide.next();
    };
    controller.open(SHEET);
    guide.homework.start("4711");
    skipAfterMove();
    guide.back();
    expect([learner.state.made.length, learner.view.cuts.length > 0]).toEqual([1, true]);
    guide.next();
    controller.open(controller.source);
    expect([learner.state.at, learner.state.made]).toEqual([0, []]);
  }),
);

test("a skipped task leaves no moves in the next task", () => {
  const tab = new Tab(SHEET);
  const { guide, controller } = tab.learner;
  tab.look();
  controller.attempt({ isolate: { replica: 1 } });
  tab.look();
  guide.letRun();
  tab.look();
  guide.next();
  tab.leaveFor("a reload");
  expect(tab.look().at).toBe(1);
  expect(tab.learner.simulation.recording().interventions).toEqual([]);
  tab.learner.controller.session.detach();
});

test(
  "every hint can be read again after a fresh start, a shown solution and a verdict",
  withLearner((learner) => {
    const { guide } = learner;
    learner.open("lesson-4.6");
    const hints = learner.state.lesson.steps[0]?.task?.hints ?? [];
    const expectAll = () => {
      for (const hint of hints) {
        expect(textsIn(learner.column, "details").join()).toContain(hint);
      }
    };
    for (const _ of [...hints, "Show me how"]) {
      guide.hint();
    }
    learner.watch();
    guide.resume();
    expectAll();
    expect(learner.play({ time_out: { replica: 2 } }).notYet).toBeDefined();
    expectAll();
  }),
);

test(
  "“Continue” leads to the quiz until the student has gone past it",
  withLearner((learner) => {
    const { school } = learner.guide;
    const pageAtContinue = () => {
      const { text } = school.progress;
      school.forget();
      school.addProgress(text);
      school.resume(school.currentLesson ?? EXAM);
      return learner.controller.state.coursePage;
    };
    const [last] = school.tasksOf(3).slice(-1);
    learner.open(last ? placeText(last.place, last.step) : "");
    learner.play(...learner.solution);
    learner.guide.choose(2);
    learner.guide.check();
    expect(school.progress.isDone(3)).toBe(true);
    expect(pageAtContinue()).toEqual({ kind: "quiz", chapter: 3 });
    school.openLastStep(3);
    expect(pageAtContinue()).toEqual({ kind: "quiz", chapter: 3 });

    const older = school.progress.text;
    school.openRule(3);
    school.addProgress(older);
    expect(pageAtContinue()).toBeUndefined();
    expect(learner.state.place?.chapter).toBe(4);
  }),
);

test(
  "a saved link and a saved file hold the steps and the quiz, and a teacher finds no name in the link",
  withLearner(({ guide: { school } }) => {
    const saved = (name: string) =>
      readFileSync(new URL(`../../../tests/saved/files/0.11.0/${name}`, import.meta.url), "utf8");
    const link = saved("progress.link").trim();
    for (const add of [
      () => school.addProgressAt(link),
      () => school.addProgress(saved("progress.json")),
    ]) {
      school.forget();
      add();
      expect(school.stopIn(0)).toEqual({ place: { chapter: 0, part: 8 }, step: 2 });
      expect(school.stopIn(2).isAtQuiz).toBe(true);
      expect(textIn(overview(school, "").buttons)).toBe("Continue lesson 9");
      expect(link.endsWith(school.progress.code)).toBe(true);
    }
    expect(peopleIn(`Ada, ${link}`).people.map(({ name }) => name)).toEqual(["Ada"]);
  }),
);

test(
  "an earlier question of the exam without answers shows its choice, and a retake does not",
  withLearner((learner) => {
    const { guide } = learner;
    learner.open("exam-before.1");
    guide.choose(1);
    guide.check();
    guide.back();
    expect(learner.state.chosen).toEqual([1]);
    expect(textIn(learner.column)).toContain("You have already answered this question.");
    guide.school.progress.readCode(`progress__-${"1".repeat(24)}_`);
    learner.open("exam-before");
    expect([learner.state.place?.part, learner.state.chosen]).toEqual([0, []]);
  }),
);

test("a refused put is no move, and a put to a replica keeps that replica", async () => {
  const task = { goal: { leaders: 2 }, until_us: 200_000 };
  const tab = new Tab(
    JSON.stringify({
      title: "By hand",
      recording: { scenario: { replicas: 3, by_hand: true }, seed: 1, behaviour: 4 },
      steps: [{ at_us: 0, say: "Two leaders.", may: ["timers"], task }],
    }),
  );
  const recorded = () => tab.learner.simulation.recording().interventions?.map((it) => it.action);
  const put = (key: string) =>
    tab.learner.controller.requests.submit({ put: { key, value: "1" } }, { target: 3 });
  tab.learner.play({ time_out: { replica: 1 } });
  await expect(put("k".repeat(300))).rejects.toMatchObject({ code: "action" });
  put("x").catch(() => undefined);
  const moves = recorded();
  expect(moves).toMatchObject([{ time_out: { replica: 1 } }, { request: { to: 3 } }]);

  tab.leaveFor("a reload");
  expect(recorded()).toEqual(moves);
  tab.learner.play({ time_out: { replica: 2 } });
  tab.learner.guide.undo();
  expect(recorded()).toEqual(moves);
  expect(tab.learner.state.made).toHaveLength(2);
  tab.learner.controller.session.detach();
});

test(
  "a lesson that returns from the laboratory shows its own step's moment",
  withLearner((learner) => {
    const { guide, controller } = learner;
    const playInLaboratory = () => {
      guide.close();
      learner.goTo(learner.view.now_us + 45_000_000);
      learner.awaitSeek();
      guide.open();
      learner.awaitSeek();
    };
    for (const address of ["lesson-3.8.3", "exam-after.4", "lesson-2.3"]) {
      learner.open(address);
      const digest = learner.digest;
      playInLaboratory();
      expect(learner.digest, address).toBe(digest);
    }
    expect(learner.play(...learner.solution).solved).toBe(true);

    // The reader may leave while the step still plays towards its moment.
    learner.open("lesson-3.8.3");
    const { now_us } = learner.view;
    guide.again();
    expect([learner.state.phase, controller.run?.now.at_us === now_us]).toEqual(["moving", false]);
    playInLaboratory();
    expect(learner.view.now_us).toBe(now_us);
  }),
);
