/** A lesson's timers and script never surprise the visitor of the laboratory. */

import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { RaftNarratorLine } from "../../src/cluster/panels/narrator-line.js";
import { expect } from "../cluster.js";
import { withLearner } from "../lessons/learner.js";
import { textIn } from "../rendered.js";
import { test } from "./model.js";

test("after a crash by hand, the line below the stage shows the latest event", ({ lab }) => {
  lab.controller.selection.showPanel();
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
  lab.controller.selection.showPanel();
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
