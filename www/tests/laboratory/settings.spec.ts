/** Everything that can be set in the page. */
import { readFile } from "node:fs/promises";
import {
  afterTimers,
  call,
  expect,
  goTo,
  leaderOf,
  nextFrames,
  openPage,
  speedUp,
  test,
  view,
} from "../cluster.js";
import { exportAs, showTab } from "../menus.mjs";

test("size, timing and a broken rule are set in the page, for the next start", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await showTab(cluster, "Settings");
  const start = cluster.locator("raft-start-panel");
  await start.getByLabel("Replicas", { exact: true }).fill("7");
  await start.getByLabel("Replicas", { exact: true }).press("Tab");
  await start.getByText("Timers, spare replicas and flaws").click();
  await start.getByLabel("Election timeout to, ticks").fill("60");
  await start.getByLabel("Election timeout to, ticks").press("Tab");
  await start.getByLabel("Planted flaw").selectOption({ index: 1 });
  await start.getByRole("button", { name: "Start with these settings", exact: true }).click();
  await expect.poll(async () => (await view(cluster)).replicas.length).toBe(7);
  expect((await view(cluster)).timing.election_timeout_ticks_max).toBe(60);
  expect(await call(cluster, (element) => element.run?.scenario.flaw)).toBeTruthy();
  expect(await call(cluster, (element) => element.seed)).toBe(1);
});

test("each change of a setting can be undone", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 500_000);
  await showTab(cluster, "Settings");
  const undo = cluster.getByRole("button", { name: "Undo the last setting" });
  await expect(undo).toBeDisabled();
  const before = await view(cluster);
  const latency = cluster.getByLabel("Latency to, ms");
  await expect(latency).toHaveValue("16");
  await latency.fill("40");
  await latency.press("Tab");
  await cluster.getByLabel("Operations a second").fill("90");
  await cluster.getByLabel("Operations a second").press("Tab");
  await cluster.getByRole("checkbox", { name: "Pre-vote" }).check();
  await expect.poll(async () => (await view(cluster)).protocol.pre_vote).toBe(true);
  await undo.click();
  await expect.poll(async () => (await view(cluster)).protocol.pre_vote).toBe(false);
  await undo.click();
  await expect.poll(async () => (await view(cluster)).workload).toEqual(before.workload);
  await undo.click();
  await expect(latency).toHaveValue("16");
  await expect(undo).toBeDisabled();
});

test("a scenario that was saved comes to the same digest", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await speedUp(cluster, 1);
  const leader = await leaderOf(cluster);
  await cluster.evaluate((element, leader) => {
    const cluster = element as import("../../src/app/element/raft-cluster.js").RaftCluster;
    cluster.attempt({ pause: { replica: (leader % 5) + 1 } });
    cluster.attempt({ set_workload: { workload: { clients: 4, operations_per_second: 60 } } });
  }, leader);
  await expect.poll(async () => (await view(cluster)).now_us).toBeGreaterThan(1_500_000);
  await call(cluster, (element) => element.pause());
  const now = await call(cluster, (element) => ({
    events: element.simulation?.events ?? 0,
    digest: element.simulation?.digest(),
  }));
  await showTab(cluster, "Settings");
  const [saved] = await Promise.all([page.waitForEvent("download"), exportAs(cluster, "scenario")]);
  const text = await readFile(await saved.path(), "utf8");
  expect(JSON.parse(text).actions.length).toBe(4);
  const digest = await cluster.evaluate(
    async (element, { text, events }) => {
      const cluster = element as import("../../src/app/element/raft-cluster.js").RaftCluster;
      cluster.open(text);
      cluster.goTo(events);
      do {
        await new Promise(requestAnimationFrame);
      } while (cluster.controller.state.seeking);
      return cluster.simulation?.digest();
    },
    { text, events: now.events },
  );
  expect(digest).toBe(now.digest);
});

test("what is typed into a setting stays there while the world plays", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await showTab(cluster, "Settings");
  const operations = cluster.getByLabel("Operations a second");
  const before = await operations.inputValue();
  await operations.focus();
  await page.keyboard.press("ControlOrMeta+a");
  for (const digit of "125") {
    await page.keyboard.press(digit);
    // The panels are updated at most every 125 ms.
    await afterTimers(page, 130);
    await nextFrames(page, 1);
  }
  await expect(operations).toHaveValue("125");
  await page.keyboard.press("Enter");
  await expect.poll(async () => (await view(cluster)).workload.operations_per_second).toBe(125);
  // An out-of-range value is clamped while the field still has the focus.
  await page.keyboard.press("ControlOrMeta+a");
  await operations.pressSequentially("999999");
  await page.keyboard.press("Enter");
  await expect(operations).toHaveValue("100000");
  expect(before).not.toBe("125");
});
