/** The help: each line does what its name says, and the result is in sight. */

import type { Locator } from "@playwright/test";
import words from "../../../src/text/en/how.json" with { type: "json" };
import { violations } from "../access/axe.js";
import {
  call,
  choose,
  expect,
  goTo,
  leadersIn,
  openAsVisitor,
  openPage,
  runFor,
  speedUp,
  storesOf,
  test,
  view,
} from "../cluster.js";
import { use } from "../menus.mjs";
import { reopen } from "./screen.js";

async function how(cluster: Locator, name: string): Promise<void> {
  await use(cluster, "Help");
  await expect(cluster.getByRole("tab", { name: "Cause faults" })).toBeFocused();
  const line = cluster.locator("raft-help").getByRole("button", { name });
  for (let topic = 0; topic < 2 && !(await line.isVisible()); topic += 1) {
    await cluster.page().keyboard.press("ArrowRight");
  }
  await expect(line).toBeInViewport();
  await line.click();
}

/** Expects that a line of the help has started the run, and seeks forward instead of waiting for it. */
async function playOn(cluster: Locator): Promise<void> {
  expect(await call(cluster, ({ playing }) => playing)).toBe(true);
  await runFor(cluster, 1_000_000);
}

test("on a phone all of it is done by its name, one after the other", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openPage(page);
  const down = async () => (await view(cluster)).replicas.filter((it) => it.status !== "running");
  await goTo(cluster, 0);
  await speedUp(cluster, 1);
  await how(cluster, "Put a value");
  await playOn(cluster);
  await expect.poll(async () => (await storesOf(cluster))[0]?.x).toBe("2");
  await how(cluster, "Crash the leader");
  await playOn(cluster);
  await expect.poll(down).toHaveLength(1);
  await how(cluster, "Partition the network");
  await playOn(cluster);
  await expect.poll(async () => (await view(cluster)).cuts).toHaveLength(12);
  // Too few replicas are left for two leaders, so a new cluster is started.
  await how(cluster, "Get two leaders");
  await expect(cluster.getByText("here is a new one")).toBeInViewport();
  await expect.poll(async () => leadersIn(await view(cluster))).toHaveLength(2);
  await how(cluster, "Repair everything");
  await playOn(cluster);
  await expect.poll(async () => leadersIn(await view(cluster))).toHaveLength(1);
  await how(cluster, "Ask why an entry");
  await expect(cluster.locator("raft-why").getByText(/is not committed/)).toBeInViewport();
  const { now_us } = await view(cluster);
  await how(cluster, "Go back in time Click");
  await expect.poll(async () => (await view(cluster)).now_us).toBeLessThan(now_us);
  await how(cluster, "Make a branch");
  await expect(cluster.getByRole("treeitem").nth(1)).toBeInViewport();
  await how(cluster, "See the space-time diagram");
  await expect(cluster.locator("raft-spacetime")).toBeInViewport();
  await how(cluster, "Drop one message");
  await choose(cluster, "Drop");
  await how(cluster, "Copy a link");
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain("#run.");
  await how(cluster, "Lose a saved value");
  // A seek raises no banner, so this run must play.
  await speedUp(cluster, 10);
  await expect(cluster.locator(".banner")).toContainText("saved");
});

test("the help works by keyboard, and moves the focus", async ({ page }) => {
  const cluster = await openAsVisitor(page);

  await test.step("the keyboard goes through the list, and on to what it leads to", async () => {
    await page.waitForFunction(() => customElements.get("raft-help") !== undefined);
    const open = cluster.getByRole("button", { name: "Help", exact: true });
    await open.press("Enter");
    await expect(cluster.getByRole("dialog").getByRole("tab")).toHaveText([
      "Cause faults",
      "Explore",
      "Analyse",
      "Symbols",
      "Mouse and keys",
    ]);
    expect(await violations(page, { within: ["raft-cluster", "raft-help"] })).toEqual([]);
    await page.keyboard.press("Escape");
    await expect(open).toBeFocused();
    expect(await call(cluster, ({ playing }) => playing)).toBe(true);
    await page.keyboard.press("Enter");
    await expect(cluster.getByRole("tab", { name: "Cause faults" })).toBeFocused();
    await page.keyboard.press("Shift+Tab");
    await page.keyboard.press("Shift+Tab");
    await expect(cluster.locator('raft-help a[href="examples/store/"]')).toBeFocused();
    for (const key of ["Tab", "Tab", "Tab", "ArrowDown", "Tab", "Enter"]) {
      await page.keyboard.press(key);
    }
    await expect(cluster.getByRole("menuitem", { name: "Drop" })).toBeFocused();
  });

  await test.step("a link to the legend opens the help at its symbols", async () => {
    await page.keyboard.press("Escape");
    await call(cluster, ({ controller }) => controller.selection.showPanel("docked"));
    await call(cluster, (it) => it.open(it.simulation?.link({ tab: "legend" }).fragment ?? ""));
    await expect(cluster.getByRole("tab", { selected: true })).toHaveText(["Help", "Symbols"]);
    await expect(cluster.locator("raft-legend")).toContainText("follower");
    const cut = cluster.locator("raft-legend").getByText("nothing arrives, either way");
    await expect(cut).toHaveCount(0);
    await cluster.getByLabel("include symbols that are not shown").check();
    await expect(cut).toHaveCount(1);
    await page.keyboard.press("Escape");
  });

  await test.step("the focus goes to what a line opens", async () => {
    await reopen(cluster);
    await call(cluster, ({ controller }) => controller.selection.selectTab("story"));
    for (const [name, part] of [
      ["comparison", "instrument"],
      ["back", "timeline"],
      ["rules", "side-panel"],
      ["diagram", "spacetime"],
      ["branch", "branches"],
      ["search", "side-panel"],
    ] as const) {
      await how(cluster, `${words.names[name]} ${words.by_hand[name]}`);
      await expect(cluster.locator(`raft-${part}:focus-within`)).toBeVisible();
    }
  });
});

test("the paper's variables open at the leader, and the narrator is back at the next visit", async ({
  page,
}) => {
  const cluster = await openAsVisitor(page);
  const narrator = cluster.getByRole("checkbox", { name: "Narrate" });
  await expect(narrator).toBeChecked();
  await how(cluster, words.names.variables);
  const menu = cluster.locator("raft-action-menu");
  await expect(menu.getByRole("group", { name: "Variables" })).toBeFocused();
  await expect(menu).toContainText("nextIndex");
  await expect(cluster.locator("p.status")).toHaveText(words.variables);
  await expect(narrator).not.toBeChecked();
  await page.reload();
  await expect(narrator).toBeChecked();
});
