/** The narrator's usual stories: how long they are, what the picture shows meanwhile, and when they end. */
import type { Action } from "../../pkg/raftarium.js";
import { readingMs } from "../../src/base/text/reading.js";
import type { Fact } from "../../src/model/narrator/facts.js";
import type { WorldSource } from "../../src/model/world/running-world.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "./model.js";
import { type Reading, read } from "./reader.js";

const PUT = { put: { key: "x", value: "1" } };
const CRASH = { crash: { replica: 2 } };

const kinds = (readings: Reading[]) => readings.map(({ fact }) => fact.kind).join(" ");
const toldKinds = ({ controller }: Laboratory) =>
  controller.state.told?.map(({ fact }) => fact.kind);

/** Lists the kinds, with “>” after each one under which the picture moves. */
const motions = (readings: Reading[]) =>
  readings.map(({ fact, moves }) => `${fact.kind}${moves ? ">" : ""}`).join(" ");

function begin(lab: Laboratory, source: WorldSource = "first-election", us = 500_000): void {
  lab.open(source, us);
  lab.controller.pace.speed = FIRST_SPEED;
}

function after(lab: Laboratory, action: Action, until?: Fact["kind"]): Reading[] {
  lab.controller.actions.apply(action);
  return read(lab, until);
}

function put(lab: Laboratory, until?: Fact["kind"]): Reading[] {
  lab.tellLeader();
  lab.submit(PUT);
  return read(lab, until);
}

/** Checks that time does not wait for a story's last sentence once it has been read, and returns `motions`. */
function ended(readings: Reading[]): string {
  const { text = "", ms = 0 } = readings.at(-1) ?? {};
  expect(ms, kinds(readings)).toBeLessThanOrEqual(readingMs(text) + 200);
  return motions(readings);
}

test("the picture moves under sentences about messages, and a story ends with its last sentence", ({
  lab,
}) => {
  begin(lab, "first-election", 0);
  expect(ended(read(lab))).toBe("opening> campaign> vote elected heartbeats>");
  expect(ended(after(lab, CRASH))).toBe("fault campaign> vote elected no_op");
  expect(ended(put(lab))).toBe("request> entry> replies> commit answer> commit_spreads>");
  expect(ended(after(lab, { restart: { replica: 2 } }))).toBe("fault empty_store sends> caught_up");
  const leader = lab.view.leader ?? 0;
  expect(ended(after(lab, { isolate: { replica: leader } }))).toMatch(/elected outdated_leader$/);
  expect(ended(after(lab, { heal_all: {} }))).toMatch(/sends> .*caught_up$/);
  after(lab, { crash: { replica: leader } });
  expect(ended(after(lab, { restart: { replica: leader } }))).toBe("fault missed_nothing");
  expect(ended(after(lab, { crash: { replica: lab.view.leader ?? 0 } }))).toMatch(/ elected$/);
});

test("a candidate that keeps a vote and reaches another voter is not given up", ({ lab }) => {
  begin(lab);
  lab.apply(CRASH);
  lab.apply({ partition: { groups: [[1, 4]] } });
  lab.apply({ time_out: { replica: 3 } });
  lab.goTo(550_000);
  expect(lab.view.replicas[2]?.votes).toEqual([3, 5]);
  const facts = after(lab, { partition: { groups: [[4, 5]] } }, "elected").map(({ fact }) => fact);
  expect(facts.at(-1)).toMatchObject({ kind: "elected", candidate: 3, term: 2 });
  expect(lab.controller.state.told?.findLast(({ fact }) => fact.kind === "fault")).toMatchObject({
    fact: { availability: { kind: "electing", candidate: 3 } },
  });
});

test("the form shows an answer that arrives while the line explains a later action", ({ lab }) => {
  begin(lab);
  put(lab, "entry");
  expect(lab.answer).toMatch(/^Saving x = 1 /);
  after(lab, { crash: { replica: 1 } });
  expect(lab.answer).toBe("Saved x = 1");
});

test("the picture moves under pre-votes, repeated requests and a crashed leader's copies", ({
  lab,
}) => {
  begin(lab, { replicas: 3, seed: 1, protocol: { pre_vote: true } }, 0);
  expect(motions(read(lab, "campaign"))).toContain("pre_vote>");
  begin(lab);
  put(lab, "replies");
  expect(motions(after(lab, CRASH, "campaign"))).toContain("still_travels>");
  begin(lab);
  for (const replica of [2, 1, 3]) {
    lab.apply({ crash: { replica } });
  }
  lab.goTo(1_600_000);
  expect(motions(after(lab, { restart: { replica: 1 } }, "elected"))).toContain("asks_again>");
});

