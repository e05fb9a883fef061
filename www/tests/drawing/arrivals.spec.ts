/** Captions that wait for a message. */
import { readFileSync } from "node:fs";
import type { Scenario } from "../../pkg/raftarium.js";
import { COMMANDS } from "../../src/model/commands.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { ARRANGEMENTS } from "../geometry/pictures.js";
import { test } from "../laboratory/model.js";
import { COLUMN, drawStop, PHONE, type Stop, stopOf, stopsOf } from "./stops.js";

const FILE = new URL("../../../tests/saved/files/0.10.0/arrivals.json", import.meta.url);
const FIGURE = readFileSync(FILE, "utf8");
const FRAME_MS = 100;

/** Returns the arrived messages that the picture draws, each with its ends and its words. */
function arrivalsIn(stop: Stop, width = COLUMN): string[] {
  return drawStop(stop, width)
    .plates.filter(({ message }) => message.hasArrived)
    .map(({ message: { from, to }, lines }) => `${from} to ${to}: ${lines.join(" ")}`);
}

test("a caption's stop shows its message with words, in each layout and size", ({ lab }) => {
  for (const parts of [ARRANGEMENTS.ring, ARRANGEMENTS.rows]) {
    const stops = stopsOf(lab, FIGURE, parts).slice(0, -1);
    for (const width of [COLUMN, PHONE]) {
      expect
        .soft(stops.map((stop) => arrivalsIn(stop, width).join()))
        .toEqual([
          "",
          expect.stringMatching(/^-1 to 2: .*x\s=\s1$/),
          expect.stringMatching(/^2 to -1: .*R1/),
          "",
          expect.stringMatching(/^2 to 3: No/),
          expect.stringMatching(/^3 to 2: Yes/),
        ]);
    }
  }
});

test("messages that arrive together each get their caption, in either order", ({ lab }) => {
  for (const receivers of [
    [2, 3],
    [3, 2],
  ]) {
    const source: Scenario = {
      replicas: 3,
      seed: 1,
      network: { latency: { fixed: { us: 10_000 } } },
      actions: [{ at_us: 0, do: { time_out: { replica: 1 } } }],
      story: receivers.map((to) => ({
        say: "A beat.",
        on: { arrived: { kind: "heartbeat", to } },
      })),
    };
    const shown = stopsOf(lab, source).map(({ scene }) =>
      scene.messages.flatMap(({ hasArrived, to }) => (hasArrived ? to : [])),
    );
    expect(shown).toEqual([...receivers.map((to) => [to]), []]);
  }
});

test("“Play” follows an awaited heartbeat slowly, and shows it under its caption", ({ lab }) => {
  const { controller } = lab;
  controller.set({ room: { line: "reserved", ends: true } });
  controller.pace.speed = FIRST_SPEED;
  lab.open("heartbeats");
  COMMANDS.play.run(controller);
  const times = new Map<string, number>();
  for (let frame = 0; frame < 900 && !controller.state.hasEnded; frame += 1) {
    lab.drawFrame(FRAME_MS);
    const { scene, look } = stopOf(lab);
    const lit = scene.messages.find((it) => it.kind === "heartbeat" && look.spotlight?.lights(it));
    if (lit?.label?.length) {
      const place = `${controller.state.line?.captionNumber} ${lit.hasArrived ? "arrived" : "flies"}`;
      times.set(place, (times.get(place) ?? 0) + FRAME_MS);
    }
  }
  expect([...times].filter(([, ms]) => ms >= 800).map(([place]) => place)).toEqual([
    "1 flies",
    "2 arrived",
    "3 flies",
    "4 arrived",
    "7 flies",
    "8 arrived",
  ]);
});

test("after “Skip”, the hurry ends at the awaited message", ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = FIRST_SPEED;
  const on = { arrived: { kind: "heartbeat" } } as const;
  lab.open({ replicas: 3, seed: 1, story: [{ say: "One." }, { say: "Two.", at_us: 5e6, on }] });
  COMMANDS.play.run(controller);
  controller.narrator.on("skip");
  lab.playUntil(() => lab.simulation.story().length === 2);
  expect(lab.view.now_us - (lab.simulation.story()[1]?.at_us ?? 0)).toBeLessThan(20_000);
});
