/** Tests that a deliberately broken rule is announced wherever its world is shown. */

import { readFileSync } from "node:fs";
import { violationText } from "../../src/base/text/events/violations.js";
import { chaptersOf } from "../../src/base/text/scenarios.js";
import { RaftFlaw } from "../../src/cluster/controls/flaw.js";
import { expect } from "../cluster.js";
import { textIn } from "../rendered.js";
import { textOf } from "./flaw-titles.js";
import { test } from "./model.js";

test("a second vote is named, and so is the only replica with the bug", ({ lab }) => {
  lab.open({
    replicas: 3,
    seed: 1,
    rules: [{ name: "votes-twice", replica: 2 }],
    network: { latency: { fixed: { us: 10_000 } } },
    actions: [1, 3].map((replica) => ({ at_us: 1000 * replica, do: { time_out: { replica } } })),
  });
  lab.playUntil(() => lab.controller.pace.halted);
  const { failure } = lab.controller.state;
  expect(failure).toContain("R2 voted twice in term 1, for R1 and then for R3.");
  expect(failure).toContain("Planted flaw in R2");
});

test("a violation names the reader's own request, and a well-known property", ({ lab }) => {
  lab.open({ replicas: 3 });
  const twice = (client: number) =>
    violationText({ exactly_once: { index: 4, client, sequence: 2 } });
  expect(twice(1)).toMatch(/^Entry 4 applied your request 2 a second time/);
  expect(twice(3)).toMatch(/^Entry 4 applied request 2 of C3 a second time/);
  expect(violationText({ election_safety: { term: 2, first: 1, second: 3 } })).toBe(
    "R1 and R3 were both elected in term 2. This breaks Election Safety.",
  );
});

test("what a broken rule leads to is told with the rule", ({ lab }) => {
  lab.open({ replicas: 3, seed: 1, flaw: "sends-before-write" });
  lab.playUntil(() => lab.controller.pace.halted);
  const { failure } = lab.controller.state;
  expect(failure).toContain("in it was on its disk");
  expect(failure).toContain(`${textOf("sends-before-write")}. The simulation has stopped`);
  expect(lab.alarms).toEqual([expect.stringContaining("in it was on its disk")]);
});

test("the commit that a broken rule allows is told without asking for everything", ({ lab }) => {
  lab.open("commits-older-term");
  lab.playUntil(() => lab.journal.includes("R1 has committed up to index 2."));
});

/** The property that each demonstration breaks, and at which event: the native tests pin it. */
const sizes = readFileSync(new URL("../../../tests/worlds/flaws/pins.md", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .slice(2)
  .map((row) => {
    const cells = row.split("|").map((cell) => cell.trim().replaceAll("`", ""));
    const [, name = "", , , property = "", , , event = ""] = cells;
    return { name, property, event: Number(event) };
  });
/** The liveness properties, whose violations the watchdog reports. */
const NEVER = ["leader-emerges", "requests-answered"];

/** Returns the words of the banner with which the page halts at the violation of a property. */
function haltText(property: string): string {
  if (property === "no-stale-read") {
    return "Stale read!";
  }
  return NEVER.includes(property) ? "The simulation is paused" : "The simulation has stopped";
}

test("the menu has every demonstration of a flaw", ({ lab }) => {
  const names = chaptersOf(lab.controller.state.shipped)
    .flatMap(({ scenarios }) => scenarios)
    .flatMap(({ name, flaw }) => (flaw === undefined ? [] : name));
  // The menu is ordered by harm, unlike the table, so sort both.
  expect(names.toSorted()).toEqual(sizes.map(({ name }) => name).toSorted());
});

test("every demonstration shows its flaw at its very event", ({ lab }) => {
  const { controller } = lab;
  controller.speed = 20;
  for (const { name, property, event } of sizes) {
    lab.open(name);
    const [warning = ""] = textIn(lab.render(RaftFlaw)).split("Variant of Raft");
    expect(warning.trim()).toBe(textOf(name));
    // This flaw's harm is a time without a leader, so nothing stops its run.
    if (name === "transfers-too-early") {
      lab.playUntil(() => lab.alarms.length > 0 && lab.view.leader === undefined);
      continue;
    }
    lab.playUntil(() => !controller.playing);
    expect(controller.state.failure).toContain(haltText(property));
    expect(controller.state.failure).toContain(`${textOf(name)}. The simulation`);
    // A run that goes on to the flaw's harm has also reported the violations on its way.
    expect(lab.alarms, name).toHaveLength(1 + lab.view.broken.length);
    if (property === "no-stale-read" || NEVER.includes(property)) {
      // Time ran on to the end of the frame, so seek back to the violation.
      controller.goTo(controller.state.journal.find(({ alarms }) => alarms)?.event ?? 0);
    }
    expect(lab.view.events, name).toBe(event);
  }
});
