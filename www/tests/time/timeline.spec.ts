/** Moving in time: the scrubber's bars, branches and seeks. */

import { suggestedCaptions } from "../../src/cluster/captions/moments.js";
import { bucketsOf } from "../../src/picture/canvas/time-scale.js";

import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";

test("the scrubber's bars cover the shown span, and each has whole slots", () => {
  for (const [from_us, to_us] of [
    [0, 1_000_000],
    [333_333, 334_333],
    [70_000_001, 95_000_003],
  ] as const) {
    for (const slotUs of [1, 16_384, 65_536]) {
      const buckets = bucketsOf({ from_us, to_us }, 400, slotUs);
      const width = (buckets.to_us - buckets.from_us) / buckets.count;
      expect(width % slotUs).toBe(0);
      expect(buckets.from_us % slotUs).toBe(0);
      expect(buckets.from_us).toBeLessThanOrEqual(from_us);
      expect(buckets.to_us).toBeGreaterThanOrEqual(to_us);
      expect(buckets.count).toBeLessThanOrEqual(401);
    }
  }
});

test("going on from the past follows what was done there", ({ lab }) => {
  lab.goTo(500_000);
  lab.apply({ crash: { replica: 2 } });
  const { view, digest } = lab;
  lab.controller.goTo(view.events - 20);
  expect(lab.label(2)).toMatch(/^R2, (?!crashed)/);
  for (let step = 0; step < 20; step += 1) {
    lab.controller.steps.forwards("event");
  }
  expect([lab.view.events, lab.digest]).toEqual([view.events, digest]);
  expect(lab.simulation.branches().branches).toHaveLength(1);
});

test("a link that has not been played suggests captions for its leaders, also on a branch", ({
  lab,
}) => {
  lab.open("first-election", 800_000);
  lab.goTo(500_000);
  lab.choose(lab.view.leader ?? 0, "Crash");
  lab.goTo(2_000_000);
  lab.goTo(0);
  lab.reload();
  expect(lab.simulation.summarisedUntil().events).toBe(0);
  const { run } = lab.controller;
  const captions = run ? suggestedCaptions(run) : [];
  expect(captions.filter(({ key }) => key.includes("leader_elected"))).toHaveLength(2);
});

test("an action does not leave a seek in progress", ({ lab }) => {
  const { controller } = lab;
  lab.slowDown();
  controller.time.seek({ to: { time_us: 60_000_000 } });
  expect(controller.state.seeking).toBeDefined();
  lab.apply({ crash: { replica: 1 } });
  expect(controller.state.seeking).toBeUndefined();
});
