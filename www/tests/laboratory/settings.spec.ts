/** The rules between the fields of the tab “Settings”, and the settings of the next start. */

import words from "../../../src/text/en/settings.json" with { type: "json" };
import { RaftMembershipPanel } from "../../src/cluster/panels/settings/membership-panel.js";
import { RaftNetworkPanel } from "../../src/cluster/panels/settings/network-panel.js";
import { RaftProtocolPanel } from "../../src/cluster/panels/settings/protocol-panel.js";
import { RaftStartPanel } from "../../src/cluster/panels/settings/start-panel.js";
import { RaftWorkloadPanel } from "../../src/cluster/panels/settings/workload-panel.js";
import { RaftFlaws } from "../../src/features/lab/flaws/raft-flaws.js";

import { expect } from "../cluster.js";
import { type Laboratory, test } from "./model.js";
import { Panel } from "./panel.js";

function openSettings(lab: Laboratory): Panel {
  lab.goTo(500_000);
  return new Panel(
    lab,
    RaftWorkloadPanel,
    RaftProtocolPanel,
    RaftNetworkPanel,
    RaftMembershipPanel,
    RaftStartPanel,
  );
}

test("a new cluster keeps every setting that the panel shows, and the planted flaws", ({ lab }) => {
  const panel = openSettings(lab);
  lab.apply({ break_rule: { flaw: "half-is-majority" } });
  lab.apply({ break_rule: { flaw: "reads-too-early" } });
  panel.check("Pre-vote");
  for (const [label, value] of Object.entries({
    "Operations a second": 7,
    "Election, longest": 60,
    "Every N entries": 9,
    "From here on": 4711,
    "Latency to, ms": 30,
    "Loss, %": 5,
    "Write to, ms": 4,
    Replicas: 4,
  })) {
    panel.type(label, value);
    expect(panel.fields[label], label).toBe(String(value));
  }
  // The new cluster has no R5, and so no row for it.
  const wanted = Object.fromEntries(
    Object.entries(panel.fields).filter(([label]) => !label.startsWith("R5 ")),
  );
  const { flaws } = lab.view;
  const expectKept = () => {
    expect(lab.view.replicas).toHaveLength(4);
    expect(lab.view.flaws).toEqual(flaws);
    expect(panel.fields).toEqual(wanted);
  };
  panel.press(words.restart);
  expectKept();

  lab.apply({ set_network: { quality: { ...lab.view.network, loss: "1/10" } } });
  wanted["Loss, %"] = "10";
  new Panel(lab, RaftFlaws).check(/lowers its next index by one/);
  expect(lab.view.rules).toHaveLength(1);
  expectKept();

  panel.select("Planted flaw", "");
  panel.press(words.restart);
  expect(lab.view.flaws).toEqual([]);
  expect(lab.view.rules).toHaveLength(1);
});

test("a pending choice of members ends with its cluster, and the panel says how to get a further replica", ({
  lab,
}) => {
  lab.goTo(500_000);
  const members = new Panel(lab, RaftMembershipPanel);
  const start = new Panel(lab, RaftStartPanel);
  members.check("R1 learner");
  expect(members.fields["R1 learner"]).toBe(true);
  start.type("Replicas", 3);
  start.press(words.restart);
  expect(members.fields["R4 voter"]).toBeUndefined();
  expect(members.fields["R1 voter"]).toBe(true);
  expect(members.isEnabled("Reset")).toBe(false);

  expect(members.text).toContain(words.extra_replicas_not_members);
  start.type(words.extra_replicas_not_members, 1);
  start.press(words.restart);
  expect(members.fields["R4 out"]).toBe(true);
  expect(members.text).not.toContain(words.extra_replicas_not_members);
});

test("a typed setting stays, and those that depend on it give way", ({ lab }) => {
  const panel = openSettings(lab);
  panel.type("Election, shortest", 40);
  expect(panel.fields).toMatchObject({ "Election, shortest": "40", "Election, longest": "40" });
  panel.type("Heartbeat every", 50);
  expect(panel.fields).toMatchObject({ "Heartbeat every": "50", "Election, shortest": "51" });
  panel.type("Election, longest", 20);
  expect(panel.fields).toMatchObject({ "Heartbeat every": "19", "Election, shortest": "20" });

  panel.select("Reads", "lease");
  expect(panel.fields).toMatchObject({ "Check quorum": true });
  panel.check("Check quorum", false);
  expect(panel.fields).toMatchObject({ "Check quorum": false, Reads: "read_index" });

  panel.type("Operations a second", 5);
  expect(panel.fields).toMatchObject({ "Operations a second": "5" });
  panel.type("Clients", 0);
  expect(panel.fields).toMatchObject({ "Operations a second": "0", Clients: "0" });
  panel.type("Operations a second", 6);
  expect(panel.fields).toMatchObject({ "Operations a second": "6", Clients: "1" });
});
