/** Captions and the consequences of the user's faults wait for their reader. `read` checks each sentence and its time. */

import type { Action } from "../../pkg/raftarium.js";
import { partsOf, readingMs } from "../../src/base/text/reading.js";
import { worded } from "../../src/base/text/say.js";
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { RaftNarratorLine } from "../../src/cluster/panels/narrator-line.js";
import { COMMANDS } from "../../src/model/commands.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { EVERY_CASE } from "../wide.js";
import { type Laboratory, test } from "./model.js";
import { type Reading, read } from "./reader.js";

const PUT = { put: { key: "x", value: "1" } };
const CRASH = { crash: { replica: 2 } };
const ELECTION = "campaign vote elected";

function begin(lab: Laboratory, scenario = "first-election", us = 500_000): void {
  lab.open(scenario, us);
  lab.controller.pace.speed = FIRST_SPEED;
}

function put(lab: Laboratory): void {
  lab.tellLeader();
  lab.submit(PUT);
}

const kinds = (readings: Reading[]) => readings.map(({ fact }) => fact.kind).join(" ");
const totalMs = (readings: Reading[]) => readings.reduce((sum, { ms }) => sum + ms, 0);

function after(lab: Laboratory, action: Action, until?: Reading["fact"]["kind"]): string {
  lab.controller.actions.apply(action);
  return kinds(read(lab, until));
}

test("a text needs a quarter of a second for a word, and is divided only between sentences", () => {
  expect(readingMs("No answer from R2, so you ask R3.")).toBe(2000);
  expect(readingMs("R2 没有回复，所以你改问 R3。")).toBe(1940);
  expect(partsOf("R1 leads. It commits (§5.4). Its answer takes 0.5 s.", 6)).toEqual([
    "R1 leads. It commits (§5.4).",
    "Its answer takes 0.5 s.",
  ]);
});

test("a narrow line shows every caption, in parts", ({ lab }) => {
  lab.controller.set({ room: { line: "reserved", fits: () => false } });
  begin(lab, "split-vote", 0);
  lab.controller.pace.speed = 1 / 2;
  const texts = read(lab).map(({ text }) => text);
  const steps = lab.simulation.scenario().story as { say: string }[];
  expect(texts.length).toBeGreaterThan(steps.length);
  expect(textIn(texts.join(" "))).toBe(steps.map(({ say }) => say).join(" "));
});

const stepsIn = (readings: Reading[]) =>
  readings.flatMap(({ fact }) => ("step" in fact ? fact.step : []));

test("no built-in scenario skips a caption, even at its halt", { tag: "@wide" }, ({ lab }) => {
  const { controller } = lab;
  const all = controller.state.shipped
    .map(({ name }) => name)
    .filter((it) => it !== "first-election" && it !== "by-hand");
  for (const name of EVERY_CASE ? all : ["ignores-older-log", "replicated-put", "figure-8"]) {
    begin(lab, name, 0);
    // This is nearly the fastest speed with rests, so it takes few frames.
    controller.pace.speed = 0.9;
    const { story = "" } = lab.simulation.scenario();
    const steps = typeof story === "string" ? [] : story.map((_, step) => step);
    const shown: number[] = [];
    // A run may go on after it has halted at a stale read.
    for (
      let plays = 0;
      plays < 9 && shown.length < steps.length && !lab.view.violation;
      plays += 1
    ) {
      shown.push(...stepsIn(read(lab, undefined, 1200, name)));
    }
    expect.soft(shown, name).toEqual(steps);
    expect(controller.pace.halted || !lab.view.violation, name).toBe(true);
  }
});

test("“Skip” and “Pause” do not wait for the captions before a halt", ({ lab }) => {
  const { controller } = lab;
  for (const press of [() => controller.narrator.on("skip"), () => controller.pause()]) {
    begin(lab, "ignores-older-log", 910_000);
    for (let left = 3; left > 0 && !lab.view.violation; left -= 1) {
      read(lab, "caption");
    }
    expect(lab.view.violation).toBeDefined();
    expect(controller.state.harm).toBeUndefined();
    press();
    lab.drawFrame();
    expect(controller.state.harm).toBeDefined();
  }
});

test("after steps back, the account repeats from there and goes on", ({ lab }) => {
  const [straight, stepped] = [false, true].map((goesBack) => {
    begin(lab);
    put(lab);
    read(lab, "replies");
    after(lab, CRASH, "elected");
    const unanswered = lab.controller.state.told?.find(({ fact }) => fact.kind === "unanswered");
    while (goesBack && lab.view.events > (unanswered?.events ?? 0)) {
      COMMANDS.stepBack.run(lab.controller);
      lab.drawFrame();
    }
    const rest = kinds(read(lab, "answer"));
    return { rest, told: lab.controller.state.told?.map(({ fact }) => fact) };
  });
  expect(stepped?.rest).toBe(`unanswered ${ELECTION} ${straight?.rest}`);
  expect(stepped?.told?.filter(({ kind }) => kind === "elected")).toHaveLength(1);
});

