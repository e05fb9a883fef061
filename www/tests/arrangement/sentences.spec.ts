/** The rows around the picture say what the cluster waits for, and what a step has done. */
import { narratorRoom } from "../../src/app/element/arrangements.js";
import { type Controls, partsIn } from "../../src/app/element/options.js";
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { statusLine } from "../../src/cluster/controls/status-line.js";
import { COMMANDS } from "../../src/model/commands.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { textIn } from "../rendered.js";

const PUT = { put: { key: "x", value: "3" } };

/** Sets the cluster up as an embedded one, paused after its first election. */
function embed(lab: Laboratory, controls: Controls): void {
  const { controller } = lab;
  const parts = partsIn(null, controls);
  controller.set({ room: narratorRoom({ controls, parts, width: "column", fillsWindow: false }) });
  // A host's speed turns the narrator off, so the steps move by events.
  controller.speed = 0.1;
  lab.goTo(500_000);
}

/** Runs a command, and returns the status line. */
function press(lab: Laboratory, command: "stepBack" | "stepForward" | "stepOverTicks"): string {
  COMMANDS[command].run(lab.controller);
  lab.awaitSeek();
  return textIn(statusLine(lab.controller.state, true, true));
}

test("the sentence names the awaited entry, and each step names its event", ({ lab }) => {
  const sentence = () => textIn(lab.render(RaftSituation));
  embed(lab, "all");
  lab.controller.ask(PUT, undefined, "host").catch(() => undefined);
  const sentences = new Set<string>();
  let status = "";
  for (let steps = 0; steps < 60 && !/commit/.test(status); steps += 1) {
    status = press(lab, "stepOverTicks");
    sentences.add(sentence());
  }
  expect([...sentences].filter((text) => text.includes("needs"))).toEqual([
    "R2 leads term 1 and needs a majority to commit x = 3.",
  ]);
  expect(sentence()).toBe("R2 leads term 1. 4 followers don't know yet that entry 2 is committed.");
  expect(status).toMatch(/^Just now: R2: Committed .* commitIndex 1 → 2/);
  expect(press(lab, "stepBack")).toMatch(/^Next: A message arrives: .* to R2.* commit/);
  expect(sentence()).toContain("needs a majority");
});

test("at the level steps, a step over the user's action names it", ({ lab }) => {
  embed(lab, "steps");
  lab.controller.actions.apply({ crash: { replica: 3 } }, "host");
  lab.drawFrame();
  expect(press(lab, "stepBack")).toBe("Next: R3 crashes.");
  expect(press(lab, "stepForward")).toMatch(/^Just now: R3 crashes\. R3 has lost commitIndex/);
  lab.controller.ask(PUT, undefined, "host").catch(() => undefined);
  lab.drawFrame();
  expect(press(lab, "stepBack")).toMatch(/^Next: .*x = 3/);
});
