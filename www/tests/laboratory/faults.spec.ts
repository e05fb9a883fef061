/** Rarer faults, made by hand: disks, clocks, clogged links, clients that go away. */

import type { Locator } from "@playwright/test";
import {
  call,
  choose,
  chooseDirection,
  clickOnStage,
  expect,
  leaderOf,
  openElected,
  replica,
  runFor,
  showAllActions,
  storesOf,
  view,
} from "../cluster.js";
import { showTab } from "../menus.mjs";
import { test } from "./model.js";

function told(cluster: Locator, text: string | RegExp): Locator {
  return cluster.locator("raft-event-list li").filter({ hasText: text }).first();
}

test("a corrupt disk: the replica comes back with an empty one, as a new replica", async ({
  sharedPage: page,
}) => {
  const cluster = await openElected(page);
  const leader = await leaderOf(cluster);
  const victim = (leader % 5) + 1;
  await call(cluster, (element) => void element.put("x", "1"));
  await runFor(cluster, 200_000);
  await clickOnStage(cluster, victim);
  await choose(cluster, "Crash");
  await clickOnStage(cluster, victim);
  await choose(cluster, "Corrupt its disk");
  await expect(replica(cluster, victim)).toHaveAccessibleName(/crashed, its disk corrupt/);
  await clickOnStage(cluster, victim);
  await expect(cluster.getByRole("menuitem", { name: "Restart" })).toHaveCount(0);
  // A replica that has lost its promises must not be taken for the old one.
  await showAllActions(cluster);
  const empty = cluster.getByRole("menuitem", { name: "Give it an empty disk" });
  await expect(empty).toBeDisabled();
  await expect(empty).toHaveAccessibleDescription(/^Not now: R\d is a member/);
  // Clicking the disabled item shows the reason.
  await empty.click({ force: true });
  await expect(cluster.locator(".what")).toContainText("remove it from the cluster first");
  await choose(cluster, "Remove it from the cluster");
  await runFor(cluster, 200_000);
  await expect(replica(cluster, victim)).toHaveAccessibleName(/crashed/);
  const gone = told(cluster, `R${victim} gets an empty disk: it is a new replica now.`);
  await clickOnStage(cluster, victim);
  await showAllActions(cluster);
  await expect(empty).toBeEnabled();
  await choose(cluster, "Give it an empty disk");
  await expect(gone).toBeAttached();
  await clickOnStage(cluster, victim);
  await choose(cluster, "Restart");
  await expect(replica(cluster, victim)).toHaveAccessibleName(/not a member/);
  await clickOnStage(cluster, victim);
  await choose(cluster, "Make it a learner");
  // The new replica begins in a later term, so its first reply deposes the leader. Wait for the next.
  await runFor(cluster, 1_000_000);
  await clickOnStage(cluster, victim);
  await choose(cluster, "Make it a voter");
  await runFor(cluster, 500_000);
  await expect(replica(cluster, victim)).toHaveAccessibleName(/follower/);
  expect((await storesOf(cluster))[victim - 1]).toEqual({ x: "1" });
});

test("a stalled clock shows it, and starts no election", ({ lab }) => {
  const sleeper = (lab.elect() % 5) + 1;
  lab.choose(sleeper, "Stall for 1.00 s");
  expect(lab.label(sleeper)).toMatch(/its clock is stalled/);
  expect(lab.journal).toContain(`R${sleeper}'s clock stalls for 1.00 s.`);
  lab.goTo(lab.view.now_us + 1_100_000);
  expect(lab.label(sleeper)).not.toMatch(/clock is stalled/);
});

test("a clock that jumps makes a follower lose patience", ({ lab }) => {
  const leader = lab.elect();
  const { term } = lab.view.replicas[leader - 1] ?? { term: 0 };
  const jumper = (leader % 5) + 1;
  // A heartbeat in flight would arrive before the next tick, and reset the replica's timer.
  while (lab.simulation.messages().length > 0) {
    lab.controller.step();
  }
  for (let jumps = 0; jumps < 3; jumps += 1) {
    lab.choose(jumper, "Jump by 10 ticks");
  }
  expect(lab.journal).toContain(`R${jumper}'s clock jumps ahead by 10 ticks.`);
  lab.goTo(lab.view.now_us + 100_000);
  expect(lab.view.replicas[jumper - 1]?.term).toBeGreaterThan(term);
});

