/** The named tests of a stage in the workbench: their checklist, their verdicts and their reports. */

import type { Page } from "@playwright/test";
import { STAGES } from "../../src/base/text/stage-names.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { afterRun, page as model } from "./model/bench.js";
import { button, link, read, run, solution, turnTo, write } from "./workbench.js";

const ELECTIONS = read("../../src/features/own/stages/elections.js");
const STORE = read("../../src/features/own/stages/store.js");
const SIGNS: Record<string, string> = { Passed: "✓", Failed: "✗", "Not reached": "–" };

async function signs(page: Page): Promise<string> {
  const titles = await page
    .locator(".named .sign")
    .evaluateAll((all) => all.map((sign) => sign.getAttribute("title")));
  return titles.map((title) => SIGNS[`${title}`] ?? "?").join("");
}

for (const stage of STAGES) {
  test(`the solution of ${stage} reaches and passes every test of its stage`, async () => {
    const { checklist, signs } = await afterRun(solution(stage), stage);
    expect(textsIn(checklist, ".passed")).toEqual(
      expect.arrayContaining(textsIn(checklist, ".named")),
    );
    expect(signs).toMatch(/^✓{6,}$/);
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
    /Test: A refusal is not counted.*Requirement: Count only granted.*n1 times out/s,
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
  await expect(page.locator(".cm-amber")).toBeVisible();
});

test("a crash in a test has its line, and each test has its sign", async ({ page }) => {
  await page.goto("./#own.stage.store");
  await expect(page.locator(".task ol")).toHaveCSS("list-style-type", "decimal");
  await page.locator(".named.waiting").first().waitFor();
  expect(await run(page)).toMatch(/Line 18: .*"read".*Test: A read returns/s);
  expect(await signs(page)).toMatch(/^✓✗––✗–/);
  await expect(page.locator(".checklist")).toContainText(
    "Not reached: another rule broke first (n1 threw an error)",
  );
});

test("an endless loop or a syntax error ends the tests", async () => {
  const loop = await afterRun(
    STORE.replace(/"read"\)\s+return/, '"read") for (;;) value ='),
    "store",
  );
  expect(loop.verdict).toMatch(/endless loop\s+Line 11:/);
  expect(loop.signs).toMatch(/^✓✗–{4,}$/);

  const syntax = await afterRun("\nlet let;", "store");
  expect(syntax.verdict).toMatch(/Line 2: SyntaxError(?!.*Requirement:)/s);
  expect(syntax.signs).toMatch(/^✗–{5,}$/);
});

test("a new run closes the old verdict, and opens its first failure before the last test", async () => {
  const workbench = new model.Workbench(() => undefined);
  const settings = { stage: "store", nodes: 1, runs: 0, faults: [] } as const;
  workbench.use("let let;", settings);
  await workbench.run("let let;", settings);
  expect(workbench.player.failure?.title).toBe("The code has a syntax error");

  const code = read("../../src/features/own/replicas/skeleton.js");
  const finished: unknown[] = [];
  workbench.use(code, settings);
  const running = workbench.run(code, settings, (show) => {
    finished.push(workbench.campaign?.results.checklist?.rows.map(({ status }) => status));
    return show();
  });
  expect(workbench.player.failure).toBeUndefined();
  await running;
  expect(finished).toEqual([["passed", "failed"]]);
  expect(workbench.player.failure?.title).toBe("n1 threw an error");
});
