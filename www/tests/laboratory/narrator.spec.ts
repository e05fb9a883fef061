/** The one rule by which time waits, and the sentences that a run gets however it is played. */
import type { Action, ReadMode } from "../../pkg/raftarium.js";
import { COMMANDS } from "../../src/model/commands.js";
import { captionsAt } from "../../src/model/state/captions.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { EVERY_CASE, generator, seeds } from "../wide.js";
import { type Laboratory, test } from "./model.js";
import { expectTrueFact, type Reading, read } from "./reader.js";

const PUT = { put: { key: "x", value: "1" } };
const GET = { get: { key: "x" } };
const CRASH = { crash: { replica: 2 } };

const kinds = (readings: Reading[]) => readings.map(({ fact }) => fact.kind).join(" ");
const pressPlay = ({ controller }: Laboratory) => {
  controller.pause();
  COMMANDS.play.run(controller);
};

function begin(lab: Laboratory, scenario = "first-election", us = 500_000): void {
  lab.controller.pace.speed = FIRST_SPEED;
  lab.open(scenario, us);
}

/** Plays, and returns the seconds of wall time until a condition holds. */
function secondsUntil(lab: Laboratory, holds: () => unknown, frameMs = 40): number {
  const { platform } = lab.controller;
  const startMs = platform.nowMs();
  lab.controller.play();
  while (!holds() && platform.nowMs() < startMs + 60_000) {
    lab.drawFrame(frameMs);
  }
  return (platform.nowMs() - startMs) / 1000;
}

const secondsToAnswer = (lab: Laboratory) =>
  secondsUntil(lab, () => !lab.controller.session.awaited);

/** Plays on, and returns true if a sentence keeps time from running at its speed. */
function waits(lab: Laboratory): boolean {
  lab.controller.play();
  // The first frame only starts the clock.
  lab.drawFrame();
  const beforeUs = lab.view.now_us;
  lab.drawFrame();
  lab.drawFrame();
  const isSlowed = lab.view.now_us - beforeUs < 200_000 * lab.controller.speed;
  expect(lab.controller.state.line?.fact !== undefined).toBe(isSlowed);
  return isSlowed;
}

/** Plays to a moment, and returns the sentences, each checked against the run. */
function sentencesUntil(lab: Laboratory, us: number, trail: string): string[] {
  const { controller } = lab;
  const texts: string[] = [];
  pressPlay(lab);
  while (lab.simulation.nowUs < us || controller.narrator.queue?.isRead === false) {
    const before = controller.state.line;
    lab.drawFrame();
    const { line, playing } = controller.state;
    if (!playing) {
      throw new Error(`${trail} ${controller.state.failure}`);
    }
    if (line?.fact && line !== before) {
      expectTrueFact(lab, trail);
      texts.push(line.text);
    }
  }
  return texts;
}

test("actions get the same sentences by hand, from their link and after rewinding", {
  tag: "@wide",
}, ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = 0.9;
  for (const seed of seeds(EVERY_CASE ? 7 : 3, 1)) {
    const below = generator(seed);
    const replicas = 3 + (seed % 7);
    let trail = `seed ${seed}:`;
    lab.open({ replicas, seed });
    const byHand = sentencesUntil(lab, 500_000, trail);
    for (let left = 5; left > 0; left -= 1) {
      const { leader = 1, now_us } = lab.view;
      const replica = 1 + below(replicas);
      const choices: Action[] = [
        { crash: { replica: leader } },
        { crash: { replica } },
        { isolate: { replica: leader } },
        { partition: { groups: [[...new Set([leader, replica])]] } },
        { cut: { from: leader, to: replica } },
        { time_out: { replica } },
        { heal_all: {} },
        { heal_all: {} },
        { restart: { replica: "crashed" } },
        { restart: { replica: "crashed" } },
        { request: { operation: PUT } },
        { request: { operation: GET } },
      ];
      const action = choices[below(choices.length)] as Action;
      trail += ` ${JSON.stringify(action)}`;
      controller.attempt(action);
      controller.say("");
      byHand.push(...sentencesUntil(lab, now_us + 1 + below(700_000), trail));
    }
    const endUs = lab.simulation.nowUs;
    expect(byHand.length, trail).toBeGreaterThan(4);
    // The last frame may go beyond the end, and so begin a further sentence.
    const again = () => sentencesUntil(lab, endUs, trail).slice(0, byHand.length);
    lab.goTo(0);
    const link = controller.sharing.address()?.fragment ?? "";
    expect(again(), `rewound, ${trail}`).toEqual(byHand);
    controller.open(link, undefined, "host");
    expect(again(), `linked, ${trail}`).toEqual(byHand);
  }
});

