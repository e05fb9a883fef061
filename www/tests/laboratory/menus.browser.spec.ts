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
  openPage,
  replica,
  showAllActions,
  test,
  view,
} from "../cluster.js";
import { boxOf, overlap } from "../looks.js";
import { showTab } from "../menus.mjs";

test("characters are shortcuts only inside the cluster, and the page stays where it is", async ({
  page,
}) => {
  const cluster = await openPage(page);
  await page.keyboard.press("Space");
  await expect(cluster.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  const { events } = await view(cluster);
  await page.getByRole("link", { name: "For teachers" }).first().focus();
  await page.keyboard.press("+");
  expect(await call(cluster, (element) => element.speed)).toBe(1 / 10);
  await cluster.getByRole("button", { name: "Play", exact: true }).focus();
  await page.keyboard.press(".");
  await expect.poll(async () => (await view(cluster)).events).toBe(events + 1);
  await page.keyboard.press("+");
  expect(await call(cluster, (element) => element.speed)).toBe(1 / 5);
  await page.keyboard.press("ArrowRight");
  await expect(cluster.locator("raft-stage-a11y button:focus")).toHaveCount(1);

  // In a text field, shortcut keys type their letters.
  const key = cluster.getByLabel("key", { exact: true });
  await key.fill("");
  await key.press("Space");
  await key.press("h");
  await expect(key).toHaveValue(" h");
  expect(await call(cluster, (element) => element.playing)).toBe(false);
  // On a button, the space bar presses the button instead of toggling play.
  await cluster.getByRole("tab", { name: "Events" }).focus();
  await page.keyboard.press("Space");
  expect(await call(cluster, (element) => element.playing)).toBe(false);
  await page.keyboard.press("?");
  await expect(cluster.getByRole("dialog", { name: "Help" })).toBeVisible();
});

/** Expects a box to keep clear of the disc of every replica. */
async function expectNoReplicaUnder(cluster: Locator, cover: Locator) {
  const { x, y, width, height } = await boxOf(cover);
  for (const button of await replica(cluster, /^R\d+,/).all()) {
    const disc = await boxOf(button);
    const r = disc.width / 2;
    const across = Math.max(0, x - disc.x - r, disc.x + r - x - width);
    const down = Math.max(0, y - disc.y - r, disc.y + r - y - height);
    expect(Math.hypot(across, down)).toBeGreaterThan(r);
  }
}

test("neither a menu nor the buttons that partition and heal cover a replica", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  await goTo(cluster, 500_000);
  await call(cluster, (element) => {
    // An embedded cluster heals on the stage at every size.
    element.controller.fillsWindow = false;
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
    await call(cluster, ({ controller }) => controller.closeMenu());

    const stage = await boxOf(cluster.locator("raft-stage"));
    await call(cluster, ({ controller }) => controller.select([1, 2]));
    await expectNoReplicaUnder(cluster, cluster.locator("raft-partition"));
    expect(await boxOf(cluster.locator("raft-stage"))).toEqual(stage);
    await call(cluster, ({ controller }) => controller.select([]));
  }
});

test("the keyboard chooses a link's direction, and then a verb", async ({ page }) => {
  const cluster = await openElected(page);
  await replica(cluster, /^Link R2 – R4/).press("Enter");
  await expect(cluster.getByRole("menuitem")).toContainText(["Cut", "Clog", "Hold next"]);
  for (const key of ["ArrowUp", "ArrowLeft", "Enter", "Tab", "Enter"]) {
    await page.keyboard.press(key);
  }
  expect((await view(cluster)).cuts).toEqual([{ from: 4, to: 2 }]);
  await page.keyboard.press("Enter");
  await choose(cluster, "Clog both ways");
  const { clogs, events } = await view(cluster);
  expect(clogs).toHaveLength(2);
  await page.keyboard.press("Enter");
  await choose(cluster, "Hold next message both ways");
  expect((await view(cluster)).events).toBe(events + 2);
});

test("a bare figure has no buttons, but its menus heal and list thousands of keys", async ({
  page,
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

test("the menu has the main verbs first, explains the others, and leads to the side panel", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  await goTo(cluster, 500_000);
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

test("on a phone, “Why?” leaves the cluster and the time controls in sight", async ({
  sharedPage: page,
}) => {
  const cluster = await openAsVisitor(page);
  await goTo(cluster, 500_000);
  for (const height of [640, 844]) {
    await page.setViewportSize({ width: 360, height });
    await nextFrames(page, 3);
    await clickOnStage(cluster, 4);
    await choose(cluster, "Why?");
    for (const part of ["raft-why .answer", "raft-stage", "raft-transport"]) {
      await expect(cluster.locator(part)).toBeInViewport({ ratio: 0.99 });
    }
    await expect(cluster.locator("raft-inspector")).not.toContainText("quorum");
    await call(cluster, ({ controller }) => controller.closePanel());
  }
});

test("“Why?” knows at once what the user has done to a message", async ({ sharedPage: page }) => {
  const cluster = await openAsVisitor(page);
  await goTo(cluster, 500_000);
  const inspector = cluster.locator("raft-inspector");
  for (const [verb, answer] of [
    [/^Drop/, "You dropped it at 0.500 s."],
    [/^Deliver/, "received it at 0.500 s"],
  ] as const) {
    await call(cluster, ({ controller, simulation }) => {
      controller.showTab("inspect");
      controller.openMenu({ kind: "message", id: simulation?.messages()[0] ?? 0 });
    });
    await expect(inspector).toContainText(/What led here.*arrives at/s);
    await choose(cluster, verb);
    await expect(inspector).toContainText(answer);
    await expect(inspector).not.toContainText("arrives at");
  }
});
