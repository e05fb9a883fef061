/** Outcomes of the user's actions that the picture alone does not explain. These tests need no browser. */
import { RaftSituation } from "../../src/cluster/controls/situation.js";
import { expect } from "../cluster.js";
import { textIn } from "../rendered.js";
import { test } from "./model.js";

test("a removed replica is called so, and its abandoned return is reported", ({ lab }) => {
  const headline = () => textIn(lab.render(RaftSituation));
  lab.goTo(500_000);
  lab.choose(4, "Remove it from the cluster");
  lab.goTo(2_000_000);
  expect(lab.label(4)).toContain("removed candidate");
  lab.choose(4, "Make it a voter");
  expect(headline()).not.toContain("abandoned");
  lab.goTo(3_000_000);
  lab.reload();
  expect(lab.label(4)).toContain("learner");
  expect(headline()).toContain("R4 to voter was abandoned");
  lab.choose(4, "Make it a voter");
  expect(headline()).not.toContain("abandoned");
  lab.goTo(4_000_000);
  expect(lab.label(4)).toContain("follower");
  lab.choose(4, "Make it a learner");
  lab.goTo(5_000_000);
  expect(headline()).not.toContain("abandoned");
});

test("only an action in the past says where the old future is kept", ({ lab }) => {
  const kind = () => lab.controller.state.statusLine?.kind;
  lab.controller.set({ hasExplain: true });
  lab.goTo(900_000);
  lab.choose(1, "Crash");
  expect(kind()).not.toBe("remark");
  lab.goTo(500_000);
  lab.choose(3, "Crash");
  expect(kind()).toBe("remark");
  lab.goTo(400_000);
  lab.controller.say("An earlier message.");
  void lab.controller.ask({ get: { key: "x" } });
  lab.drawFrame();
  expect(kind()).toBe("remark");
  // The open panel shows the branches itself.
  lab.controller.selection.showPanel();
  lab.goTo(300_000);
  lab.choose(3, "Crash");
  expect(kind()).toBe("moment");
});