test("a rival's late vote does not displace the winner", ({ lab }) => {
  begin(lab);
  lab.controller.actions.apply(CRASH);
  expect(after(lab, { restart: { replica: 2 } })).toMatch(/campaign campaign .* elected no_op$/);
});

test("a new leader is not said to lack copies that it has yet to send", ({ lab }) => {
  begin(lab);
  after(lab, CRASH, "campaign");
  lab.controller.requests.getHere(3);
  expect(kinds(read(lab, "answer"))).toMatch(/elected queued dequeued replies commit answer$/);
});

test("an entry that waits for the next batch is said to wait, and then to be sent", ({ lab }) => {
  for (const us of [550_000, 570_000, 590_000, 620_000]) {
    begin(lab, "batching", us);
    put(lab);
    const readings = read(lab, "answer").filter(({ fact }) => "index" in fact);
    expect(kinds(readings), `${us}`).toMatch(/^queued dequeued replies commit$/);
  }
});

test("a replica that restarts and times out at once is not still a candidate", ({ lab }) => {
  const actions = [
    { at_us: 400_000, do: { crash: { replica: 3 } } },
    ...[CRASH, { restart: { replica: 3 } }, { time_out: { replica: 3 } }].map((action) => ({
      at_us: 520_000,
      do: action,
    })),
  ];
  begin(lab, JSON.stringify({ replicas: 5, seed: 1, actions }));
  expect(read(lab, "campaign").slice(-2)).toMatchObject([
    { fact: { kind: "fault", availability: { kind: "new_election" } } },
    { fact: { kind: "campaign", candidate: 3 } },
  ]);
});

test("the account ends although no replica runs", ({ lab }) => {
  begin(lab);
  for (const { id } of lab.view.replicas) {
    lab.controller.actions.apply({ crash: { replica: id } });
  }
  expect(kinds(read(lab))).toBe("fault");
  expect(lab.controller.narrator.queue).toBeUndefined();
});

test("a split vote tells one of its many equal refusals", ({ lab }) => {
  begin(lab);
  lab.apply(CRASH);
  lab.apply({ restart: { replica: 2 } });
  for (const replica of [1, 2, 3, 4, 5]) {
    lab.controller.actions.apply({ time_out: { replica } });
  }
  expect(kinds(read(lab, "no_winner")).match(/refusal/g)).toHaveLength(1);
});

test("a leader that hears no follower keeps them from an election", ({ lab }) => {
  begin(lab);
  for (const from of [1, 3, 4, 5]) {
    lab.controller.actions.apply({ cut: { from, to: 2, both: false } });
  }
  expect(read(lab)).toMatchObject([{ fact: { availability: { kind: "unheard" } } }]);
  for (const [replica, kind] of [
    [5, "unheard"],
    [4, "stalemate"],
  ] as const) {
    lab.controller.actions.apply({ isolate: { replica } });
    expect(read(lab, "fault")).toMatchObject([{ fact: { availability: { kind } } }]);
  }
});

test("elections that only an outdated replica could win are given up", ({ lab }) => {
  begin(lab);
  lab.apply({ crash: { replica: 1 } });
  put(lab);
  lab.goTo(700_000);
  lab.controller.pace.speed = 1 / 2;
  lab.apply(CRASH);
  lab.apply({ crash: { replica: 3 } });
  lab.apply({ cut: { from: 4, to: 5, both: true } });
  lab.controller.actions.apply({ restart: { replica: 1 } });
  expect(read(lab).at(-1)?.fact).toMatchObject({ availability: { kind: "futile" } });
  expect(lab.controller.narrator.queue).toBeUndefined();
});

test("a put is followed through its leader's crash, and can be read again", ({ lab }) => {
  begin(lab);
  put(lab);
  read(lab, "replies");
  expect(after(lab, CRASH, "answer")).toBe(
    `fault still_travels unanswered ${ELECTION} inherited retry entry_again replies repeat answer`,
  );
  const again = () => textIn(lab.render(RaftNarrationPanel));
  expect(again()).toContain("R2 doesn't answer, so you ask R3.");
  const why = (index: number) =>
    worded(lab.simulation.explain({ entry: { replica: 3, index } })?.answer ?? "");
  expect(why(2)).toContain("applied");
  expect(why(4)).toContain("repeats the request");
  expect(why(4)).not.toContain("applied");
  read(lab, undefined, 20);
  expect(after(lab, { restart: { replica: 2 } }, "caught_up")).toMatch(
    /^fault empty_store (mismatch )?sends caught_up$/,
  );

  lab.goTo(510_000);
  after(lab, { crash: { replica: 4 } }, "fault");
  expect(again()).toContain("Your put travels");
  expect(again()).not.toContain("No answer");
});

