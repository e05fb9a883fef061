/** “Step forward” and “Step back” while the narrator is on. */
import type { Action } from "../../pkg/raftarium.js";
import { RaftNarratorLine } from "../../src/cluster/panels/narrator-line.js";
import { COMMANDS } from "../../src/model/commands.js";
import { pictureFor } from "../../src/model/describe/narrator-picture.js";
import type { Fact } from "../../src/model/narrator/facts.js";
import { notesAfter } from "../../src/model/narrator/notes.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { FRAMES_MAX } from "../driver.js";
import { textsIn } from "../rendered.js";
import { EVERY_CASE, generator, seeds } from "../wide.js";
import { type Laboratory, test } from "./model.js";
import { expectTrueFact } from "./reader.js";

const PUT = { put: { key: "x", value: "1" } };
const CRASH = { crash: { replica: 2 } };
const PRESSES_MAX = 500;

function begin(lab: Laboratory, scenario = "first-election", us = 1_000_000): void {
  lab.controller.pace.speed = FIRST_SPEED;
  lab.open(scenario, us);
}

/** Presses “Step forward”, and waits for the pause. Returns the fact that is then on screen, and the wall time. */
function press(lab: Laboratory): { kind: Fact["kind"] | undefined; seconds: number } {
  const { controller } = lab;
  const startMs = controller.platform.nowMs();
  COMMANDS.stepForward.run(controller);
  for (let frames = 0; frames === 0 || controller.playing; frames += 1) {
    if (frames > FRAMES_MAX) {
      throw new Error("The press never ends.");
    }
    lab.drawFrame();
  }
  lab.drawFrame();
  const seconds = (controller.platform.nowMs() - startMs) / 1000;
  return { kind: controller.state.line?.fact?.kind, seconds };
}

/** Presses until a fact is on screen, and returns the fact after each press. */
function pressUntil(lab: Laboratory, last: Fact["kind"]): string[] {
  const kinds: string[] = [];
  while (kinds.at(-1) !== last && kinds.length < 40) {
    kinds.push(press(lab).kind ?? "nothing");
  }
  return kinds;
}

function pressBack(lab: Laboratory): number {
  COMMANDS.stepBack.run(lab.controller);
  lab.drawFrame();
  return lab.view.events;
}

test("a failover takes a press for each sentence, also after “Skip”", ({ lab }) => {
  for (const skips of [false, true]) {
    begin(lab);
    lab.apply(CRASH);
    if (skips) {
      lab.controller.narrator.on("skip");
      lab.playUntil(() => lab.view.now_us > 1_010_000);
    }
    expect(pressUntil(lab, "elected")).toEqual(["campaign", "vote", "elected"]);
    const { events } = lab.view;
    for (let frame = 0; frame < 100; frame += 1) {
      lab.drawFrame();
    }
    expect([lab.view.events, lab.controller.state.line?.fact?.kind]).toEqual([events, "elected"]);
  }
});

test("a put at a stale leader and its repair take at most 30 presses", ({ lab }) => {
  begin(lab);
  lab.apply({ isolate: { replica: 2 } });
  void lab.controller.requests.submit(PUT, { target: 2 });
  lab.drawFrame();
  const stale = pressUntil(lab, "answer");
  lab.apply({ heal_all: {} });
  const kinds = [...stale, ...pressUntil(lab, "caught_up")];
  expect(kinds).toEqual(expect.arrayContaining(["lacks_copies", "deposed", "conflict"]));
  expect(kinds.length, kinds.join()).toBeLessThanOrEqual(30);
});

test("a press stops where a leader that is elected again appends a waiting request", ({ lab }) => {
  lab.controller.pace.speed = 1 / 2;
  lab.open({ seed: 1, replicas: 3, story: "" }, 1_000_000);
  const leader = lab.view.leader ?? 0;
  const [voter = 0, other = 0] = [1, 2, 3].filter((id) => id !== leader);
  lab.apply({ crash: { replica: voter } });
  lab.apply({ crash: { replica: other } });
  lab.apply({ request: { operation: PUT } });
  pressUntil(lab, "lacks_copies");
  lab.apply({ crash: { replica: leader } });
  lab.apply({ restart: { replica: leader } });
  lab.apply({ restart: { replica: voter } });
  pressUntil(lab, "elected");
  lab.apply({ crash: { replica: voter } });
  pressUntil(lab, "lacks_copies");
  expect(lab.controller.state.line?.fact).toMatchObject({ kind: "lacks_copies", leader, index: 4 });
  const lastIndex = () => lab.view.replicas[leader - 1]?.log.last_index;
  expect(lastIndex()).toBe(4);
  lab.goTo(lab.view.now_us - 1);
  lab.drawFrame();
  expect(lastIndex()).toBe(3);
});

