/** A mistake in a form gets a sentence, and never the path of a field. */

import refused from "../../../src/sim/text/en/refused.json" with { type: "json" };
import failures from "../../../src/text/en/failures.json" with { type: "json" };
import settings from "../../../src/text/en/settings.json" with { type: "json" };
import { shownError } from "../../src/base/text/failures.js";
import { sentence } from "../../src/base/text/names.js";
import { say } from "../../src/base/text/say.js";
import { RaftMembershipPanel } from "../../src/cluster/panels/settings/membership-panel.js";
import { restart, withShownSettings } from "../../src/cluster/panels/settings/restart.js";
import { RaftStartPanel } from "../../src/cluster/panels/settings/start-panel.js";

import { expect } from "../cluster.js";
import { test } from "./model.js";
import { Panel } from "./panel.js";

const tooFew = (count: number) => say(refused.too_few_replicas, { count });

test("“Membership” says why a choice can't be requested", ({ lab }) => {
  lab.goTo(0);
  const members = new Panel(lab, RaftMembershipPanel);
  members.check("R1 out");
  expect(members.warnings).toEqual([sentence(refused.no_leader)]);
  expect(members.isEnabled("Change")).toBe(false);
  lab.goTo(600_000);
  expect(members.isEnabled("Change")).toBe(true);
  for (const id of [2, 3, 4, 5]) {
    members.check(`R${id} out`);
  }
  expect(members.warnings).toEqual([sentence(refused.no_voter)]);
});

test("a scenario that needs more replicas says so beside the button, and its run stays", ({
  lab,
}) => {
  lab.open("log-repair");
  const { replicas } = lab.view;
  const start = new Panel(lab, RaftStartPanel);
  start.type("Replicas", 2);
  start.press(settings.restart);
  expect(start.warnings).toEqual([say(settings.cannot_start, { reason: tooFew(2) })]);
  expect(lab.controller.state.failure).toBeUndefined();
  expect(lab.view.replicas).toHaveLength(replicas.length);
});

test("each built-in scenario starts with fewer replicas, or says that it needs more", ({ lab }) => {
  const { controller } = lab;
  const said = new Set<string | undefined>();
  for (const { name } of controller.state.shipped) {
    for (const replicas of [1, 2]) {
      lab.open(name);
      const scenario = withShownSettings(controller.session.world(), lab.view);
      said.add(restart(controller, { ...scenario, replicas, spares: 0 })?.());
    }
  }
  const refusals = [1, 2].map((count) => say(settings.cannot_start, { reason: tooFew(count) }));
  expect(said).toEqual(new Set([undefined, ...refusals]));
});

test("a menu and the status line give no path, even for a mistake that has no words of its own", ({
  lab,
}) => {
  lab.open({ replicas: 1, seed: 1 });
  lab.elect();
  expect(lab.line(1, "Remove it from the cluster").refused).toBe(refused.no_voter);
  lab.controller.attempt({ jump_clock: { replica: 1, ticks: 0 } });
  expect(lab.controller.state.status).toBe(sentence(failures.not_accepted));
  const error = lab.controller.wanted.errorIn(
    {
      replicas: 2,
      rules: ["no-opening-entry"],
      protocol: { reads: { read_index: { followers: false } } },
    },
    1,
  );
  expect(error?.message).toContain("protocol.reads");
  expect(shownError(error)).toBe(refused.read_needs_no_op);
});
