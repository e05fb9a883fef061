/** A teacher's solution and input stay with their own exercise. */
import type { Locator, Page } from "@playwright/test";
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { call, expect, goTo, openPage, test } from "../cluster.js";
import { use } from "../menus.mjs";

const dialogOf = (page: Page) => page.getByRole("dialog", { name: words.make });
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const crashLeader = (cluster: Locator) =>
  call(cluster, ({ controller }) => controller.attempt({ crash: { replica: "leader" } }));
const runOf = (cluster: Locator) =>
  call(cluster, ({ simulation, controller }) => ({
    source: controller.source,
    digest: simulation?.digest(),
    nowUs: simulation?.nowUs,
  }));

/** Crashes the leader, and opens the dialog with a title of the teacher's. */
async function make(page: Page): Promise<Locator> {
  const cluster = await openPage(page, "?scenario=first-election&seed=1");
  await goTo(cluster, 600_000);
  await crashLeader(cluster);
  await goTo(cluster, 1_000_000);
  await use(page, "Make an exercise");
  await dialogOf(page).getByLabel(words.title).fill("Week 3");
  await dialogOf(page).getByLabel(words.seconds).fill("1");
  return cluster;
}

for (const width of [1280, 360]) {
  test(`a button leads from “Try it” back to the dialog and the run, at ${width} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 740 });
    const cluster = await make(page);
    const before = await runOf(cluster);
    await press(page, words.try);
    await page.getByLabel(words.your_number, { exact: true }).fill("4711");
    await press(page, words.start);
    await press(page, words.back_to_editing);
    const dialog = dialogOf(page);
    await expect(dialog.getByRole("status")).toContainText(words.solvable);
    await expect(dialog.getByLabel(words.title)).toHaveValue("Week 3");
    await expect(dialog.getByLabel(words.own_seed)).toBeChecked();
    await expect(dialog.getByRole("button", { name: words.clear })).toHaveCount(0);
    expect(await runOf(cluster)).toEqual(before);
  });
}

test("the laboratory has the solution after “Try it”, and a student has no way to edit", async ({
  page,
}) => {
  await make(page);
  await press(page, words.try);
  await page.getByLabel(words.your_number, { exact: true }).fill("4711");
  await press(page, words.start);
  await expect(page).toHaveURL(/#exercise\./);
  const link = page.url();
  await page.getByRole("link", { name: "Laboratory" }).click();
  await use(page, "Make an exercise");
  await expect(dialogOf(page).getByRole("status")).toContainText(words.solvable);

  await page.goto("about:blank");
  await page.goto(link);
  await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
  await expect(page.getByRole("button", { name: words.back_to_editing })).toHaveCount(0);
});

test("each “Try it” begins afresh", async ({ page }) => {
  const cluster = await make(page);
  const number = page.getByLabel(words.your_number, { exact: true });
  const hint = page.getByText("Crash it.");
  await dialogOf(page).getByLabel(words.hints).fill("Crash it.");
  for (const _ of ["first", "second"]) {
    await press(page, words.try);
    await expect(number).toHaveValue("");
    await number.fill("4711");
    await press(page, words.start);
    await expect(page.getByRole("button", { name: words.let_time_run })).toBeVisible();
    expect(await call(cluster, ({ controller }) => controller.state.guide?.hints)).toBe(0);
    await press(page, "Hint");
    await expect(hint).toBeVisible();
    await press(page, words.back_to_editing);
  }
});

test("the link to another run opens that run during “Try it”", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=first-election&seed=7");
  await expect(page).toHaveURL(/#run\./);
  const { hash } = new URL(page.url());
  await make(page);
  await press(page, words.try);
  await expect(page).toHaveURL(/#exercise\./);
  await page.evaluate((hash) => location.assign(hash), hash);
  await expect(cluster.locator("raft-guide")).toHaveCount(0);
  expect(await call(cluster, ({ simulation }) => simulation?.recording().seed)).toBe(7);
});

test("a solution that is found in “Try it” counts, and outlasts the next try", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=first-election&seed=1");
  await goTo(cluster, 600_000);
  await use(page, "Make an exercise");
  const dialog = dialogOf(page);
  await dialog.getByLabel(words.goal).selectOption("new_leader");
  await dialog.getByLabel(words.own_seed).check();
  await press(page, words.skip_trial);
  await expect(dialog.getByRole("status")).toContainText(words.not_shown);
  await press(page, words.try);
  await expect(page.getByRole("button", { name: words.let_time_run })).toBeVisible();
  await call(cluster, ({ controller }) => {
    controller.guide.haste = "faster";
  });
  await crashLeader(cluster);
  await expect(page.getByLabel(words.code)).toBeVisible();
  await press(page, words.back_to_editing);
  await expect(dialog.getByRole("status")).toContainText(words.solvable);

  await dialog.getByLabel(words.hints).fill("Crash it.");
  await press(page, words.try);
  await press(page, words.back_to_editing);
  await expect(dialog.getByRole("status")).toContainText(words.solvable);
  await expect(dialog.getByLabel(words.hints)).toHaveValue("Crash it.");
});

test("one press clears the input from an earlier run", async ({ page }) => {
  const cluster = await make(page);
  const dialog = dialogOf(page);
  await dialog.getByLabel(words.say).fill("Replace the leader.");
  await dialog.getByLabel(words.hints).fill("Crash it.");
  await dialog.getByLabel(words.own_seed).uncheck();
  await press(page, words.close);
  await page.keyboard.press("Escape");
  await use(page, "Start again");
  await goTo(cluster, 1_000_000);
  await call(cluster, ({ controller }) => {
    controller.requests.submit({ put: { key: "y", value: "7" } }, {}).catch(() => undefined);
  });
  await use(page, "Make an exercise");
  await expect(dialog.getByLabel(words.title)).toHaveValue("Week 3");
  await press(page, words.clear);
  await expect(dialog.getByLabel(words.title)).toHaveValue("The first election");
  await expect(dialog.getByLabel(words.say)).toHaveValue(/^Get y = 7 saved/);
  await expect(dialog.getByLabel(words.hints)).toHaveValue("");
  await expect(dialog.getByLabel(words.own_seed)).toBeChecked();
  await expect(dialog.getByRole("status")).toContainText(words.solvable);
});
