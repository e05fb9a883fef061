/** Quiet time before a later action is hurried, and a figure ends in it. */
import type { Action } from "../../pkg/raftarium.js";
import { RaftNarratorLine } from "../../src/cluster/panels/narrator-line.js";
import { actionMarks } from "../../src/cluster/timeline/actions.js";
import { COMMANDS, RESTART_FIGURE } from "../../src/model/commands.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { type Laboratory, test } from "./model.js";

const PUT = { put: { key: "x", value: "1" } };
const FIGURE = { line: "reserved", ends: true } as const;
const HEAL_US = 20_000_000;

const buttons = (lab: Laboratory) => textsIn(lab.render(RaftNarratorLine), "button");

/** Opens a run as a host does, and presses “Play”. */
function play(lab: Laboratory, source: Parameters<Laboratory["open"]>[0]): void {
  const { controller } = lab;
  controller.pace.speed = FIRST_SPEED;
  controller.open(source, undefined, "host");
  controller.pause();
  COMMANDS.play.run(controller);
}

/** Draws frames until a condition holds or the seconds are over, and returns the seconds that it took. */
function wait(lab: Laboratory, seconds: number, until: () => unknown = () => false): number {
  let frames = 0;
  for (; frames < seconds * 10 && !until(); frames += 1) {
    lab.drawFrame();
  }
  return frames / 10;
}

function scenario(...faults: Action[]) {
  const actions = faults.map((action) => ({ at_us: 500_000, do: action }));
  // A file need not list its actions in order.
  return { seed: 2, replicas: 5, actions: [{ at_us: HEAL_US, do: { heal_all: {} } }, ...actions] };
}

const PAUSES: Record<string, Action[]> = {
  heartbeats: [],
  "a crashed leader": [{ crash: { replica: "leader" } }],
  "hopeless elections": [{ partition: { groups: [[1, 2]] } }],
  "a waiting request": [
    { partition: { groups: [[1, 2], [3], [4, 5]] } },
    { request: { operation: PUT } },
  ],
};
for (const [name, faults] of Object.entries(PAUSES)) {
  test(`minutes of only ${name} take about three seconds`, ({ lab }) => {
    const { controller } = lab;
    play(lab, scenario(...faults));
    let silent = 0;
    wait(lab, 200, () => {
      silent = controller.narrator.queue?.isRead === false ? 0 : silent + 0.1;
      return lab.view.now_us >= HEAL_US;
    });
    expect(lab.view.now_us).toBeGreaterThanOrEqual(HEAL_US);
    // The run is quiet after one election timeout, which takes three seconds at this speed.
    expect(silent).toBeLessThan(6.5);
    wait(lab, 1);
    expect(controller.state.line?.fact?.kind).toBe("fault");
  });
}

test("a hurry is never slower than the chosen speed", ({ lab }) => {
  play(lab, { ...scenario(), actions: [{ at_us: 2_000_000, do: { heal_all: {} } }] });
  lab.goTo(1_650_000);
  COMMANDS.play.run(lab.controller);
  expect(wait(lab, 10, () => lab.view.now_us >= 2_000_000)).toBeLessThan(3.8);
});

const UNHURRIED: Record<string, (lab: Laboratory) => unknown> = {
  "a script's action": ({ controller }) =>
    controller.actions.apply({ crash: { replica: 1 } }, "host"),
  "the switch off": ({ controller }) =>
    Object.assign(controller.platform, { wantsTours: () => false }),
  "a host's speed": ({ controller }) => Object.assign(controller, { speed: FIRST_SPEED }),
  "the level “play”": ({ controller }) => controller.set({ room: { line: "on_demand" } }),
  "a workload": (lab) =>
    lab.apply({ set_workload: { workload: { clients: 1, operations_per_second: 1 } } }),
};
for (const [name, prepare] of Object.entries(UNHURRIED)) {
  test(`with ${name}, time keeps its speed, and a figure goes on`, ({ lab }) => {
    lab.controller.set({ room: FIGURE });
    for (const [source, skips] of [[scenario()], ["failover"], [scenario(), true]] as const) {
      play(lab, source);
      if (skips) {
        lab.controller.narrator.on("skip");
      }
      prepare(lab);
      wait(lab, 70);
      expect(lab.view.now_us).toBeLessThanOrEqual(7_000_000);
      expect(lab.controller.playing).toBe(true);
    }
  });
}

test("“Skip” is never slower than reading, and the figure still ends", ({ lab }) => {
  const { controller } = lab;
  controller.set({ room: FIGURE });
  for (const source of [
    "failover",
    "figure-8",
    ...Object.values(PAUSES).map((it) => scenario(...it)),
  ]) {
    const [reading = 0, skipping] = [false, true].map((skips) => {
      play(lab, source);
      if (skips) {
        controller.narrator.on("skip");
      }
      const seconds = wait(lab, 300, () => !controller.playing);
      expect(controller.state.hasEnded).toBe(true);
      return seconds;
    });
    expect(skipping).toBeLessThan(reading);
  }
});

test("the timeline marks scheduled and recorded actions in advance", ({ lab }) => {
  const { controller } = lab;
  lab.open(scenario(), 1_000_000);
  const form = lab.form(() => "1");
  lab.apply({ crash: { replica: 1 } });
  lab.goTo(2_000_000);
  form.putHere(lab.view.leader ?? 0);
  lab.goTo(0);
  lab.reload();
  const marks = controller.run && actionMarks(controller.run, 0);
  expect(marks?.map(({ at_us }) => at_us)).toEqual([HEAL_US, 1_000_000, 2_000_000]);
  expect(controller.time.whole.to_us).toBeGreaterThan(HEAL_US);
});

