/** The run of a teacher's link says what it contains, and its reader can always watch it again. */
import type { Action } from "../../pkg/raftarium.js";
import { runSummary } from "../../src/base/text/run-summary.js";
import { COMMANDS } from "../../src/model/commands.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { teach } from "./teacher.js";

const CRASH = { crash: { replica: 5 } };

function crashAt(lab: Laboratory, us: number): void {
  lab.goTo(us);
  lab.apply(CRASH);
}

const DETOURS: Record<string, (lab: Laboratory) => unknown> = {
  "a viewing": ({ controller }) => COMMANDS.watchFromStart.run(controller),
  "an action between its actions": (lab) => crashAt(lab, 600_000),
  "an action after its actions": (lab) => crashAt(lab, 850_000),
  "an action at its end": (lab) => lab.apply(CRASH),
  "“Undo”": ({ controller }) => controller.undo(),
  "“Start again”": ({ controller }) => COMMANDS.restart.run(controller),
};
for (const [name, detour] of Object.entries(DETOURS)) {
  test(`a link can be watched from its start after ${name}`, ({ lab }) => {
    const { controller } = lab;
    const link = teach(lab);
    const { digest } = lab;
    const { events } = lab.view;
    controller.open(link);
    lab.drawFrame();
    detour(lab);
    lab.drawFrame();
    controller.pace.speed = 0.5;
    COMMANDS.watchFromStart.run(controller);
    expect([lab.view.events, controller.playing, controller.speed]).toEqual([0, true, 0.5]);
    controller.time.seek({ to: { events } }, { atOnce: true });
    expect(lab.digest).toBe(digest);
  });
}

test("a run that was continued from its link's end is watched with the new actions", ({ lab }) => {
  lab.controller.open(teach(lab));
  lab.drawFrame();
  lab.apply(CRASH);
  COMMANDS.watchFromStart.run(lab.controller);
  expect(lab.simulation.recording().interventions).toHaveLength(3);
  lab.open("failover");
  expect(lab.controller.state.sharedRun).toBeUndefined();
});

test("a link first says what its run contains, however long its replay takes", ({ lab }) => {
  const { controller } = lab;
  teach(lab);
  lab.goTo(30_000_000);
  const link = lab.simulation.link({ paused: true }).fragment ?? "";
  lab.slowDown();
  controller.open(link);
  expect(controller.state.seeking).toBeDefined();
  lab.awaitSeek();
  expect(controller.state.status).toMatch(/R2 crashes.*R2 restarts/);
  controller.time.jumpTo(0);
  expect(controller.state.status).not.toContain("R2");
});

test("a summary leaves out the switch with which a search goes on past broken properties", () => {
  const done = (...actions: Action[]) =>
    actions.map((action) => ({ action, after_events: 0, at_us: 0 }));
  const crash = { crash: { replica: 1 } };
  const goesOn = { set_stopped_by: { stopped_by: ["election-safety"] } };
  const run = { scenario: { timing: { tick_us: 10_000 } }, messageOf: () => undefined };
  expect(runSummary(done(goesOn, crash), run)).toBe(runSummary(done(crash), run));
});

test("an address that is written during a step opens paused", ({ lab }) => {
  const { controller } = lab;
  controller.pace.speed = 0.1;
  lab.drawFrame();
  COMMANDS.stepForward.run(controller);
  expect(controller.playing).toBe(true);
  controller.open(controller.sharing.address()?.fragment ?? "");
  expect(controller.playing).toBe(false);
});
