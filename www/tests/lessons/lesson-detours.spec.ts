/** Wrong moves that only look fatal. A dead end for any of them would call a winnable task lost. */
import { expect, test } from "@playwright/test";
import type { Action, View } from "../../pkg/raftarium.js";
import { type Learner, put, withLearner } from "./learner.js";

/** The time in which the messages that a move causes have arrived or got lost. */
const SETTLED_US = 100_000;

const crash = (replica: number) => ({ crash: { replica } });
const restart = (replica: number) => ({ restart: { replica } });
const timeOut = (replica: number) => ({ time_out: { replica } });
const voters = (...ids: number[]) => ({ change_membership: { voters: ids, learners: [] } });
const isIdle = ({ clients }: View) => clients[0]?.current === undefined;

/** Puts x = 1 in “Twice in the log”, and loses this many replies, each while the cluster plays. */
function loseReplies(learner: Learner, count: number): void {
  const { controller } = learner;
  const [request, lose, deliver] = learner.solution as [Action, Action, Action];
  const entries = ({ replicas }: View) => replicas[0]?.log.last_index ?? 0;
  learner.watchUntil(isIdle);
  controller.attempt(request);
  for (let lost = 0; lost < count; lost += 1) {
    const before = entries(learner.view);
    learner.watchUntil((now) => entries(now) > before);
    controller.attempt(lose);
    learner.watchFor(SETTLED_US);
    controller.attempt(deliver);
  }
  learner.watchUntil(isIdle);
  learner.watch();
}

test(
  "the solution still wins once wrong moves have been made good",
  withLearner((learner) => {
    const detours: [string, ...Action[]][] = [
      ["lesson-3.5", put("1"), timeOut(2), timeOut(1)],
      ["lesson-4.6", crash(1), crash(2), restart(1), restart(2), timeOut(1)],
      ["lesson-9.4", crash(1), restart(1), timeOut(1)],
      ["lesson-9.4", voters(1, 2), voters(1, 2, 3)],
      ["lesson-9.4", voters(2, 3), timeOut(2), voters(1, 2, 3), timeOut(1)],
      ["lesson-10.3", { take_snapshot: { replica: 1 } }, put("5")],
    ];
    for (const [address, ...moves] of detours) {
      learner.open(address);
      for (const move of moves) {
        learner.play(move);
        learner.watchFor(SETTLED_US);
      }
      const { solved, reached } = learner.play(...learner.solution);
      expect.soft(solved || reached, `${address}, ${JSON.stringify(moves)}`).toBe(true);
    }
  }),
);

test(
  "a put can still disappear after R2 has taken over",
  withLearner((learner) => {
    learner.open("lesson-7.4");
    for (const move of [timeOut(2), put("1"), { isolate: { replica: 2 } }, put("1"), timeOut(3)]) {
      learner.play(move);
      learner.watchFor(SETTLED_US);
    }
    expect(learner.play({ rejoin: { replica: 2 } }).solved).toBe(true);
  }),
);

test(
  "votes can still split after one replica has timed out twice",
  withLearner((learner) => {
    for (const first of [1, 2, 3]) {
      learner.open("lesson-2.5");
      learner.play(timeOut(first), timeOut(first));
      // The guide waits a moment after each action, so these moves are simultaneous.
      for (const other of [1, 1, 2, 2, 3, 3].filter((id) => id !== first)) {
        learner.controller.attempt(timeOut(other));
      }
      learner.watch();
      expect(learner.state.solved, `R${first}`).toBe(true);
    }
  }),
);

test(
  "a request can still get into the log twice after two spare puts",
  withLearner((learner) => {
    for (const [value, replies] of [
      ["1", 1],
      ["5", 3],
    ] as const) {
      learner.open("lesson-7.2");
      learner.play(put(value), put(value));
      loseReplies(learner, replies);
      expect(learner.state.solved, value).toBe(true);
    }
  }),
);

test(
  "a request that is in the log twice is never said to be there once",
  withLearner((learner) => {
    for (const [spare, reason] of [
      [[put("5")], "Your request is in the log twice"],
      [[put("5"), put("5")], "you have used them all"],
    ] as const) {
      learner.open("lesson-7.2");
      learner.play(...spare);
      loseReplies(learner, 1);
      expect.soft(learner.state.notYet ?? learner.state.missing).toContain(reason);
    }
  }),
);
