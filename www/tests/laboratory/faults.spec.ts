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
  openPage,
  replica,
  runFor,
  send,
  showAllActions,
  speedUp,
  storesOf,
  test,
  view,
} from "../cluster.js";
import { showTab } from "../menus.mjs";

function told(cluster: Locator, text: string | RegExp): Locator {
  return cluster.locator("raft-narration li").filter({ hasText: text }).first();
}

test("a corrupt disk: the replica comes back with an empty one, as a new replica", async ({
  page,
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

test("a stalled clock shows it, and starts no election", async ({ page }) => {
  const cluster = await openElected(page);
  const leader = await leaderOf(cluster);
  const sleeper = (leader % 5) + 1;
  await clickOnStage(cluster, sleeper);
  await choose(cluster, "Stall for 1.00 s");
  await expect(replica(cluster, sleeper)).toHaveAccessibleName(/its clock is stalled/);
  await expect(told(cluster, `R${sleeper}'s clock stalls for 1.00 s.`)).toBeAttached();
  await clickOnStage(cluster, sleeper);
  await choose(cluster, "Why?");
  await cluster.getByText("Fields", { exact: true }).click();
  await expect(cluster.locator("raft-inspector").getByText(/^stalled until/)).toBeVisible();
  await runFor(cluster, 1_100_000);
  await expect(replica(cluster, sleeper)).not.toHaveAccessibleName(/clock is stalled/);
});

test("a clock that jumps makes a follower lose patience", async ({ page }) => {
  const cluster = await openElected(page);
  const leader = await leaderOf(cluster);
  const { term } = (await view(cluster)).replicas[leader - 1] ?? { term: 0 };

  const jumper = (leader % 5) + 1;
  // A heartbeat in flight would arrive before the next tick, and reset the replica's timer.
  await call(cluster, (element) => {
    while (element.simulation?.messages().length) {
      element.step();
    }
  });
  for (let jumps = 0; jumps < 3; jumps += 1) {
    await clickOnStage(cluster, jumper);
    await choose(cluster, "Jump by 10 ticks");
  }
  await expect(told(cluster, `R${jumper}'s clock jumps ahead by 10 ticks.`)).toBeAttached();
  await runFor(cluster, 100_000);
  expect((await view(cluster)).replicas[jumper - 1]?.term).toBeGreaterThan(term);
});

test("what is sent into a clogged link waits there until it is free", async ({ page }) => {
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

test("a client disconnects and reconnects, and asks whom one wants it to ask", async ({ page }) => {
  const cluster = await openPage(page);
  await speedUp(cluster);
  const leader = await leaderOf(cluster);
  expect(await send(cluster, "put", { key: "x", value: "1" })).toContain("Saved");
  await expect.poll(async () => (await view(cluster)).clients[0]?.believed_leader).toBe(leader);
  await showTab(cluster, "Table");
  const me = cluster.locator("raft-table").getByRole("button", { name: "Client you: actions" });
  await me.click();
  await showAllActions(cluster);
  const other = (leader % 5) + 1;
  await expect(cluster.getByRole("menuitem", { name: "Send the next request to" })).toHaveCount(5);
  await choose(cluster, `Send the next request to R${other}`);
  await expect(told(cluster, `You will send the next request to R${other}.`)).toBeAttached();
  expect((await view(cluster)).clients[0]?.believed_leader).toBe(other);

  await me.click();
  await choose(cluster, "Disconnect");
  await expect(told(cluster, "You disconnect.")).toBeAttached();
  const answer = call(cluster, (element) => element.get("x"));
  const { now_us } = await view(cluster);
  await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(now_us + 1_000_000);
  expect((await view(cluster)).clients[0]?.away).toBe(true);
  await me.click();
  await choose(cluster, "Reconnect");
  expect(await answer).toEqual({ value: { value: "1" } });
});
