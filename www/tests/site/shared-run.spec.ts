/** The run of a teacher's link says what it contains, and its reader can always watch it again. */
import type { Action } from "../../pkg/raftarium.js";
import { runSummary } from "../../src/base/text/run-summary.js";
import { COMMANDS } from "../../src/model/core/commands.js";
import { button } from "../arrangement/embed.js";
import { call, expect, goTo, openAsVisitor, ready } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";

const END_US = 900_000;
const CRASH = { crash: { replica: 5 } };

/** Makes a run with two faults, and returns its link. */
function teach(lab: Laboratory): string {
  lab.controller.fillsWindow = true;
  lab.goTo(500_000);
  lab.apply({ crash: { replica: 2 } });
  lab.goTo(800_000);
  lab.apply({ restart: { replica: 2 } });
  lab.goTo(END_US);
  return lab.simulation.link({ paused: true }).fragment ?? "";
}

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

test("the site offers a link's start beside every sentence and status, after “Learn” and a reload", async ({
  page,
  lab,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const cluster = await openAsVisitor(page, `#${teach(lab)}`);
  const watch = button(cluster, "Watch from the start");
  const actions = () => call(cluster, (it) => it.simulation?.recording().interventions?.length);
  await expect(cluster.locator(".line .status")).toContainText("R2 crashes");
  await watch.click();
  await expect(cluster.locator("raft-now .paced")).toBeVisible();
  await expect(watch).toBeVisible();
  await goTo(cluster, 400_000);
  await button(cluster, "Crash R2").click();
  await page.getByRole("link", { name: "Learn", exact: true }).click();
  await expect(page).toHaveURL(/#learn/);
  await page.getByRole("link", { name: "Laboratory", exact: true }).click();
  await expect.poll(actions).toBe(1);
  await expect(page).toHaveURL(/#run\./);
  await page.reload();
  await ready(cluster);
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(button(cluster, "More controls")).toBeVisible();
  await watch.click();
  expect(await actions()).toBe(2);
  await button(cluster, "More controls").click();
  await expect(watch).toBeVisible();
});