for (const speed of [1 / 100, FIRST_SPEED, 1 / 2]) {
  test(`at ${speed}×, heartbeats arrive and the stores fill under their sentences`, ({ lab }) => {
    const { controller } = lab;
    const shows = (kind: Fact["kind"]) => controller.state.line?.fact?.kind === kind;
    begin(lab, "first-election", 0);
    controller.pace.speed = speed;
    read(lab, "heartbeats");
    const heartbeats = controller.narrator.queue?.followedMessages ?? [];
    expect(heartbeats.map(({ kind }) => kind)).toEqual(Array(4).fill("heartbeat"));
    lab.playUntil(() => !shows("heartbeats"));
    expect(heartbeats.filter(({ id }) => lab.simulation.message(id))).toEqual([]);

    put(lab, "commit_spreads");
    expect(lab.stores.filter(({ x }) => x)).toHaveLength(1);
    lab.playUntil(() => !shows("commit_spreads"));
    expect(lab.stores).toEqual(Array(5).fill({ x: "1" }));
  });
}

test("a follower that has missed a put rejoins within 30 s, with one refusal and no forecast", ({
  lab,
}) => {
  // With seed 31, the first round ends in a split vote.
  for (const [replicas, seed] of [
    [3, 1],
    [3, 31],
    [4, 11],
    [5, 6],
    [5, 9],
    [7, 2],
    [9, 4],
  ] as const) {
    begin(lab, { replicas, seed, candidates_catch_up: false }, 900_000);
    lab.apply({ isolate: { replica: ((lab.view.leader ?? 0) % replicas) + 1 } });
    lab.goTo(1_500_000);
    lab.submit(PUT);
    lab.goTo(2_650_000);
    const startMs = lab.controller.platform.nowMs();
    const told = motions(after(lab, { heal_all: {} }, "caught_up"));
    expect(told).toMatch(
      /^fault (deposed refusal|refusal deposed) campaign> elected mismatch> caught_up$/,
    );
    expect(lab.controller.platform.nowMs() - startMs, `seed ${seed}`).toBeLessThanOrEqual(30_000);
  }
});

test("a victory does not end the story while the winner repairs a log", ({ lab }) => {
  begin(lab);
  lab.apply({ isolate: { replica: 4 } });
  lab.submit(PUT);
  lab.goTo(2_000_000);
  after(lab, { heal_all: {} }, "elected");
  const shown = () => lab.controller.state.line?.fact?.kind;
  lab.playUntil(() => shown() !== "elected");
  expect(shown()).toBe("mismatch");
});

test("a faster speed misses no vote, although the ballots are no longer slow when it arrives", ({
  lab,
}) => {
  begin(lab, { replicas: 5, seed: 1 });
  lab.controller.pace.speed = 1 / 2;
  expect(kinds(after(lab, { isolate: { replica: 2 } }, "elected"))).toBe(
    "fault campaign vote elected",
  );
});

test("an election that the reader starts against a working leader is told in full", ({ lab }) => {
  begin(lab);
  expect(kinds(after(lab, { time_out: { replica: 4 } }, "elected"))).toBe(
    "campaign deposed vote elected",
  );
});

test("a replica that was made to time out before “Play” is not its own rival", ({ lab }) => {
  const timeOut = { time_out: { replica: 4 } };
  const campaign = { kind: "campaign", candidate: 4, rivals: [] };
  begin(lab);
  lab.apply(timeOut);
  lab.reload();
  expect(read(lab, "campaign").at(-1)?.fact).toMatchObject(campaign);
  begin(lab, { seed: 1, actions: [{ at_us: 0, do: timeOut }] }, 0);
  expect(read(lab, "campaign").at(-1)?.fact).toMatchObject(campaign);
});

test("more elections are forecast only if no replica can win", ({ lab }) => {
  const [hopeless, hopeful] = [true, false].map((isCut) => {
    begin(lab);
    lab.apply({ crash: { replica: 1 } });
    lab.submit(PUT);
    lab.goTo(700_000);
    lab.controller.pace.speed = 1 / 2;
    // The outdated R1 times out again and again before any other replica does.
    const timing = { election_timeout_ticks_min: 6, election_timeout_ticks_max: 7 };
    lab.apply({ set_timing: { replica: 1, timing } });
    lab.apply(CRASH);
    lab.apply({ crash: { replica: 3 } });
    if (isCut) {
      lab.apply({ cut: { from: 4, to: 5, both: true } });
    }
    return kinds(after(lab, { restart: { replica: 1 } }, "elected"));
  });
  expect(hopeless).toContain("more_elections");
  expect(hopeful).toMatch(/no_winner .*elected$/);
  expect(hopeful).not.toContain("more_elections");
});

