/** The lines of the stage's menus, with real presses. `faults.spec.ts` has the consequences of the rarer ones. */

import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import {
  call,
  choose,
  chooseDirection,
  clickOnStage,
  expect,
  goTo,
  leaderOf,
  nextFrames,
  openAsVisitor,
  openElected,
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
import { eventLine, reopen } from "./screen.js";

test("a replica's menu reaches its disk, its clock and its log", async ({ sharedPage: page }) => {
  const cluster = await openElected(page);

  await test.step("the rarer lines of the menus can be clicked, and the inspector unfolds", async () => {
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
    await expect(cluster.getByRole("menuitem", { name: "Send the next request to" })).toHaveCount(
      5,
    );
    await choose(cluster, `Send the next request to R${other}`);
    expect((await view(cluster)).clients[0]?.believed_leader).toBe(other);
    await me.click();
    await expectAction("Disconnect", "leave");
    await me.click();
    await expectAction("Reconnect", "return");
  });

  await test.step("a corrupt disk: the replica comes back with an empty one, as a new replica", async () => {
    await reopen(cluster);
    await call(cluster, ({ controller }) => controller.selection.showTab("story"));
    const leader = await leaderOf(cluster);
    const victim = (leader % 5) + 1;
    const openVictim = () =>
      cluster.evaluate(
        ({ controller }: RaftCluster, id) => controller.selection.openMenu({ kind: "replica", id }),
        victim,
      );
    await call(cluster, (element) => void element.put("x", "1"));
    await runFor(cluster, 200_000);
    await openVictim();
    await choose(cluster, "Crash");
    await openVictim();
    await choose(cluster, "Corrupt its disk");
    await expect(replica(cluster, victim)).toHaveAccessibleName(/crashed, its disk corrupt/);
    await openVictim();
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
    const gone = eventLine(cluster, `R${victim} gets an empty disk: it is a new replica now.`);
    await openVictim();
    await showAllActions(cluster);
    await expect(empty).toBeEnabled();
    await choose(cluster, "Give it an empty disk");
    await expect(gone).toBeAttached();
    await openVictim();
    await choose(cluster, "Restart");
    await expect(replica(cluster, victim)).toHaveAccessibleName(/not a member/);
    await openVictim();
    await choose(cluster, "Make it a learner");
    // The new replica begins in a later term, so its first reply deposes the leader. Wait for the next.
    await runFor(cluster, 1_000_000);
    await openVictim();
    await choose(cluster, "Make it a voter");
    await runFor(cluster, 500_000);
    await expect(replica(cluster, victim)).toHaveAccessibleName(/follower/);
    expect((await storesOf(cluster))[victim - 1]).toEqual({ x: "1" });
  });

  await test.step("a snapshot by hand is seen in the log", async () => {
    await reopen(cluster);
    const leader = await leaderOf(cluster);
    await call(cluster, (element) => {
      for (const value of ["1", "2", "3"]) {
        element.apply({ request: { operation: { put: { key: "x", value } } } });
      }
    });
    await runFor(cluster, 1_000_000);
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
    await expect(replica(cluster, leader)).toHaveAccessibleName(
      new RegExp(`snapshot up to ${last}`),
    );
    expect(await tables()).not.toBe(before);
    await expect(
      eventLine(cluster, `R${leader} takes a snapshot up to index ${last}`),
    ).toBeAttached();
    await speedUp(cluster);
    await call(cluster, (element) => element.play());
    expect(await send(cluster, "get", { key: "x" })).toBe("Answer: x = 3");
  });
});

/** Opens a run that plays, and whose messages will stay in flight for as long as a test may take. */
async function playSlowMessages(cluster: Locator): Promise<void> {
  await reopen(cluster);
  await call(cluster, (element) => {
    // The oldest message will then be one that carries an entry.
    while (element.simulation?.messages().length) {
      element.step();
    }
    element.apply({ set_network: { quality: { latency: { fixed: { us: 10_000_000 } } } } });
    element.apply({ change_membership: { voters: [1, 2, 3, 4] } });
  });
  await runFor(cluster, 5_000_000);
  await speedUp(cluster, 1 / 100);
  await call(cluster, (element) => element.play());
}

test("links and messages have menus", async ({ sharedPage: page }) => {
  const cluster = await openAsVisitor(page);
  await goTo(cluster, 500_000);

  await test.step("“Why?” knows at once what the user has done to a message", async () => {
    const inspector = cluster.locator("raft-inspector");
    for (const [verb, answer] of [
      [/^Drop/, "You dropped it at 0.500 s."],
      [/^Deliver/, "received it at 0.500 s"],
    ] as const) {
      await call(cluster, ({ controller, simulation }) => {
        controller.selection.showTab("inspect");
        controller.selection.openMenu({ kind: "message", id: simulation?.messages()[0] ?? 0 });
      });
      await expect(inspector).toContainText(/What led here.*arrives at/s);
      await choose(cluster, verb);
      await expect(inspector).toContainText(answer);
      await expect(inspector).not.toContainText("arrives at");
    }
  });

  await test.step("what is sent into a clogged link waits there until it is free", async () => {
    await reopen(cluster);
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

  await test.step("a message tells what it carries under a pointer, while the world runs", async () => {
    await playSlowMessages(cluster);
    await nextFrames(page, 1);
    // Find the position on the stage of the first message between replicas.
    const at = await call(cluster, (element) => {
      const mirror = element.shadowRoot
        ?.querySelector("raft-stage")
        ?.shadowRoot?.querySelector("raft-stage-a11y");
      const id = element.simulation?.messages()[0] ?? 0;
      const place = mirror?.place({ kind: "message", id });
      const box = mirror?.getBoundingClientRect();
      return place && box ? { x: box.x + place.x, y: box.y + place.y } : undefined;
    });
    await page.mouse.move(at?.x ?? 0, at?.y ?? 0);
    await expect(cluster.locator(".tooltip")).toContainText(/ from .* to .*: ./);
    expect(await call(cluster, (element) => element.playing)).toBe(true);
  });

  await test.step("the menu of a message that moves pauses the world, and says so", async () => {
    await call(cluster, ({ controller }) => controller.selection.showTab("table"));
    expect(await call(cluster, ({ playing }) => playing)).toBe(true);
    await cluster
      .locator("raft-table")
      .getByRole("button", { name: /^heartbeat.*: actions$/ })
      .first()
      .click();
    await expect(cluster.getByText("Paused, so that the message stays where it is.")).toBeVisible();
    await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    await expect(cluster.getByRole("menuitem", { name: "Drop" })).toBeFocused();
  });
});
