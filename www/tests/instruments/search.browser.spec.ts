/** The tab “Search” with its worker: results become branches and links, and searches are stopped. */

import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { violations } from "../access/axe.js";
import { call, expect, goTo, leadersIn, openPage, test, view } from "../cluster.js";
import { allowLongSearches, breakIt, opener, openHelp, showTab } from "../menus.mjs";
import { holdWorkers } from "./held-workers.js";

const button = (within: Locator, name: string) => within.getByRole("button", { name, exact: true });
const digest = (cluster: Locator) => call(cluster, (it) => it.simulation?.digest());
const branches = (cluster: Locator) =>
  call(cluster, (it) => it.simulation?.branches().branches.length);

async function openSearch(page: Page): Promise<{ cluster: Locator; search: Locator }> {
  const cluster = await openPage(page);
  await allowLongSearches(cluster);
  return { cluster, search: cluster.locator("raft-search") };
}

test.use({ reducedMotion: "reduce" });
// Each search draws a fresh seed. Fix it, so that the tests are deterministic.
test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    crypto.getRandomValues = (array) => {
      (array as unknown as Uint8Array).fill(1);
      return array;
    };
  }),
);

test("searches find the planted flaws", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { cluster, search } = await openSearch(page);

  await test.step("one click finds a broken rule, as a branch, a link and a curve", async () => {
    await call(cluster, (it) => it.open({ replicas: 3, flaw: "ignores-older-log" }, 1));
    // The run has a later action, which the result's branch must not include, and the original branch
    // must keep.
    await goTo(cluster, 501_000);
    await call(cluster, (it) => it.apply({ crash: { replica: 1 } }));
    const own = await digest(cluster);
    await goTo(cluster, 500_000);
    await opener(cluster, "Tools").press("Enter");
    await button(cluster, "Search").press("Enter");
    await button(search, "Search from here").press("Enter");
    await expect(search.locator(".verdict")).toContainText("This breaks");
    await expect(search.getByRole("region", { name: "Break it" })).toBeFocused();
    await expect(cluster.locator("raft-spacetime")).toBeVisible();
    await expect(search.locator("raft-why .answer")).toBeVisible();
    expect(await branches(cluster)).toBe(2);
    const found = await digest(cluster);
    await button(search, "Copy a link to it").click();
    const link = await page.evaluate(() => navigator.clipboard.readText());

    await call(cluster, (it) => it.controller.time.seek({ branch: 0, to: { end: {} } }));
    await expect.poll(() => digest(cluster)).toBe(own);
    await button(search, "Show it").click();
    await expect.poll(() => digest(cluster)).toBe(found);
    await call(cluster, (it) => it.controller.time.seek({ branch: 0, to: { end: {} } }));
    await expect.poll(() => digest(cluster)).toBe(own);
    await search.getByTitle("Since when was it certain?").click();
    await expect(search.getByRole("row").last()).toContainText("100 of 100");
    await button(cluster, "Certain: 100 of 100").click();
    await expect.poll(async () => (await view(cluster)).violation).toBeUndefined();
    await expect(search.getByRole("row").nth(1)).toContainText(/\b0 of 100/);
    await expect.poll(() => page.workers()).toHaveLength(0);
    const certain = await digest(cluster);
    await goTo(cluster, 100_000);
    await button(search, "Go to that moment").click();
    await expect.poll(() => digest(cluster)).toBe(certain);
    expect(await branches(cluster)).toBe(2);

    await cluster.evaluate((it: RaftCluster, link) => Object.assign(it, { link }).seed, link);
    await expect.poll(() => digest(cluster)).toBe(found);
    await expect(cluster.getByRole("tab", { name: "Why?" })).toHaveAttribute(
      "aria-selected",
      "true",
    );
    await expect(cluster.locator("raft-chance svg")).toHaveCount(0);
  });

  await test.step("a second vote leads on to two leaders, and is not blamed on the disk", async () => {
    await call(cluster, (it) => it.open({ replicas: 3, flaw: "votes-twice" }, 1));
    await breakIt(cluster);
    await expect(search.locator(".verdict")).toContainText("This breaks Election Safety");
    const actions = await call(cluster, (it) => it.simulation?.recording().interventions ?? []);
    const faults = actions.filter(({ action }) => !("set_stopped_by" in action));
    expect(faults.length).toBeLessThan(actions.length);
    expect(await search.locator(".steps li").count()).toBe(faults.length);
    expect(leadersIn(await view(cluster))).toHaveLength(2);
    await showTab(cluster, "Properties");
    const property = (name: string) => cluster.locator(`[data-property="${name}"]`);
    await expect(property("one-vote-a-term")).toContainText("voted twice");
    await expect(property("write-before-send")).not.toHaveClass("broken");
  });

  await test.step("an element without instruments opens a link to them with the ring and the narration", async () => {
    await call(cluster, (it) => it.open({ replicas: 3 }, 1));
    await goTo(cluster, 600_000);
    await goTo(cluster, 500_000);
    await call(cluster, (it) => it.apply({ crash: { replica: 1 } }));
    await showTab(cluster, "Search");
    await call(cluster, (it) => {
      it.controller.showAs("comparison");
      it.replaceWith(Object.assign(document.createElement("raft-cluster"), { link: it.link }));
    });
    await expect(cluster.getByRole("treeitem")).toHaveCount(2);
    await expect(cluster.getByRole("tab", { selected: true })).toHaveText("Narration");
    await expect(opener(cluster, "View:")).toHaveAccessibleName("View: Ring");
    await expect(cluster.getByLabel("Search", { exact: true })).toHaveCount(0);
  });
});

