/** Every try gets a verdict about its goal, and a task is called lost only if it is. */

import { expect, test } from "@playwright/test";
import words from "../../../src/text/en/guide.json" with { type: "json" };
import type { Action } from "../../pkg/raftarium.js";
import { randomFrom } from "../../src/features/authoring/logs/practice.js";
import { EXAM } from "../../src/features/guide/chapters/course.js";
import { isSameMove } from "../../src/features/guide/fairness.js";
import { applies } from "../../src/features/guide/standing.js";
import { goOn, inCopy } from "../../src/model/world/copies.js";
import { EVERY_CASE, FIRST_SEED } from "../wide.js";
import { type Learner, put, withLearner } from "./learner.js";
import { CHAPTERS, type CourseTask, TASKS } from "./lesson-files.js";

const WITH_MOVES = TASKS.filter(
  ({ place, task }) => place.chapter < EXAM && task.solution.length > 0,
);
const WAITS_US = [0, 0, 5000, 18_000, 35_000, 150_000, 150_000, 1_000_000];
const WALKS_PER_ROUND = 10;
/**
 * Each task gets the first round of random walks, and further rounds while one of its dead ends is unreached. New
 * seeds may miss a rare dead end, so the usual seeds follow them.
 */
const ROUNDS = [...new Set([FIRST_SEED ?? 0, 0])].flatMap((start) =>
  Array.from({ length: 8 }, (_, round) =>
    WITH_MOVES.map((task) => ({ ...task, round, firstSeed: start + round * WALKS_PER_ROUND })),
  ).flat(),
);

const timeOut = (replica: number) => ({ time_out: { replica } });
const isolate = (replica: number) => ({ isolate: { replica } });
const rejoin = (replica: number) => ({ rejoin: { replica } });
const voters = (...ids: number[]) => ({ change_membership: { voters: ids, learners: [] } });
const lostWith = (reason: string) => ({ ended: true, notYet: expect.stringContaining(reason) });

/** Expects success, or one of the sentences that were written for this task. */
function expectVerdict({ state, guide }: Learner, { address, task }: CourseTask): void {
  const { solved, reached, notYet, missing, made } = state;
  const verdict = notYet ?? missing;
  const cases = [...task.not_yet, ...guide.school.deadEndsAt(state)];
  const isAboutGoal = solved || reached || cases.some(({ say }) => verdict?.includes(say));
  expect.soft(isAboutGoal, `${address}, ${JSON.stringify(made)}: ${verdict}`).toBe(true);
  expect.soft(verdict ?? "", address).not.toContain(words.time_is_over);
}

test(
  "every first move of every task gets a verdict about the goal",
  { tag: "@wide" },
  withLearner((learner) => {
    let count = 0;
    for (const task of WITH_MOVES) {
      learner.open(task.address);
      const { digest } = learner;
      const moves = learner.offered();
      expect(moves, task.address).not.toEqual([]);
      for (const move of moves) {
        count += 1;
        // The sample has every fifth move.
        if (EVERY_CASE || count % 5 === 0) {
          learner.play(move);
          expectVerdict(learner, task);
          learner.guide.undo();
          expect(learner.digest, task.address).toBe(digest);
        }
      }
    }
    expect(count).toBeGreaterThan(200);
  }),
);

test(
  "each move of a solution is told what is still missing",
  withLearner((learner) => {
    for (const task of WITH_MOVES) {
      learner.open(task.address);
      for (const move of task.task.solution) {
        if (!learner.state.solved && !learner.state.reached) {
          expect.soft(learner.play(move.do).ended, task.address).toBe(false);
          expectVerdict(learner, task);
        }
      }
    }
  }),
);

test(
  "a task is lost as soon as the entries that it wants deleted commit",
  withLearner((learner) => {
    learner.open("lesson-3.4");
    expect(learner.play(rejoin(1))).toMatchObject({
      ended: true,
      notYet: expect.stringContaining("a committed entry is never deleted"),
    });
    expect(learner.controller.frame?.nowUs).toBeLessThan(800_000);
    learner.guide.undo();
    expect(learner.play(timeOut(2), rejoin(1)).solved).toBe(true);
  }),
);

test(
  "a change of members that needs an old voter is lost at once, and the right one is not",
  withLearner((learner) => {
    const right = voters(1, 4, 5);
    for (const before of [[], [isolate(2)], [isolate(2), isolate(3)]]) {
      learner.open("lesson-9.3");
      learner.play(...before);
      const changes = learner.offered().filter((it) => "change_membership" in it);
      const wrong = changes.filter((it) => !isSameMove(it, right));
      expect(wrong).toHaveLength(10);
      for (const change of wrong) {
        expect(learner.play(change), JSON.stringify(change)).toMatchObject(
          lostWith("can’t commit without R2 or R3"),
        );
        learner.guide.undo();
        expect(learner.state).toMatchObject({ ended: false, used: before.length });
      }
      const rest = [isolate(2), isolate(3)].slice(before.length);
      expect(learner.play(right, ...rest).reached).toBe(true);
    }
    // R1, R4 and R5 are a majority of all five, so this detour still wins.
    learner.open("lesson-9.3");
    expect(learner.play(isolate(2), isolate(3), voters(1, 2, 3, 4, 5), right).reached).toBe(true);
  }),
);