test("a second press goes on to the next sentence at once, and skips none", ({ lab }) => {
  begin(lab);
  lab.apply(CRASH);
  COMMANDS.stepForward.run(lab.controller);
  const kinds = [1, 2, 3].map(() => {
    COMMANDS.stepForward.run(lab.controller);
    lab.drawFrame(16);
    return lab.controller.state.line?.fact?.kind;
  });
  expect(kinds).toEqual(["campaign", "vote", "elected"]);
});

test("a press is no action, so each of an author's captions gets one", ({ lab }) => {
  begin(lab, "failover", 0);
  const steps = Array.from({ length: 9 }, () => {
    press(lab);
    const fact = lab.controller.state.line?.fact;
    return fact?.kind === "caption" && fact.step;
  });
  expect(steps).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
});

test("a press crosses the quiet time before a later action", ({ lab }) => {
  begin(lab, "first-election", 60_000_000);
  lab.apply(CRASH);
  lab.goTo(1_000_000);
  const { kind, seconds } = press(lab);
  expect(kind).toBe("fault");
  expect(seconds).toBeLessThan(12);
});

test("if only heartbeats follow, a press says so at once, and “Step back” has the last sentence", ({
  lab,
}) => {
  const { controller } = lab;
  begin(lab);
  lab.apply(CRASH);
  pressUntil(lab, "no_op");
  for (const _ of [1, 2, 3]) {
    expect(press(lab).seconds).toBeLessThan(0.6);
    expect(controller.state.statusLine?.kind).toBe("nothing_follows");
  }
  pressBack(lab);
  expect([controller.state.line?.fact?.kind, controller.state.status]).toEqual(["no_op", ""]);
});

test("a stepped figure ends like a played one, and a script's request is then answered", ({
  lab,
}) => {
  const { controller } = lab;
  controller.set({ room: { line: "reserved", ends: true } });
  const actions = [{ at_us: 500_000, do: CRASH }];
  for (const source of ["failover", { seed: 1, replicas: 5, actions }]) {
    controller.pace.speed = FIRST_SPEED;
    lab.open(source);
    let last: string | undefined;
    for (let left = 30; left > 0 && !controller.state.hasEnded; left -= 1) {
      last = controller.state.line?.text;
      press(lab);
    }
    const end = () => [
      lab.digest,
      controller.state.line?.text,
      textsIn(lab.render(RaftNarratorLine), "button"),
    ];
    const first = end();
    expect(first.slice(1)).toEqual([last, ["Start again"]]);
    press(lab);
    expect(end()).toEqual(first);
    pressBack(lab);
    press(lab);
    expect(end().slice(1)).toEqual(first.slice(1));
    void controller.ask(PUT);
    for (let frame = 0; frame < 100; frame += 1) {
      lab.drawFrame();
    }
    expect(controller.session.awaited).toBe(false);
  }
});

test("the form does not ask a reader who steps to press “Play”", ({ lab }) => {
  begin(lab);
  lab.submit(PUT);
  lab.drawFrame();
  expect(lab.answer).toContain("press Play");
  for (const move of [press, press, pressBack]) {
    move(lab);
    expect(lab.answer).toMatch(/^Saving(?!.*Play)/);
  }
});

test("“Play”, “Skip” and a script's request end a press, and the run goes on", ({ lab }) => {
  const { controller } = lab;
  const enders = [
    () => controller.play(),
    () => controller.narrator.on("skip"),
    () => controller.ask(PUT),
  ];
  for (const end of enders) {
    begin(lab);
    lab.apply(CRASH);
    COMMANDS.stepForward.run(controller);
    lab.drawFrame();
    void end();
    for (let frame = 0; frame < 200; frame += 1) {
      lab.drawFrame();
    }
    expect(controller.playing).toBe(true);
  }
});

