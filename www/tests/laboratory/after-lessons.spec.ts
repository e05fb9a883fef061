/** A lesson's timers and script never surprise the visitor of the laboratory. */
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { RaftNarratorLine } from "../../src/cluster/panels/narrator-line.js";
import { FIRST_SCENARIO } from "../../src/model/core/state.js";
import { call, expect, view } from "../cluster.js";
import { withLearner } from "../lessons/learner.js";
import { openScreen } from "../lessons/lesson-screens.js";
import { textIn } from "../rendered.js";
import { test } from "./model.js";

test("the exam's result leads to a fresh cluster, and “Learn” leads back", async ({ page }) => {
  const cluster = await openScreen(page, "#learn.exam-after.22");
  await call(cluster, ({ controller }) => controller.guide.school.openPage({ kind: "exam" }));
  await page.getByRole("link", { name: "Laboratory" }).click();
  await expect(cluster.locator("raft-situation")).toContainText("whose timer runs out");
  expect(await call(cluster, ({ scenario }) => scenario)).toBe(FIRST_SCENARIO);
  await page.getByRole("link", { name: "Learn" }).click();
  await expect(page).toHaveURL(/#learn\.exam$/);
});

test("the laboratory starts healthy, and both it and the lesson stay as the reader left them", async ({
  page,
}) => {
  const cluster = await openScreen(page, "#learn.lesson-1.1.5");
  const down = async () =>
    (await view(cluster)).replicas.flatMap(({ id, status }) => (status === "running" ? [] : id));
  const follow = (name: string) => page.getByRole("link", { name, exact: true }).click();
  await call(cluster, ({ controller }) => controller.attempt({ crash: { replica: 1 } }));
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await follow("Laboratory");
  await expect(page).toHaveURL(/#run\./);
  expect(await down()).toEqual([]);
  expect(await call(cluster, ({ playing }) => playing)).toBe(true);
  await call(cluster, (element) => element.apply({ crash: { replica: 4 } }));
  for (const leave of [() => follow("Learn"), () => page.goBack()]) {
    await leave();
    await expect(cluster.getByRole("heading")).toHaveText("Your turn");
    await expect(page).toHaveURL(/#learn\.lesson-1\.1\.5$/);
    expect(await down()).toEqual([1]);
    await follow("Laboratory");
    await expect.poll(down).toEqual([4]);
  }
  await follow("Learn");
  await expect(cluster.getByRole("heading")).toHaveText("Your turn");
  await page.goBack();
  await expect.poll(down).toEqual([4]);
  await follow("Learn");
  await expect(page).toHaveURL(/#learn\.lesson-1\.1\.5$/);
  await follow("Laboratory");
  await expect.poll(down).toEqual([4]);
  await call(cluster, (element) => element.open("split-vote"));
  await follow("Learn");
  await expect(page).toHaveURL(/#learn\.split-vote\.1$/);
});

test("after a crash by hand, the line below the stage shows the latest event", ({ lab }) => {
  lab.controller.showPanel();
  lab.choose(lab.elect(), "Crash");
  expect(textIn(lab.render(RaftNarratorLine, { tabbed: true }))).toBe("R2 crashes.");
});

test(
  "the guide warns of its slow timers when it closes",
  withLearner((learner) => {
    learner.open("lesson-8.7");
    learner.guide.close();
    expect(learner.controller.state.status).toContain("Timers are slow here (4.00 s).");
  }),
);

test("slow timers are announced for as long as they are slow, however the run was opened", ({
  lab,
}) => {
  const line = () => textIn(lab.render(RaftSituation));
  const usual = lab.view.timing;
  const timing = { election_timeout_ticks_min: 400, election_timeout_ticks_max: 800 };
  lab.open(JSON.stringify({ timing, workload: { clients: 0 } }));
  lab.choose(1, "Time out now");
  lab.elect();
  expect(line()).toBe("R1 leads term 1. Timers are slow here (4.00 s).");
  lab.apply({ crash: { replica: 1 } });
  expect(line()).toMatch(/^No leader\. Timers are slow .*“Time out now”/);
  lab.apply({ set_timing: { timing: usual } });
  expect(line()).not.toContain("slow");
});

test("a narration says that it overwrites the user's value, before and after it does", async ({
  lab,
}) => {
  const line = () => textIn(lab.render(RaftNarratorLine, { tabbed: true }));
  lab.open("agreement", 300_000);
  lab.controller.showPanel();
  await lab.send({ put: { key: "y", value: "42" } });
  expect(line()).not.toContain("in your name");
  await lab.send({ put: { key: "x", value: "42" } });
  expect(line()).toMatch(/in your name: “put x = 7” at [\d.]+ s/);
  lab.playUntil(() => lab.stores[0]?.x === "7");
  expect(line()).toContain("in your name");
  await lab.send({ put: { key: "x", value: "43" } });
  expect(line()).not.toContain("in your name");
});

test("no line of the narration's panel can end inside “x = 7”", ({ lab }) => {
  lab.open("agreement");
  const pairs = JSON.stringify(lab.render(RaftNarrationPanel)).match(/x\s=\s7/g);
  expect(new Set(pairs)).toEqual(new Set(["x\u00a0=\u00a07"]));
});
