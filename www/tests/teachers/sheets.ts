/** Exercises for the tests of homework, and the moves that solve them. */
import type { Action } from "../../pkg/raftarium.js";

export const TWO_LEADERS = {
  title: "Two leaders",
  at_us: 600_000,
  say: "Make two replicas believe that they lead.",
  may: ["links"],
  task: { goal: { leaders: 2 }, until_us: 5_000_000, points: 3 },
};
export const TWO_CRASHES = {
  title: "Two crashes",
  at_us: 1_000_000,
  say: "Now crash two replicas.",
  may: ["crash"],
  task: { goal: { running: 3 }, until_us: 9_000_000 },
};
export const EXERCISE = {
  title: "Homework 1",
  recording: { scenario: { replicas: 5 }, seed: 1, behaviour: 4 },
  steps: [TWO_LEADERS],
};
export const SHEET = { ...EXERCISE, steps: [TWO_LEADERS, TWO_CRASHES] };

export const CUT_OFF: Action = { isolate: { replica: "leader" } };
export const CRASHES: Action[] = [{ crash: { replica: 1 } }, { crash: { replica: 2 } }];
