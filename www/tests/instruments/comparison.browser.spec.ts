/** Two settings over the same seeds, and the warning about timeouts. */
import { readFile } from "node:fs/promises";

import type { Page } from "@playwright/test";
import type { CompareReport } from "../../pkg/raftarium.js";
import { amount, verdicts } from "../../src/features/lab/compare/wording.js";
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

test("equal settings show no difference in one's own cluster, and Stop keeps what there is", async ({
  page,
}) => {
  const { cluster, part, press } = await openComparison(page);
  await call(cluster, (it) => it.apply({ crash: { replica: "leader" } }));
  await press("Start from my cluster");
  await type(part, "Pairs of runs", 30);
  await type(part, "Length of a run, s", 1);
  await press("Compare A and B");
  await expect(part.locator(".verdict")).toContainText("no clear difference");
  await expect(part.getByRole("region", { name: "Elections" })).toContainText("median 2,");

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

test("wherever timeouts are set, a warning says when messages may outlive them", async ({
  sharedPage: page,
}) => {
  const { cluster, part } = await openComparison(page);
  await part.getByText("Change the settings").click();
  const b = part.getByRole("group", { name: "Settings B" });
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

test("Enter compares what was typed, and a heartbeat that gave way is named", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const { part } = await openComparison(page);
  await part.getByText("Change the settings").click();
  const b = part.getByRole("group", { name: "Settings B" });
  await type(part, "Pairs of runs", 30);
  await type(b, "Election timeout from, ms", 30);
  await expect(b).toContainText("every 20 ms instead of 50 ms");
  await expect(part.getByRole("button", { name: "Compare A and B" })).toBeInViewport({ ratio: 1 });
  await b.getByLabel("Election timeout to").fill("60");
  await page.keyboard.press("Enter");
  await expect(part.locator(".verdict")).toContainText("B's heartbeat differs too");
  await expect(part.locator(".subject")).toContainText("30 ms to 60 ms");
  await expect(part.getByRole("img").nth(1)).toBeInViewport();
});

test("lease reads give way to a side without check quorum, and a reload keeps the settings and the results", async ({
  page,
}) => {
  const { part, press } = await openComparison(page);
  await part.getByText("Change the settings").click();
  const b = part.getByRole("group", { name: "Settings B" });
  await type(part, "Pairs of runs", 30);
  await b.getByLabel("Reads").selectOption("lease");
  await b.getByLabel("Check quorum").uncheck();
  await expect(b.getByLabel("Reads")).toHaveValue("read_index");
  await press("Compare A and B");
  await expect(part.locator(".verdict")).not.toBeEmpty();
  const findings = part.locator(".subject, .verdict, .counter, section");
  const before = await findings.allTextContents();
  await page.reload();
  await expect.poll(() => findings.allTextContents()).toEqual(before);
  await expect(part.getByLabel("Pairs of runs")).toHaveValue("30");
  await expect(part.getByRole("status")).toHaveText("");
});

test("the verdict never sets a number against itself", () => {
  const verdict = (...means: number[]) => {
    const sides = means.map((mean) => ({ mean }));
    const contrasts = [{ measure: "answered", difference: "higher", sides }];
    return verdicts({ contrasts, pairs: [] } as unknown as CompareReport).join();
  };
  expect(verdict(39.6, 40.2)).toContain("(40.2 against 39.6)");
  expect(verdict(40.01, 40.04)).toContain("no clear difference");
});

test("a measured time is rounded, and not cut off", () => {
  const shown = [379_600, 999_600, 1_058_950, 12_346_000, 1_234].map((us) =>
    amount("latency_us", us),
  );
  expect(shown).toEqual(["380 ms", "1.00 s", "1.06 s", "12.35 s", "1.23 ms"]);
});

test("a side gets no credit for work that it did not do, or did unsafely", () => {
  /**
   * Returns the verdict when B is better in `measure`, and A and B have these numbers of answers.
   */
  const verdict = (measure: string, answers: number[], broken = false) => {
    const sides = (means: number[]) => means.map((mean) => ({ mean }));
    const contrasts = [
      { measure, difference: "lower", sides: sides([90_300, 54_700]) },
      { measure: "answered", difference: "unclear", sides: sides(answers) },
    ];
    const pairs = [[{ broken: false }, { broken }]];
    return verdicts({ contrasts, pairs } as CompareReport).join(" ");
  };
  expect(verdict("latency_us", [40, 39])).toContain("On average B has a lower latency");
  for (const answers of [
    [40, 1.8],
    [40, 30],
    [2, 1.9],
  ]) {
    expect(verdict("latency_us", answers)).toBe(
      `B gets no credit for a lower latency, because it answered too few operations (${answers[1]} per run).`,
    );
  }
  for (const measure of ["messages", "elections", "longest_wait_us", "leaderless_us"]) {
    expect(verdict(measure, [40, 30])).toContain("On average B has");
    expect(verdict(measure, [40, 1.8])).toMatch(/^B gets no credit for/);
  }
  expect(verdict("latency_us", [40, 40], true)).toMatch(/^B gets no credit .* a read was stale/);
});