test("the faults of one moment share a sentence, by hand and in a link to that moment", ({
  lab,
}) => {
  begin(lab);
  lab.apply(CRASH);
  lab.apply({ crash: { replica: 3 } });
  const { line } = lab.controller.state;
  expect(line?.names).toEqual([{ replica: 2 }, { replica: 3 }]);
  lab.reload();
  expect(read(lab, "fault")).toMatchObject([{ text: line?.text }]);
});

const BEFORE_A_FAULT: [string, boolean, (lab: Laboratory) => unknown][] = [
  [
    "a link's speed",
    true,
    (lab) => lab.controller.open(lab.simulation.link({ speed_ppm: 50_000 }).fragment ?? ""),
  ],
  ["RaftScope's scenario", true, (lab) => begin(lab, "raftscope")],
  [
    "reduced motion",
    true,
    ({ controller }) => Object.assign(controller.platform, { prefersStillness: () => true }),
  ],
  ["an earlier “Skip”", true, ({ controller }) => controller.narrator.on("skip")],
  [
    "the switch off",
    false,
    ({ controller }) => Object.assign(controller.platform, { wantsTours: () => false }),
  ],
  ["a host's speed", false, ({ controller }) => Object.assign(controller, { speed: FIRST_SPEED })],
  [
    "a host's speed, and then the switch",
    true,
    ({ controller }) => Object.assign(controller, { speed: 0.2 }).narrator.switched(),
  ],
  ["1×", false, ({ controller }) => Object.assign(controller.pace, { speed: 1 })],
];
for (const [name, expected, prepare] of BEFORE_A_FAULT) {
  test(`with ${name}, the switch is ${expected ? "on, and time waits" : "off, and time runs"}`, ({
    lab,
  }) => {
    begin(lab);
    prepare(lab);
    lab.apply(CRASH);
    expect([lab.controller.narrator.isOn, waits(lab)]).toEqual([expected, expected]);
  });
}

test("“Skip” and a script end the waits, until the reader acts or plays the run again", ({
  lab,
}) => {
  const { controller } = lab;
  for (const skip of [
    () => controller.narrator.on("skip"),
    () => controller.ask(PUT),
    () => controller.actions.apply({ crash: { replica: 4 } }, "host"),
    () => lab.simulation.apply({ crash: { replica: 4 } }),
  ]) {
    begin(lab);
    lab.apply(CRASH);
    void skip();
    pressPlay(lab);
    expect(waits(lab)).toBe(false);
    lab.goTo(0);
    expect(waits(lab)).toBe(false);
    pressPlay(lab);
    expect(waits(lab)).toBe(true);
  }
});

test("an embedded cluster is silent and keeps its pace until its reader plays", ({ lab }) => {
  lab.controller.pace.speed = FIRST_SPEED;
  expect(secondsUntil(lab, () => lab.view.leader)).toBeLessThan(3);
  expect(lab.controller.state.spoken).toBeUndefined();
  lab.goTo(0);
  pressPlay(lab);
  expect(waits(lab)).toBe(true);
  expect(lab.controller.state.spoken).toBe(lab.controller.state.line?.text);
  lab.controller.open("leader-crash", undefined, "host");
  expect(waits(lab)).toBe(false);
});

test("without a reserved line, time waits only after the reader's own action", ({ lab }) => {
  const { controller } = lab;
  controller.set({ room: { line: "on_demand" } });
  controller.pace.speed = FIRST_SPEED;
  pressPlay(lab);
  expect(secondsUntil(lab, () => lab.view.leader)).toBeLessThan(3);
  expect(controller.state.spoken).toContain("R2 is elected");
  expect(controller.state.line).toBeUndefined();
  COMMANDS.restart.run(controller);
  expect(waits(lab)).toBe(false);
  lab.apply(CRASH);
  expect(waits(lab)).toBe(true);
});

test("a link restores the default speed", ({ lab }) => {
  const { controller } = lab;
  for (const playing of [false, true]) {
    begin(lab);
    controller.playing = playing;
    const link = controller.sharing.address()?.fragment ?? "";
    controller.speed = 5;
    controller.open(link);
    expect(controller.speed).toBe(FIRST_SPEED);
  }
});

test("the opening has its leader in about 12 s, and answers an early put in about 15", ({
  lab,
}) => {
  begin(lab, "first-election", 0);
  expect(secondsUntil(lab, () => lab.view.leader)).toBeLessThan(13);
  for (const frames of [5, 20, 70, 100]) {
    begin(lab, "first-election", 0);
    read(lab, undefined, frames);
    lab.submit(PUT);
    expect(secondsToAnswer(lab), `after ${frames} frames`).toBeLessThan(17);
    expect(kinds(read(lab))).toBe("no_op");
  }
});

