/** Wrong or spare moves that only look fatal. The task stays winnable after them, and the page helps to win it. */
import { expect, test } from "@playwright/test";
import type { Action } from "../../pkg/raftarium.js";
import { put, withLearner } from "./learner.js";

/** The time in which the messages that a move causes have arrived or got lost. */
const SETTLED_US = 100_000;

const crash = (replica: number) => ({ crash: { replica } });
const restart = (replica: number) => ({ restart: { replica } });
const timeOut = (replica: number) => ({ time_out: { replica } });
const voters = (...ids: number[]) => ({ change_membership: { voters: ids, learners: [] } });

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
  "after spare puts, the page still pauses for the quick move, and a repeated request wins",
  withLearner((learner) => {
    for (const spare of [["1"], ["5"], ["1", "1"], ["5", "5"], ["1", "5"]]) {
      learner.open("lesson-7.2");
      for (const value of spare) {
        learner.play(put(value));
        learner.guide.letRun();
        learner.watch();
      }
      const [request, lose, deliver] = learner.solution as [Action, Action, Action];
      const { notYet, missing } = learner.play(request, lose);
      if (new Set(spare).size === 1) {
        expect(notYet ?? missing, spare.join()).toContain("repeated request must be delivered");
      }
      expect(learner.play(deliver).solved, spare.join()).toBe(true);
    }
  }),
);

test(
  "a move of the solution is no mistake, even after a spare move or before a measured put",
  withLearner((learner) => {
    learner.open("lesson-7.4");
    const steps = [{ isolate: { replica: 1 } }, put("1"), timeOut(2)];
    learner.play({ isolate: { replica: 3 } }, { rejoin: { replica: 3 } }, ...steps);
    expect(learner.state).toMatchObject({
      notYet: undefined,
      missing: expect.stringContaining("can’t reach R1"),
    });

    learner.open("lesson-10.5.2");
    learner.play({ transfer_leadership: { to: 3 } }, put("1"));
    expect(learner.state).toMatchObject({
      notYet: undefined,
      missing: expect.stringContaining("the second that counts"),
    });
  }),
);

test(
  "a clock that is stopped after the next election is still said to be too late",
  withLearner((learner) => {
    learner.open("lesson-8.4");
    learner.play({ isolate: { replica: 1 } });
    learner.guide.letRun();
    learner.watch();
    learner.play({ stall_clock: { replica: 1, for_us: 10_000_000 } });
    expect(learner.state.notYet ?? learner.state.missing).toContain("stop the clock first");
  }),
);