test(
  "a command that must fail when repeated is lost once x has left 0 in another way",
  withLearner((learner) => {
    learner.open("lesson-7.3");
    const [command, lose, deliver] = learner.solution as [Action, Action, Action];
    for (const value of ["0", "1", "5"]) {
      expect(learner.play(put(value)), value).toMatchObject(lostWith("You used “Put”"));
      learner.guide.undo();
    }
    expect(learner.play(command, deliver)).toMatchObject(lostWith("x is 1 now"));
    learner.guide.undo();
    // This put waits behind the command, so it does no harm.
    learner.play(lose, put("5"), deliver);
    learner.guide.letRun();
    learner.watch();
    expect(learner.state.reached).toBe(true);
  }),
);

test(
  "without a leader, a snapshot task is lost only if every entry has been applied",
  withLearner((learner) => {
    const crash = { crash: { replica: 1 } };
    const link = { from: 1, to: 2, both: true };
    learner.open("lesson-10.3");
    expect(learner.play(put("1"), crash)).toMatchObject(lostWith("no unapplied entry"));
    learner.guide.resume();
    // The clogged link still holds the entry for R2.
    expect(learner.play({ clog: link }, isolate(3), put("1"), crash).ended).toBe(false);
    expect(learner.play({ unclog: link }, { take_snapshot: { replica: 2 } }).reached).toBe(true);
  }),
);

test(
  "a second leader in term 1 is out of reach once an election has ended otherwise",
  withLearner((learner) => {
    const tries: [string, ...Action[]][] = [
      ["R2 has refused R3", timeOut(3)],
      ["never return to term 1", timeOut(2)],
      ["never return to term 1", timeOut(3), timeOut(3)],
    ];
    for (const [reason, ...moves] of tries) {
      learner.open("lesson-6.4");
      learner.play(...moves);
      learner.watchFor(150_000);
      expect.soft(learner.state, JSON.stringify(moves)).toMatchObject(lostWith(reason));
    }
    // A candidate repeats a request that got no reply, so R2 may come back late.
    learner.open("lesson-6.4");
    learner.play({ crash: { replica: 2 } }, timeOut(3));
    learner.watchFor(500_000);
    expect(learner.play({ restart: { replica: 2 } }).reached).toBe(true);
  }),
);

test(
  "Figure 8 says what is missing, and Undo takes back only the last move",
  withLearner((learner) => {
    const said = () => learner.state.notYet ?? learner.state.missing;
    learner.open("lesson-4.3");
    learner.play({ restart: { replica: 5 } }, timeOut(5));
    expect(said()).toContain("Term 3 already has a leader");
    const before = learner.digest;
    for (const mistake of [rejoin(1), rejoin(1), timeOut(3)]) {
      learner.play(mistake);
      learner.guide.undo();
      expect([learner.digest, learner.state.used, learner.state.ended]).toEqual([before, 2, false]);
    }
    // The moves that were taken back must not happen again when time runs.
    learner.guide.letRun();
    learner.watch();
    learner.play(timeOut(5), rejoin(1));
    expect(said()).toContain("R2 still has x = 1");
    expect(learner.play(rejoin(2)).solved).toBe(true);
  }),
);

test(
  "Undo gives back a task's only action, and keeps the put before it",
  withLearner((learner) => {
    learner.open("lesson-6.2");
    expect(learner.play(put("1"), { crash: { replica: 2 } }).ended).toBe(true);
    learner.guide.undo();
    expect(learner.play({ crash: { replica: 3 } }).solved).toBe(true);
  }),
);

test(
  "moves that were taken back leave no branch, so the history never fills up",
  withLearner((learner) => {
    const { controller, guide } = learner;
    const branches = () => controller.run?.simulation.branches().branches.map(({ id }) => id);
    learner.open("lesson-4.3");
    for (const takeBack of [() => guide.undo(), () => guide.resume(), () => guide.again()]) {
      learner.play({ restart: { replica: 5 } });
      expect(branches()).toHaveLength(2);
      takeBack();
      learner.watch();
      expect(branches()).toEqual([0]);
    }
    // A branch from the laboratory is the user's own work.
    guide.close();
    controller.attempt(rejoin(1));
    const own = branches();
    expect(own).toHaveLength(2);
    guide.open();
    guide.resume();
    learner.play({ restart: { replica: 5 } }, timeOut(5));
    guide.undo();
    guide.undo();
    expect(branches()).toEqual(own);
  }),
);

