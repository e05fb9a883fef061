/** An exercise that “Make an exercise” calls solvable is solved with the student's controls, and earns its points. */
import { readFileSync } from "node:fs";
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import guideWords from "../../../src/text/en/guide.json" with { type: "json" };
import menuWords from "../../../src/text/en/stage-menus.json" with { type: "json" };
import { ClassGrading, initSync } from "../../pkg/grader.js";
import {
  type Action,
  exerciseLink,
  type GoalView,
  type Operation,
  type ReadMode,
} from "../../pkg/raftarium.js";
import { say } from "../../src/base/text/say.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { choose, menuFor } from "../../src/cluster/stage/menu-items.js";
import {
  type Basis,
  basisOf,
  type Draft,
  fileOf,
  freshDraft,
} from "../../src/features/guide/exercise/draft.js";
import { GOAL_NAMES, goalOf, type KnownGoal } from "../../src/features/guide/exercise/goals.js";
import { type Move, repeatAsStudent } from "../../src/features/guide/exercise/repetition.js";
import { doubtOf, wayOf } from "../../src/features/guide/exercise/solvable.js";
import { type Trial, tryNumbers } from "../../src/features/guide/exercise/trial.js";
import { isSameMove } from "../../src/features/guide/fairness.js";
import { RaftGuideBar } from "../../src/features/guide/raft-guide-bar.js";
import { perform } from "../../src/model/demonstrations.js";
import { outcome } from "../../src/model/world/copies.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { expect, test } from "../cluster.js";
import { FRAMES_MAX } from "../driver.js";
import { type Learner, withLearner } from "../lessons/learner.js";
import { listenersIn, textIn, textsIn } from "../rendered.js";
import { EVERY_CASE, generator, seeds } from "../wide.js";

const KEYS = ["x", "y", "a key"];
const READ_INDEX = { read_index: { followers: false } };
const READS: (ReadMode | undefined)[] = [undefined, { log: {} }, READ_INDEX];
const MENU_ACTIONS = ["crash", "restart", "pause", "resume", "isolate", "rejoin", "time_out"];

/** A teacher in the laboratory, whose leaders answer reads without asking whether they still lead. */
class Teacher {
  readonly #learner: Learner;

  constructor(learner: Learner, seed: number) {
    this.#learner = learner;
    learner.guide.close();
    learner.controller.open(JSON.stringify({ seed, flaw: "reads-without-round" }));
    learner.goTo(1_000_000);
  }

  get leader(): number {
    return this.#learner.view.leader ?? 1;
  }

  wait(us: number): void {
    this.#learner.goTo(this.#learner.view.now_us + us);
  }

  send(
    operation: Operation,
    choices: { target?: number; reads?: ReadMode | undefined } = {},
  ): void {
    this.#learner.controller.requests.submit(operation, choices).catch(() => undefined);
  }

  putHere(target: number, operation: Operation): void {
    if (!this.#learner.controller.requests.divertPut(target, operation)) {
      this.send(operation, { target });
    }
  }

  pressAtRandom(below: (limit: number) => number): void {
    const { controller, simulation } = this.#learner;
    const oneOf = <T>(all: readonly T[]) => all[below(all.length)] as T;
    const id = oneOf([this.leader, 1 + below(5)]);
    const key = oneOf(KEYS);
    const put = { put: { key, value: String(1 + below(9)) } };
    const inMenu = (subject: Subject, names: readonly string[]) => {
      const menu = controller.frame && menuFor(subject, controller.frame, controller.state);
      const items = menu?.items.filter((item) =>
        names.some((name) => ("action" in item ? name in item.action : name === item.name)),
      );
      if (items?.length) {
        choose(oneOf(items), subject, controller);
      }
    };
    const message = readMessages(simulation.messages(), 1)[0]?.id ?? 0;
    oneOf([
      () => this.send(put),
      () => this.send(put, { target: id }),
      () => this.putHere(id, put),
      () => this.send({ get: { key } }, { reads: oneOf(READS) }),
      () => this.send({ get: { key } }, { reads: oneOf(READS), target: id }),
      () => this.send({ delete: { key } }),
      () => inMenu({ kind: "replica", id }, MENU_ACTIONS),
      () => inMenu({ kind: "replica", id }, ["isolate", "reboot"]),
      () => inMenu({ kind: "link", from: id, to: 1 + (id % 5) }, ["cut", "heal"]),
      () => inMenu({ kind: "message", id: message }, ["drop", "deliver"]),
      () => controller.attempt({ partition: { groups: [[id, 1 + (id % 5)]] } }),
      () => perform("repair", controller),
    ])();
    this.wait(oneOf([0, 3000, 40_000, 700_000]));
  }

