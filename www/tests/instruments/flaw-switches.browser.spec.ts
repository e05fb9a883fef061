/** Tests switching flaws on and off, and changing the seed, while the world runs. */

import type { Locator, Page } from "@playwright/test";
import type { Action } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { violations } from "../access/axe.js";
import { call, expect, goTo, leaderOf, openPage, test, view } from "../cluster.js";
import { openHelp, showTab } from "../menus.mjs";

const apply = (cluster: Locator, action: Action) =>
  cluster.evaluate((element, action) => (element as RaftCluster).apply(action), action);

async function openSwitches(page: Page): Promise<Locator> {
  const cluster = await openPage(page, "?scenario=first-election");
  await goTo(cluster, 600_000);
  await openHelp(cluster, "Analyse");
  await cluster.getByRole("button", { name: "Plant a flaw" }).click();
  return cluster;
}

test("flaws and variants are switched on and off", async ({ page }) => {
  const cluster = await openSwitches(page);

  await test.step("switches mark the world, follow time, and are kept by a link", async () => {
    const mark = cluster.locator("raft-flaw").getByRole("note");
    const on = cluster.getByRole("switch", { checked: true });
    await expect(cluster.getByRole("switch").nth(8)).toBeInViewport();
    await cluster.getByRole("switch", { name: "every candidate that asks" }).press("Space");
    await expect(mark).toHaveText("Planted flaw: a replica votes for every candidate that asks");
    await expect(cluster.getByRole("button", { name: "Fix all" })).toBeInViewport();
    const half = cluster.getByRole("switch", { name: "Half of the voters" });
    await half.click();
    await expect(mark).toHaveText("2 planted flaws");
    await expect(half).toHaveAccessibleDescription(/Raft §5.2.*odd number of voters/);
    expect(await violations(page, { within: ["raft-cluster", "raft-side-panel"] })).toEqual([]);

    await goTo(cluster, 800_000);
    await cluster.getByRole("button", { name: "Fix all" }).click();
    await expect(mark).toContainText("its damage may remain");
    await expect(on).toHaveCount(0);
    await goTo(cluster, 700_000);
    await expect(on).toHaveCount(2);
    const link = await call(cluster, (element) => element.link);
    await goTo(cluster, 500_000);
    await expect(mark).toHaveCount(0);

    await page.goto("about:blank");
    await openPage(page, link);
    await expect(mark).toHaveText("2 planted flaws");
  });

  await test.step("a variant starts a new cluster, and is kept by a link", async () => {
    await call(cluster, (element) => element.open("first-election"));
    await goTo(cluster, 600_000);
    await call(cluster, ({ controller }) => controller.selection.showTab("flaws"));
    const marks = cluster.locator("raft-flaw").getByRole("note");
    await expect(marks).toHaveCount(0);
    await cluster.getByRole("switch", { name: "lowers its next index by one" }).click();
    await expect(marks).toHaveText([/Variant of Raft: after a rejection/]);
    await cluster.getByRole("switch", { name: "only the lengths of the logs" }).click();
    const both = [/Planted flaw: a voter compares only the lengths/, /Variant of Raft/];
    await expect(marks).toHaveText(both);
    await goTo(cluster, 700_000);
    const link = await call(cluster, (element) => element.link);
    await cluster.getByRole("switch", { name: "votes for every candidate" }).click();
    await expect(marks.first()).toContainText("2 planted flaws");
    await cluster.getByRole("switch", { name: "only the lengths of the logs" }).click();
    await expect(marks.first()).toContainText("votes for every candidate");

    await page.goto("about:blank");
    await openPage(page, link);
    await expect(marks).toHaveText(both);
  });
});

test("the manual's experiment loses a write, and the page names the rule", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ colorScheme: "dark" });
  const cluster = await openSwitches(page);
  const bug = cluster.getByRole("switch", { name: "whose log is behind" });
  await bug.click();
  const replica = (await leaderOf(cluster)) === 1 ? 2 : 1;
  await apply(cluster, { crash: { replica } });
  await apply(cluster, { request: { operation: { put: { key: "x", value: "1" } } } });
  await goTo(cluster, 2_000_000);
  await apply(cluster, { crash: { replica: "leader" } });
  await apply(cluster, { restart: { replica } });
  await apply(cluster, { time_out: { replica } });
  await call(cluster, (element) => element.play());
  await expect(cluster.locator(".banner")).toContainText("Planted flaw: a replica votes for");
  await expect(bug).toBeDisabled();
});

test("another seed in the settings gives the same past another future", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=first-election");
  await goTo(cluster, 900_000);
  const { replicas } = await view(cluster);
  await goTo(cluster, 600_000);
  await showTab(cluster, "Settings");
  const seed = cluster.getByRole("spinbutton", { name: "From here on" });
  await seed.fill("4711");
  await seed.press("Enter");
  await goTo(cluster, 900_000);
  expect((await view(cluster)).replicas).not.toEqual(replicas);
  await expect(seed).toHaveValue("4711");
  await goTo(cluster, 500_000);
  await expect(seed).not.toHaveValue("4711");
});
