/** The moves and exercises of a lab that was written for RaftScope. */

import { unawareText } from "../../src/base/text/situation.js";
import { menuFor } from "../../src/cluster/stage/menu-items.js";
import { COMMANDS } from "../../src/model/commands.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "./model.js";

function press(lab: Laboratory, id: number, label: string, times = 1): void {
  const { frame, state } = lab.controller;
  const menu = frame && menuFor({ kind: "replica", id }, frame, state);
  const item = menu?.items.find((it) => it.label === label);
  if (!item || !("command" in item)) {
    throw new Error(`The menu has no command “${label}”.`);
  }
  for (let left = times; left > 0; left -= 1) {
    void item.command.run(lab.controller);
  }
  lab.drawFrame();
}

const commands = (lab: Laboratory, id: number) =>
  lab.simulation.logCommands(id, 2, 20).filter(Boolean);
const commits = (lab: Laboratory) => lab.view.replicas.map((it) => it.commit_index);
const terms = (lab: Laboratory) => lab.view.replicas.map(({ log }) => log.terms.join(""));
const wait = (lab: Laboratory, us = 500_000) => lab.goTo(lab.view.now_us + us);

test("three requests without a majority give three entries, which commit once it is back", ({
  lab,
}) => {
  wait(lab);
  for (const id of [1, 3, 4]) {
    lab.choose(id, "Crash");
  }
  press(lab, 2, "Put here", 3);
  expect(commands(lab, 2)).toEqual(["n=1", "n=2", "n=3"]);
  wait(lab, 5_000_000);
  expect(terms(lab)).toEqual(["1", "1111", "1", "1", "1111"]);
  expect(commits(lab)).toEqual([0, 1, 0, 0, 1]);
  for (const id of [1, 3, 4]) {
    lab.choose(id, "Restart");
  }
  wait(lab, 5_000_000);
  expect(commits(lab)).toEqual([4, 4, 4, 4, 4]);
});

test("a deposed leader takes a request, and a link replays it and counts on", ({ lab }) => {
  wait(lab);
  lab.choose(2, "Cut off");
  wait(lab, 1_000_000);
  const { leader = 0 } = lab.view;
  press(lab, leader, "Put here", 12);
  press(lab, 2, "Put here");
  const { digest } = lab;
  expect(lab.controller.open(lab.simulation.link({}).fragment ?? "")).toBe(true);
  lab.drawFrame();
  expect(lab.digest).toBe(digest);
  press(lab, 2, "Put here");
  expect(commands(lab, 2)).toEqual(["n=13", "n=14"]);
  lab.choose(2, "Rejoin");
  wait(lab, 2_000_000);
  expect(commands(lab, 2).at(-1)).toBe("n=12");
});

test("clients that are started after some requests do their work", ({ lab }) => {
  lab.controller.attempt({ set_workload: { workload: { clients: 0 } } });
  wait(lab);
  press(lab, 2, "Put here", 3);
  const workload = { clients: 3, operations_per_second: 40 };
  lab.controller.attempt({ set_workload: { workload } });
  wait(lab);
  expect(commands(lab, 2).length).toBeGreaterThan(6);
});

test("the menus build logs of three terms, and a stopped follower catches up", ({ lab }) => {
  lab.goTo(0);
  lab.choose(1, "Time out now");
  for (const [id, requests] of [
    [1, 4],
    [2, 2],
  ] as const) {
    lab.choose(id, "Time out now");
    wait(lab);
    press(lab, id, "Put here", requests);
    wait(lab);
  }
  lab.choose(3, "Crash");
  press(lab, 2, "Put here");
  wait(lab);
  press(lab, 2, "Crash and restart");
  wait(lab);
  const full = "2222233334";
  expect(terms(lab)).toEqual([full, full, "22222333", full, full]);
  lab.choose(3, "Restart");
  wait(lab);
  expect(commits(lab)).toEqual([10, 10, 10, 10, 10]);
});

test("each step changes the picture, and steps back undo the same events", ({ lab }) => {
  lab.goTo(0);
  const picture = () =>
    JSON.stringify([
      lab.simulation.messages(),
      lab.view.replicas.map(({ role, term, commit_index }) => [role, term, commit_index]),
    ]);
  const stops: number[] = [];
  while (lab.view.now_us < 300_000) {
    const before = picture();
    COMMANDS.stepForward.run(lab.controller);
    expect(picture(), lab.controller.state.status).not.toBe(before);
    stops.push(lab.view.events);
  }
  for (const events of stops.reverse()) {
    COMMANDS.stepBack.run(lab.controller);
    lab.drawFrame();
    expect(lab.view.events).toBe(events - 1);
  }
});

test("steps show that followers commit only at the leader's second visit", ({ lab }) => {
  wait(lab);
  press(lab, 2, "Put here");
  const seen: string[] = [];
  const said = new Set<string>();
  while (commits(lab)[0] === 1 && seen.length < 30) {
    COMMANDS.stepForward.run(lab.controller);
    seen.push(`${terms(lab)[0]}: ${commits(lab).slice(0, 2)}`);
    said.add(unawareText(lab.view));
  }
  expect([...said].slice(0, 2)).toEqual([
    "",
    "4 followers don't know yet that entry 2 is committed.",
  ]);
  expect([...new Set(seen)]).toEqual(["1: 1,1", "11: 1,1", "11: 1,2", "11: 2,2"]);
});

test("each request is one step", ({ lab }) => {
  wait(lab);
  press(lab, 2, "Put here", 2);
  const { stepBack: back, stepForward: on } = COMMANDS;
  const lengths = [back, back, on, on].map((step) => {
    step.run(lab.controller);
    lab.drawFrame();
    return commands(lab, 2).length;
  });
  expect(lengths).toEqual([1, 0, 1, 2]);
});

test("a step back keeps an earlier request waiting for its answer", async ({ lab }) => {
  wait(lab);
  const answer = lab.controller.ask({ put: { key: "x", value: "1" } });
  COMMANDS.stepForward.run(lab.controller);
  COMMANDS.stepBack.run(lab.controller);
  lab.playUntil(() => !lab.controller.session.awaited);
  expect(await answer).toBe("written");
});
