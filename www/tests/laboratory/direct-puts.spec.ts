/** A put that is handed to a replica is one event, wherever the page shows it. */
import { readFileSync } from "node:fs";
import { branchNameOf } from "../../src/base/text/branches.js";
import { RaftNarrationPanel } from "../../src/cluster/panels/narration.js";
import { COMMANDS } from "../../src/model/core/commands.js";
import { expect } from "../cluster.js";
import { textIn } from "../rendered.js";
import { test } from "./model.js";

test("a direct put is one sentence in the events, a step, its branch and a link", ({ lab }) => {
  const { controller } = lab;
  const expectOnce = (text: string) => {
    expect(text.match(/A client asks R2 to put n\s=\s1/g), text).toHaveLength(1);
    expect(text).not.toMatch(/C102|The clients|delivered/);
  };
  lab.goTo(900_000);
  lab.goTo(500_000);
  controller.requests.putHere(2);
  lab.drawFrame();
  expectOnce(lab.journal);
  expectOnce(branchNameOf(controller.state.branches, 1));
  for (const step of [COMMANDS.stepBack, COMMANDS.stepForward]) {
    step.run(controller);
    lab.drawFrame();
    expectOnce(controller.state.status);
    expect(lab.journal).not.toMatch(/C102|The clients|delivered/);
  }
  for (const step of ["stepBack", "stepBack", "stepForward", "stepForward"] as const) {
    COMMANDS[step].run(controller);
    lab.drawFrame();
  }
  expectOnce(lab.journal);
  lab.open(lab.simulation.link({}).fragment ?? "", 5_000_000);
  expectOnce(lab.journal);
  expectOnce(textIn(lab.render(RaftNarrationPanel)));
});

for (const pauseUs of [0, 40_000, 1_300_000]) {
  test(`puts without a majority keep their order, ${pauseUs} µs apart`, ({ lab }) => {
    lab.goTo(500_000);
    for (const replica of [1, 3, 4]) {
      lab.apply({ crash: { replica } });
    }
    lab.controller.requests.aimAtLeader();
    void lab.controller.ask({ put: { key: "x", value: "1" } });
    for (const value of ["2", "3"]) {
      const untilUs = lab.view.now_us + pauseUs;
      lab.playUntil(() => lab.view.now_us >= untilUs);
      expect(lab.controller.requests.putBesideWaiting({ put: { key: "x", value } })).toBe(true);
    }
    expect(lab.simulation.logCommands(2, 2, 9).filter(Boolean)).toEqual(["x=1", "x=2", "x=3"]);
    lab.apply({ restart: { replica: 1 } });
    lab.goTo(9_000_000);
    expect(lab.stores[0]).toEqual({ x: "3" });
  });
}

test("a put waits its turn if the others can elect a new leader", ({ lab }) => {
  lab.goTo(500_000);
  lab.apply({ isolate: { replica: 2 } });
  lab.controller.requests.aimAtLeader();
  void lab.controller.ask({ put: { key: "x", value: "1" } });
  expect(lab.controller.requests.putBesideWaiting({ put: { key: "x", value: "2" } })).toBe(false);
});

test("the replies to direct puts are shown, and only a committed put is called so", ({ lab }) => {
  const { controller } = lab;
  const status = () => textIn(controller.state.status);
  lab.goTo(500_000);
  controller.requests.putHere(2);
  controller.requests.putHere(2);
  lab.playUntil(() => lab.view.now_us > 600_000);
  expect(status()).toMatch(/Committed: put n = \d and put n = \d/);
  expect(lab.answer).toBe("Committed n = 2");

  lab.apply({ isolate: { replica: 2 } });
  controller.requests.putHere(2);
  lab.goTo(1_500_000);
  lab.apply({ heal_all: {} });
  lab.playUntil(() => lab.view.now_us > 1_800_000);
  expect(status()).toContain("without confirming put n = 3");
  expect(lab.answer).toMatch(/^Sent n = 3/);
});

test("a deposed leader does not confirm a put that its successor has committed", ({ lab }) => {
  lab.goTo(500_000);
  lab.controller.requests.putHere(2);
  lab.goTo(516_000);
  lab.apply({ isolate: { replica: 2 } });
  lab.goTo(1_500_000);
  // From a follower, R2 learns of the newer term, but not of the commit.
  lab.apply({ heal: { from: 2, to: lab.view.leader === 1 ? 3 : 1, both: true } });
  lab.playUntil(() => lab.controller.state.statusLine?.kind === "remark");
  expect(lab.controller.state.status).toContain("without confirming");
  expect(lab.answer).toBe("Committed n = 1");
  lab.apply({ set_workload: { workload: { clients: 20, operations_per_second: 400 } } });
  lab.playUntil(() => lab.view.counters.committed_entries > 80);
  expect(lab.answer).toBe("Committed n = 1");
});

test("a link of version 0.8.0 keeps its requests at chosen replicas, and fixes no speed", ({
  lab,
}) => {
  const file = new URL("../../../tests/saved/files/0.8.0/ask-here.link", import.meta.url);
  lab.controller.pace.speed = 1 / 10;
  expect(lab.controller.open(readFileSync(file, "utf8"))).toBe(true);
  lab.drawFrame();
  expect(lab.digest).toBe("abcb258230a115dc");
  expect(lab.answer).toBe("Answer: x = 7");
  expect(lab.controller.narrator.isOn).toBe(true);
});
