/** “Forget” leaves nothing of a student on a shared computer, and erases no code without asking. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import exercise from "../../../src/text/en/exercise.json" with { type: "json" };
import words from "../../../src/text/en/lessons.json" with { type: "json" };
import { exerciseLink } from "../../pkg/raftarium.js";
import { violations } from "../access/axe.js";
import { call, expect, ready, test } from "../cluster.js";
import { Driver } from "../driver.js";
import { EXERCISE, TWO_CRASHES } from "./sheets.js";

test.use({ reducedMotion: "reduce" });

const NUMBER = "7100037";
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const numberField = (page: Page) => page.getByLabel(exercise.your_number, { exact: true });
const storages = (page: Page) =>
  page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));

async function start(page: Page, number: string): Promise<void> {
  await numberField(page).fill(number);
  await button(page, exercise.start).click();
  await expect(button(page, `No. ${number}`)).toBeVisible();
}

async function solve(page: Page, number: string): Promise<string> {
  await start(page, number);
  await call(page.locator("raft-cluster"), ({ controller }) => {
    controller.guide.haste = "faster";
    controller.attempt({ crash: { replica: 1 } });
    controller.attempt({ crash: { replica: 2 } });
  });
  return page.getByLabel(exercise.code).inputValue();
}

test("a student leaves a shared computer", async ({ page, context }) => {
  // The driver loads the core, which makes the link.
  new Driver();
  const link = `./#${exerciseLink(JSON.stringify({ ...EXERCISE, own_seed: true, steps: [TWO_CRASHES] }))}`;
  const cluster = page.locator("raft-cluster");
  const codeField = page.getByLabel(exercise.code);
  await page.goto(link);
  await solve(page, "4711");
  await button(page, "No. 4711").click();
  const code = await solve(page, NUMBER);
  let file = Buffer.alloc(0);

  await test.step("the advice for replacing an exam's answers costs no code", async () => {
    await page.goto("./#learn.progress_3k.8__11");
    await expect(page.getByText(words.progress_added)).toBeVisible();
    await page.goto("./#learn.progress_3k.8__100");
    await expect(page.locator(".keeping output")).toContainText(`“${words.forget_progress}”`);
    await button(page, words.forget).click();
    await button(page, words.forget_progress).click();
    await expect(page.getByText("0 of 10 done")).toBeVisible();
    await page.goto(link);
    await page.reload();
    await start(page, NUMBER);
    await expect(codeField).toHaveValue(code);
  });

  // The laboratory's address has the student's run, which a reload notes in the tab.
  await page.getByRole("link", { name: "Laboratory" }).click();
  await expect(page).toHaveURL(/#run\./);
  await page.reload();
  await ready(cluster);
  await page.getByRole("link", { name: "Learn" }).click();
  await expect(codeField).toHaveValue(code);
  const other = await context.newPage();
  await other.goto(link);
  await start(other, NUMBER);
  await page.bringToFront();

  await test.step("“Forget” first counts the codes, and saves them", async () => {
    await page.goto("./#learn.lessons");
    await button(page, words.forget).press("Enter");
    await expect(page.getByRole("group", { name: /holds 2 codes/ })).toBeInViewport();
    await expect(button(page, words.save_codes)).toBeFocused();
    expect(await violations(page)).toEqual([]);
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.keyboard.press("Enter"),
    ]);
    file = readFileSync(await download.path());
    expect(JSON.parse(String(file)).exercises).toMatchObject([{}, { title: EXERCISE.title, code }]);
    await page.keyboard.press("Escape");
    await expect(button(page, words.forget)).toBeFocused();
    expect(await storages(page)).toContain(code);
  });

  await test.step("it erases the codes and the number in every tab, and can be undone", async () => {
    const forget = async () => {
      await button(page, words.forget).click();
      await button(page, words.forget_codes).click();
      await expect(button(page, words.undo)).toBeFocused();
      await expect(numberField(other)).toHaveValue("");
      for (const tab of [page, other]) {
        expect(await storages(tab)).not.toMatch(new RegExp(`run\\.1|${NUMBER}`));
        expect(await call(tab.locator("raft-cluster"), ({ simulation }) => simulation?.seed)).toBe(
          1,
        );
      }
    };
    await forget();
    await button(page, words.undo).click();
    await expect(other.getByLabel(exercise.code)).toHaveValue(code);
    await page.goBack();
    await expect(codeField).toHaveValue(code);
    await page.goForward();
    await forget();
    await other.close();
  });

  await test.step("the next student finds nothing, also in the laboratory", async () => {
    await page.goBack();
    await expect(numberField(page)).toHaveValue("");
    await page.goto("./#learn.lesson-2");
    await expect(cluster.getByTitle("All lessons")).toContainText("Lesson 2");
    await page.getByRole("link", { name: "Laboratory" }).click();
    await expect(page).toHaveURL(/#run\./);
    expect(await call(cluster, ({ simulation }) => simulation?.seed)).not.toBe(Number(NUMBER));
  });

  await test.step("the saved file brings the code back", async () => {
    await page.goto(link);
    await start(page, NUMBER);
    await expect(codeField).toHaveCount(0);
    await page
      .locator(".work input[type=file]")
      .setInputFiles({ name: "codes.json", mimeType: "application/json", buffer: file });
    await expect(page.getByText("The solutions in “codes.json” were added.")).toBeVisible();
    await expect(codeField).toHaveValue(code);
  });
});
