/** A figure's poster, its counter and its button that heals. `tests/element/poster.browser.spec.ts` has the attribute and print. */

import { readMessages } from "../../src/base/wasm/in-flight.js";
import { RaftNarratorLine } from "../../src/cluster/panels/narrator-line.js";
import { RaftPartition } from "../../src/cluster/stage/raft-partition.js";
import type { RaftStage } from "../../src/cluster/stage/raft-stage.js";
import { StageInput } from "../../src/cluster/stage/stage-input.js";
import { COMMANDS, RESTART_FIGURE } from "../../src/model/commands.js";
import type { Controller } from "../../src/model/controller.js";
import { clockFrame } from "../../src/model/run/shown.js";
import { posterUsIn } from "../../src/model/time/poster.js";
import type { WorldSource } from "../../src/model/world/running-world.js";
import { expect } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { Laboratory, test } from "./model.js";

const POSTER_US = 400_000;
const SCENARIO = JSON.stringify({
  seed: 1,
  actions: [{ at_us: 300_000, do: { isolate: { replica: 2 } } }],
  story: [
    { say: "The replicas start." },
    { say: "R2 is cut off.", at_us: 301_000 },
    { say: "R3 goes on.", at_us: 900_000 },
  ],
});

/** Opens a paused figure as a tag does. */
function figure(posterUs: number | undefined, source: WorldSource = SCENARIO): Laboratory {
  const lab = new Laboratory();
  const { controller } = lab;
  controller.set({ room: { line: "reserved", needsTitle: true, ends: true } });
  controller.host.posterUs = () => posterUs;
  controller.pause();
  controller.wanted.open({ source: source }, undefined);
  lab.drawFrame();
  lab.drawFrame();
  return lab;
}

/** Presses a button until the figure ends. Returns the line and the time of each frame, and each event for the host. */
function transcript(lab: Laboratory, press: (controller: Controller) => unknown): unknown[] {
  const { controller } = lab;
  const seen: unknown[] = [];
  controller.send = (name, detail) => seen.push([name, detail]);
  for (let frame = 0; !controller.state.hasEnded; frame += 1) {
    if (frame > 3000) {
      throw new Error("The figure does not end.");
    }
    if (!controller.playing) {
      press(controller);
    }
    lab.drawFrame();
    const { line, spoken, status } = controller.state;
    seen.push([controller.shown.frame?.nowUs, line?.kind, line?.text, line?.names, spoken, status]);
  }
  return seen;
}

test("the attribute is a number of seconds, with or without the clock's unit", () => {
  const valid = ["0.332", " 0.332 s ", ".332", "0.332417", "1.001", "2", 0.332, "0"];
  expect(valid.map(posterUsIn)).toEqual([
    332_000, 332_000, 332_000, 332_417, 1_001_000, 2_000_000, 332_000, 0,
  ]);
  const invalid = ["", ".", "s", "-1", "332ms", "0,332", "1e3", "0.3.2", null, undefined];
  expect(invalid.filter((value) => posterUsIn(value) !== undefined)).toEqual([]);
});

test("a poster shows the picture and the caption of its moment, while the run waits at its start", () => {
  const [lab, plain] = [figure(POSTER_US), figure(undefined)];
  const { state, shown, sharing } = lab.controller;
  expect([lab.simulation.events, clockFrame(state)?.nowUs]).toEqual([0, 0]);
  expect(sharing.address()).toEqual(plain.controller.sharing.address());
  plain.goTo(POSTER_US);
  expect(shown.frame).toEqual(plain.controller.shown.frame);
  expect(state.line).toEqual(plain.controller.state.line);
  expect(textIn(lab.render(RaftNarratorLine))).toBe("Preview: R2 is cut off.");
});

for (const command of ["play", "stepForward"] as const) {
  test(`a figure with a poster has the same lines, timing and notices as without: ${command}`, () => {
    for (const name of ["partition", "retry"]) {
      const [lab, plain] = [figure(POSTER_US, name), figure(undefined, name)];
      expect(lab.controller.shown.frame?.nowUs).toBe(POSTER_US);
      expect(transcript(lab, COMMANDS[command].run)).toEqual(
        transcript(plain, COMMANDS[command].run),
      );
    }
  });
}

