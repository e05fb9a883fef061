/** Tests opening scenarios from the menu, a file, a drop or an address, including invalid ones. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import labels from "../../../src/text/en/scenario-labels.json" with { type: "json" };
import { BY_HAND, type Chapter, chaptersOf, SUCCESSORS } from "../../src/base/text/scenarios.js";
import { call, expect, openPage, speedUp, view } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { openMenu, pickScenario, showTab, use } from "../menus.mjs";

const OWN = JSON.stringify({
  title: "Three of my own",
  seed: 77,
  replicas: 3,
  actions: [{ at_us: 400_000, do: { put: 1 } }],
});
const GOOD = OWN.replace('{"put":1}', '{"crash":{"replica":"any"}}');

function pick(cluster: Locator, text: string): Promise<void> {
  const file = { name: "own.json", mimeType: "application/json", buffer: Buffer.from(text) };
  return cluster.locator("input[type=file]").setInputFiles(file);
}

/** Simulates dropping a file on the stage. */
async function drop(page: Page, cluster: Locator, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "own.json", { type: "application/json" }));
    return transfer;
  }, text);
  const stage = cluster.locator("canvas.front");
  await stage.dispatchEvent("dragover", { dataTransfer });
  await expect(cluster.locator(".cluster")).toHaveClass(/dropping/);
  await stage.dispatchEvent("drop", { dataTransfer });
}

test("every scenario that ships runs", ({ lab }) => {
  // The run by hand waits for its reader, and has tests of its own.
  const correct = lab.controller.state.shipped.filter(
    ({ name, flaw }) => !flaw && name !== BY_HAND,
  );
  expect(correct.length).toBeGreaterThanOrEqual(8);
  for (const { name } of correct) {
    lab.open(name);
    lab.controller.speed = 20;
    lab.playUntil(() => lab.view.events > 100);
    expect(lab.controller.state.failure, name).toBeUndefined();
    expect(lab.view.violation, name).toBeUndefined();
  }
});

test("the menu leads with the gallery's figures, and has every successor", ({ lab }) => {
  const { shipped } = lab.controller.state;
  const gallery = readFileSync(new URL("../../../docs/src/gallery.md", import.meta.url), "utf8");
  const tags = [...gallery.matchAll(/<raft-cluster scenario="([^"]+)" level="steps"/g)];
  const chapters = chaptersOf(shipped);
  const namesIn = ({ scenarios }: Chapter) => scenarios.map(({ name }) => name);
  const figures = chapters.filter(({ section }) => section === "main").flatMap(namesIn);
  const offered = chapters.flatMap(namesIn);
  // Each figure is followed by its tag to copy.
  expect(tags.map(([, name]) => name)).toEqual(figures.flatMap((name) => [name, name]));
  expect(offered.slice(0, figures.length)).toEqual(figures);
  // “Next scenario” would circle at a name that is offered twice.
  expect(new Set(offered).size).toBe(offered.length);
  expect(offered).toEqual(expect.arrayContaining([...SUCCESSORS.values()]));
  expect(shipped.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(labels)));
});

test("the menu runs the chosen scenario", async ({ page }) => {
  const cluster = await openPage(page);
  await speedUp(cluster, 20);
  await pickScenario(cluster, "bridge");
  await expect.poll(() => call(cluster, (element) => element.scenario)).toBe("bridge");
  await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(100);
  await expect(cluster.getByRole("alert")).toHaveCount(0);
});

test("a dropped scenario file runs", async ({ page }) => {
  const cluster = await openPage(page);
  await drop(page, cluster, GOOD);
  await expect(cluster.getByRole("heading", { name: "Three of my own" })).toBeVisible();
  await expect(cluster.getByLabel("Seed", { exact: true })).toHaveValue("77");
  await expect.poll(async () => (await view(cluster)).replicas.length).toBe(3);
  await speedUp(cluster);
  await showTab(cluster, "Events");
  await expect(cluster.locator("raft-event-list").getByText(/^R\d crashes\.$/)).toBeVisible();
});

