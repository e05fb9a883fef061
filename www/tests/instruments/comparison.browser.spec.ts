/** Two settings over the same seeds, and the warning about timeouts. */
import { readFile } from "node:fs/promises";

import type { Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { violations } from "../access/axe.js";
import { call, expect, goTo, openPage, test, type, view } from "../cluster.js";
import { showTab } from "../menus.mjs";

async function openComparison(page: Page) {
  const cluster = await openPage(page);
  await goTo(cluster, 600_000);
  await showTab(cluster, "Settings");
  const show = () =>
    cluster.getByRole("button", { name: "Compare two settings", exact: true }).click();
  await show();
  const part = cluster.locator("raft-comparison");
  const press = (name: string) => part.getByRole("button", { name }).first().press("Enter");
  return { cluster, part, press, show };
}

test("longer timeouts cost time without a leader, and the worst seed can be watched", async ({
  page,
}) => {
  const { cluster, part, press, show } = await openComparison(page);
  const before = await call(cluster, (it) => it.simulation?.digest());
  await part.getByText("Change the settings").press("Enter");
  await type(part, "Pairs of runs", 30);
  await press("Compare A and B");
  await expect(part.locator(".verdict")).toContainText("A has less time without a leader");
  await expect(part.locator(".counter")).toHaveText(/^60 of 60 runs · .* events a second/);
  await expect(part.getByRole("img").first()).toBeInViewport();
  expect(await violations(page, { within: ["raft-cluster", "raft-instrument"] })).toEqual([]);

  const [file] = await Promise.all([page.waitForEvent("download"), press("Save as CSV")]);
  const [head, ...rows] = (await readFile(await file.path(), "utf8"))
    .trim()
    .split("\r\n")
    .map((row) => row.split(","));
  expect(head?.slice(0, 3)).toEqual(["side", "seed", "leaderless_us"]);
  const cells = ["replicas", "network_latency_us_max"].map(
    (it) => rows[0]?.[head?.indexOf(it) ?? 0],
  );
  expect(cells).toEqual(["5", "16000"]);
  expect(rows).toHaveLength(60);
  const [worst] = rows.filter(([side]) => side === "B").sort((a, b) => Number(b[2]) - Number(a[2]));

  await press("Watch the highest of B");
  await expect(cluster.locator("raft-stage")).toBeVisible();
  await expect(cluster).toBeFocused();
  await expect(cluster.getByRole("button", { name: "Put", exact: true })).toBeInViewport();
  expect(await call(cluster, (it) => it.seed)).toBe(Number(worst?.[1]));
  await goTo(cluster, 300_000 + Number(worst?.[2]) - 1);
  expect((await view(cluster)).leader).toBeUndefined();
  await goTo(cluster, 350_000 + Number(worst?.[2]));
  expect((await view(cluster)).leader).toBeGreaterThan(1);

  await show();
  await expect(part.locator(".verdict")).toContainText("A has less time");
  await press("Back to my cluster");
  await expect.poll(() => call(cluster, (it) => it.simulation?.digest())).toBe(before);
});

test("one's own cluster is compared", async ({ page }) => {
  const { cluster, part, press } = await openComparison(page);

  await test.step("equal settings show no difference", async () => {
    await call(cluster, (it) => it.apply({ crash: { replica: "leader" } }));
    await press("Start from my cluster");
    await type(part, "Pairs of runs", 30);
    await type(part, "Length of a run, s", 1);
    await press("Compare A and B");
    await expect(part.locator(".verdict")).toContainText("no clear difference");
    await expect(part.getByRole("region", { name: "Elections" })).toContainText("median 2,");
  });

  await test.step("the comparison says when the cluster has changed", async () => {
    const status = part.getByRole("status");
    await expect(status).toContainText("Done");
    const branch = await call(cluster, (it) => it.simulation?.branches().shown);
    await goTo(cluster, 300_000);
    await call(cluster, (it) => it.apply({ crash: { replica: 1 } }));
    await expect(status).toContainText("from before");
    await cluster.evaluate(
      (it: RaftCluster, branch) => it.controller.time.seek({ branch, to: { end: {} } }),
      branch,
    );
    await expect(status).toContainText("Done");
  });

  await test.step("Stop keeps what there is", async () => {
    await type(part, "Pairs of runs", 2000);
    await type(part, "Length of a run, s", 20);
    await expect(part.getByRole("status")).toContainText("from before");
    await press("Compare A and B");
    await expect(part.locator(".counter")).toContainText("of 4,000 runs");
    await press("Stop");
    await expect(part.getByRole("status")).toHaveText("Stopped.");
    await expect(part.getByRole("region")).toHaveCount(6);
    await expect.poll(() => page.workers().length).toBe(0);
  });

  await test.step("another scenario makes the results old too", async () => {
    await call(cluster, (it) => it.open("stale-lease"));
    await expect(part.getByRole("status")).toContainText("from before");
  });
});

test("the form keeps the settings of both sides consistent", async ({ page }) => {
  const { cluster, part } = await openComparison(page);
  await part.getByText("Change the settings").click();
  const b = part.getByRole("group", { name: "Settings B" });

  await test.step("wherever timeouts are set, a warning says when messages may outlive them", async () => {
    await type(b, "Election timeout from, ms", 70);
    await expect(b.locator(".warning")).toBeEmpty();
    await type(b, "Election timeout from, ms", 60);
    await expect(b.locator(".warning")).toContainText("58 ms apart");
    await type(b, "Election timeout from, ms", 30);
    await expect(b.getByLabel("Heartbeat every")).toHaveValue("20");
    await expect(b.locator(".warning")).toContainText("34 ms");

    const notes = cluster.locator("raft-network-panel, raft-protocol-panel").locator(".warning");
    await type(cluster, "Latency to, ms", 74);
    await expect(notes).toContainText(["may take 150 ms", "may take 150 ms"]);
    await type(cluster, "Election, shortest", 16);
    await expect(notes).toHaveText(["", ""]);
  });

  await test.step("lease reads give way to a side without check quorum", async () => {
    await b.getByLabel("Reads").selectOption("lease");
    await b.getByLabel("Check quorum").uncheck();
    await expect(b.getByLabel("Reads")).toHaveValue("read_index");
  });

  await test.step("Enter compares what was typed, and a heartbeat that gave way is named", async () => {
    await type(part, "Pairs of runs", 30);
    await expect(b).toContainText("every 20 ms instead of 50 ms");
    await expect(part.getByRole("button", { name: "Compare A and B" })).toBeInViewport({
      ratio: 1,
    });
    await b.getByLabel("Election timeout to").fill("60");
    await page.keyboard.press("Enter");
    await expect(part.locator(".verdict")).toContainText("B's heartbeat differs too");
    await expect(part.locator(".subject")).toContainText("30 ms to 60 ms");
    await expect(part.getByRole("img").nth(1)).toBeInViewport();
  });

  await test.step("a reload keeps the settings and the results", async () => {
    const findings = part.locator(".subject, .verdict, .counter, section");
    const before = await findings.allTextContents();
    await page.reload();
    await expect.poll(() => findings.allTextContents()).toEqual(before);
    await expect(part.getByLabel("Pairs of runs")).toHaveValue("30");
    await expect(part.getByRole("status")).toHaveText("");
  });
});
