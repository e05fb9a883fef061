/**
 * Tests the instruments when the run changes: a result of one run is never shown as the result of
 * another.
 */
import type { Locator, Page } from "@playwright/test";
import { call, expect, goTo, openPage, test, view } from "../cluster.js";
import { breakIt, use } from "../menus.mjs";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Workers that start from now on wait for their script until the returned function is called. */
async function holdWorkers(page: Page): Promise<() => void> {
  let release: () => void = () => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/worker-[^/]*\.js$/, (route) => released.then(() => route.continue()));
  return release;
}

/** R1 leads from the start. The scenario crashes it at 0.5 s, so another election needs no step. */
async function askForAnElection(page: Page): Promise<Locator> {
  const cluster = await openPage(page);
  await call(cluster, (it) => {
    const actions = [
      { at_us: 0, do: { time_out: { replica: 1 } } },
      { at_us: 500_000, do: { crash: { replica: 1 } } },
    ];
    it.open({ replicas: 3, actions }, 1);
    it.pause();
    it.controller.showTab("search");
  });
  await goTo(cluster, 400_000);
  await button(page, "Can this happen?").click();
  await page.getByText("Build your own question").click();
  await page.getByRole("combobox", { name: "Condition 1" }).selectOption("event");
  await button(page, "Search from here").click();
  return cluster;
}

test("a find is not laid over what was done during its search", async ({ page }) => {
  const release = await holdWorkers(page);
  const cluster = await askForAnElection(page);
  await call(cluster, (it) => it.apply({ crash: { replica: 2 } }));
  release();
  await button(page, "Show it").click();
  await expect(page.locator("raft-search .verdict")).toContainText("You have changed the run");
  expect((await view(cluster)).now_us).toBe(400_000);
});

test("searching again knows what was done since the find", async ({ sharedPage: page }) => {
  const cluster = await askForAnElection(page);
  await expect(page.getByText("No further step is needed")).toBeVisible();
  await call(cluster, (it) => it.apply({ crash: { replica: 2 } }));
  await button(page, "Search again").click();
  await expect(page.locator("raft-search .verdict")).toContainText(/Found|Yes/);
  await page.getByRole("button", { name: /^(Stop|Show it)$/ }).click();
  // The found path must leave the branch at once, or the crash would interfere.
  await expect(page.locator("raft-search .steps li").first()).toContainText("0.400 s");
});

test("an earlier election does not make the one that was found certain", async ({ page }) => {
  await askForAnElection(page);
  const search = page.locator("raft-search");
  await search.getByTitle("Since when was it certain?").click();
  await expect(search.locator(".verdict")).toContainText("Certain since");
  await expect.soft(search.getByRole("row").nth(1)).toContainText(/\b0 of 100/);
  await expect.poll(() => page.workers()).toHaveLength(0);
});

test("lanes that are opened again do not show the verdict of another branch", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=stale-lease");
  const lanes = page.locator("raft-clients");
  await goTo(cluster, 3_000_000);
  await use(page, "Clients");
  await expect(lanes).toContainText("R1 gave an old answer.");
  await use(page, "Ring");
  await goTo(cluster, 1_200_000);
  await call(cluster, (it) => it.apply({ crash: { replica: 1 } }));
  const release = await holdWorkers(page);
  await use(page, "Clients");
  await expect(lanes).toContainText("Replaying the run");
  release();
  await expect(lanes).toContainText("No answer is wrong.");
});

test("a comparison of one's own cluster says when that has changed", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page);
  await goTo(cluster, 400_000);
  await use(page, "Compare");
  await button(page, "Start from my cluster").click();
  await page.getByLabel("Pairs of runs").fill("30");
  await page.getByLabel("Length of a run, s").fill("1");
  await page.keyboard.press("Enter");
  const status = page.locator("raft-comparison").getByRole("status");
  await expect(status).toContainText("Done");
  await goTo(cluster, 300_000);
  await call(cluster, (it) => it.apply({ crash: { replica: 1 } }));
  await expect(status).toContainText("from before");
  await call(cluster, (it) => it.controller.time.seek({ branch: 0, to: { end: {} } }));
  await expect(status).toContainText("Done");
  await call(cluster, (it) => it.open("stale-lease"));
  await expect(status).toContainText("from before");
});

test("Stop does not wait for the worker to start", async ({ page }) => {
  await holdWorkers(page);
  await openPage(page);
  await breakIt(page);
  await button(page, "Stop").click();
  await expect(page.locator("raft-search .verdict")).toContainText("Stopped before");
});
