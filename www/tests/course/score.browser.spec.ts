/** A test's graded run, in a tag and on the site: its score, its end, its messages and its link. */
import { readFileSync } from "node:fs";
import type { Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { violations } from "../access/axe.js";
import { call, expect, goTo, openAsVisitor, test, view } from "../cluster.js";
import { host } from "../element/host-page.js";
import { use } from "../menus.mjs";

/** Reads a pinned file: the command line's output, or one of its inputs. */
const pinned = (name: string) =>
  readFileSync(
    new URL(`../../../tests/commands_and_files/course/${name}`, import.meta.url),
    "utf8",
  );

/** The rows that `raftarium course --shipped --csv` prints, each with its four figures and their tiers. */
const ROWS = pinned("shipped.csv")
  .trim()
  .split("\n")
  .slice(1)
  .map((line) => {
    const cells = line.split(",");
    const every = (first: number) => [0, 3, 6, 9].map((offset) => cells[first + offset] ?? "");
    return { name: cells[0] ?? "", figures: every(3), tiers: every(4) };
  });

const SHORT = { lifetime: 5, replicas: 3, requests: 20, start_wait: 3, end_wait: 1 };

const tag = (attributes: string) =>
  `<raft-cluster parts="ring logs score narration" ${attributes}></raft-cluster>`;
const strip = (cluster: Locator) => cluster.locator("raft-score");
const press = (cluster: Locator, name: string) =>
  strip(cluster).getByRole("button", { name }).click();

/** Returns the strip's messages, failures, duplicates, median latency and redirects. */
async function totals(cluster: Locator): Promise<string[]> {
  const texts = await strip(cluster).locator(".value").allTextContents();
  return texts.map((text) => text.replace(/[^\d.]/g, ""));
}

function expectFigures(cluster: Locator, figures: unknown) {
  return expect.poll(async () => (await totals(cluster)).slice(0, 4)).toEqual(figures);
}

test("each built-in test ends with the command line's numbers, also after seeking back and forth", async ({
  sharedPage: page,
}) => {
  test.slow();
  expect(ROWS).toHaveLength(16);
  const cluster = await host(
    page,
    '<raft-cluster parts="logs score" level="none" paused></raft-cluster>',
  );
  for (const { name, figures, tiers } of ROWS) {
    await cluster.evaluate((element, name) => element.setAttribute("scenario", name), name);
    await expect(strip(cluster).getByRole("status")).toContainText(`${name}, seed 1`);
    await press(cluster, "Go to the end");
    await expectFigures(cluster, figures);

    await goTo(cluster, 15_200_000);
    const { counters } = await view(cluster);
    const sofar = [counters.replica_messages, 0, 0, counters.redirected_operations].map(String);
    await expect.poll(async () => (await totals(cluster)).toSpliced(3, 1)).toEqual(sofar);
    await expect(strip(cluster).locator(".tier")).toHaveCount(0);

    await press(cluster, "Go to the end");
    await expectFigures(cluster, figures);
    await expect(strip(cluster).locator(".tier")).toHaveText(tiers);
    await expect(strip(cluster).getByRole("status")).toContainText("passes");
  }
});

test("a test file pauses at its end, also after a seek, and follows the tag's seed", async ({
  sharedPage: page,
}) => {
  const cluster = await host(page, tag(`scenario='${JSON.stringify(SHORT)}' speed="20"`));
  const expectEnd = async () => {
    await expect.poll(() => call(cluster, (element) => element.playing)).toBe(false);
    expect((await view(cluster)).now_us).toBe(9_000_000);
  };
  await expectEnd();
  await expect(strip(cluster).getByRole("status")).toContainText("seed 1: the run passes");
  await goTo(cluster, 8_000_000);
  await call(cluster, (element) => element.play());
  await expectEnd();

  await call(cluster, (element) => element.setAttribute("seed", "4"));
  await expect(strip(cluster).getByRole("status")).toContainText("seed 4: the run passes");
  await expectEnd();

  // The part is read when a run starts.
  await call(cluster, (element) => element.setAttribute("parts", "ring"));
  await expect(strip(cluster)).toBeVisible();
  await use(cluster, "Start again");
  await expect(strip(cluster)).toHaveCount(0);
  expect(await call(cluster, ({ run }) => run?.scenario.actions.length)).toBe(SHORT.requests);
});

test("a failing file in `src` gets its verdict, and its waiting requests fail only at the end", async ({
  sharedPage: page,
}) => {
  const kill = { type: "kill_non_leader", time: 1 };
  const file = JSON.stringify({ ...SHORT, events: [kill, kill] });
  const cluster = await host(
    page,
    tag(`src="data:application/json,${encodeURIComponent(file)}" paused`),
  );
  expect(await call(cluster, (element) => element.speed)).toBe(1);
  await goTo(cluster, 8_900_000);
  expect((await totals(cluster))[1]).toBe("0");
  await press(cluster, "Go to the end");
  await expect(strip(cluster).getByRole("status")).toContainText("fails");
  await expect(strip(cluster)).toContainText("were not answered");
  expect(Number((await totals(cluster))[1])).toBeGreaterThan(5);
});

test("an action leaves the graded run, before its end and after it, and a button leads back", async ({
  sharedPage: page,
}) => {
  const cluster = await host(page, tag('scenario="simple-reads" paused'));
  for (const us of [8_000_000, 37_000_000]) {
    await goTo(cluster, us);
    await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
    await expect(strip(cluster).getByRole("status")).toContainText("no longer the graded run");
    await expect(strip(cluster).locator(".value").first()).toBeHidden();
    await expect(cluster.locator("details.json")).toHaveCount(0);
    await press(cluster, "Back to the graded run");
    await expect(strip(cluster).getByRole("status")).toContainText("simple-reads, seed 1");
    const { now_us, replicas } = await view(cluster);
    expect([now_us, replicas[1]?.status]).toEqual([us, "running"]);
  }
  await expectFigures(cluster, ROWS[0]?.figures);
});

test("a redirect is listed as one, with the course's JSON of the whole exchange", async ({
  sharedPage: page,
}) => {
  const cluster = await host(page, tag('scenario="crash-leader" paused'));
  const list = cluster.locator("raft-event-list");
  await press(cluster, "Next redirect");
  await expect(list.locator("li").last()).toContainText(/R\d redirects C\d's “put .*” to R\d\./);
  await list.getByText("JSON: redirect").click();
  await expect(list.locator("details[open] code")).toBeVisible();
  expect(await violations(page, { within: ["raft-cluster"] })).toEqual([]);

  await goTo(cluster, 5_050_000);
  await expect(list.locator("code")).toHaveCount(4);
  const texts = await list.locator("code").allTextContents();
  const [put, redirect, again, ok] = texts.map((text) => JSON.parse(text));
  const { leader } = redirect;
  expect(Number.parseInt(leader, 16) + 1).toBe((await view(cluster)).leader);
  expect(put).toMatchObject({ type: "put", leader: "FFFF", key: "k1", value: "v1" });
  expect(redirect).toEqual({ type: "redirect", src: put.dst, dst: put.src, leader, MID: put.MID });
  expect(again).toEqual({ ...put, dst: leader, leader, MID: ok.MID });
  expect(ok).toEqual({ type: "ok", src: leader, dst: put.src, leader, MID: again.MID });
  expect(again.MID).not.toBe(put.MID);

  await list.getByLabel("Everything").check();
  await expect(list.locator("code")).toHaveText(texts);
  await expect(list).not.toContainText("gives up");
});

test("a built-in test without the part, and a malformed file, each get their own error", async ({
  sharedPage: page,
}) => {
  const cluster = await host(page, '<raft-cluster parts="ring" paused></raft-cluster>');
  const errorAt = (parts: string, scenario: string) =>
    cluster.evaluate(
      (element: RaftCluster, given) =>
        new Promise((resolve) => {
          element.addEventListener("raft-error", ({ detail }) => resolve(detail.message));
          Object.assign(element, given);
        }),
      { parts, scenario },
    );
  expect(await errorAt("ring", "crash-leader")).toContain("“score”");
  expect(await errorAt("ring score", pinned("malformed.json"))).toContain("lifetime: must be");
  await expect(strip(cluster)).toHaveCount(0);
});

test("a test ignores a bad seed", async ({ sharedPage: page }) => {
  for (const seed of ["-1", "one"]) {
    const cluster = await host(page, tag(`scenario="simple-reads" seed="${seed}" paused`));
    await expect(strip(cluster).getByRole("status")).toContainText("simple-reads, seed 1");
    await expect(cluster.getByRole("alert")).toContainText("seed");
  }
});

test("`open` reports a test once, after its grading", async ({ sharedPage: page }) => {
  const cluster = await host(page, tag('scenario="failover" paused'));
  const activities = await cluster.evaluateHandle((element: RaftCluster) => {
    const activities: unknown[] = [];
    element.addEventListener("raft-activity", ({ detail }) => activities.push(detail));
    element.open("simple-reads");
    return activities;
  });
  await expect(strip(cluster).getByRole("status")).toContainText("simple-reads");
  expect(await activities.jsonValue()).toHaveLength(1);
});

test("the site opens a built-in test by its link, and keeps that link until the reader acts", async ({
  page,
}) => {
  const cluster = await openAsVisitor(page, "#course.crash-leaders");
  await press(cluster, "Go to the end");
  await expectFigures(cluster, ROWS.find(({ name }) => name === "crash-leaders")?.figures);
  await expect(page).toHaveURL(/#course\.crash-leaders$/);

  await page.evaluate(() => location.assign("#course.simple-reads"));
  await expect(strip(cluster).getByRole("status")).toContainText("simple-reads");
  await page.goBack();
  await expect(strip(cluster).getByRole("status")).toContainText("crash-leaders");
  await page.goForward();
  await expect(strip(cluster).getByRole("status")).toContainText("simple-reads");
  await page.getByRole("link", { name: "Learn" }).click();
  await expect(strip(cluster)).toHaveCount(0);
  await page.getByRole("link", { name: "Laboratory" }).first().click();
  await expect(strip(cluster).getByRole("status")).toContainText("simple-reads");
  await goTo(cluster, 6_000_000);
  await call(cluster, (element) => element.apply({ crash: { replica: 2 } }));
  await expect(page).not.toHaveURL(/#course/);

  await page.evaluate(() => location.assign("#course.crash-ledaer"));
  await expect(cluster.getByRole("alert")).toContainText("no built-in test");
});

test("a row of the table opens with the score of its own settings", async ({ page }) => {
  await page.goto("./index.html#course");
  const course = page.locator("raft-course");
  await course.getByRole("combobox", { name: "Reads" }).selectOption("log");
  await course.getByRole("button", { name: "Run the built-in files" }).click();
  await expect(course.getByRole("status")).toHaveText(/^Done: /);
  const watch = page.getByRole("button", { name: "Watch simple-reads, reads log" });
  const cells = await course.locator("tr", { has: watch }).locator(".value").allTextContents();
  await watch.click();
  const cluster = page.locator("raft-cluster");
  await press(cluster, "Go to the end");
  await expectFigures(
    cluster,
    cells.map((text) => text.replace(" ms", "")),
  );
  await expect(page).toHaveURL(/#run\./);
});
