/** Extensions of the paper's core: membership, handover, snapshots, pre-vote, ways to read. */

import type { Locator } from "@playwright/test";
import type { Scenario, View } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { RaftInspector } from "../../src/cluster/panels/inspector/inspector.js";
import {
  call,
  choose,
  clickOnStage,
  expect,
  leaderOf,
  openPage,
  replica,
  runFor,
  send,
  setRequestOption,
  speedUp,
  view,
} from "../cluster.js";
import { showTab } from "../menus.mjs";
import { textsIn } from "../rendered.js";
import { test } from "./model.js";

/** Opens another scenario on the page, at high speed. */
async function run(cluster: Locator, scenario: Scenario): Promise<void> {
  await cluster.evaluate((element, scenario) => {
    (element as RaftCluster).open(scenario, 3);
  }, scenario);
  await speedUp(cluster);
}

function told(cluster: Locator, text: string | RegExp): Locator {
  return cluster.locator("raft-event-list li").filter({ hasText: text }).first();
}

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

test("the membership panel leads from three to five through a joint configuration", {
  tag: "@journey",
}, async ({ page }) => {
  const cluster = await openPage(page);
  await run(cluster, { replicas: 3, spares: 2 });
  await leaderOf(cluster);
  await showTab(cluster, "Settings");
  const panel = cluster.locator("raft-membership-panel");
  const change = panel.getByRole("button", { name: "Change" });
  await expect(change).toBeDisabled();
  await panel.getByRole("radio", { name: "R4 voter" }).check();
  await panel.getByRole("radio", { name: "R5 voter" }).check();
  await change.click();
  await expect(
    told(cluster, "joint: old R1, R2 and R3, new R1, R2, R3, R4 and R5."),
  ).toBeAttached();
  await expect.poll(async () => votersIn(await view(cluster))).toEqual([1, 2, 3, 4, 5]);
  await expect(panel.getByText("Now: voters R1, R2, R3, R4 and R5.")).toBeVisible();

  // The leader's log holds the configuration, and the inspector shows which replicas have agreed.
  await clickOnStage(cluster, await leaderOf(cluster));
  const inspector = cluster.locator("raft-inspector");
  await inspector.getByText("Log", { exact: true }).click();
  await expect(inspector.getByText(/configuration: joint/).first()).toBeVisible();
  await expect(inspector.getByText(/of 5 voters.* \(3 /)).toBeVisible();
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

test("a snapshot by hand is seen in the log", async ({ sharedPage: page }) => {
  const cluster = await openPage(page);
  await speedUp(cluster);
  const leader = await leaderOf(cluster);
  for (const value of ["1", "2", "3"]) {
    await send(cluster, "put", { key: "x", value });
  }
  await runFor(cluster, 500_000);
  const last = (await view(cluster)).replicas[leader - 1]?.last_applied ?? 0;
  // The right half of the stage holds the tables, and nothing in them moves by itself.
  const tables = () =>
    cluster.locator("raft-stage canvas.back").evaluate(async (canvas) => {
      for (let frame = 0; frame < 3; frame += 1) {
        await new Promise(requestAnimationFrame);
      }
      const { width, height } = canvas as HTMLCanvasElement;
      const ctx = (canvas as HTMLCanvasElement).getContext("2d");
      const half = Math.round(width * 0.57);
      const { data } = ctx?.getImageData(half, 0, width - half, height) ?? new ImageData(1, 1);
      return data.reduce((hash, byte) => (Math.imul(hash, 31) + byte) | 0, 7);
    });
  expect(await tables()).toBe(await tables());
  await replica(cluster, leader).focus();
  const before = await tables();
  await page.keyboard.press("Enter");
  await choose(cluster, "Take a snapshot");
  await expect(replica(cluster, leader)).toHaveAccessibleName(new RegExp(`snapshot up to ${last}`));
  expect(await tables()).not.toBe(before);
  await expect(told(cluster, `R${leader} takes a snapshot up to index ${last}`)).toBeAttached();
  await call(cluster, (element) => element.play());
  expect(await send(cluster, "get", { key: "x" })).toBe("Answer: x = 3");
});

test("a follower far behind receives a snapshot in chunks", { tag: "@journey" }, async ({
  page,
}) => {
  const cluster = await openPage(page, "?scenario=snapshot-catch-up");
  await call(cluster, (element) => {
    element.pause();
    const { simulation } = element;
    const receives = () => simulation?.view().replicas.some(({ receiving }) => receiving);
    for (let events = 0; simulation && events < 100_000 && !receives(); events += 1) {
      simulation.proceed();
    }
    element.step();
  });
  await expect(replica(cluster, /is receiving a snapshot, \d+ %/)).toHaveCount(1);
  await speedUp(cluster);
  await call(cluster, (element) => element.play());
  await expect(
    told(cluster, "has received a whole snapshot, which replaces its log"),
  ).toBeAttached();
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
  lab.controller.inspect({ kind: "replica", id: 1 });
  const inspector = lab.render(RaftInspector, { open: new Set(["Followers"]) });
  const row = textsIn(inspector, "tr").find((row) => row.startsWith("R3"));
  expect(row).toMatch(/snapshot, .*, log kept after \d+ while it catches up/);
  lab.playUntil(() => /R1: The log is no longer kept for R3: it has caught up/.test(lab.journal));
});

test("pre-vote, switched on while it runs: a replica that is cut off only asks", {
  tag: "@journey",
}, async ({ page }) => {
  const cluster = await openPage(page);
  await speedUp(cluster);
  const leader = await leaderOf(cluster);
  await showTab(cluster, "Settings");
  await cluster.getByRole("checkbox", { name: "Pre-vote" }).check();
  await expect.poll(async () => (await view(cluster)).protocol.pre_vote).toBe(true);
  await expect(told(cluster, "All replicas now run with pre-vote")).toBeAttached();

  const cutOff = (leader % 5) + 1;
  const { term } = (await view(cluster)).replicas[leader - 1] ?? { term: 0 };
  await clickOnStage(cluster, cutOff);
  await choose(cluster, "Cut off");
  await expect(replica(cluster, cutOff)).toHaveAccessibleName(
    new RegExp(`^R${cutOff}, pre-candidate, term ${term},`),
  );
  await clickOnStage(cluster, cutOff);
  await choose(cluster, "Rejoin");
  await expect(replica(cluster, cutOff)).toHaveAccessibleName(
    new RegExp(`^R${cutOff}, follower, term ${term},`),
  );
  expect((await view(cluster)).leader).toBe(leader);
});

test("a get by read index is answered without an entry in the log", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await speedUp(cluster);
  const leader = await leaderOf(cluster);
  await send(cluster, "put", { key: "colour", value: "blue" });
  const lastIndex = async () => (await view(cluster)).replicas[leader - 1]?.log.last_index;
  const before = await lastIndex();
  for (const way of ["read index", "read index, at any replica"]) {
    await setRequestOption(cluster, "Read", way);
    expect(await send(cluster, "get", { key: "colour" })).toBe("Answer: colour = blue");
    expect(await lastIndex(), way).toBe(before);
  }
  await setRequestOption(cluster, "Read", "through the log");
  expect(await send(cluster, "get", { key: "colour" })).toBe("Answer: colour = blue");
  expect(await lastIndex()).toBe((before ?? 0) + 1);
});

test("a stale read leaps to the eye", ({ lab }) => {
  lab.open("stale-lease");
  lab.playUntil(() => lab.alarms.length > 0);
  expect(lab.alarms).toEqual([expect.stringContaining("Stale read!")]);
  expect(textsIn(lab.render(RaftInspector), "strong")).toEqual(["1"]);
});