test("on a phone questions are asked, and their searches are stopped", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const release = await holdWorkers(page);
  const { cluster, search } = await openSearch(page);

  await test.step("Stop does not wait for the worker to start", async () => {
    await breakIt(cluster);
    await button(search, "Stop").click();
    await expect(search.locator(".verdict")).toContainText("Stopped before");
    await button(search, "Search again").click();
    await expect(search.locator(".verdict")).toContainText("Searching");
    await button(search, "Stop").click();
    release();
  });

  await test.step("a question is put together, and its search is stopped", async () => {
    await openHelp(cluster, "Analyse");
    await cluster.getByRole("button", { name: "if something can happen" }).click();
    await search.getByText("Build your own question").click();
    await button(search, "Add a condition").click();
    await search.getByRole("combobox", { name: "Condition 1" }).selectOption("acknowledged");
    await search.getByRole("combobox", { name: "Condition 2" }).selectOption("minority");
    expect(await search.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
    await button(search, "Search from here").click();
    await expect(search.locator(".counters")).toContainText(/^[\d,]{2,} runs/);
    await expect(search.locator("[aria-live]")).toHaveText(
      "Can it happen that x = 1 was reported as saved and x = 1 is missing at a majority? Searching …",
    );
    await button(search, "Stop").press("Enter");
    await expect(button(search, "Search again")).toBeFocused();
    await expect(search.getByText(/^x = 1 was reported as saved: in [1-9]/)).toBeVisible();
    await expect.poll(() => page.workers().length).toBe(0);
    expect(await branches(cluster)).toBe(1);
  });

  await test.step("a search in vain lists what was tried, and offers a flaw", async () => {
    await search.getByText("What was tried").click();
    await expect(search.getByRole("row", { name: /^Crashes \d/ })).toBeVisible();
    expect(await violations(page, { within: ["raft-cluster", "raft-side-panel"] })).toEqual([]);
    await button(search, "Plant a flaw").click();
    await expect(button(cluster, "Plant a flaw")).toHaveAttribute("aria-pressed", "true");
    await showTab(cluster, "Search");
  });

  await test.step("the first half alone can happen, and the way there is a client's request", async () => {
    await button(search, "Back").click();
    await search.getByText("Build your own question").click();
    await button(search, "Remove condition 2").click();
    await button(search, "Search from here").click();
    await expect(search.locator(".steps")).toContainText("x = 1");
  });

  await test.step("a ready question is answered", async () => {
    await button(search, "Back").click();
    await button(search, "Can this happen?").click();
    await search.locator(".questions button").last().click();
    await expect(search.locator(".verdict")).toContainText("Yes.");
    expect(await violations(page, { within: ["raft-cluster", "raft-side-panel"] })).toEqual([]);
  });
});