test("presses reach the halt at a harm, also again after a step back", ({ lab }) => {
  begin(lab, "ignores-older-log", 0);
  for (let left = 40; left > 0 && !lab.controller.state.harm; left -= 1) {
    press(lab);
  }
  const { harm } = lab.controller.state;
  expect(harm).toBeTruthy();
  pressBack(lab);
  expect(lab.controller.state.harm).toBeUndefined();
  press(lab);
  expect([lab.controller.state.harm, lab.controller.pace.halted]).toEqual([harm, true]);
});

test("presses reach the halt of a figure that a bug keeps from electing a leader", ({ lab }) => {
  const { controller } = lab;
  controller.set({ room: { line: "reserved", ends: true } });
  begin(lab, "pre-vote-resets-timer", 0);
  lab.open({ ...lab.simulation.scenario(), story: "" });
  for (let left = 20; left > 0 && !controller.pace.halted; left -= 1) {
    press(lab);
  }
  expect(controller.state.harm).toBeTruthy();
});

test("“Step back” stays at the start, even if several captions belong there", ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = FIRST_SPEED;
  lab.open({ seed: 1, story: [{ say: "One." }, { say: "Two." }, { say: "Three." }] });
  const after = (move: (lab: Laboratory) => unknown) => {
    move(lab);
    return controller.state.line?.fact && controller.state.line.text;
  };
  const moves = [press, press, pressBack, pressBack, pressBack, pressBack, press, press, press];
  expect(moves.map(after).join()).toBe("One.,Two.,One.,,,,One.,Two.,Three.");
});

test("a press after the halt at a stale read closes its message, and wakes the narrator", ({
  lab,
}) => {
  const { controller } = lab;
  lab.open("reads-too-early");
  lab.playUntil(() => controller.pace.halted);
  controller.pace.speed = FIRST_SPEED;
  controller.attempt({ crash: { replica: "leader" } });
  expect([press(lab).kind, controller.state.harm]).toEqual(["fault", undefined]);
});

test("“Step back” passes over heartbeats and hopeless elections", ({ lab }) => {
  begin(lab);
  lab.controller.set({ room: undefined });
  lab.submit(PUT);
  lab.playUntil(() => lab.view.replicas.every(({ log }) => log.last_index === 2));
  lab.goTo(1_100_000);
  lab.apply({ isolate: { replica: 4 } });
  const cut = lab.view.events;
  lab.goTo(5_000_000);
  lab.controller.set({ room: { line: "reserved" } });
  expect(pressBack(lab)).toBe(cut);
  const lengths = [1, 2, 3, 4, 5].map(() => {
    pressBack(lab);
    return lab.view.replicas.filter(({ log }) => log.last_index === 2).length;
  });
  expect(lengths).toEqual([5, 4, 3, 2, 1]);
});

/** Returns what a reader sees and hears after a press. */
function slideOf(lab: Laboratory) {
  const { controller } = lab;
  const { run, frame, state } = controller;
  const setting = { parts: undefined, reducedMotion: false };
  const { scene, look } =
    (run && frame && pictureFor(controller)(controller, run, frame, setting)) ?? {};
  return {
    text: state.line?.text,
    digest: lab.digest,
    us: lab.view.now_us,
    marks: look?.marks?.about,
    lit: scene?.messages
      .filter((it) => look?.spotlight?.lights(it))
      .map(({ id, label }) => [id, label]),
  };
}

/** Returns a run with random actions. Even seeds have captions, and two of every four have a workload. */
function randomRun(seed: number) {
  const below = generator(seed);
  const replicas = 3 + below(3);
  const choices = (): Action[] => [
    { crash: { replica: "leader" } },
    { isolate: { replica: 1 + below(replicas) } },
    { heal_all: {} },
    { restart: { replica: "crashed" } },
    { request: { operation: PUT } },
    { request: { operation: PUT } },
  ];
  const actions = [1, 2, 3, 4, 5].map((at) => ({
    at_us: at * 700_000 + below(600_000),
    do: choices()[below(6)] as Action,
  }));
  const steps = actions.flatMap(({ at_us }, at) => [
    { say: `R${1 + (at % replicas)} is in step ${at}.`, at_us },
    { say: `Step ${at} goes on.`, at_us: at_us + below(2) * 15_000 },
  ]);
  const workload = { clients: 2, operations_per_second: seed % 4 < 2 ? 0 : 10 };
  return { seed, replicas, actions, workload, story: seed % 2 === 0 ? steps : "" };
}

