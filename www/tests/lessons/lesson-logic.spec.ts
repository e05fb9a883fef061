/** The guide's decisions that need no browser: fairness, the words for moves, shuffling, and saved progress. */
import { expect, test } from "@playwright/test";
import type { Action } from "../../pkg/raftarium.js";
import { destinationIn, pageIn } from "../../src/features/guide/chapters/course.js";
import { Progress, savedIn } from "../../src/features/guide/chapters/progress.js";
import { earlyMiss, isSameMove } from "../../src/features/guide/fairness.js";
import type { Task } from "../../src/features/guide/guide-state.js";
import { solutionText } from "../../src/features/guide/moves.js";
import { meansText } from "../../src/features/guide/panel/means.js";
import { shuffled } from "../../src/features/guide/panel/shuffle.js";
import { TASKS } from "./lesson-files.js";

const WITH_MOVES = TASKS.filter(({ task }) => task.solution.length > 0);

const crash = (replica: number): Action => ({ crash: { replica } });
const timeOut = (replica: number): Action => ({ time_out: { replica } });
const save: Action = { request: { operation: { put: { key: "x", value: "1" } } } };
const timed = (...actions: Action[]) => actions.map((action) => ({ at_us: 0, do: action }));

function taskWith(fields: Partial<Task>): Task {
  const lists = { offers: [], hints: [], not_yet: [], solution: [] };
  return { goal: { running: 3 }, until_us: 1, ...lists, ...fields };
}

test("no beginning of a lesson's solution earns “Not yet”", () => {
  expect(WITH_MOVES.length).toBeGreaterThan(20);
  for (const { address, task } of WITH_MOVES) {
    for (let count = 1; count < task.solution.length; count += 1) {
      const made = task.solution.slice(0, count).map((move) => move.do);
      const said = task.not_yet.flatMap(
        (_, index) => earlyMiss(task, index, { used: count, made }) ?? [],
      );
      expect(said, `${address} after ${count} moves`).toEqual([]);
    }
  }
});

test("“Not yet” waits for another beginning too, but comes for a known mistake and a full attempt", () => {
  const task = taskWith({
    solution: timed(crash(1), crash(2), save),
    not_yet: [{ if: { running: 4 }, say: "No.", example: timed(timeOut(3)) }],
  });
  const said = (...made: Action[]) => earlyMiss(task, 0, { used: made.length, made });
  expect([said(crash(4)), said(save), said(crash(5), crash(4))]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect([said(timeOut(3)), said(crash(1), save), said(save, save, save)]).toEqual([
    "No.",
    "No.",
    "No.",
  ]);
});

test("the small print names each kind of thing that a solution acts on", () => {
  const things: Record<string, string> = { mislead: "a client", cut: "a line", heal: "a line" };
  for (const { address, may, task } of WITH_MOVES) {
    const text = meansText({ say: "", show: [], may, task });
    expect(text, address).not.toMatch(/click/i);

    for (const move of task.solution) {
      const [name = ""] = Object.keys(move.do);
      if (name !== "request" && !task.offers.some((offer) => isSameMove(offer.do, move.do))) {
        expect.soft(text, `${address} needs ${name}`).toContain(things[name] ?? "a replica");
      }
    }
  }
  const step = { say: "", show: [], may: ["crash"], task: taskWith({}) };
  expect(meansText(step)).toBe("Select a replica to act on it.");
});

test("a solution is given in the words of the buttons", () => {
  const slow: Action = { set_timing: { timing: { heartbeat_ticks: 5 } } };
  const task = taskWith({
    offers: [{ say: "Slow heartbeats", do: slow }],
    solution: timed(timeOut(2), timeOut(2), slow, crash(3), save),
  });
  expect(solutionText(task)).toBe(
    "Time out R2 twice. Press “Slow heartbeats”. Crash R3. Put x = 1.",
  );
  const instruction =
    /^(Crash|Restart|Cut|Heal|Rejoin|Time out|Take|Hand over|Press|Put|Read|Send) /;
  for (const { address, task } of WITH_MOVES) {
    for (const move of task.solution) {
      expect.soft(solutionText({ ...task, solution: [move] }), address).toMatch(instruction);
    }
  }
});

test("shuffling can give each order, and each in exactly one way", () => {
  const orders = [0, 1].flatMap((second) =>
    [0, 1, 2].map((third) => {
      const draws = [0, second / 2, third / 3];
      return shuffled(3, () => draws.shift() ?? 0).join("");
    }),
  );
  expect(orders.sort()).toEqual(["012", "021", "102", "120", "201", "210"]);
});

const doneIn = (progress: Progress) =>
  [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].filter((lesson) => progress.isDone(lesson - 1));

test("a lesson that was done in a file or a link without `done` stays done", () => {
  const file = '{"solved":["1.7","2.3","6.6","9.7"],"before":[true,null,false],"after":[false]}';
  const link = "progress_3k.8....1s...3k_1-0_0";
  for (const read of [(it: Progress) => it.read(file), (it: Progress) => it.readCode(link)]) {
    const progress = new Progress();
    expect(read(progress)).toBe(true);
    expect(doneIn(progress)).toEqual([1, 6, 9]);
    expect(progress.has({ chapter: 1, part: 2 })).toBe(true);
    expect([...progress.answers("before")]).toEqual([true, undefined, false]);
    expect(progress.answers("after")).toEqual([false]);

    // A link continues a sitting, but never changes an answer.
    progress.readCode("progress__110_11");
    expect([...progress.answers("before")]).toEqual([true, true, false]);
    expect(progress.answers("after")).toEqual([false]);
  }
});

test("a file and a link carry the completed lessons, whichever task completes them", () => {
  const progress = new Progress();
  progress.solve({ chapter: 1, part: 6 });
  progress.solve({ chapter: 2, part: 11 }, true);
  progress.stopAt({ place: { chapter: 3, part: 8 }, step: 2 });
  const [fromFile, fromLink] = [new Progress(), new Progress()];
  fromFile.read(progress.text);
  fromLink.readCode(progress.code);
  expect([doneIn(fromFile), doneIn(fromLink)]).toEqual([[3], [3]]);
  expect(fromFile.text).toBe(progress.text);
  expect(fromLink.code).toBe(progress.code);
});

test("the end of a lesson makes the next open lesson the current one", () => {
  const progress = new Progress();
  progress.solve({ chapter: 2, part: 1 }, true);
  progress.stopAt({ place: { chapter: 1, part: 4 }, step: 0 });
  progress.leave(1);
  const reloaded = new Progress();
  reloaded.read(progress.text);
  expect(reloaded.stops.map(({ place }) => place.chapter)).toEqual([3]);
});

test("nonsense in a progress file or an address is skipped", () => {
  expect(savedIn('{"solved":[],"before":[],"after":[],"done":3}')).toBeUndefined();
  const progress = new Progress();
  const nonsense = {
    solved: [7, "0.1", "99999999.1"],
    done: ["1", 11],
    stops: [{}, "lesson-0.1", "exam-after.2"],
  };
  expect(progress.read(JSON.stringify({ ...nonsense, before: ["yes"], after: [] }))).toBe(true);
  expect(progress.isEmpty).toBe(true);
  expect([pageIn("lesson-11.rule"), destinationIn("lesson-3.2.1.1")]).toEqual([
    undefined,
    undefined,
  ]);
});