test("a put, the leader's crash and a get take 41 s at most, of which the put has 13 and the get 15", ({
  lab,
}) => {
  const isDone = () => !lab.controller.narrator.queue;
  // Each sentence ends with a frame, so the times need a screen's frames.
  const timeOf = (holds: () => unknown) => secondsUntil(lab, holds, 1000 / 60);
  const isAnswered = () => !lab.controller.session.awaited;
  begin(lab);
  lab.submit(PUT);
  const put = timeOf(isAnswered);
  secondsUntil(lab, isDone);
  lab.apply(CRASH);
  const crash = timeOf(() => lab.view.leader);
  secondsUntil(lab, isDone);
  lab.submit(GET);
  const get = timeOf(isAnswered);
  expect(lab.answer).toBe("Answer: x = 1");
  expect.soft(put).toBeLessThanOrEqual(13);
  expect.soft(get).toBeLessThanOrEqual(15);
  expect.soft(put + crash + get).toBeLessThanOrEqual(41);
});

test("a get after a narrated put keeps only the reason why it is safe, unless it is replayed", ({
  lab,
}) => {
  const stepsOf = (reads?: ReadMode) => {
    lab.submit(GET, reads);
    return kinds(read(lab).filter(({ fact }) => "operation" in fact));
  };
  const replayed = () => {
    lab.controller.narrator.startReplay();
    return kinds(read(lab));
  };
  for (const [reads, full, brief] of [
    [undefined, "request entry replies commit answer", "request entry commit"],
    [
      { read_index: { followers: false } },
      "request round confirmations may_read answer",
      "request round may_read",
    ],
  ] as const) {
    begin(lab);
    lab.tellLeader();
    expect(stepsOf(reads)).toBe(full);
    begin(lab);
    lab.submit(PUT);
    read(lab);
    expect([stepsOf(reads), replayed()]).toEqual([brief, full]);
  }
});

test("a get whose leader gives no reason keeps its answer", ({ lab }) => {
  const scenario = {
    seed: 1,
    protocol: { reads: { read_index: {} } },
    flaw: "reads-without-round",
  };
  begin(lab, JSON.stringify(scenario), 1_000_000);
  lab.submit(PUT);
  read(lab);
  lab.submit(GET);
  expect(kinds(read(lab))).toBe("request answer");
});

test("only the first put and the first get are told step by step, and each note comes once", ({
  lab,
}) => {
  begin(lab);
  const times = [PUT, GET, PUT, GET].map((operation) => {
    lab.submit(operation);
    const seconds = secondsToAnswer(lab);
    secondsUntil(lab, () => !lab.controller.narrator.queue);
    return seconds > 6 ? "steps" : Math.round(seconds);
  });
  expect(times).toEqual(["steps", "steps", 3, 3]);
  for (const replica of [4, 5]) {
    lab.apply({ crash: { replica } });
    lab.controller.actions.apply({ restart: { replica } });
    read(lab, "missed_nothing");
  }
  const told = lab.controller.state.told?.map(({ fact }) => fact.kind).join();
  expect(told?.match(/no_op|commit_spreads|empty_store/g)).toEqual([
    "commit_spreads",
    "no_op",
    "empty_store",
  ]);
  lab.controller.narrator.startReplay();
  expect(kinds(read(lab, "answer"))).toBe("request entry replies commit answer");
});

test("a row of requests builds up no backlog", ({ lab }) => {
  begin(lab);
  for (let left = 10; left > 0; left -= 1) {
    lab.submit(PUT);
    lab.drawFrame();
  }
  expect(secondsToAnswer(lab)).toBeLessThan(17);
  expect(lab.controller.state.told?.filter(({ fact }) => fact.kind === "commit")).toHaveLength(1);
});

test("captions replace the generated sentences until the reader changes the run", ({ lab }) => {
  const { controller } = lab;
  const sentencesAfter = (change: () => void) => {
    begin(lab, "leader-crash", 900_000);
    change();
    controller.pace.speed = 1 / 2;
    return kinds(read(lab, "campaign", 150));
  };
  expect(sentencesAfter(() => undefined)).toMatch(/^caption( caption)+$/);
  for (const change of [
    () => lab.apply({ crash: { replica: 1 } }),
    () => lab.apply({ set_workload: { workload: { clients: 0 } } }),
    () => controller.open("leader-crash", 1),
    () => lab.submit(PUT),
    () => {
      lab.open({ ...lab.simulation.scenario(), title: "A teacher's own" }, 900_000);
      lab.apply({ crash: { replica: 1 } });
      lab.reload();
    },
  ]) {
    const told = sentencesAfter(change);
    expect(told).toMatch(/campaign|answer/);
    expect(told).not.toContain("caption");
    expect(captionsAt(controller.state, Infinity)).toEqual([]);
  }
});