test("“Step back” is the inverse of “Step forward”", { tag: "@wide" }, ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = 1 / 2;
  const pinned = [
    286_275_285, // The same sentence occurs twice in a row.
    873_401_068, // A leader without a majority appends an attempt that is not followed.
    800_349_193, // Only one of the two walks hurries through the client's pause.
  ];
  for (const seed of [...seeds(EVERY_CASE ? 40 : 3, 1), ...pinned]) {
    const below = generator(seed + 1);
    const forward = () => {
      press(lab);
      return slideOf(lab);
    };
    lab.open(randomRun(seed));
    const straight = [];
    // A press that finds nothing new may leave a waiting request's sentence on screen.
    const hasSentence = () =>
      controller.state.line?.fact && controller.state.statusLine?.kind !== "nothing_follows";
    for (let slide = forward(); hasSentence() && straight.length < 25; slide = forward()) {
      straight.push(slide);
    }
    expect(straight.length, `seed ${seed}`).toBeGreaterThan(4);

    lab.open(randomRun(seed));
    let at = -1;
    while (at < straight.length - 1) {
      for (let left = Math.min(2 + below(9), straight.length - 1 - at); left > 0; left -= 1) {
        at += 1;
        expect(forward(), `seed ${seed}, forward to ${at}`).toEqual(straight[at]);
      }
      for (let left = at < straight.length - 1 ? Math.min(at, below(7)) : 0; left > 0; left -= 1) {
        at -= 1;
        pressBack(lab);
        expect(slideOf(lab), `seed ${seed}, back to ${at}`).toEqual(straight[at]);
        expect(controller.state.spoken).toBe(straight[at]?.text);
      }
    }
  }
});

test("“Step back” also walks through sentences that were played, and an action drops the later ones", ({
  lab,
}) => {
  const { controller } = lab;
  begin(lab);
  lab.apply(CRASH);
  lab.playUntil(() => controller.state.line?.fact?.kind === "no_op");
  const back = () => pressBack(lab) && controller.state.line?.fact?.kind;
  expect([back(), back(), back()]).toEqual(["elected", "vote", "campaign"]);
  lab.apply({ crash: { replica: 1 } });
  expect([back(), back()]).toEqual(["campaign", "fault"]);
  expect(controller.state.told?.map(({ fact }) => fact.kind)).toEqual([
    "fault",
    "campaign",
    "fault",
  ]);
});

/** Collects the facts that appear, each checked against the run. */
function listen(lab: Laboratory, trail: () => string): Fact[] {
  const facts: Fact[] = [];
  lab.controller.observe({
    stateChanged({ line: before }, { line }) {
      if (line?.fact && line !== before) {
        expectTrueFact(lab, trail());
        facts.push(line.fact);
      }
    },
  });
  return facts;
}

/** Returns the winners, commits and answers. Other sentences may depend on the moments at which frames end. */
function outcomesIn(facts: readonly Fact[]): string[] {
  return facts.flatMap((fact) => {
    switch (fact.kind) {
      case "elected":
        return `R${fact.candidate} wins term ${fact.term}`;
      case "commit":
      case "inherited":
      case "repeat":
        return `R${fact.leader} commits ${fact.index}`;
      case "answer":
        return `R${fact.replica} answers ${JSON.stringify(fact.operation)}`;
      default:
        return [];
    }
  });
}

/** Presses “Step forward” while a condition holds. */
function pressWhile(lab: Laboratory, holds: () => unknown): void {
  for (let presses = 0; holds(); presses += 1) {
    if (presses > PRESSES_MAX) {
      throw new Error(`This holds after any number of presses: ${holds}`);
    }
    press(lab);
  }
}

/** True if a waiting sentence or a new note would follow the shown sentence at once. */
function hasMoreToSay({ controller, simulation, view }: Laboratory): boolean {
  const { queue } = controller.narrator;
  const told = controller.state.told?.map(({ fact }) => fact.kind);
  const notes = queue?.fact && !queue.isRead ? notesAfter(queue.fact, simulation, view) : [];
  return queue?.hasWaitingFacts || notes.some(({ kind }) => !told?.includes(kind));
}

