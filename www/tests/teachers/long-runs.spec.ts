/** A teacher may pause for minutes before, between or after their actions. */

import { Simulation } from "../../pkg/raftarium.js";
import { type Trial, tryNumbers } from "../../src/features/guide/exercise/trial.js";
import { goOn, inCopy } from "../../src/model/world/copies.js";
import { expect, test } from "../cluster.js";
import { Driver } from "../driver.js";

const RECORDING = { scenario: { replicas: 3 }, seed: 1, behaviour: 5 };

// The driver loads the core.
test.beforeAll(() => {
  new Driver();
});

/** Tries a task that a crash of the leader solves, and returns the last report. */
async function trialOf(
  beginning: object,
  crashUs: number,
  untilUs: number,
  recording: object = RECORDING,
) {
  const solution = [{ at_us: crashUs, do: { crash: { replica: "leader" } } }];
  const task = { goal: { running: 2 }, until_us: untilUs, solution };
  const steps = [{ ...beginning, say: "Crash one.", may: ["crash"], task }];
  const exercise = JSON.stringify({ title: "Late", recording, own_seed: true, steps });
  const reports: Trial[] = [];
  const { signal } = new AbortController();
  await tryNumbers(exercise, undefined, signal, (trial) => reports.push(trial));
  return reports.at(-1);
}

const PASSED = { tried: 50, idle: [], unsolved: [], hasWay: true };

test("the trial simulates each student's beginning once", async () => {
  const quietUs = 5_000_000;
  const beginningEvents = inCopy(JSON.stringify(RECORDING), 1, (world) => {
    goOn(world, quietUs);
    return world.events;
  });
  const { proceedUntil } = Simulation.prototype;
  let events = 0;
  Simulation.prototype.proceedUntil = function (...limits) {
    const count = proceedUntil.apply(this, limits);
    events += count;
    return count;
  };
  try {
    expect(await trialOf({ at_us: quietUs }, quietUs, quietUs + 200_000)).toMatchObject(PASSED);
  } finally {
    Simulation.prototype.proceedUntil = proceedUntil;
  }
  expect(events / 50 / beginningEvents).toBeCloseTo(1, 0);
});

test("the trial begins a task at its event", async () => {
  expect(await trialOf({ on: "leader_elected" }, 1_000_000, 1_200_000)).toMatchObject(PASSED);
});

test("the trial goes on beyond a minute", async () => {
  // Slow clocks keep the number of events small.
  const slow = { ...RECORDING, scenario: { replicas: 3, timing: { tick_us: 1_000_000 } } };
  expect(await trialOf({ at_us: 0 }, 70_000_000, 72_000_000, slow)).toMatchObject(PASSED);
});
