/** The advice knows that the learner's request is on its way, and the picture shows how a cluster recovers. */
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import type { Action } from "../../pkg/raftarium.js";
import { PERSON } from "../../src/base/wasm/person.js";
import { EXAM } from "../../src/features/guide/chapters/course.js";
import { type Learner, put, withLearner } from "./learner.js";
import { TASKS } from "./lesson-files.js";

const crash = (replica: number) => ({ crash: { replica } });
const talkTo = (replica: number) => ({ mislead: { client: PERSON, replica } });
const READ = { request: { operation: { get: { key: "x" } } } };
const TWO_LEADERS = [{ isolate: { replica: 1 } }, { time_out: { replica: 2 } }];
/** The ways in which the lessons ask for a request. A sentence that begins a fresh start may ask for any. */
const ASKS = {
  put: /(?:^|[.,] |now |then |try to )put (?:it|x = \d|a (?:new )?value)/i,
  get: /then read x/,
};

const said = ({ feedback }: Learner) => feedback.replaceAll("\u00a0", " ");

/** Checks the advice at a pause. Returns true if a request is waiting. */
function expectAdviceKnows(learner: Learner, address: string): boolean {
  const { current } = learner.view.clients[PERSON - 1] ?? {};
  const { rests, notYet, missing, made } = learner.state;
  if (!current || !rests) {
    return false;
  }
  const about = `${address}, ${JSON.stringify(made)}`;
  const [advice = ""] = (notYet ?? missing ?? "").split("Start again");
  const asks = Object.entries(ASKS).find(([kind]) => kind in current.operation)?.[1];
  expect.soft(asks?.exec(advice)?.input, about).toBeUndefined();
  const where = current.asked ? `for a reply from R${current.asked}` : "to be sent again";
  expect.soft(said(learner), about).toContain(`is waiting ${where}`);
  return true;
}

test(
  "no lesson asks for a request that is on its way, and each says where it waits",
  withLearner((learner) => {
    const isOpen = () => !(learner.state.ended || learner.state.solved || learner.state.reached);
    const tasks = TASKS.filter(
      ({ place, may, task }) => place.chapter < EXAM && may.includes("request") && !task.reads,
    );
    const unseen = new Set(tasks.map(({ address }) => address));
    for (const { address, task } of tasks) {
      const solution: Action[] = task.solution.map((move) => move.do);
      const look = () => expectAdviceKnows(learner, address) && unseen.delete(address);
      for (const [count, next] of solution.entries()) {
        const request = solution.slice(count).find((move) => "request" in move);
        if (!request) {
          break;
        }
        // The request comes at its turn, or too early.
        learner.guide.school.forget();
        learner.open(address);
        for (const move of solution.slice(0, count)) {
          if (isOpen()) {
            learner.play(move);
          }
        }
        if (!isOpen()) {
          break;
        }
        // “Undo” pauses at the moment of the second move, when the request has only just left.
        learner.controller.attempt(request);
        learner.controller.attempt(next);
        learner.guide.undo();
        look();
        for (let presses = 0; presses < 2 && isOpen(); presses += 1) {
          learner.guide.letRun();
          learner.watch();
          look();
        }
      }
    }
    expect([...unseen]).toEqual([]);
    expect(new Set(tasks.map(({ place }) => place.chapter + 1))).toEqual(
      new Set([1, 3, 4, 6, 7, 8, 10]),
    );
  }),
);

test(
  "lesson 8 says where the put waits, that a read is queued, and who has answered the read",
  withLearner((learner) => {
    learner.open("lesson-8.2");
    learner.play(...TWO_LEADERS, put("1"));
    expect(said(learner)).toContain("Your request to put x = 1 is waiting for a reply from R1");
    expect(said(learner)).toContain("Press Continue until the new leader has saved it.");
    learner.play(talkTo(1), READ);
    expect(said(learner)).toContain("Your request to get x is queued behind it.");
    learner.watchUntil(({ clients }) => !clients[PERSON - 1]?.current);
    learner.watch();
    expect(said(learner)).toContain("R2 told you “x is 1”");
    expect(learner.play(talkTo(1), READ).reached).toBe(true);

    // Another value is not the put that the task needs.
    learner.guide.resume();
    learner.play(...TWO_LEADERS, put("5"));
    expect(said(learner)).toContain("x = 1 is not saved yet. Put it");
  }),
);

test(
  "a cluster that only looks stopped plays on until it has saved the value",
  withLearner((learner) => {
    for (const awaitsElection of [false, true]) {
      learner.open("lesson-1.1.6");
      learner.play(crash(3), crash(1));
      if (awaitsElection) {
        // The client still believes in the crashed leader.
        learner.watchUntil(({ leader }) => leader !== undefined);
        learner.watch();
      }
      learner.play(put("9"));
      expect(learner.view.clients[PERSON - 1]?.current).toBeUndefined();
      expect(said(learner)).toMatch(/“x = 9 saved” after .* three of five are a majority/);
      expect(learner.play(crash(2), put("10")).solved).toBe(true);
    }
  }),
);

test(
  "a student who has sent nothing is not told about the exercise's own request",
  withLearner((learner) => {
    const file = "../../src/features/grading/ready/three-at-a-time.json";
    learner.controller.open(readFileSync(new URL(file, import.meta.url), "utf8"));
    learner.guide.homework.start("1");
    learner.watch();
    learner.play({ restart: { replica: 1 } });
    expect(learner.view.clients[PERSON - 1]?.current).toBeDefined();
    expect(learner.feedback).not.toContain("waiting");
  }),
);