test("a picked file that is no scenario says what is wrong and where", async ({ page }) => {
  const cluster = await openPage(page);
  await call(cluster, (element) => {
    Object.assign(window, { errors_: [] });
    element.addEventListener("raft-error", ({ detail }) => {
      (window as unknown as { errors_: unknown[] }).errors_.push(detail);
    });
  });
  const before = await view(cluster);
  await pick(cluster, OWN);
  await expect(cluster.getByRole("alert")).toContainText("actions[0].do");
  // The running cluster goes on, and is the same.
  await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(before.events);
  expect((await view(cluster)).replicas).toHaveLength(5);
  expect(await call(cluster, (element) => element.scenario)).toBe("first-election");

  await pick(cluster, '{ "replicas": 5, ');
  await expect(cluster.getByRole("alert")).toContainText(/“\w+\.json”.*line 1/);
  await pick(cluster, '{ "replicas": 52 }');
  await expect(cluster.getByRole("alert")).toContainText("replicas");
  const errors = await page.evaluate(
    () => (window as unknown as { errors_: { code: string; path: string }[] }).errors_,
  );
  expect(errors.map(({ code }) => code)).toEqual(["scenario", "scenario", "scenario"]);
  expect(errors[0]?.path).toContain("actions[0].do");

  // Every kind of bad file gets a plain message.
  for (const [text, said] of [
    ["", "this is empty"],
    ["null", "must be an object, not null"],
    ["\u007fELF", "this is not JSON"],
  ] as const) {
    await pick(cluster, text);
    await expect(cluster.getByRole("alert")).toContainText(said);
    await expect(cluster.getByRole("alert")).not.toContainText(/struct|invalid type|, expected|“”/);
  }

  // A valid file clears the message.
  await pick(cluster, GOOD);
  await expect(cluster.getByRole("alert")).toHaveCount(0);
  await expect.poll(async () => (await view(cluster)).replicas.length).toBe(3);
});

test("the seed box and the dice begin the same scenario anew", async ({ page }) => {
  const cluster = await openPage(page);
  await openMenu(cluster, "Scenario:");
  const seed = cluster.getByLabel("Seed", { exact: true });
  await expect(seed).toHaveValue("1");
  await seed.fill("4242");
  await seed.press("Enter");
  await expect.poll(() => call(cluster, (element) => element.simulation?.seed)).toBe(4242);
  await expect(seed).toBeHidden();
  await openMenu(cluster, "Scenario:");
  await seed.fill("nonsense");
  await seed.press("Enter");
  await expect(cluster.getByText("A seed is a whole number")).toBeVisible();
  await expect(seed).toHaveValue("4242");
  await use(cluster, "New seed");
  await expect.poll(() => call(cluster, (element) => element.simulation?.seed)).not.toBe(4242);
  const drawn = await call(cluster, (element) => element.seed);
  await expect(seed).toHaveValue(String(drawn));
});

test("the page's address chooses scenario and seed", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash&seed=99");
  expect(await call(cluster, (element) => element.seed)).toBe(99);
  const title = await call(cluster, (element) => element.simulation?.scenario().title);
  await expect(cluster.getByRole("heading", { name: title ?? "?" })).toBeVisible();
});

test("a seed that is none is told, and does not take the scenario away", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=bridge&seed=-5");
  await expect(cluster.getByRole("alert")).toContainText("-5 is not a whole number");
  expect(await call(cluster, (element) => element.scenario)).toBe("bridge");
  await expect(cluster.getByRole("heading", { name: "The bridge" })).toBeVisible();
});

test("an address that names no scenario says so, and the first one runs", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=nowhere");
  await expect(cluster.getByRole("alert")).toContainText("nowhere");
  await expect.poll(async () => (await view(cluster)).events).toBeGreaterThan(10);
});