test("a put at a stale leader and its repair take at most 30 sentences", ({ lab }) => {
  for (const replicas of [3, 5, 9]) {
    begin(lab, { replicas, seed: 1, candidates_catch_up: false });
    lab.controller.pace.speed = 1 / 2;
    const { leader = 0 } = lab.view;
    const readings = after(lab, { isolate: { replica: leader } });
    void lab.controller.requests.submit({ put: { key: "x", value: "1" } }, { target: leader });
    readings.push(...read(lab), ...after(lab, { heal_all: {} }));
    expect(kinds(readings)).toMatch(/lacks_copies .* answer .* conflict .*caught_up$/);
    expect(readings.length).toBeLessThanOrEqual(30);
  }
});

test("a candidate that sends but cannot hear is said to keep the others from an election", ({
  lab,
}) => {
  const [deaf, cutOff, withPreVote] = [
    { both: false, pre_vote: false },
    { both: true, pre_vote: false },
    { both: false, pre_vote: true },
  ].map(({ both, pre_vote }) => {
    begin(lab, { replicas: 3, seed: 1, protocol: { pre_vote } });
    lab.controller.pace.speed = 1 / 2;
    const others = [1, 2, 3].filter((id) => id !== lab.view.leader);
    for (const from of [lab.view.leader ?? 0, others[0] ?? 0]) {
      lab.controller.actions.apply({ cut: { from, to: others[1] ?? 0, both } });
    }
    return kinds(read(lab));
  });
  expect(deaf).toBe("fault hopeless deposed blocks unchanged");
  expect([cutOff, withPreVote]).toEqual(["fault hopeless", "fault hopeless"]);
});

test("“Undo” forgets only the sentences after the undone action", ({ lab }) => {
  const { controller } = lab;
  const undo = () => {
    controller.undo();
    lab.drawFrame();
    controller.say("");
  };
  begin(lab);
  put(lab, "replies");
  undo();
  expect(kinds(put(lab))).toBe("request entry replies commit answer commit_spreads no_op");
  const told = toldKinds(lab);
  after(lab, { crash: { replica: 5 } }, "fault");
  undo();
  expect(toldKinds(lab)).toEqual(told);
  expect(kinds(put(lab))).toBe("routine");
  undo();
  undo();
  expect(toldKinds(lab)).toEqual([]);
  expect(kinds(put(lab))).toMatch(/^request .* no_op$/);
  begin(lab);
  expect(toldKinds(lab)).toBeUndefined();
  expect(kinds(put(lab))).toMatch(/^request .* no_op$/);
});

test("a new branch keeps the sentences of its past, and another branch lists none of them", ({
  lab,
}) => {
  const { controller } = lab;
  begin(lab);
  put(lab);
  const { shown: first } = lab.simulation.branches();
  const { now_us: forkUs } = lab.view;
  const past = toldKinds(lab) ?? [];
  lab.goTo(forkUs + 1_000_000);
  lab.apply({ crash: { replica: 5 } });
  lab.goTo(forkUs);
  after(lab, CRASH, "elected");
  expect(toldKinds(lab)).toEqual([...past, "fault", "campaign", "vote", "elected"]);
  controller.time.seek({ branch: first, to: { time_us: forkUs + 900_000 } });
  lab.awaitSeek();
  expect(lab.view.leader).toBe(CRASH.crash.replica);
  expect(toldKinds(lab) ?? []).not.toContain("fault");
});

test("a request takes the usual route only after its redirect", ({ lab }) => {
  begin(lab);
  const form = lab.form(() => "2");
  for (const send of [form.putHere, form.getHere]) {
    const [, again, atFollower] = [2, 2, 4].map((id) => {
      send(id);
      return kinds(read(lab));
    });
    expect(again).toBe("routine");
    expect(atFollower).toBe("request redirect routine");
  }
  // A follower serves this read itself.
  const [, again] = [1, 2].map(() => {
    lab.submit({ get: { key: "x" } }, { read_index: { followers: true } });
    return kinds(read(lab));
  });
  expect(again).toBe("routine");
});