test("a split vote has its refusals, and then another election", ({ lab }) => {
  begin(lab);
  lab.apply(CRASH);
  lab.controller.actions.apply({ time_out: { replica: 1 } });
  expect(after(lab, { time_out: { replica: 4 } }, "elected")).toBe(
    `campaign campaign refusal vote vote no_winner ${ELECTION}`,
  );
});

test("a put in a minority is saved by its retry, and healing replaces its first entry", ({
  lab,
}) => {
  begin(lab);
  lab.apply({ partition: { groups: [[1, 2]] } });
  put(lab);
  expect(kinds(read(lab))).toBe(
    `request entry replies lacks_copies ${ELECTION} outdated_leader retry entry replies commit answer commit_spreads no_op`,
  );
  expect(after(lab, { heal_all: {} }, "caught_up")).toBe(
    "fault conflict conflict deposed sends caught_up",
  );
  expect(textIn(lab.render(RaftNarrationPanel))).toContain(
    "R2's entry 2, an uncommitted attempt to put x = 1",
  );
});

test("a fault without consequences has one sentence, and hopeless elections have one more", ({
  lab,
}) => {
  begin(lab);
  const line = () => textsIn(lab.render(RaftNarratorLine, { tabbed: true }), "p.narration").join();
  lab.controller.selection.showPanel();
  expect(after(lab, { crash: { replica: 4 } })).toBe("fault");
  expect(line()).toContain("no election is needed");
  expect(after(lab, { isolate: { replica: 5 } })).toBe("fault hopeless");
  expect(lab.view.replicas[4]?.term).toBeGreaterThan(3);
  expect(line()).toContain("in vain");
});

test("a restart that lets a standing candidate win shows its election", ({ lab }) => {
  begin(lab);
  for (const replica of [2, 1, 3]) {
    lab.apply({ crash: { replica } });
  }
  lab.goTo(1_600_000);
  expect(after(lab, { restart: { replica: 1 } }, "elected")).toMatch(
    /^fault asks_again .*elected$/,
  );
});

test("votes in flight still elect a candidate that has lost its majority", ({ lab }) => {
  begin(lab);
  after(lab, CRASH, "vote");
  lab.controller.actions.apply({ crash: { replica: 4 } });
  expect(after(lab, { crash: { replica: 5 } }, "powerless")).toBe("fault elected powerless");
});

test("an old leader that outlives its successor is the one that catches up", ({ lab }) => {
  begin(lab);
  lab.apply({ isolate: { replica: 2 } });
  lab.goTo(1_500_000);
  lab.apply({ crash: { replica: lab.view.leader ?? 0 } });
  lab.controller.actions.apply({ heal_all: {} });
  expect(read(lab, "caught_up").at(-1)?.fact).toMatchObject({ replicas: [2] });
});

test("a removed replica's elections are no consequence of a fault", ({ lab }) => {
  begin(lab);
  lab.apply({ change_membership: { voters: [1, 2, 3, 5], learners: [] } });
  lab.goTo(2_000_000);
  expect(lab.view.replicas[3]?.role).toBe("candidate");
  lab.controller.actions.apply({ crash: { replica: 5 } });
  lab.controller.play();
  lab.playUntil(() => !lab.controller.narrator.queue);
  expect(lab.controller.state.told).toMatchObject([
    { fact: { kind: "configuration" } },
    { fact: { availability: { kind: "keeps_majority" } } },
  ]);
});

test("one cut link is not called harmless, because it deposes the leader", ({ lab }) => {
  begin(lab);
  lab.controller.actions.apply({ cut: { from: 2, to: 4 } });
  const readings = read(lab, "deposed");
  expect(readings[0]?.fact).toMatchObject({ availability: { kind: "loses", replicas: [4] } });
  expect(kinds(readings)).toMatch(/^fault campaign .*deposed$/);
});

test("a slower speed shortens nothing, and a faster one shortens the rests", ({ lab }) => {
  const [slow = 0, usual = 0, fast = 0] = [1 / 50, FIRST_SPEED, 1 / 2].map((speed) => {
    begin(lab);
    lab.controller.pace.speed = speed;
    put(lab);
    const readings = read(lab).filter(({ fact }) => "operation" in fact);
    expect(kinds(readings)).toBe("request entry replies commit answer");
    return totalMs(readings);
  });
  expect(usual).toBeLessThanOrEqual(Math.min(slow, 12_000));
  expect(fast).toBeLessThan(usual / 2);
});

test("under steady requests, the headline changes only with the leader", ({ lab }) => {
  begin(lab, "leader-crash", 800_000);
  const headlines = new Set<string>();
  lab.controller.play();
  while (lab.view.now_us < 1_500_000) {
    lab.drawFrame(130);
    headlines.add(textIn(lab.render(RaftSituation)));
  }
  expect([...headlines]).toHaveLength(3);
});
