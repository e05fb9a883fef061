/** A narration's steps follow the running world. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { StoryStep } from "../../pkg/raftarium.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { captionsAt, mayNarrateRecording } from "../../src/model/state/captions.js";

import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { Panel } from "../laboratory/panel.js";
import { elementsIn, textsIn } from "../rendered.js";

test("the steps light up as the world runs, and lead to where they begin", ({ lab }) => {
  lab.open("leader-crash");
  const panel = new Panel(lab, RaftNarrationPanel);
  const steps = () => elementsIn(panel.template, "ol")[0]?.within("button") ?? [];
  const now = () =>
    steps()
      .filter(({ bound }) => bound["aria-current"] === "step")
      .map(({ text }) => text)
      .join();
  expect(steps()).toHaveLength(7);
  expect(now()).toContain("Two clients keep sending reads and puts");

  // Jump forward to a step that waits for an event that has not occurred yet.
  panel.press(/R2 leads/);
  expect(now()).toContain("R2 leads");
  const { leader, now_us } = lab.view;
  expect(leader).toBe(2);
  expect(now_us).toBeGreaterThan(1_000_000);
  // Jump back, and then forward to a step whose moment is now known.
  panel.press(/R5 has crashed/);
  expect(now()).toContain("R5 has crashed");
  expect(lab.view.now_us).toBe(1_050_000);
  panel.press(/R2 leads/);
  expect(lab.view.now_us).toBe(now_us);

  // Playing also advances the narration.
  lab.controller.speed = 3;
  lab.playUntil(() => now().includes("A crash of the leader"));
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
