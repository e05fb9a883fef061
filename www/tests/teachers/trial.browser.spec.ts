/** The dialog “Make an exercise” tries an exercise with many student numbers, before it gives each student a cluster. */
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { call, expect, goTo, test } from "../cluster.js";
import {
  closeDialog,
  make,
  openDialog,
  openElection,
  ownClusters,
  savedExercise,
} from "./dialog.js";

test("a cluster for each student is tried with fifty numbers", async ({ sharedPage: page }) => {
  const dialog = await make(page);
  const status = dialog.getByRole("status");
  await dialog.getByLabel("Time limit").fill("1");
  await expect(dialog.getByRole("button", { name: "Copy link" })).toBeDisabled();
  // The teacher cut off one replica by its number. Each student cuts off the leader of their own cluster.
  await expect(status).toContainText("your solution solves each cluster");
  expect((await savedExercise(page, dialog)).own_seed).toBe(true);
  await expect(dialog.getByText("exercise.json")).toBeInViewport();

  // After the file is saved, a failure is reported, but does not change the choice.
  await dialog.getByLabel("It is solved when they").selectOption("no_leader");
  await expect(status).toContainText("Not tested");
  await expect(ownClusters(dialog)).toBeChecked();
});

test("an exercise with a put begins so early that some clusters have no leader yet", async ({
  page,
}) => {
  const cluster = await openElection(page, 220_000);
  await call(cluster, ({ controller }) => {
    controller.attempt({ crash: { replica: "leader" } });
    controller.requests.submit({ put: { key: "y", value: "5" } }, {}).catch(() => undefined);
  });
  const dialog = await openDialog(page);
  const goal = dialog.getByLabel(words.goal);
  const status = dialog.getByRole("status");
  await expect(status).toContainText(/they can share a code.*failed the trial/);

  await test.step("the goals are about the teacher's last put, unless another was typed", async () => {
    const put = dialog.getByLabel("Put", { exact: true });
    await expect(goal).toContainText("✓ get y = 5 saved");
    await goal.selectOption("saved");
    await expect(put).toHaveValue("y=5");
    await put.fill("z");
    await goal.selectOption("new_leader");
    await expect(dialog.getByRole("alert")).toBeEmpty();
    await goal.selectOption("saved");
    await put.fill("z=7");
    await goal.selectOption("new_leader");
    await closeDialog(page);
    await goTo(cluster, 900_000);
    await openDialog(page);
    await expect(goal).toContainText("get z = 7 saved");
  });

  await test.step("the choice of clusters follows the latest trial, until something is handed out", async () => {
    await expect(status).toContainText("failed the trial");
    await goal.selectOption("saved");
    await dialog.getByLabel("Put", { exact: true }).fill("y=5");
    await expect(ownClusters(dialog)).toBeChecked();
    await expect(status).toContainText("your solution solves each cluster");
    await goal.selectOption("new_leader");
    await expect(status).toContainText("failed the trial");
    expect((await savedExercise(page, dialog)).own_seed).toBeUndefined();
    await goal.selectOption("saved");
    await expect(status).not.toContainText("failed the trial");
    await expect(ownClusters(dialog)).not.toBeChecked();
  });

  await test.step("the form warns of numbers that pass by doing nothing, or cannot pass", async () => {
    // Some clusters elect their first leader only after the task has begun, and some too late for a second election.
    await goal.selectOption("new_leader");
    await dialog.getByLabel("Time limit").fill("0.25");
    await ownClusters(dialog).check();
    await expect(status).toContainText(/With \d+ of 50 .* doing nothing solves it/);
    await expect(status).toContainText(/With \d+ of 50 .* your solution does not solve it/);
  });

  await test.step("the student's form appears after the number, and does not wait after the end", async () => {
    await goal.selectOption("own");
    await dialog.getByRole("textbox", { name: "Condition" }).fill('{"write":"y=5","taken":true}');
    await dialog.getByLabel("Time limit").fill("1");
    await dialog.getByRole("button", { name: "Try it" }).click();
    const form = page.getByRole("form", { name: "Ask the cluster" });
    await page.getByLabel("Student number", { exact: true }).fill("1");
    await expect.soft(form).toBeHidden();
    await page.getByRole("button", { name: "Start", exact: true }).click();
    await call(cluster, ({ controller }) => {
      controller.guide.haste = "faster";
    });
    await form.getByRole("button", { name: "Put" }).click();
    await expect(page.getByLabel("Your code to hand in")).toBeVisible();
    await expect(form.locator("output")).toBeEmpty();
  });
});