test(
  "every dead end can be reached, and no run wins after one @wide",
  withLearner((learner) => {
    const unreached = new Set<object>(CHAPTERS.flatMap(({ dead_ends = [] }) => dead_ends));
    const finished = new Set<string>();
    for (const { address, task, round, firstSeed } of ROUNDS) {
      if (finished.has(address)) {
        continue;
      }
      learner.open(address);
      const deadEnds = learner.guide.school.deadEndsAt(learner.state);
      if (round > 0 && !EVERY_CASE && !deadEnds.some((it) => unreached.has(it))) {
        finished.add(address);
        continue;
      }
      const start = learner.controller.session.world().simulation;
      for (
        let seed = firstSeed;
        seed < firstSeed + WALKS_PER_ROUND && deadEnds.length > 0;
        seed += 1
      ) {
        const below = randomFrom(seed);
        const recording = start.recording();
        inCopy({ ...recording, shown: undefined, end: undefined }, recording.seed, (world) => {
          world.pursue([task.goal, ...deadEnds.map((it) => it.if)], start.nowUs);
          goOn(world, start.nowUs);
          // Half of the moves follow the solution, since a run that tries to win is the harder test.
          let [next, left] = [0, task.actions ?? Number.POSITIVE_INFINITY];
          const made: { move: Action; events: number }[] = [];
          for (let turn = 0; turn < 10 && world.nowUs < task.until_us; turn += 1) {
            const moves = learner.offered(world).filter((move) => left > 0 || "request" in move);
            const wanted =
              below(2) === 0 ? task.solution[next++ % task.solution.length] : undefined;
            const move =
              moves.find((it) => wanted && isSameMove(it, wanted.do)) ?? moves[below(moves.length)];
            if (move && !world.view().violation) {
              world.apply(move);
              made.push({ move, events: world.view().events });
              left -= "request" in move ? 0 : 1;
            }
            goOn(
              world,
              Math.min(task.until_us, world.nowUs + (WAITS_US[below(WAITS_US.length)] ?? 0)),
            );
          }
          goOn(world, task.until_us);
          const [won, ...lost] = world.goals().map(({ since }) => since?.events);
          for (const [at, deadEnd] of deadEnds.entries()) {
            const before = made
              .filter(({ events }) => events <= (lost[at] ?? 0))
              .map((it) => it.move);
            const lostAt = applies(deadEnd, before) ? lost[at] : undefined;
            if (lostAt !== undefined && won === undefined) {
              unreached.delete(deadEnd);
            } else if (lostAt !== undefined) {
              const moves = JSON.stringify(world.recording().interventions);
              expect(won, `${address}, seed ${seed}: ${deadEnd.say} ${moves}`).toBeLessThanOrEqual(
                lostAt,
              );
            }
          }
        });
      }
    }
    expect([...unreached]).toEqual([]);
  }),
);

test(
  "a right move earns no reproach because of a spare put before it",
  withLearner((learner) => {
    learner.open("lesson-10.2");
    const moves = [
      { crash: { replica: 3 } },
      put("1"),
      put("2"),
      { take_snapshot: { replica: 1 } },
    ];
    expect(learner.play(...moves)).toMatchObject({
      notYet: undefined,
      missing: expect.stringContaining("bring R3 back"),
    });
    learner.open("lesson-10.5.2");
    expect(learner.play(put("1"), timeOut(3))).toMatchObject({
      notYet: undefined,
      outcome: expect.stringMatching(/^You were told .* R3 won an election\.$/),
    });
  }),
);

test(
  "a learner who waits for an election is told if no timer will start one",
  withLearner((learner) => {
    const isToldAfter = (address: string, ...moves: Action[]) => {
      learner.open(address);
      learner.play(...moves);
      learner.guide.letRun();
      learner.watch();
      return (learner.state.notYet ?? learner.state.missing ?? "").includes(words.timers_are_slow);
    };
    const cutOff = { isolate: { replica: 1 } };
    expect([
      isToldAfter("lesson-7.4", cutOff, put("1")),
      isToldAfter("lesson-8.2", cutOff, put("1")),
      isToldAfter("lesson-7.4", cutOff, put("1"), timeOut(2)),
      isToldAfter("lesson-5.6"),
    ]).toEqual([true, true, false, false]);
  }),
);

test(
  "“Next” during the outcome of an answer goes to its verdict, and stays on the step",
  withLearner((learner) => {
    for (const address of ["lesson-6.3", "lesson-7.7"]) {
      learner.open(address);
      const { place } = learner.state;
      learner.guide.choose(1);
      learner.guide.check();
      expect(learner.state.phase).toBe("showing");
      learner.guide.next();
      expect(learner.state).toMatchObject({ place, phase: "waiting", solved: true });
      expect(learner.controller.state.coursePage).toBeUndefined();
    }
  }),
);

test(
  "a hint does not reproach a right move that is still playing",
  withLearner((learner) => {
    learner.open("lesson-5.2");
    for (const move of learner.state.lesson.steps[0]?.task?.solution ?? []) {
      learner.controller.attempt(move.do);
    }
    learner.guide.hint();
    expect(learner.state).toMatchObject({ hints: 1, notYet: undefined });
  }),
);

test(
  "“Show me how” wins every task",
  withLearner((learner) => {
    for (const { address, task } of WITH_MOVES) {
      learner.open(address);
      for (let hints = 0; hints <= task.hints.length; hints += 1) {
        learner.guide.hint();
      }
      learner.watch();
      expect.soft(learner.state.solved || learner.state.reached, address).toBe(true);
    }
  }),
);
