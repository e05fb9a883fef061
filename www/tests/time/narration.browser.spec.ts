/** Tests that a narration's steps follow the running world. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { StoryStep } from "../../pkg/raftarium.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { captionsAt, mayNarrateRecording } from "../../src/model/core/time/captions.js";
import { call, expect, goTo, openPage, speedUp, view } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { textsIn } from "../rendered.js";

test("the steps light up as the world runs, and lead to where they begin", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await call(cluster, (element) => {
    element.pause();
    element.controller.time.seek({ to: { time_us: 0 } });
  });
  const steps = cluster.getByRole("list", { name: "The narration, step by step" });
  const now = steps.locator("[aria-current=step]");
  await expect(steps.getByRole("button")).toHaveCount(7);
  await expect(now).toContainText("Two clients keep sending reads and puts");

  // Jump forward to a step that waits for an event that has not occurred yet.
  await steps.getByRole("button", { name: /R2 leads/ }).click();
  await expect(now).toContainText("R2 leads");
  await expect.poll(async () => (await view(cluster)).leader).toBe(2);
  const { now_us } = await view(cluster);
  expect(now_us).toBeGreaterThan(1_000_000);
  // Jump back, and then forward to a step whose moment is now known.
  await steps.getByRole("button", { name: /R5 has crashed/ }).click();
  await expect(now).toContainText("R5 has crashed");
  expect((await view(cluster)).now_us).toBe(1_050_000);
  await steps.getByRole("button", { name: /R2 leads/ }).click();
  await expect.poll(async () => (await view(cluster)).now_us).toBe(now_us);

  // Playing also advances the narration.
  await speedUp(cluster, 3);
  await call(cluster, (element) => element.play());
  await expect(now).toContainText("A crash of the leader");
});

test("the step that is told now comes into sight, but not while one reads", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  // The panel is too low for the whole narration.
  await cluster.evaluate((element) => {
    element.style.height = "420px";
  });
  const now = cluster.locator("raft-narration-panel [aria-current=step]");
  const to = (us: number) =>
    cluster.evaluate((element, us) => {
      const { time } = (element as import("../../src/app/element/raft-cluster.js").RaftCluster)
        .controller;
      time.seek({ to: { time_us: us } });
    }, us);
  await call(cluster, (element) => element.pause());
  await to(0);
  await expect(now).toContainText("Two clients keep sending reads and puts");
  await to(2_600_000);
  await expect(now).toContainText("A crash of the leader");
  await expect(now).toBeInViewport({ ratio: 1 });
  await to(0);
  await expect(now).toBeInViewport({ ratio: 1 });
  await now.hover();
  await to(2_600_000);
  await expect(now).toContainText("A crash of the leader");
  await expect(now).not.toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test("a narration that was written for another seed says so, and can be played with its own", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash&seed=1");
  await call(cluster, (element) => element.pause());
  const note = cluster.getByRole("note").filter({ hasText: "written for seed" });
  await expect(note).toContainText("With seed 1 another replica may lead");
  // With another seed the steps may be false, so none is shown, here or on a phone.
  const steps = cluster.getByRole("list", { name: "The narration, step by step" });
  await expect(steps).toHaveCount(0);
  await expect(cluster.locator("raft-now")).not.toContainText("Two clients");
  await note.getByRole("button").click();
  await expect(note).toBeHidden();
  await expect(cluster.getByLabel("Seed", { exact: true })).not.toHaveValue("1");
  await expect(steps.locator("[aria-current=step]")).toHaveCount(1);
});

test("what the scenario does is marked as done or to come, and can be gone to", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=diverging-log");
  await call(cluster, (element) => {
    element.pause();
    element.controller.time.seek({ to: { time_us: 2_200_000 } });
  });
  const narration = cluster.locator("raft-narration-panel");
  await expect(narration.locator("li.past", { hasText: "R3 times out" })).toHaveCount(1);
  await expect(narration.locator("li.to-come", { hasText: "R1 is connected" })).toHaveCount(1);
  await narration.getByRole("button", { name: "To 2.500 s" }).click();
  await expect.poll(async () => (await view(cluster)).now_us).toBe(2_500_000);
  await expect(narration.locator("li.past", { hasText: "R1 is connected" })).toHaveCount(1);
});

test("a plain text is a narration as ever, and a faulty step is refused with its place", ({
  lab,
}) => {
  lab.open(JSON.stringify({ title: "Mine", story: "All of it." }));
  expect(textsIn(lab.render(RaftNarrationPanel), "p")).toContain("All of it.");
  lab.controller.open(JSON.stringify({ story: [{ say: "One" }, { say: "Two", at_us: -1 }] }));
  expect(lab.controller.state.failure).toContain("story[1].at_us");
  lab.open(JSON.stringify({ story: [{ say: "One" }, { say: "Two", at_us: 5_000_000 }] }));
  expect(textsIn(lab.render(RaftNarrationPanel), "li.now")).toEqual([
    expect.stringContaining("One"),
  ]);
});

test("a narration is no longer told as true once somebody has changed the run", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  const now = cluster.locator("raft-narration-panel [aria-current=step]");
  const note = cluster.getByRole("note").filter({ hasText: "This run was changed" });
  await expect(now).toContainText("R5 leads");
  await call(cluster, (element) => void element.put("x", "1").catch(() => undefined));
  await expect(note).toBeVisible();
  await expect(now).toHaveCount(0);
  await note.getByRole("button", { name: "Start again" }).click();
  await expect(note).toBeHidden();
});

test("time runs at its speed even if a host calls play() before every frame", ({ lab }) => {
  lab.open({ replicas: 3 });
  lab.controller.speed = 1;
  for (let frame = 0; frame < 4; frame += 1) {
    lab.controller.play();
    lab.drawFrame();
  }
  // The first frame only starts the clock.
  expect(lab.view.now_us).toBe(300_000);
});

test("a recording keeps its own captions under a built-in title, but not the built-in ones", ({
  lab,
}) => {
  lab.open("failover", 300_000);
  lab.apply({ crash: { replica: 1 } });
  const recording = lab.simulation.recording();
  const builtIn = recording.scenario.story as StoryStep[];
  const captionsOf = (story: StoryStep[]) => {
    lab.open({ ...recording, scenario: { ...recording.scenario, story } }, 400_000);
    return captionsAt(lab.controller.state, lab.view.events).map(({ say }) => say);
  };
  const own = { at_us: 300_000, say: "R1 crashes." };
  expect(captionsOf([own])).toEqual([own.say]);
  expect(captionsOf([...builtIn.slice(0, 1), own])).toHaveLength(2);
  expect(captionsOf(builtIn)).toEqual([]);
  // A reader may have saved the run before a caption was reworded.
  expect(captionsOf(builtIn.with(0, { say: "An older wording." }))).toEqual([]);
});

// The file of a later version has only the scenarios whose captions were new or had changed.
const SAVED = new URL("../../../tests/saved/files/", import.meta.url);
for (const version of readdirSync(SAVED)) {
  const file = new URL(`${version}/captions.json`, SAVED);
  if (!existsSync(file)) {
    continue;
  }
  test(`each scenario keeps more than half of its captions of ${version}, so its recordings count as built-in`, ({
    lab,
  }) => {
    const saved: Record<string, string[]> = JSON.parse(readFileSync(file, "utf8"));
    const takenForOwn = Object.entries(saved).filter(([name, captions]) => {
      lab.open(name);
      lab.apply({ crash: { replica: 1 } });
      const recording = lab.simulation.recording();
      const story = captions.map((say) => ({ say }));
      lab.open({ ...recording, scenario: { ...recording.scenario, story } }, 1000);
      return mayNarrateRecording(lab.controller.state);
    });
    expect(takenForOwn.map(([name]) => name)).toEqual([]);
  });
}
