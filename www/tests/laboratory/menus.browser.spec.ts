/** The menus on the stage: their lines, and their places at each size. */

import type { Locator } from "@playwright/test";
import {
  call,
  choose,
  clickOnStage,
  expect,
  goTo,
  laidOut,
  nextFrames,
  openAsVisitor,
  openElected,
  replica,
  showAllActions,
  test,
  view,
} from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { showTab } from "../menus.mjs";

/** Expects a box to keep clear of the disc of every replica. */
async function expectNoReplicaUnder(cluster: Locator, cover: Locator) {
  const { x, y, width, height } = await boxOf(cover);
  const discs = await replica(cluster, /^R\d+,/).evaluateAll((buttons) =>
    buttons.map((button): DOMRect => button.getBoundingClientRect().toJSON()),
  );
  expect(discs).toHaveLength(5);
  for (const disc of discs) {
    const r = disc.width / 2;
    const across = Math.max(0, x - disc.x - r, disc.x + r - x - width);
    const down = Math.max(0, y - disc.y - r, disc.y + r - y - height);
    expect(Math.hypot(across, down)).toBeGreaterThan(r);
  }
}

test("a replica's menu covers nothing that matters, at any size", async ({ sharedPage: page }) => {
  const cluster = await openAsVisitor(page);
  await goTo(cluster, 500_000);

  await test.step("the menu has the main verbs first, explains the others, and leads to the side panel", async () => {
    const menu = cluster.locator("raft-action-menu");
    await clickOnStage(cluster, 2);
    await expect(menu.getByRole("menuitem")).toHaveText([
      "Crash",
      "Cut off",
      "Freeze",
      "Put here",
      "Get here",
      "Crash and restart",
      "Variables",
      "Stored keys",
      "Why?",
      "More",
    ]);
    await expect(
      menu.getByRole("menuitem", { name: "Crash", exact: true }),
    ).toHaveAccessibleDescription("It loses its memory but keeps its disk.");
    await showAllActions(cluster);
    await expect(menu.getByRole("group")).toHaveCount(5);
    await menu.getByRole("menuitem", { name: "Select for a partition" }).hover();
    await expect(menu.getByText(/^Select one or more replicas/)).toBeVisible();
    await choose(cluster, "Back");
    await expect(cluster.locator("raft-inspector")).toBeHidden();
    await choose(cluster, "Why?");
    await expect(cluster.locator("raft-inspector h2")).toContainText("R2");

    // The menu closes when the user clicks elsewhere.
    await showTab(cluster, "Table");
    await expect(menu).toHaveCount(0);
    await clickOnStage(cluster, 2);
    await expect(menu).toHaveCount(1);
    await page.getByRole("heading", { name: "Raftarium" }).click();
    await expect(menu).toHaveCount(0);
  });

  await test.step("on a phone, “Why?” leaves the cluster and the time controls in sight", async () => {
    await call(cluster, ({ controller }) => {
      controller.selection.selectTab("story");
      controller.selection.closePanel();
    });
    for (const height of [640, 844]) {
      await page.setViewportSize({ width: 360, height });
      await nextFrames(page, 3);
      await clickOnStage(cluster, 4);
      await choose(cluster, "Why?");
      for (const part of ["raft-why .answer", "raft-stage", "raft-transport"]) {
        await expect(cluster.locator(part)).toBeInViewport({ ratio: 0.99 });
      }
      await expect(cluster.locator("raft-inspector")).not.toContainText("quorum");
      await call(cluster, ({ controller }) => controller.selection.closePanel());
    }
  });

  await test.step("neither a menu nor the buttons that partition and heal cover a replica", async () => {
    await call(cluster, ({ controller }) => controller.selection.closeMenu());
    await call(cluster, (element) => {
      // An embedded cluster heals on the stage at every size.
      element.controller.set({ fillsWindow: false });
      element.requestUpdate();
      element.apply({ isolate: { replica: 1 } });
    });
    for (const [width, height] of [
      [360, 740],
      [800, 580],
      [1280, 800],
    ] as const) {
      await page.setViewportSize({ width, height });
      // One frame lays out the page, and the next draws the replicas in their new places.
      await nextFrames(page, 3);
      await laidOut(cluster);
      const heal = cluster.getByRole("button", { name: "Heal all links" });
      await expectNoReplicaUnder(cluster, heal);
      const entry = cluster.locator("raft-stage-a11y [data-subject^=entry]").last();
      expect(overlap(await boxOf(heal), await boxOf(entry))).toBe(false);

      const menu = cluster.locator("raft-action-menu");
      await clickOnStage(cluster, 2);
      await expect(menu).toBeInViewport({ ratio: 0.99 });
      await expectNoReplicaUnder(cluster, menu);
      await showAllActions(cluster);
      await expectNoReplicaUnder(cluster, menu);
      await call(cluster, ({ controller }) => controller.selection.closeMenu());

      const stage = await boxOf(cluster.locator("raft-stage"));
      await call(cluster, ({ controller }) => controller.selection.select([1, 2]));
      await expectNoReplicaUnder(cluster, cluster.locator("raft-partition"));
      expect(await boxOf(cluster.locator("raft-stage"))).toEqual(stage);
      await call(cluster, ({ controller }) => controller.selection.select([]));
    }
  });
});

test("a bare figure has no buttons, but its menus heal and list thousands of keys", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openElected(page);
  await call(cluster, (element) => {
    element.setAttribute("level", "none");
    const { simulation } = element;
    for (let key = 1000; key < 3000; key += 1) {
      simulation?.request(
        { put: { key: `k${key}`, value: key === 2999 ? "<b>".repeat(80) : "v" } },
        1,
        undefined,
      );
      simulation?.proceedUntil(simulation.nowUs + 100_000, 5000);
    }
    element.apply({ isolate: { replica: 1 } });
  });
  await clickOnStage(cluster, 2);
  await expect(cluster.locator("raft-partition, .logtools")).toHaveCount(0);
  await expect(cluster.getByRole("menuitem", { name: "Why?" })).toHaveCount(0);
  await choose(cluster, "Heal all links");
  expect((await view(cluster)).cuts).toEqual([]);

  await clickOnStage(cluster, 2);
  await choose(cluster, "Stored keys");
  const store = cluster.getByRole("dialog", { name: "The store of R2" });
  await store.getByRole("button", { name: "Next" }).click();
  await expect(store).toContainText("101 to 200 of 2,000");
  await expect(store.locator("td").first()).toHaveText("k1100");
  await store.getByRole("searchbox").fill("2999");
  await expect(store.locator("td")).toHaveText(["k2999", "<b>".repeat(80)]);
  await expect(store.locator("td").last()).toBeInViewport({ ratio: 0.99 });
  await store.getByRole("button", { name: "Close" }).press("Escape");
  await expect(replica(cluster, 2)).toBeFocused();
});
