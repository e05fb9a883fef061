/** The named tests of a stage in the workbench: their checklist, their verdicts and their reports. */
import type { Page } from "@playwright/test";

import { STAGES } from "../../src/own/stage-names.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import { button, link, read, run, turnTo, write } from "./workbench.js";

const ELECTIONS = read("../../src/own/stages/elections.js");
const STORE = read("../../src/own/stages/store.js");
const SIGNS: Record<string, string> = { Passed: "✓", Failed: "✗", "Not reached": "–" };

async function signs(page: Page): Promise<string> {
  const titles = await page
    .locator(".named .sign")
    .evaluateAll((all) => all.map((sign) => sign.getAttribute("title")));
  return titles.map((title) => SIGNS[`${title}`] ?? "?").join("");
}

for (const stage of STAGES) {
  test(`the solution of ${stage} reaches and passes every test of its stage`, async ({ page }) => {
    await page.goto(`./#own.write.solution-${stage}`);
    await expect(page.locator(".task ol")).toHaveCSS("list-style-type", "decimal");
    await page.locator(".named.waiting").first().waitFor();
    await button(page, "Run the tests").click();
    await expect(page.locator(".named.waiting")).toHaveCount(0);
    expect(await page.locator(".named:not(.passed)").allTextContents()).toEqual([]);
    expect(await signs(page)).toMatch(/^✓{6,}$/);
  });
}

test("each failed test has its rule, its steps and its report, and no random run follows", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto("./#own.stage.elections");
  await write(page, ELECTIONS.replace(" || body.term !== term || !body.granted", ""));
  const verdict = await run(page);
  expect(verdict).toMatch(
    /Test: A refusal is not counted.*Rule: Count only granted.*n1 times out/s,
  );
  expect(verdict).not.toMatch(/runs? failed|--[a-z]/);
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  await turnTo(page, "Task");
  await button(page, "A vote from an earlier term is not counted").press("Enter");
  await expect(page.locator(".verdict")).toContainText("Test: A vote from an earlier term");
  await link(page, "Report").press("Enter");
  const report = page.locator("raft-report");
  await expect(report.locator(".source")).toContainText("test old-vote");
  await expect(report.locator(".test")).toContainText(/earlier term.*Count only granted/s);
  await expect(report).not.toContainText("seed");
  await link(page, "Workbench").click();
  await expect(page.locator(".cm-red")).toBeVisible();
});

test("a crash in a test has its line, and an endless loop ends the tests", async ({ page }) => {
  await page.goto("./#own.stage.store");
  expect(await run(page)).toMatch(/Line 18: .*"read".*Test: A read returns/s);
  expect(await signs(page)).toMatch(/^✓✗––✗–/);
  await expect(page.locator(".checklist")).toContainText("Not reached: another rule broke first");

  await write(page, STORE.replace(/"read"\)\s+return/, '"read") for (;;) value ='));
  expect(await run(page)).toMatch(/endless loop\s+Line 11:/);
  expect(await signs(page)).toMatch(/^✓✗–{4,}$/);

  await write(page, "\nlet let;");
  expect(await run(page)).toMatch(/Line 2: SyntaxError(?!.*Rule:)/s);
  expect(await signs(page)).toMatch(/^✗–{5,}$/);
});