test("if time does not wait, the line shows the current caption or the latest outcome", ({
  lab,
}) => {
  lab.open("leader-crash", 1_010_000);
  expect(lab.controller.state.line?.text).toContain("R5 leads");
  lab.goTo(1_060_000);
  expect(lab.controller.state.line?.text).toContain("R5 has crashed");
  lab.apply({ crash: { replica: 1 } });
  expect(lab.controller.state.line).toMatchObject({ kind: "outcome", text: "R1 crashes." });
});

test("a change of members is explained, with the trouble that a removed replica causes", ({
  lab,
}) => {
  begin(lab);
  lab.controller.pace.speed = 1 / 2;
  lab.controller.actions.apply({ change_membership: { voters: [1, 2, 3, 5] } });
  expect(kinds(read(lab))).toBe("configuration members removed");
  lab.controller.actions.apply({ change_membership: { voters: [1, 2, 3, 4, 5] } });
  expect(read(lab, "deposed").at(-1)?.fact).toMatchObject({ replica: 2, by: 4 });
});

test("a lost message is named only if it delays the request", ({ lab }) => {
  const [one, three] = [1, 3].map((count) => {
    begin(lab);
    lab.submit(PUT);
    read(lab, "replies");
    secondsUntil(lab, () => lab.controller.narrator.queue?.followedMessages.length === 4);
    for (const { id } of lab.controller.narrator.queue?.followedMessages.slice(0, count) ?? []) {
      lab.controller.actions.apply({ drop: { message: id } });
    }
    return kinds(read(lab, "answer"));
  });
  expect(one).not.toContain("lost");
  expect(three).toMatch(/lost .*commit answer$/);
});

test("at full speed, the live region speaks seldom, and only of answers, faults and leaders", ({
  lab,
}) => {
  lab.open("lossy-network");
  const spoken = new Set<string | undefined>();
  lab.controller.play();
  for (let frame = 0; frame < 100; frame += 1) {
    lab.submit(PUT);
    lab.drawFrame();
    spoken.add(lab.controller.state.spoken);
  }
  spoken.delete(undefined);
  expect([2, 3, 4]).toContain(spoken.size);
  for (const text of spoken) {
    expect(text).toMatch(/^(R\d (is elected|answers that)[^R]*){1,3}$/);
  }
});

test("a figure speaks each caption, and nothing else", ({ lab }) => {
  lab.controller.set({ room: { line: "reserved", ends: true } });
  begin(lab, "failover", 0);
  const spoken = new Set<string | undefined>();
  pressPlay(lab);
  for (let frame = 0; frame < 2000 && !lab.controller.state.hasEnded; frame += 1) {
    lab.drawFrame();
    spoken.add(lab.controller.state.spoken);
  }
  spoken.delete(undefined);
  const captions = captionsAt(lab.controller.state, 0).map(({ say }) => say);
  const plain = (text = "") => text.replaceAll(/\s/g, " ");
  expect([...spoken].map(plain)).toEqual(captions.map((say, at) => `${say} ${at + 1} of 11`));
});

test("a repeated answer changes the live region, so that it is announced again", ({ lab }) => {
  lab.open("first-election", 600_000);
  lab.controller.speed = 1;
  const spoken: (string | undefined)[] = [];
  for (let get = 0; get < 3; get += 1) {
    lab.drawFrame(10_000);
    lab.submit({ get: { key: "x" } });
    lab.playUntil(() => !lab.controller.session.awaited);
    expect(lab.controller.state.spoken).toContain("answers");
    expect(lab.controller.state.spoken).not.toBe(spoken.at(-1));
    spoken.push(lab.controller.state.spoken);
  }
  expect(new Set(spoken.map((text) => text?.trim())).size).toBe(1);
});

test("four of a large cluster's crashes stand for a series of them", ({ lab }) => {
  lab.open("big-cluster", 900_000);
  lab.controller.pace.speed = 0.9;
  lab.apply({ set_workload: { workload: { clients: 0 } } });
  lab.playUntil(() => lab.simulation.nowUs > 1_200_000);
  expect(lab.view.replicas.filter(({ status }) => status === "crashed").length).toBeGreaterThan(8);
  expect(lab.controller.state.told?.filter(({ fact }) => fact.kind === "fault")).toHaveLength(4);
});
