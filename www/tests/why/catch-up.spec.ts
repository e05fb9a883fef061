/** The page says when a candidate catches up, because the paper's Raft has no such step. */

import type { Action } from "../../pkg/raftarium.js";
import { catchUpText } from "../../src/cluster/controls/catch-up.js";
import { RaftEventList } from "../../src/cluster/controls/event-list.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { read } from "../laboratory/reader.js";
import { textIn } from "../rendered.js";
import { NOTE, SCENARIO } from "./caught-up.js";

test("the narrator says that a refused candidate has caught up, before it wins", ({ lab }) => {
  const timed: [ms: number, Action][] = [
    [10, { time_out: { replica: 2 } }],
    [100, { isolate: { replica: 3 } }],
    [110, { request: { operation: { put: { key: "x", value: "1" } } } }],
    [240, { crash: { replica: 2 } }],
    [240, { heal_all: {} }],
    [250, { time_out: { replica: 3 } }],
  ];
  const actions = timed.map(([ms, action]) => ({ at_us: 1000 * ms, do: action }));
  const winners = new Set<number | undefined>();
  for (let seed = 1; seed <= 6; seed += 1) {
    lab.open({ replicas: 3, seed, actions, candidates_catch_up: true }, 235_000);
    lab.controller.pace.speed = FIRST_SPEED;
    const told = read(lab, "elected");
    const note = catchUpText(lab.controller.state);
    const texts = told.filter(({ fact }) => fact.kind === "fetched").map(({ text }) => text);
    expect(texts, `seed ${seed}`).toEqual(note ? [note] : []);
    if (lab.view.leader === 3) {
      const kinds = told.map(({ fact }) => fact.kind).join(" ");
      expect(kinds, `seed ${seed}`).toMatch(/ campaign refusal fetched elected$/);
    }
    winners.add(lab.view.leader);
  }
  expect(winners).toEqual(new Set([1, 3]));
});

test("candidates do not catch up in the laboratory's first cluster", ({ lab }) => {
  expect(lab.simulation.scenario().candidates_catch_up).toBe(false);
});

test("with pre-vote, the note names the fix that the scenario lacks", ({ lab }) => {
  const protocol = { pre_vote: true };
  for (const [fields, isNamed] of [
    [{}, false],
    [{ protocol }, true],
    [{ protocol, rules: ["minority-keeps-term"] }, false],
  ] as const) {
    lab.open({ ...SCENARIO, ...fields }, 3_000_000);
    const text = textIn(lab.render(RaftEventList));
    expect(text).toContain(NOTE);
    expect(text.includes("minority-keeps-term")).toBe(isNamed);
  }
});