test("playing, stepping, seeking and scripts end a poster for good, and the reader's acts begin at its moment", () => {
  const uses: Record<string, [(controller: Controller) => unknown, number]> = {
    play: [(it) => [it.play(), it.pause()], 0],
    "step back": [COMMANDS.stepBack.run, 0],
    seek: [(it) => it.goTo(0), 0],
    "start again": [RESTART_FIGURE.run, 0],
    "a script's action": [(it) => it.actions.apply({ crash: { replica: 1 } }, "host"), 0],
    "a script's request": [(it) => it.ask({ get: { key: "x" } }, undefined, "host"), 0],
    "a script's selection": [(it) => it.selection.select([1]), 0],
    menu: [(it) => it.selection.openMenu({ kind: "replica", id: 1 }), POSTER_US],
    selection: [(it) => it.selection.toggle(1), POSTER_US],
    key: [COMMANDS.healAll.run, POSTER_US],
    form: [(it) => void it.requests.submit({ get: { key: "x" } }).catch(() => 0), POSTER_US],
  };
  for (const [name, [use, liveUs]] of Object.entries(uses)) {
    const lab = figure(POSTER_US);
    const { controller } = lab;
    use(controller);
    expect([controller.state.showsPoster, lab.simulation.nowUs], name).toEqual([false, liveUs]);
    RESTART_FIGURE.run(controller);
    lab.drawFrame();
    expect(controller.shown.frame?.nowUs, name).toBe(0);
  }
});

test("an action on a poster is told without the changes that led to the poster", () => {
  const [onPoster, onRun] = [POSTER_US, undefined].map((posterUs) => {
    const lab = figure(posterUs);
    const { controller } = lab;
    controller.set({ isNarratorOff: true });
    if (posterUs === undefined) {
      lab.goTo(POSTER_US);
    }
    controller.attempt({ crash: { replica: 1 } });
    return controller.state.status;
  });
  expect(onRun).toMatch(/^R1 crashes/);
  expect(onPoster).toBe(onRun);
});

test("a link's moment wins over a poster, and a time beyond the bound is ignored", () => {
  const played = figure(undefined);
  const links = [0, 100_000].map((us) => {
    played.goTo(us);
    return played.simulation.link({ paused: true }).fragment ?? "";
  });
  const shownUs = (lab: Laboratory) => lab.controller.shown.frame?.nowUs;
  expect(links.map((link) => shownUs(figure(POSTER_US, link)))).toEqual([POSTER_US, 100_000]);
  expect(shownUs(figure(posterUsIn("9".repeat(30))))).toBe(0);
});

test("a poster that the run does not reach is reported once", () => {
  const reports = (us: number, source: string) => {
    const lab = figure(undefined, source);
    let count = 0;
    lab.controller.host.posterNotReached = () => count++;
    lab.controller.host.posterUs = () => us;
    for (let frame = 0; frame < 2; frame += 1) {
      lab.controller.redraw();
      lab.drawFrame();
    }
    return count;
  };
  const allCrash = JSON.stringify({
    replicas: 1,
    actions: [{ at_us: 1, do: { crash: { replica: 1 } } }],
  });
  expect([reports(POSTER_US, SCENARIO), reports(POSTER_US, allCrash)]).toEqual([0, 0]);
  // The second run stops at a broken property.
  expect([reports(1472e6, SCENARIO), reports(60e6, "votes-twice")]).toEqual([1, 1]);
});

test("a message in a poster has its menu, as a replica has", () => {
  for (const kind of ["message", "replica"] as const) {
    const { controller } = figure(345_000, "partition");
    const [message] =
      controller.shown.run?.look((world) => readMessages(world.messages(), 1)) ?? [];
    const subject = { kind, id: kind === "message" ? Number(message?.id) : 1 };
    const host = { controller } as RaftStage;
    new StageInput(
      host,
      () => undefined,
      () => ({}) as HTMLCanvasElement,
    ).turnTo(subject);
    expect([controller.state.opened, controller.run?.now.at_us]).toEqual([subject, 345_000]);
  }
});

test("with another seed, a poster shows its moment without the captions", () => {
  const lab = figure(POSTER_US);
  lab.controller.wanted.open({ source: SCENARIO }, 2);
  lab.drawFrame();
  const { shown, line } = lab.controller.state;
  expect([shown.frame?.nowUs, line?.caption]).toEqual([POSTER_US, undefined]);
});

test("a figure counts its captions, and has no button that heals while they run", () => {
  const lab = figure(undefined);
  const counter = () => textsIn(lab.render(RaftNarratorLine), ".counter");
  const buttons = () => textIn(lab.render(RaftPartition));
  COMMANDS.stepForward.run(lab.controller);
  lab.drawFrame();
  expect(counter()).toEqual(["1 of 3"]);
  lab.goTo(POSTER_US);
  expect([counter(), buttons()]).toEqual([["2 of 3"], ""]);
  lab.apply({ crash: { replica: 1 } });
  lab.goTo(POSTER_US + 1000);
  expect([counter(), buttons()]).toEqual([[], expect.stringContaining("Heal all links")]);

  // At the end, “Start again” takes the counter's place.
  const ended = figure(undefined);
  transcript(ended, COMMANDS.stepForward.run);
  const line = ended.render(RaftNarratorLine);
  expect([ended.controller.state.line?.captionNumber, textsIn(line, ".counter")]).toEqual([3, []]);
  expect(textIn(line)).toContain("Start again");

  lab.controller.set({ room: { line: "reserved" } });
  lab.open(SCENARIO, POSTER_US);
  expect([counter(), buttons()]).toEqual([[], expect.stringContaining("Heal all links")]);
});
