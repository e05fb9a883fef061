/** A teacher's solution and input stay with their own exercise during “Try it”. */
import type { Locator, Page } from "@playwright/test";
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { call, expect, goTo, test } from "../cluster.js";
import { Driver } from "../driver.js";
import { crashLeader, dialogOf, openDialog, openElection, ownClusters } from "./dialog.js";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const runOf = (cluster: Locator) =>
  call(cluster, ({ simulation, controller }) => ({
    source: controller.source,
    digest: simulation?.digest(),
    nowUs: simulation?.nowUs,
  }));

/** Returns the fragment of a link to the first election with another seed. */
function linkWithSeed(seed: number): string {
  const { controller } = new Driver();
  controller.wanted.open({ source: "first-election" }, seed);
  const { fragment } = controller.session.world().simulation.link({ paused: true });
  controller.session.detach();
  return `#${fragment}`;
}

/** Presses “Try it”, and starts with a student number. The field for it must be empty. */
async function tryAs(page: Page, number: string): Promise<void> {
  const field = page.getByLabel(words.your_number, { exact: true });
  await press(page, words.try);
  await expect(field).toHaveValue("");
  await field.fill(number);
  await press(page, words.start);
  await expect(page.getByRole("button", { name: words.let_time_run })).toBeVisible();
  await expect(field).toHaveCount(0);
}

async function takeFirstHint(page: Page, cluster: Locator): Promise<void> {
  expect(await call(cluster, ({ controller }) => controller.state.guide?.hints)).toBe(0);
  await press(page, "Hint");
  await expect(page.getByText("Crash it.")).toBeVisible();
}

async function expectOwnInput(page: Page): Promise<void> {
  const dialog = dialogOf(page);
  await expect(dialog.getByRole("status")).toContainText(words.solvable);
  await expect(dialog.getByLabel(words.title)).toHaveValue("Week 3");
  await expect(ownClusters(dialog)).toBeChecked();
  await expect(dialog.getByRole("button", { name: words.clear })).toHaveCount(0);
}

test("a teacher tries an exercise, and comes back to it", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openElection(page, 600_000);
  await crashLeader(cluster);
  await goTo(cluster, 1_000_000);
  const dialog = await openDialog(page);
  await dialog.getByLabel(words.seconds).fill("1");
  await dialog.getByLabel(words.title).fill("Week 3");
  await dialog.getByLabel(words.hints).fill("Crash it.");
  const before = await runOf(cluster);
  let link = "";

  await test.step("each student has a cluster of their own, by their number", async () => {
    await tryAs(page, "s-12 34");
    await expect.poll(() => call(cluster, ({ seed }) => seed)).toBe(1234);
    await expect(page).toHaveURL(/#exercise\.1\./);
    link = page.url();
    await takeFirstHint(page, cluster);
  });

  await test.step("a button leads from “Try it” back to the dialog and the run, at 360 px", async () => {
    await press(page, words.back_to_editing);
    await expectOwnInput(page);
    expect(await runOf(cluster)).toEqual(before);
  });

  await test.step("each “Try it” begins afresh", async () => {
    await tryAs(page, "s-12 34");
    await takeFirstHint(page, cluster);
  });

  await test.step("a button leads from “Try it” back to the dialog and the run, at 1280 px", async () => {
    await page.setViewportSize({ width: 1280, height: 740 });
    await press(page, words.back_to_editing);
    await expectOwnInput(page);
    expect(await runOf(cluster)).toEqual(before);
  });

  await test.step("a reload during “Try it” keeps the way back, the form and the run", async () => {
    await tryAs(page, "4711");
    await page.reload();
    await page.reload();
    await press(page, words.back_to_editing);
    await expectOwnInput(page);
    await expect(dialog.getByLabel(words.hints)).toHaveValue("Crash it.");
    expect(await runOf(cluster)).toEqual(before);
  });

  await test.step("the browser's Back finds the same run and form, also after a reload", async () => {
    for (const reloads of [false, true]) {
      await expect(page).toHaveURL(/#run\./);
      await press(page, words.try);
      await expect(page).toHaveURL(/#exercise\./);
      if (reloads) {
        await page.reload();
      }
      await expect(page.getByRole("button", { name: words.back_to_editing })).toBeVisible();
      await page.goBack();
      await expect(cluster.locator("raft-guide")).toHaveCount(0);
      await openDialog(page);
      await expectOwnInput(page);
    }
  });

  await test.step("the laboratory has the solution after “Try it”", async () => {
    await tryAs(page, "4711");
    await page.getByRole("link", { name: "Laboratory" }).click();
    await openDialog(page);
    await expect(dialog.getByRole("status")).toContainText(words.solvable);
  });

  await test.step("the link to another run opens that run during “Try it”", async () => {
    await ownClusters(dialog).uncheck();
    await press(page, words.try);
    await expect(page).toHaveURL(/#exercise\./);
    await page.evaluate((hash) => location.assign(hash), linkWithSeed(7));
    await expect(cluster.locator("raft-guide")).toHaveCount(0);
    expect(await call(cluster, ({ simulation }) => simulation?.recording().seed)).toBe(7);
  });

  await test.step("a solution that is found in “Try it” counts, and outlasts the next try", async () => {
    await goTo(cluster, 600_000);
    await openDialog(page);
    await press(page, words.clear);
    await dialog.getByLabel(words.goal).selectOption("new_leader");
    await ownClusters(dialog).check();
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

    await press(page, words.try);
    await expect(page.getByRole("button", { name: words.let_time_run })).toBeVisible();
    await expect(page.getByLabel(words.code)).toHaveCount(0);
    await press(page, words.back_to_editing);

    await dialog.getByLabel(words.hints).fill("Stop it.");
    await press(page, words.try);
    await press(page, words.back_to_editing);
    await expect(dialog.getByRole("status")).toContainText(words.solvable);
    await expect(dialog.getByLabel(words.hints)).toHaveValue("Stop it.");
  });

  await test.step("a student has no way to edit", async () => {
    await page.goto("about:blank");
    await page.goto(link);
    await expect(page.getByRole("heading", { name: "Week 3" })).toBeVisible();
    await expect(page.getByRole("button", { name: words.back_to_editing })).toHaveCount(0);
  });
});
