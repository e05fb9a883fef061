/** Each mode of time meets each interruption. */
import { COMMANDS, RESTART_FIGURE } from "../../src/model/commands.js";
import { FIRST_SPEED } from "../../src/model/world/speed.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";

const PUT = { put: { key: "x", value: "1" } };

function drawUntil(lab: Laboratory, holds: () => unknown): void {
  for (let frame = 0; frame < 300 && !holds(); frame += 1) {
    lab.drawFrame();
  }
}

/** Each function begins in a paused figure, shortly before a crash. The holder of `held` releases it last. */
const MODES: Record<string, (lab: Laboratory) => unknown> = {
  paused: () => undefined,
  playing: ({ controller }) => COMMANDS.play.run(controller),
  step: ({ controller }) => COMMANDS.stepForward.run(controller),
  stepped: (lab) => {
    COMMANDS.stepForward.run(lab.controller);
    drawUntil(lab, () => !lab.controller.playing);
  },
  stretch: ({ controller }) => {
    controller.play();
    controller.pace.follow({ after: (us) => us + 1, endUs: Infinity });
  },
  halted: ({ controller }) => controller.pace.enter({ kind: "halted" }),
  ended: (lab) => {
    COMMANDS.play.run(lab.controller);
    lab.controller.narrator.on("skip");
    drawUntil(lab, () => !lab.controller.playing);
  },
  held: ({ controller }) => {
    COMMANDS.play.run(controller);
    return controller.pace.hold();
  },
};

const INTERRUPTIONS: Record<string, (lab: Laboratory) => void> = {
  "a dialog": (lab) => {
    const { now_us } = lab.view;
    const release = lab.controller.pace.hold();
    drawUntil(lab, () => lab.view.now_us > now_us);
    expect([lab.controller.playing, lab.view.now_us]).toEqual([false, now_us]);
    release();
  },
  "a replay": (lab) => {
    lab.controller.narrator.startReplay();
    lab.drawFrame();
    expect(lab.controller.state.line?.kind).toBe("replay");
    drawUntil(lab, () => lab.controller.state.line?.kind !== "replay");
  },
  "a new run": ({ controller }) => RESTART_FIGURE.run(controller),
  "a seek": (lab) => lab.goTo(700_000),
  "a hidden slide": (lab) => {
    const { now_us } = lab.view;
    lab.controller.session.see(false);
    drawUntil(lab, () => lab.view.now_us > now_us);
    expect(lab.view.now_us).toBe(now_us);
    lab.controller.session.see(true);
  },
};

/** The mode after each interruption, in the order above. */
const EXPECTED: Record<string, string[]> = {
  paused: ["paused", "paused", "paused", "paused", "paused"],
  playing: ["playing", "playing", "playing", "paused", "playing"],
  step: ["step", "stepped", "paused", "paused", "step"],
  stepped: ["stepped", "stepped", "paused", "paused", "stepped"],
  stretch: ["stretch", "stretch", "playing", "paused", "stretch"],
  halted: ["halted", "halted", "playing", "paused", "halted"],
  ended: ["ended", "ended", "playing", "paused", "ended"],
  held: ["playing", "playing", "playing", "paused", "playing"],
};

for (const [mode, enter] of Object.entries(MODES)) {
  test(`the mode “${mode}” meets each interruption`, ({ lab }) => {
    const { controller } = lab;
    const { pace } = controller;
    controller.set({ room: { line: "reserved", ends: true } });
    pace.speed = FIRST_SPEED;
    const actions = [
      { at_us: 500_000, do: { request: { operation: PUT } } },
      { at_us: 800_000, do: { crash: { replica: 1 } } },
    ];
    const outcomes = Object.values(INTERRUPTIONS).map((interrupt) => {
      lab.open({ seed: 2, replicas: 3, actions }, 790_000);
      const release = enter(lab);
      expect(pace.mode.kind).toBe(mode);
      interrupt(lab);
      if (typeof release === "function") {
        release();
      }
      const { kind } = pace.mode;
      expect(controller.state.playing).toBe(["playing", "step", "stretch"].includes(kind));
      expect(controller.pace.halted).toBe(["halted", "ended"].includes(kind));
      if (kind === "step") {
        drawUntil(lab, () => !controller.playing);
        expect(pace.mode.kind).toBe("stepped");
      }
      return kind;
    });
    expect(outcomes).toEqual(EXPECTED[mode]);
  });
}

test("a pause during a dialog is kept", ({ lab }) => {
  lab.controller.play();
  const release = lab.controller.pace.hold();
  lab.controller.pause();
  release();
  expect(lab.controller.playing).toBe(false);
});

test("after a violation, a script can rewind and play in one go", ({ lab }) => {
  const { controller } = lab;
  lab.open("ignores-older-log");
  lab.playUntil(() => lab.view.violation);
  controller.play();
  expect(controller.playing).toBe(false);
  controller.goTo(0);
  controller.play();
  expect(controller.playing).toBe(true);
});
