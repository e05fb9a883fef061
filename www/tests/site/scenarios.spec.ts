/** Tests the shipped scenarios and their menu, and the answers to a file or an address that is no scenario. */
import { readFileSync } from "node:fs";
import labels from "../../../src/text/en/scenario-labels.json" with { type: "json" };
import { BY_HAND, type Chapter, chaptersOf, SUCCESSORS } from "../../src/base/text/scenarios.js";
import { openFile } from "../../src/cluster/controls/scenario-file.js";
import { FIRST_SCENARIO } from "../../src/model/state/state.js";
import { expect } from "../cluster.js";
import { Laboratory } from "../laboratory/model.js";
import { test } from "./downloaded.js";

/** Starts the site's first run, with the scenario and the seed of an address. */
async function startSite(scenario: string, seed?: number): Promise<Laboratory> {
  const site = new Laboratory();
  const { controller } = site;
  controller.set({ fillsWindow: true });
  controller.source = scenario;
  controller.seed = seed;
  controller.session.attach();
  await controller.session.wake();
  await expect.poll(() => controller.run !== undefined).toBe(true);
  return site;
}

test("every scenario that ships runs", ({ lab }) => {
  // The run by hand waits for its reader, and has tests of its own.
  const correct = lab.controller.state.shipped.filter(
    ({ name, flaw }) => !flaw && name !== BY_HAND,
  );
  expect(correct.length).toBeGreaterThanOrEqual(8);
  for (const { name } of correct) {
    lab.open(name);
    lab.controller.speed = 20;
    lab.playUntil(() => lab.view.events > 100);
    expect(lab.controller.state.failure, name).toBeUndefined();
    expect(lab.view.violation, name).toBeUndefined();
  }
});

test("the menu leads with the gallery's figures, and has every successor", ({ lab }) => {
  const { shipped } = lab.controller.state;
  const gallery = readFileSync(new URL("../../../docs/src/gallery.md", import.meta.url), "utf8");
  const tags = [...gallery.matchAll(/<raft-cluster scenario="([^"]+)" level="steps"(?!.*score)/g)];
  const chapters = chaptersOf(shipped);
  const namesIn = ({ scenarios }: Chapter) => scenarios.map(({ name }) => name);
  const figures = chapters.filter(({ section }) => section === "main").flatMap(namesIn);
  const offered = chapters.flatMap(namesIn);
  // Each figure is followed by its tag to copy.
  expect(tags.map(([, name]) => name)).toEqual(figures.flatMap((name) => [name, name]));
  expect(offered.slice(0, figures.length)).toEqual(figures);
  // “Next scenario” would circle at a name that is offered twice.
  expect(new Set(offered).size).toBe(offered.length);
  expect(offered).toEqual(expect.arrayContaining([...SUCCESSORS.values()]));
  expect(shipped.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(labels)));
});

test("every kind of bad file gets a plain message", async ({ lab: { controller } }) => {
  for (const [text, said] of [
    ["", "this is empty"],
    ["null", "must be an object, not null"],
    ["\u007fELF", "this is not JSON"],
  ] as const) {
    await openFile(new File([text], "own.json"), controller);
    expect(controller.state.failure).toContain(said);
    expect(controller.state.failure).not.toMatch(/struct|invalid type|, expected|“”/);
  }
});

test("a seed that is none is told, and does not take the scenario away", async ({ lab: _ }) => {
  const { controller } = await startSite("bridge", -5);
  expect(controller.state.failure).toContain("-5 is not a whole number");
  expect(controller.source).toBe("bridge");
  expect(controller.run?.scenario.title).toContain("The bridge");
  controller.session.detach();
});

test("an address that names no scenario says so, and the first one runs", async ({ lab: _ }) => {
  const site = await startSite("nowhere");
  const { controller } = site;
  expect([controller.source, controller.playing]).toEqual([FIRST_SCENARIO, true]);
  site.playUntil(() => site.view.events > 10);
  expect(controller.state.failure).toContain("nowhere");
  controller.session.detach();
});