test("a link with actions opens at its moment, and can be watched from the start", ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = FIRST_SPEED;
  lab.open("first-election", 6_000_000);
  lab.reload();
  expect(buttons(lab)).toEqual([]);
  lab.apply({ crash: { replica: 2 } });
  lab.goTo(8_000_000);
  const { digest } = lab;
  lab.reload();
  expect([lab.digest, buttons(lab)]).toEqual([digest, ["Watch from the start"]]);
  COMMANDS.watchFromStart.run(controller);
  expect(wait(lab, 60, () => controller.state.line?.fact?.kind === "fault")).toBeLessThan(30);
  lab.goTo(8_000_000);
  expect([lab.digest, buttons(lab)]).toEqual([digest, []]);
});

function playToRest(lab: Laboratory, source: Parameters<typeof play>[1] = "failover"): void {
  lab.controller.set({ room: FIGURE });
  play(lab, source);
  wait(lab, 120, () => !lab.controller.playing);
  expect(lab.controller.state.hasEnded).toBe(true);
}

test("a figure rests on its last caption, and “Start again” plays it", ({ lab }) => {
  const { controller } = lab;
  playToRest(lab);
  const { digest } = lab;
  expect(controller.state.line?.text).toContain("survived the crash");
  expect(buttons(lab)).toEqual(["Start again"]);
  RESTART_FIGURE.run(controller);
  expect([lab.view.events, controller.playing, buttons(lab)]).toEqual([0, true, []]);
  wait(lab, 120, () => !controller.playing);
  expect([controller.state.hasEnded, lab.digest]).toEqual([true, digest]);
});

test("a figure without captions rests only after its last request has been answered", ({ lab }) => {
  const { actions } = lab.controller.open("failover") ? lab.simulation.scenario() : {};
  playToRest(lab, { seed: 2, replicas: 5, actions: actions ?? [] });
  expect(lab.view.counters.answered_operations).toBe(2);
});

test("a run with neither captions nor actions never rests, nor does the laboratory", ({ lab }) => {
  play(lab, "failover");
  wait(lab, 120);
  expect(lab.controller.playing).toBe(true);
  lab.controller.set({ room: FIGURE });
  play(lab, "first-election");
  wait(lab, 60);
  expect(lab.controller.playing).toBe(true);
});

const WAKERS: Record<string, (lab: Laboratory) => unknown> = {
  "“Play”": ({ controller }) => COMMANDS.play.run(controller),
  "the reader's request": (lab) => lab.submit(PUT),
  "the reader's action": (lab) => lab.apply({ crash: { replica: 1 } }),
  "a script's request": ({ controller }) => controller.ask(PUT),
  "a script's action": (lab) => lab.simulation.apply({ crash: { replica: 1 } }),
};
for (const [name, wake] of Object.entries(WAKERS)) {
  test(`a resting figure goes on for good at ${name}`, ({ lab }) => {
    playToRest(lab);
    void wake(lab);
    wait(lab, 60);
    expect([lab.controller.playing, lab.controller.session.awaited]).toEqual([true, false]);
  });
}

test("a replay at a figure's end returns to the rest, so a later request is answered", ({
  lab,
}) => {
  const { controller } = lab;
  playToRest(lab);
  controller.narrator.startReplay();
  wait(lab, 60, () => !controller.playing);
  expect(controller.state.hasEnded).toBe(true);
  void controller.ask(PUT);
  wait(lab, 30);
  expect(controller.session.awaited).toBe(false);
});

test("a figure whose request is stuck ends, unless a script awaits the answer", ({ lab }) => {
  const { controller } = lab;
  controller.set({ room: FIGURE });
  const ends = (ask: () => unknown) => {
    const actions = [1, 2].map((replica) => ({ at_us: 0, do: { crash: { replica } } }));
    play(lab, { replicas: 3, seed: 1, actions });
    ask();
    // A script's request keeps any figure from ending, until the reader steps or acts.
    controller.narrator.on("act");
    wait(lab, 90, () => !controller.playing);
    return Boolean(controller.state.hasEnded);
  };
  expect(ends(() => controller.actions.apply({ request: { operation: PUT } }, "host"))).toBe(true);
  expect(ends(() => controller.ask(PUT, undefined, "host"))).toBe(false);
});

test("a figure that a bug keeps from electing a leader goes on to its halt", ({ lab }) => {
  const { controller } = lab;
  controller.set({ room: FIGURE });
  lab.open("pre-vote-resets-timer");
  play(lab, { ...lab.simulation.scenario(), story: "" });
  wait(lab, 300, () => !controller.playing);
  expect(controller.state.harm).toBeTruthy();
});

test("a link to a violation can be watched from the start", ({ lab }) => {
  const { controller } = lab;
  lab.open("ignores-older-log");
  lab.apply({ mislead: { client: 1, replica: 1 } });
  lab.playUntil(() => lab.view.violation);
  lab.reload();
  COMMANDS.watchFromStart.run(controller);
  expect([lab.view.events, controller.playing]).toEqual([0, true]);
});

test("a pause stays a pause, also at a figure's end", ({ lab }) => {
  playToRest(lab);
  lab.controller.pause();
  lab.submit(PUT);
  expect(lab.controller.playing).toBe(false);
});
