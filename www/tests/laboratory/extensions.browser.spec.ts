/** Journeys through the extensions of the paper's core: membership, snapshots and pre-vote. */

import type { View } from "../../pkg/raftarium.js";
import {
  call,
  choose,
  clickOnStage,
  expect,
  leaderOf,
  openElected,
  openPage,
  replica,
  runFor,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { showTab } from "../menus.mjs";
import { eventLine, reopen } from "./screen.js";

function votersIn({ leader, replicas }: View): number[] {
  const { voters, outgoing } = replicas[(leader ?? 1) - 1]?.membership ?? {};
  return outgoing?.length === 0 ? (voters ?? []) : [];
}

test("the membership panel leads from three to five through a joint configuration", {
  tag: "@journey",
}, async ({ page }) => {
  const cluster = await openPage(page);
  await reopen(cluster, JSON.stringify({ replicas: 3, spares: 2, seed: 3 }));
  await showTab(cluster, "Settings");
  const panel = cluster.locator("raft-membership-panel");
  const change = panel.getByRole("button", { name: "Change" });
  await expect(change).toBeDisabled();
  await panel.getByRole("radio", { name: "R4 learner" }).check();
  await panel.getByRole("radio", { name: "R1 out" }).check();
  await expect(change).toBeEnabled();
  await panel.getByRole("button", { name: "Reset" }).click();
  await expect(change).toBeDisabled();
  await panel.getByRole("radio", { name: "R4 voter" }).check();
  await panel.getByRole("radio", { name: "R5 voter" }).check();
  await change.click();
  await runFor(cluster, 1_000_000);
  await expect(
    eventLine(cluster, "joint: old R1, R2 and R3, new R1, R2, R3, R4 and R5."),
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
    eventLine(cluster, "has received a whole snapshot, which replaces its log"),
  ).toBeAttached();
});

test("pre-vote, switched on while it runs: a replica that is cut off only asks", {
  tag: "@journey",
}, async ({ page }) => {
  const cluster = await openElected(page);
  const leader = await leaderOf(cluster);
  await showTab(cluster, "Settings");
  await cluster.getByRole("checkbox", { name: "Pre-vote" }).check();
  await expect.poll(async () => (await view(cluster)).protocol.pre_vote).toBe(true);
  await expect(eventLine(cluster, "All replicas now run with pre-vote")).toBeAttached();

  const cutOff = (leader % 5) + 1;
  const { term } = (await view(cluster)).replicas[leader - 1] ?? { term: 0 };
  await clickOnStage(cluster, cutOff);
  await choose(cluster, "Cut off");
  await runFor(cluster, 1_000_000);
  await expect(replica(cluster, cutOff)).toHaveAccessibleName(
    new RegExp(`^R${cutOff}, pre-candidate, term ${term},`),
  );
  await clickOnStage(cluster, cutOff);
  await choose(cluster, "Rejoin");
  await runFor(cluster, 500_000);
  await expect(replica(cluster, cutOff)).toHaveAccessibleName(
    new RegExp(`^R${cutOff}, follower, term ${term},`),
  );
  expect((await view(cluster)).leader).toBe(leader);
});