test("what is sent into a clogged link waits there until it is free", async ({
  sharedPage: page,
}) => {
  const cluster = await openElected(page);
  const leader = await leaderOf(cluster);
  const far = (leader % 5) + 1;
  const link = new RegExp(`^Link R${Math.min(leader, far)} – R${Math.max(leader, far)}`);
  const mirror = cluster.locator("raft-stage-a11y").getByRole("button", { name: link });

  await mirror.press("Enter");
  await chooseDirection(cluster, far);
  await choose(cluster, new RegExp(`^Clog R${leader} → R${far}$`));
  await expect(mirror).toHaveAccessibleName(new RegExp(`clogged to R${far}$`));
  expect((await view(cluster)).clogs).toEqual([{ from: leader, to: far }]);

  await showTab(cluster, "Table");
  const held = cluster.locator("raft-table").getByText("held");
  await runFor(cluster, 100_000);
  await expect(held.first()).toBeVisible();
  await cluster.getByRole("button", { name: "Heal all links" }).click();
  await expect(held).toHaveCount(0);
  expect((await view(cluster)).clogs).toEqual([]);
});

test("a client disconnects and reconnects, and asks whom one wants it to ask", async ({ lab }) => {
  const leader = lab.elect();
  const [me, other] = [{ kind: "client", id: 1 }, (leader % 5) + 1] as const;
  expect(await lab.send({ put: { key: "x", value: "1" } })).toContain("Saved");
  expect(lab.view.clients[0]?.believed_leader).toBe(leader);
  lab.choose(me, `Send the next request to R${other}`);
  expect(lab.journal).toContain(`You will send the next request to R${other}.`);
  expect(lab.view.clients[0]?.believed_leader).toBe(other);

  lab.choose(me, "Disconnect");
  expect(lab.journal).toContain("You disconnect.");
  const answer = lab.controller.ask({ get: { key: "x" } });
  const { now_us } = lab.view;
  lab.playUntil(() => lab.view.now_us > now_us + 1_000_000);
  expect(lab.view.clients[0]?.away).toBe(true);
  lab.choose(me, "Reconnect");
  lab.playUntil(() => !lab.controller.session.awaited);
  expect(await answer).toEqual({ value: { value: "1" } });
});

test("the rarer lines of the menus can be clicked, and the inspector unfolds", async ({
  sharedPage: page,
}) => {
  const cluster = await openElected(page);
  const other = await leaderOf(cluster);
  const leader = (other % 5) + 1;
  const actions = () => call(cluster, (it) => it.simulation?.recording().interventions);
  const expectAction = async (label: string, name: string) => {
    const before = (await actions())?.length ?? 0;
    await choose(cluster, label);
    expect((await actions())?.[before]?.action).toHaveProperty(name);
  };
  await clickOnStage(cluster, leader);
  await expectAction("Hand over to it", "transfer_leadership");
  await runFor(cluster, 200_000);
  for (const [id, label, name] of [
    [leader, "Stall for 1.00 s", "stall_clock"],
    [other, "Jump by 10 ticks", "jump_clock"],
    [leader, "Hand over the leadership", "transfer_leadership"],
  ] as const) {
    await clickOnStage(cluster, id);
    await expectAction(label, name);
  }
  const inspector = cluster.locator("raft-inspector");
  await inspector.getByText("Fields", { exact: true }).click();
  await expect(inspector.getByText(/^stalled until/)).toBeVisible();
  await inspector.getByText("Followers", { exact: true }).click();
  await expect(inspector.getByRole("row", { name: new RegExp(`^R${other}`) })).toBeVisible();

  await showTab(cluster, "Table");
  const me = cluster.locator("raft-table").getByRole("button", { name: "Client you: actions" });
  await me.click();
  await showAllActions(cluster);
  await expect(cluster.getByRole("menuitem", { name: "Send the next request to" })).toHaveCount(5);
  await choose(cluster, `Send the next request to R${other}`);
  expect((await view(cluster)).clients[0]?.believed_leader).toBe(other);
  await me.click();
  await expectAction("Disconnect", "leave");
  await me.click();
  await expectAction("Reconnect", "return");
});
