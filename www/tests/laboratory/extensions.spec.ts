/** Extensions of the paper's core: membership, handover, snapshots, pre-vote, ways to read. */

import type { View } from "../../pkg/raftarium.js";
import { RaftInspector } from "../../src/cluster/panels/inspector/inspector.js";
import { expect } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { test } from "./model.js";

function votersIn({ leader, replicas }: View): number[] {
  const { voters, outgoing } = replicas[(leader ?? 1) - 1]?.membership ?? {};
  return outgoing?.length === 0 ? (voters ?? []) : [];
}

test("a spare becomes a voter by hand: a learner first", async ({ lab }) => {
  // A removed replica does not learn of its removal, and would otherwise depose every leader (§6).
  lab.open({ replicas: 3, spares: 1, seed: 3, protocol: { pre_vote: true, check_quorum: true } });
  const other = (lab.elect() % 4) + 1;
  expect(lab.label(4)).toMatch(/^R4, not a member/);
  expect(await lab.send({ put: { key: "before", value: "it came" } })).toContain("Saved");

  lab.choose(4, "Make it a voter");
  lab.playUntil(() => lab.journal.includes("committed: voters R1, R2, R3 and R4."));
  expect(lab.journal).toMatch(/adds a new configuration.* learner R4\./);
  expect(lab.label(4)).toMatch(/^R4, follower/);
  expect(votersIn(lab.view)).toEqual([1, 2, 3, 4]);
  expect(lab.stores[3]).toEqual({ before: "it came" });

  lab.choose(other, "Remove it from the cluster");
  lab.playUntil(() => votersIn(lab.view).length === 3);
  expect(votersIn(lab.view)).toEqual([1, 2, 3, 4].filter((id) => id !== other));
});

test("a change that would be refused is not offered, and says why", ({ lab }) => {
  lab.open({ replicas: 3, spares: 2, seed: 3 });
  lab.elect();
  lab.choose(4, "Make it a voter");
  expect(lab.label(4)).toMatch(/^R4, learner/);
  expect(lab.line(5, "Make it a learner").refused).toMatch(/the membership can't change now/i);
});

test("the leadership is handed over to the chosen replica", ({ lab }) => {
  const first = lab.elect();
  const heir = (first % 5) + 1;
  lab.choose(heir, "Hand over to it");
  lab.playUntil(() => lab.view.leader === heir);
  expect(lab.journal).toContain(`R${first}: Handing over to R${heir}`);
  expect(lab.view.counters.transfers).toBe(1);

  lab.choose(heir, "Hand over the leadership");
  lab.playUntil(() => (lab.view.leader ?? heir) !== heir);
});

test("the inspector shows for whom a leader keeps its log, and why", ({ lab }) => {
  lab.open({
    seed: 3,
    replicas: 3,
    snapshots: { every_entries: 50, retain_entries: 0, chunk_bytes: 20 },
    network: { latency: { fixed: { us: 20_000 } } },
    workload: { clients: 8, operations_per_second: 100, reads: "0/1", keys: 100 },
    actions: [
      { at_us: 50_000, do: { time_out: { replica: 1 } } },
      { at_us: 1_000_000, do: { crash: { replica: 3 } } },
      { at_us: 5_000_000, do: { restart: { replica: 3 } } },
    ],
  });
  lab.goTo(5_500_000);
  lab.playUntil(() =>
    lab.simulation.replica(1, 0).followers.some((it) => it.log_kept_after !== undefined),
  );
  lab.controller.selection.inspect({ kind: "replica", id: 1 });
  const inspector = lab.render(RaftInspector, { open: new Set(["Followers"]) });
  const row = textsIn(inspector, "tr").find((row) => row.startsWith("R3"));
  expect(row).toMatch(/snapshot, .*, log kept after \d+ while it catches up/);
  lab.playUntil(() => /R1: The log is no longer kept for R3: it has caught up/.test(lab.journal));
});

test("a stale read leaps to the eye", ({ lab }) => {
  lab.open("stale-lease");
  lab.playUntil(() => lab.alarms.length > 0);
  expect(lab.alarms).toEqual([expect.stringContaining("Stale read!")]);
  expect(textsIn(lab.render(RaftInspector), "strong")).toEqual(["1"]);
});