test("stepping names the same winners, commits and answers as playing, by hand and from the link", {
  tag: "@wide",
}, ({ lab }) => {
  const { controller } = lab;
  let trail = "";
  const facts = listen(lab, () => trail);
  // With every replica down, no event may be left, and then a press lets no time pass.
  const hasEvents = () => lab.simulation.dueAt() !== undefined;
  const stepTo = (us: number) => {
    const isEarly = () => lab.simulation.nowUs < us && hasEvents();
    pressWhile(lab, () => isEarly() || controller.narrator.queue?.isUpToDate === false);
  };
  controller.pace.speed = 1 / 2;
  const pinned = [
    730_220, // A redirect waits for the disk of a deposed leader.
    286_275_282, // A replica without a leader keeps a retry, while the first attempt's entry waits.
    286_275_283, // An action occurs at the moment of a note.
    286_275_546, // A candidate catches up in the frame in which its log is refused.
    555_000_103, // A log is repaired in the frame in which it does not match.
    873_401_046, // A follower has caught up while the request's copies are on the disks.
  ];
  for (const seed of [...seeds(EVERY_CASE ? 21 : 2, 1), ...pinned]) {
    const below = generator(seed);
    const replicas = 3 + (seed % 7);
    trail = `seed ${seed}:`;
    lab.open({ replicas, seed, candidates_catch_up: pinned.includes(seed) || seed % 2 === 0 });
    facts.length = 0;
    stepTo(500_000);
    for (let left = 4; left > 0; left -= 1) {
      const { leader = 1, now_us } = lab.view;
      const replica = 1 + below(replicas);
      const choices: Action[] = [
        { crash: { replica: leader } },
        { isolate: { replica: leader } },
        { isolate: { replica } },
        { partition: { groups: [[...new Set([leader, replica])]] } },
        { time_out: { replica } },
        { heal_all: {} },
        { restart: { replica: "crashed" } },
        { request: { operation: PUT } },
        { request: { operation: PUT } },
        { request: { operation: { get: { key: "x" } } } },
      ];
      const action = choices[below(choices.length)] as Action;
      trail += ` ${JSON.stringify(action)}`;
      controller.attempt(action);
      controller.say("");
      lab.drawFrame();
      stepTo(now_us + 1 + below(2_000_000));
      // An action would drop the sentences that still wait. A link holds only the action's moment, so it keeps them.
      pressWhile(lab, () => hasMoreToSay(lab));
    }
    expect(facts.length, trail).toBeGreaterThan(4);
    const byHand = outcomesIn(facts);
    expect(byHand.length, trail).toBeGreaterThan(0);
    const endUs = lab.simulation.nowUs;
    const link = controller.sharing.address()?.fragment ?? "";

    controller.open(link);
    COMMANDS.watchFromStart.run(controller);
    facts.length = 0;
    while (lab.simulation.nowUs < endUs || controller.narrator.queue?.isRead === false) {
      lab.drawFrame();
    }
    expect(outcomesIn(facts), `played, ${trail}`).toEqual(byHand);

    controller.open(link);
    lab.goTo(0);
    facts.length = 0;
    pressWhile(
      lab,
      () => outcomesIn(facts).length < byHand.length && lab.simulation.nowUs <= endUs,
    );
    expect(outcomesIn(facts), `stepped, ${trail}`).toEqual(byHand);
  }
});

test("quick presses lose no note that playing shows", ({ lab }) => {
  const { controller } = lab;
  const facts = listen(lab, () => "");
  const actions: { at_us: number; do: Action }[] = [
    { at_us: 526_289, do: { crash: { replica: "leader" } } },
    { at_us: 1_686_787, do: { request: { operation: PUT } } },
    { at_us: 2_511_200, do: { restart: { replica: "crashed" } } },
  ];
  controller.pace.speed = FIRST_SPEED;
  lab.open({ seed: 13, replicas: 5, actions });
  // Each press comes after a second, while the last one still plays.
  for (let left = 80; left > 0 && facts.at(-1)?.kind !== "caught_up"; left -= 1) {
    COMMANDS.stepForward.run(controller);
    for (let frame = 0; frame < 60; frame += 1) {
      lab.drawFrame(1000 / 60);
    }
  }
  const kinds = facts.map(({ kind }) => kind);
  expect(kinds.slice(kinds.lastIndexOf("fault"))).toEqual(
    expect.arrayContaining(["empty_store", "caught_up"]),
  );
});

test("an assertion that fails inside a frame ends its test", ({ lab }) => {
  begin(lab);
  lab.apply(CRASH);
  listen(lab, () => {
    throw new Error("The sentence is wrong.");
  });
  expect(() => pressUntil(lab, "elected")).toThrow("The sentence is wrong.");
});
