/** The page says when a candidate catches up, because the paper's Raft has no such step. */

import { readFileSync } from "node:fs";
import type { Locator } from "@playwright/test";
import type { Action } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { catchUpText } from "../../src/cluster/controls/catch-up.js";
import { RaftEventList } from "../../src/cluster/controls/event-list.js";
import { FIRST_SPEED } from "../../src/model/core/speed.js";
import { call, expect, goTo, openAsVisitor } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { read } from "../laboratory/reader.js";
import { textIn } from "../rendered.js";

const FILE = "../../../tests/commands_and_files/command_line/stale-candidate-wins.json";
const SCENARIO = JSON.parse(readFileSync(new URL(FILE, import.meta.url), "utf8"));
const NOTE = "R3 caught up from R2 as a candidate. That is not in the paper.";

async function open(cluster: Locator, source: object): Promise<void> {
  await cluster.evaluate((element, text) => {
    (element as RaftCluster).scenario = text;
  }, JSON.stringify(source));
  await expect.poll(() => call(cluster, (it) => it.snapshot?.view.replicas.length)).toBe(3);
}

test("the sentence above the stage explains the victory until another replica leads", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  await open(cluster, SCENARIO);
  const sentence = cluster.locator("raft-situation");
  await goTo(cluster, 2_400_000);
  await expect(sentence).not.toContainText(NOTE);
  await goTo(cluster, 8_000_000);
  expect(await call(cluster, (it) => it.controller.state.panel)).toBe("closed");
  await expect(sentence.getByText(NOTE)).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(sentence.getByText(NOTE)).toBeInViewport({ ratio: 1 });

  await call(cluster, (it) => it.simulation?.apply({ transfer_leadership: { to: 2 } }));
  await goTo(cluster, 9_000_000);
  await expect(sentence).toContainText("R2 leads");
  await expect(sentence).not.toContainText(NOTE);
});

test("a figure with few controls has the note too", async ({ sharedPage: page }) => {
  const cluster = await openAsVisitor(page);
  await open(cluster, SCENARIO);
  await call(cluster, (it) => it.setAttribute("level", "steps"));
  await goTo(cluster, 3_000_000);
  await expect(cluster.locator("raft-flaw").getByText(NOTE)).toBeVisible();
});

test("a teacher's lesson has the note too", async ({ sharedPage: page }) => {
  const cluster = await openAsVisitor(page);
  await call(cluster, (it) => it.setAttribute("parts", "guide"));
  await open(cluster, {
    title: "A surprise",
    recording: { scenario: SCENARIO, seed: 1, behaviour: 4 },
    steps: [{ at_us: 3_000_000, from_us: 3_000_000, say: "R3 leads." }],
  });
  await expect(cluster.locator("raft-guide").getByText(NOTE)).toBeVisible();
});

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