  /** Overwrites a key behind the back of a leader, and then reads it there. */
  readStale(key: string): void {
    const old = this.leader;
    this.send({ put: { key, value: "1" } });
    this.wait(200_000);
    this.#learner.controller.attempt({ isolate: { replica: old } });
    this.wait(1_000_000);
    this.send({ put: { key, value: "2" } }, { target: this.leader });
    this.wait(200_000);
    this.send({ get: { key } }, { target: old, reads: READ_INDEX });
  }

  /** Returns the dialog's verdict on a goal. Its `doubt` is `undefined` if it says “It can be solved”. */
  make(name: KnownGoal, write = "x=1", changes: Partial<Draft> = {}): Made {
    const { simulation } = this.#learner;
    const basis = basisOf(simulation.recording(), simulation.nowUs);
    const fresh = freshDraft(basis);
    const draft = { ...fresh, goal: goalOf(name, write), ...changes };
    const span = { from_us: draft.fromUs, to_us: draft.fromUs + draft.seconds * 1e6 };
    const after = (interventions: Basis["done"]) =>
      outcome({ ...basis.recording, interventions }, [draft.goal], span)[0];
    const reached = after(basis.done);
    const doubt = after([])?.since ? words.by_itself : doubtOf(basis, draft, reached);
    return { basis, draft, doubt, reached };
  }
}

interface Made {
  readonly basis: Basis;
  readonly draft: Draft;
  readonly doubt: string | undefined;
  readonly reached: GoalView | undefined;
}

/** A student who has opened an exercise's link, and uses only the fields and buttons of the bar under the stage. */
class Student {
  readonly #learner: Learner;
  readonly #file: string;
  readonly #bar: RaftGuideBar;

