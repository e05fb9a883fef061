/** An exercise does not change by itself once its link is copied or its file is saved. */
import type { Locator } from "@playwright/test";
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { call, expect, goTo, openAsVisitor, test } from "../cluster.js";
import { buttonOf, ELECT_R1 } from "../laboratory/moves.js";
import { use } from "../menus.mjs";
import {
  closeDialog,
  crashLeader,
  cutTheLeaderOff,
  dialogOf,
  openDialog,
  openElection,
  ownClusters,
  savedExercise,
} from "./dialog.js";

const fieldsOf = (dialog: Locator) =>
  dialog
    .locator("form")
    .evaluate((form: HTMLFormElement) =>
      [...new FormData(form)].filter(([name]) => name !== "before"),
    );

test("only the teacher changes an exercise that was handed out", async ({ page }) => {
  const cluster = await openAsVisitor(page, "?scenario=by-hand");
  const dialog = dialogOf(page);
  const status = dialog.getByRole("status");
  const press = async (moves: string) => {
    for (const move of moves.split(" ")) {
      await buttonOf(cluster, move).click();
    }
  };

  await test.step("moves after “Copy link” change no field", async () => {
    await press(ELECT_R1);
    await openDialog(page);
    await ownClusters(dialog).uncheck();
    await dialog.getByRole("button", { name: words.copy_link }).click();
    const fields = await fieldsOf(dialog);
    await closeDialog(page);
    await press("t4 t4 4>3 3>4 4>5 5>4");
    await openDialog(page);
    await expect(dialog.getByLabel(words.goal)).toHaveValue("new_leader");
    expect(await fieldsOf(dialog)).toEqual(fields);
    await expect(status).toContainText(words.solvable);
    await expect(status).not.toContainText(words.other_exercise);
  });

  await test.step("a reload during “Try it” changes no field either", async () => {
    const fields = await fieldsOf(dialog);
    await dialog.getByRole("button", { name: words.try }).click();
    await expect(page).toHaveURL(/#exercise\./);
    await page.reload();
    await page.getByRole("button", { name: words.back_to_editing }).click();
    await expect(dialog.getByText(words.handed_out)).toBeVisible();
    expect(await fieldsOf(dialog)).toEqual(fields);
  });

  await test.step("a change to what is graded is reported, also after it was saved", async () => {
    await dialog.getByLabel(words.title).fill("Week 3");
    await dialog.getByLabel(words.hints).fill("Time out.");
    await expect(status).not.toContainText(words.other_exercise);
    await dialog.getByLabel(words.moves).fill("7");
    await expect(status).toContainText(words.other_exercise);
    await dialog.getByLabel(words.moves).fill("20");
    await expect(status).not.toContainText(words.other_exercise);
    await dialog.getByLabel(words.goal).selectOption("two_leaders");
    await expect(dialog.getByLabel(words.say)).toHaveValue(/^Make two replicas/);
    await expect(status).toContainText(words.solvable);
    await savedExercise(page, dialog);
    await expect(status).toContainText(words.other_exercise);
    await dialog.getByRole("button", { name: words.clear }).click();
    await expect(status).not.toContainText(words.other_exercise);
  });

  await test.step("the file stays the same after a get, a fault, an earlier action and a new start", async () => {
    await page.goto("about:blank");
    await crashLeader(await openElection(page, 600_000));
    await goTo(cluster, 1_500_000);
    await openDialog(page);
    await ownClusters(dialog).uncheck();
    const file = await savedExercise(page, dialog);
    const get = () =>
      call(cluster, ({ controller }) => {
        controller.requests.submit({ get: { key: "y" } }, {}).catch(() => undefined);
      });
    const crashEarlier = async () => {
      await goTo(cluster, 400_000);
      await crashLeader(cluster);
    };
    for (const playOn of [
      get,
      () => cutTheLeaderOff(cluster),
      crashEarlier,
      () => use(page, "Start again"),
    ]) {
      await closeDialog(page);
      await playOn();
      await openDialog(page);
      await expect(dialog.getByText(words.handed_out)).toBeVisible();
      await expect(status).not.toContainText(words.other_exercise);
      expect(await savedExercise(page, dialog)).toEqual(file);
    }
  });

  await test.step("the form still knows the file after a reload and a solution in “Try it”", async () => {
    await dialog.getByRole("button", { name: words.try }).click();
    await expect(page).toHaveURL(/#exercise\./);
    await page.reload();
    await expect(page.getByRole("button", { name: words.let_time_run })).toBeVisible();
    await call(cluster, ({ controller }) => {
      controller.guide.haste = "faster";
    });
    await crashLeader(cluster);
    await expect(page.getByLabel(words.code)).toBeVisible();
    await page.getByRole("button", { name: words.back_to_editing }).click();
    await expect(status).toContainText(words.solvable);
    await expect(status).not.toContainText(words.other_exercise);
    await dialog.getByLabel(words.seconds).fill("2");
    await expect(status).toContainText(words.other_exercise);
  });
});
