/** The workbench of the default site, which has no solutions. The other page tests use a site that has them. */
import type { Page } from "@playwright/test";
import words from "../../../src/text/en/own.json" with { type: "json" };
import stageWords from "../../../src/text/en/stages.json" with { type: "json" };
import { STAGES } from "../../src/base/text/stage-names.js";
import { BASIC_FAULTS } from "../../src/features/own/judge/protocol.js";
import { fragmentOf, SETTINGS } from "../../src/features/own/workbench/code/link.js";
import { expect, test } from "../cluster.js";
import {
  button,
  editor,
  link,
  menu,
  needOneRun,
  ONE_SERVER,
  run,
  solution,
  write,
} from "./workbench.js";

const SITE = "./published/";

const linksToExamples = (page: Page) => page.locator('a[href^="#own.write."]');

test("the default site", { tag: "@full-site" }, async ({ page }) => {
  await test.step("says at the address of a solution or a puzzle that it leaves them out", async () => {
    for (const name of ["solution-replication", "puzzle-1", "right"]) {
      await page.goto(`${SITE}#own.write.${name}`);
      await expect(page.getByRole("alert")).toHaveText(words.left_out);
      await expect(menu(page).locator("option:checked")).toHaveText(words.skeleton);
      await link(page, "Stage 1: Store").click();
      await expect(page.getByRole("alert")).toHaveCount(0);
    }
  });

  await test.step("has each stage with its hint, and offers only the starter as a solution", async () => {
    await page.goto(`${SITE}#own`);
    await expect(link(page, words.open_stages)).toBeVisible();
    await expect(linksToExamples(page)).toHaveCount(0);
    await expect(page.getByText(words.puzzles_about)).toHaveCount(0);

    const offered: Record<string, string[]> = {};
    for (const stage of STAGES) {
      await page.goto(`${SITE}#own.stage.${stage}`);
      await expect(page.locator("#stage")).toContainText(stageWords[stage]);
      await button(page, stageWords.hint).click();
      await expect(page.locator(".help .hints")).toContainText(/\w/);
      const buttons = await page.getByRole("button", { name: /solution/ }).allInnerTexts();
      if (buttons.length > 0) offered[stage] = buttons;
    }
    expect(offered).toEqual({
      store: [stageWords.open_solution],
      elections: ["Start from the solution of stage 1"],
    });
    await expect(menu(page).locator("option")).toHaveText([words.skeleton]);

    await page.goto(`${SITE}#own.stage.store`);
    await write(page, solution("store").replaceAll("store", "mine"));
    await needOneRun(page);
    expect(await run(page)).toMatch(/^Stage 1 passed/);
  });

  await test.step("opens code in a link, and a draft of a puzzle with its hints", async () => {
    await page.goto(SITE + (await fragmentOf({ code: "// linked", settings: SETTINGS })));
    await expect(editor(page)).toHaveText("// linked");

    // Any code that passes 50 runs solves the puzzle.
    const draft = JSON.stringify({ code: ONE_SERVER, example: "puzzle-1", faults: BASIC_FAULTS });
    await page.evaluate((draft) => localStorage.setItem("raftarium.draft.Mine", draft), draft);
    await page.reload();
    await menu(page).selectOption("Mine");
    await button(page, words.hint).click();
    await expect(page.getByText(words.puzzle_1_look)).toBeVisible();
    await run(page);
    await expect(link(page, words.write_your_own)).toBeVisible();
    await expect(linksToExamples(page)).toHaveCount(0);
  });
});