  constructor(learner: Learner, { basis, draft }: Made) {
    this.#learner = learner;
    this.#file = fileOf(basis, draft);
    learner.controller.open(exerciseLink(this.#file));
    learner.guide.open();
    this.#bar = Object.assign(new RaftGuideBar(), { controller: learner.controller });
  }

  make({ at_us, action, subject }: Move): void {
    const { controller, state } = this.#learner;
    this.#learner.goTo(at_us);
    const put =
      "request" in action && "put" in action.request.operation && action.request.operation.put;
    for (const [name, value] of Object.entries(put || {})) {
      this.use(({ tag }) => tag.includes(`name="${name}"`), {
        target: { value, setCustomValidity() {} },
      });
    }
    controller.selection.inspect(subject);
    const offer = state.lesson.steps[0]?.task?.offers.find((it) => isSameMove(it.do, action))?.say;
    if (put && !subject) {
      this.submit();
    } else if (put) {
      this.click(menuWords.request);
    } else if (offer) {
      this.click(subject ? say(guideWords.request_here, { request: offer }) : offer);
    } else {
      this.click(this.#labelOf(action, subject));
    }
  }

  use(isWanted: (listener: { tag: string; text: string }) => boolean, event: object): void {
    const listener = listenersIn(this.#bar.render()).find(isWanted);
    expect(listener, `${isWanted}`).toBeDefined();
    listener?.call(event);
  }

  submit(): void {
    const event = { preventDefault() {}, target: { elements: { namedItem() {} } } };
    this.use(({ tag }) => tag.includes("@submit"), event);
  }

  click(label: string): void {
    this.use(({ tag, text }) => tag.includes("@click") && text === label, { detail: 1 });
  }

  /** Lets the time run out, and returns the grader's report on the code. */
  handIn(): string {
    let frames = 0;
    this.#learner.watchUntil(() => ++frames > FRAMES_MAX);
    const { exercise } = this.#learner.state;
    expect(exercise?.warning).toBeUndefined();
    initSync({ module: readFileSync(new URL("../../pkg/grader_bg.wasm", import.meta.url)) });
    const grading = new ClassGrading(this.#file);
    grading.add("codes.txt", Buffer.from(`A ${exercise?.code}`), false);
    grading.prepare({});
    return grading.finish().text();
  }

  #labelOf(action: Action, subject: Subject | undefined): string {
    const { frame, state } = this.#learner.controller;
    const items = subject && frame && menuFor(subject, frame, state)?.items;
    const item = items?.find((item) => "action" in item && isSameMove(item.action, action));
    return (item && "short" in item ? item.short : item?.label) ?? JSON.stringify(action);
  }
}

function expectSolved(learner: Learner, made: Made, trail = ""): readonly Move[] {
  expect(made.doubt, trail).toBeUndefined();
  const { moves } = repeatAsStudent(made.basis, made.draft);
  const student = new Student(learner, made);
  for (const move of moves) {
    student.make(move);
  }
  expect(student.handIn(), `${trail} ${JSON.stringify(moves)}`).toContain("1 of 1 solved it");
  return moves;
}

test(
  "the form has the goal's key and value",
  withLearner((learner) => {
    const teacher = new Teacher(learner, 1);
    learner.controller.attempt({ crash: { replica: teacher.leader } });
    teacher.send({ put: { key: "y", value: "5" } });
    const student = new Student(learner, teacher.make("saved", "y=5"));
    learner.drawFrame();
    student.submit();
    expect(student.handIn()).toContain("1 of 1 solved it");
  }),
);

test(
  "a put needs no permission and is not counted, even from a further client, but a crash does",
  withLearner((learner) => {
    const teacher = new Teacher(learner, 1);
    const followers = [1, 2, 3, 4, 5].filter((id) => id !== teacher.leader);
    for (const replica of followers.slice(1)) {
      learner.controller.attempt({ crash: { replica } });
    }
    teacher.send({ put: { key: "x", value: "1" } });
    const operation = { put: { key: "y", value: "5" } };
    learner.controller.requests.sendAt(teacher.leader, { request: { operation } });
    const make = (changes: Partial<Draft>) => teacher.make("uncommitted", "y=5", changes);
    expect(make({ actions: 2 }).doubt).toBe(words.not_within);
    expect(make({ may: ["links"] }).doubt).toBe(words.not_within);
    expectSolved(learner, make({ actions: 3 }));
  }),
);

test(
  "with a put on the minority's side, only goals that survive a student's retry are called solvable",
  withLearner((learner) => {
    const teacher = new Teacher(learner, 1);
    const old = teacher.leader;
    learner.controller.attempt({ isolate: { replica: old } });
    teacher.putHere(old, { put: { key: "x", value: "9" } });
    teacher.wait(400_000);
    expect(teacher.leader).not.toBe(old);
    teacher.putHere(teacher.leader, { put: { key: "x", value: "2" } });
    teacher.wait(1_000_000);
    learner.controller.attempt({ rejoin: { replica: old } });
    teacher.wait(1_000_000);
    // The student's own client takes the put to the majority, where it stays.
    expect(teacher.make("replaced", "x=9").doubt).toBe(words.not_repeated);
    const solvable = [
      teacher.make("uncommitted", "x=9"),
      teacher.make("saved", "x=2"),
      teacher.make("in_sync"),
    ];
    for (const made of solvable) {
      learner.guide.resume();
      expectSolved(learner, made, JSON.stringify(made.draft.goal));
    }
  }),
);

test(
  "a solution from version 0.10.0 with a press of seven actions can still be pressed",
  withLearner((learner) => {
    const saved = (name: string) =>
      readFileSync(new URL(`../../../tests/saved/files/0.10.0/${name}`, import.meta.url), "utf8");
    const teacher = new Teacher(learner, 1);
    learner.controller.open(saved("two-puts.link"));
    learner.drawFrame();
    const made = teacher.make("uncommitted", "y=5", { actions: 3 });
    expect(fileOf(made.basis, made.draft).trim()).toBe(saved("two-puts-exercise.json").trim());
    expectSolved(learner, made);
  }),
);

test(
  "the form shows no older answer after a button has sent another client's put",
  withLearner((learner) => {
    const file = new URL("../../src/features/grading/ready/stale-read.json", import.meta.url);
    const exercise = { ...JSON.parse(readFileSync(file, "utf8")), own_seed: false };
    learner.controller.open(exerciseLink(JSON.stringify(exercise)));
    learner.guide.open();
    learner.drawFrame();
    const bar = Object.assign(new RaftGuideBar(), { controller: learner.controller });
    const press = (label: string) => {
      listenersIn(bar.render())
        .find(({ text }) => textIn(text) === label)
        ?.call({});
      learner.goTo(learner.view.now_us + 200_000);
      return textsIn(bar.render(), "output").join();
    };
    expect(press("Another client puts x = 1")).toBe("");
    expect(learner.view.clients[1]?.latest?.ending).toBeDefined();
    expect(press("Read x")).toMatch(/^get x → 1/);
    expect(press("Another client puts x = 1")).toBe("");
  }),
);

test(
  "a stale read gets the teacher's kind of get, and “Undo” keeps a request at its replica",
  withLearner((learner) => {
    const teacher = new Teacher(learner, 1);
    teacher.readStale("y");
    const made = teacher.make("stale_read", "", { actions: 1 });
    const moves = expectSolved(learner, made);

    learner.guide.resume();
    const student = new Student(learner, made);
    for (const move of moves.slice(0, -1)) {
      student.make(move);
    }
    const before = learner.simulation.recording().interventions;
    student.make(moves.at(-1) as Move);
    learner.guide.undo();
    expect(learner.simulation.recording().interventions).toEqual(before);
  }),
);

test("the trial of student numbers has only the student's controls", async () => {
  const made: Made[] = [];
  withLearner((learner) => {
    const teacher = new Teacher(learner, 1);
    learner.controller.attempt({ crash: { replica: teacher.leader } });
    teacher.send({ put: { key: "y", value: "5" } });
    for (const may of [["crash"], ["links"]]) {
      made.push(teacher.make("new_leader", "", { may, seconds: 2 }));
    }
  })();
  const [way, forbidden] = made.map(({ basis, draft, reached }) => wayOf(basis, draft, reached));
  expect(forbidden).toBeUndefined();
  const unsolved = [];
  for (const { basis, draft } of made) {
    const reports: Trial[] = [];
    const { signal } = new AbortController();
    await tryNumbers(fileOf(basis, draft), way, signal, (trial) => reports.push(trial));
    unsolved.push(reports.at(-1)?.unsolved.length);
  }
  expect(unsolved).toEqual([0, 50]);
});

test(
  "each exercise of a random teacher that is called solvable earns its points",
  { tag: "@wide" },
  withLearner((learner) => {
    const solved = new Set<string>();
    const moves: Move[] = [];
    let doubted = 0;
    let count = 0;
    for (const seed of seeds(EVERY_CASE ? 16 : 4, 1)) {
      const below = generator(seed);
      const teacher = new Teacher(learner, seed);
      if (seed % 4 === 0) {
        teacher.readStale(KEYS[below(KEYS.length)] ?? "");
      }
      for (let presses = 2 + below(6); presses > 0; presses -= 1) {
        teacher.pressAtRandom(below);
      }
      const writes = (learner.simulation.recording().interventions ?? []).flatMap(({ action }) =>
        "request" in action && "put" in action.request.operation
          ? [`${action.request.operation.put.key}=${action.request.operation.put.value}`]
          : [],
      );
      const changes = { actions: [undefined, undefined, 2][below(3)] };
      const all = GOAL_NAMES.map((name) => ({
        name,
        ...teacher.make(name, writes[below(writes.length)], changes),
      }));
      doubted += all.filter(({ doubt }) => doubt === words.not_repeated).length;
      for (const made of all.filter(({ doubt }) => doubt === undefined)) {
        moves.push(...expectSolved(learner, made, `seed ${seed}, ${made.name}`));
        solved.add(made.name);
        count += 1;
      }
    }
    // The test must not pass by calling little solvable.
    expect([...solved]).toEqual(expect.arrayContaining(["saved", "new_leader", "stale_read"]));
    expect(doubted).toBeLessThan(count / 4);
    const requests = moves.flatMap(({ action }) => ("request" in action ? [action.request] : []));
    expect(requests.some(({ operation }) => "put" in operation && operation.put.key !== "x")).toBe(
      true,
    );
    expect(requests.some(({ reads }) => reads !== undefined)).toBe(true);
  }),
);
