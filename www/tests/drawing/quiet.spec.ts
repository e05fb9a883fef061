/** Counts the frames of a cluster in which little happens, on a supplied clock. */
import { type Action, MessageField } from "../../pkg/raftarium.js";
import { COMMANDS } from "../../src/model/commands.js";
import type { Frame } from "../../src/model/world/frame.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";

const PUT = { put: { key: "x", value: "1" } };

/** A screen whose timers keep their delays. */
class Screen {
  readonly #lab: Laboratory;
  readonly #frameMs: number;
  readonly #timers = new Set<{ ms: number; call: () => void }>();
  #drawn: Frame[] = [];

  constructor(lab: Laboratory, hertz = 60) {
    const { controller } = lab;
    this.#lab = lab;
    this.#frameMs = 1000 / hertz;
    controller.pace.speed = FIRST_SPEED;
    controller.platform.after = (ms, call) => {
      const timer = { ms: controller.platform.nowMs() + ms, call };
      this.#timers.add(timer);
      return () => this.#timers.delete(timer);
    };
    controller.observe({ drawFrame: (frame) => this.#drawn.push(frame) });
  }

  /** Lets time pass, and returns the frames that were drawn. */
  pass(seconds: number, until = () => false): Frame[] {
    const { platform } = this.#lab.controller;
    this.#drawn = [];
    for (let ms = 0; ms < seconds * 1000 && !until(); ms += this.#frameMs) {
      for (const timer of [...this.#timers]) {
        if (timer.ms <= platform.nowMs() + this.#frameMs && this.#timers.delete(timer)) {
          timer.call();
        }
      }
      this.#lab.drawFrame(this.#frameMs);
    }
    return this.#drawn;
  }
}

test("between heartbeats frames are skipped, and each heartbeat is drawn from its start", ({
  lab,
}) => {
  const screen = new Screen(lab);
  lab.goTo(1_700_000);
  lab.controller.play();
  const startUs = screen.pass(3).at(-1)?.nowUs ?? 0;
  const frames = screen.pass(5);
  const unseenUs = frames.map(({ messages, nowUs }, at) => {
    const sentUs = messages[MessageField.SentUs] ?? nowUs;
    return nowUs - Math.max(sentUs, frames[at - 1]?.nowUs ?? nowUs);
  });
  expect(frames.length).toBeLessThan(230);
  expect(Math.max(...unseenUs)).toBeLessThan(1700);
  expect(lab.view.now_us - startUs, "time keeps its speed").toBeGreaterThan(490_000);
});

const FAULTS: Record<string, Action[]> = {
  "a healthy cluster": [],
  "a crash": [{ crash: { replica: 2 } }],
  "a follower that is cut off": [{ isolate: { replica: 4 } }],
  "a request without a majority": [
    { partition: { groups: [[1, 2], [3], [4, 5]] } },
    { request: { operation: PUT } },
  ],
};
for (const [name, actions] of Object.entries(FAULTS)) {
  for (const hertz of actions.length > 1 ? [60] : [60, 120]) {
    test(`a long quiet after ${name} gets at most 32 frames a second at ${hertz} Hz`, ({ lab }) => {
      const screen = new Screen(lab, hertz);
      lab.goTo(1_000_000);
      COMMANDS.play.run(lab.controller);
      for (const action of actions) {
        lab.controller.actions.apply(action);
      }
      screen.pass(70);
      const { now_us } = lab.view;
      expect(screen.pass(10).length).toBeLessThanOrEqual(320);
      expect(lab.view.now_us - now_us, "time keeps its speed").toBeGreaterThan(960_000);

      lab.controller.actions.apply({ time_out: { replica: 1 } }, "host");
      expect(screen.pass(1).length, "news gets every frame").toBeGreaterThanOrEqual(hertz - 2);
    });
  }
}

test("while time waits for the reader, only input draws a settled picture again", ({ lab }) => {
  const { controller } = lab;
  const screen = new Screen(lab);
  lab.goTo(1_000_000);
  COMMANDS.play.run(controller);
  controller.actions.apply({ crash: { replica: 2 } });
  screen.pass(1);
  expect(screen.pass(1)).toHaveLength(0);
  controller.redraw();
  expect(screen.pass(0.01)).toHaveLength(1);
  screen.pass(3);
  expect(lab.view.now_us).toBeGreaterThan(1_000_000);
});

test("the first put repeats at most 250 moments, and takes no longer for that", ({ lab }) => {
  const { controller } = lab;
  const screen = new Screen(lab);
  lab.goTo(1_000_000);
  COMMANDS.play.run(controller);
  lab.tellLeader();
  lab.submit(PUT);
  const frames = screen.pass(60, () => !controller.narrator.queue);
  const repeated = frames.filter(({ nowUs }, at) => nowUs === frames[at - 1]?.nowUs);
  expect(repeated.length).toBeLessThanOrEqual(250);
  expect(repeated.length).toBeLessThan(frames.length / 5);
  expect(controller.platform.nowMs()).toBeLessThan(21_000);
});

test("a cluster gets no frame while it is paused, at rest or hidden", ({ lab }) => {
  const { controller } = lab;
  const screen = new Screen(lab);
  controller.set({ room: { line: "reserved", ends: true } });
  lab.open("failover");
  screen.pass(1);
  expect(screen.pass(5), "paused").toHaveLength(0);
  COMMANDS.play.run(controller);
  screen.pass(1);
  controller.session.see(false);
  expect(screen.pass(5), "hidden").toHaveLength(0);
  controller.session.see(true);
  screen.pass(90);
  expect(controller.state.hasEnded).toBe(true);
  expect(screen.pass(5), "at rest").toHaveLength(0);
});
