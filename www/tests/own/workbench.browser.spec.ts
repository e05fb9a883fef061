/** The workbench with a failed test: its step and its lines, and what is in sight on a laptop and on a phone. */

import { STAGES } from "../../src/base/text/stage-names.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import {
  button,
  editor,
  enter,
  heading,
  link,
  onStage,
  open,
  read,
  run,
  runTests,
  solution,
  turnTo,
  write,
} from "./workbench.js";

const ELECTIONS = solution("elections");
const VOTES_TWICE = ELECTIONS.replace(" && (vote === null || vote === from)", "");

test("a failed test is followed through its steps, and taken over", async ({ page }) => {
  await test.step("a failure opens at its line, the marks follow the steps, and a reload returns there", async () => {
    await open(page, "elections", VOTES_TWICE);
    await runTests(page);
    const [marked, step] = [page.locator(".cm-amber"), page.locator("raft-workbench-step .step")];
    await expect(marked).toHaveText("vote = from;");
    await expect(marked).toHaveAttribute("data-note", 'vote "n2" → "n1"');
    await expect(step).toContainText(
      /Received from n1.*"vote".*Sent to n1.*granted:\strue.*Saved nothing/s,
    );
    await expect(step.locator(".wrong td")).toHaveText(['"n2"', '"n1"']);
    await expect(page.locator("raft-workbench-cluster .harm")).toHaveText(
      "Voted twice. n3: voted for n2 and n1.",
    );
    for (const part of [
      ".goal",
      ".checklist .chosen",
      ".cm-amber",
      ".wrong",
      "raft-workbench-cluster",
      ".transport",
    ]) {
      await expect(page.locator(`raft-workbench ${part}`)).toBeInViewport({ ratio: 0.9 });
    }
    expect(await violations(page)).toEqual([]);

    await button(page, "Go to the step in which n1 sent it").click();
    await expect(page.locator(".cm-ran", { hasText: "function startElection" })).toBeInViewport();
    await expect(marked).toHaveCount(0);
    await link(page, "Report").click();
    await expect(page.locator("raft-report")).toContainText("test one-vote");
    await page.reload();
    await expect(heading(page)).toHaveText("n1 started an election for term 1");
    await expect(page).toHaveURL(/#own\.stage\.elections$/);
    await expect(page.locator(".checklist .chosen.failed")).toContainText("A second candidate");
    await expect(page.locator(".cm-ran")).not.toHaveCount(0);

    await write(page, ELECTIONS);
    await expect(page.locator(".cm-ran")).toHaveCount(0);
    await expect(page.locator(".score")).toHaveText("results of older code");
    await button(page, "Repeat it with the new code").click();
    await expect(step).toContainText("No rule is broken");
  });

  await test.step("a click on a replica takes a test over, and the test stays as it was", async () => {
    await write(page, VOTES_TWICE);
    await page.getByRole("button", { name: /^A second candidate/ }).click();
    await expect(heading(page)).toHaveText("n3 voted twice in one term");
    // The canvas beneath the invisible button gets the click.
    await onStage(page, /^n3/).click({ force: true });
    await page.getByRole("menuitem", { name: "Crash" }).click();
    await expect(button(page, "By hand")).toHaveAttribute("aria-pressed", "true");
    await expect(onStage(page, /^n3, crashed/)).toHaveCount(1);
    await expect(onStage(page, /^n1, candidate, term (?!1$)/)).toHaveCount(1);
    await button(page, "Test").click();
    await expect(heading(page)).toHaveText("n3 voted twice in one term");
  });
});

test("the task and the reasons of a failure are in sight on a laptop", async ({ page }) => {
  await test.step("a stage lists its numbered rules, and its tests before they have run", async () => {
    await page.goto("./#own.stage.store");
    await expect(page.locator(".task ol")).toHaveCSS("list-style-type", "decimal");
    await page.locator(".named.waiting").first().waitFor();
  });

  await test.step("the rules, the starters' lines, the failed tests and the advice fit 1280 × 800", async () => {
    const lines = [read("../../src/features/own/replicas/skeleton.js"), ...STAGES.map(solution)]
      .join("")
      .split(/\r?\n/);
    const [longest] = lines.sort((one, other) => other.length - one.length);
    await write(page, `${"\n".repeat(100)}${longest}`);
    await expect(page.locator(".cm-line").last()).toHaveCSS("height", "20px");
    await expect(page.locator(".rules li").last()).toBeInViewport({ ratio: 0.99 });

    await enter(page, "elections", solution("elections").replace(" || !body.granted", ""));
    await run(page);
    for (const part of [".verdict .check", ".verdict .test", ".cm-amber", ".fold", ".random"]) {
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    }
    const passed = page.locator(".named.passed .choose").first();
    await expect(passed).toBeHidden();
    await page.getByRole("button", { name: /named tests passed/ }).press("Enter");
    await page.keyboard.press("ArrowDown");
    await expect(passed).toBeFocused();
  });

  await test.step("a failure opens with its condition, its first advice and its prints in sight", async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    const code = solution("repair")
      .replace("body.lastTerm === lastTerm", "true")
      .replace("if (granted) {", "console.log('granted', granted);\n  $&");
    await enter(page, "repair", code);
    await button(page, "A candidate with a shorter log of a newer term gets the vote").click();
    for (const part of [
      page.locator(".cm-ran", { hasText: "const isBehind" }),
      page.locator(".first-advice", { hasText: "Compare the terms" }),
      page.locator("dd", { hasText: "granted true" }),
    ]) {
      await expect(part).toBeInViewport({ ratio: 0.9 });
    }
  });

  await test.step("the clue comes first, the editor keeps its room, and the next step is near it", async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await enter(page, "elections", solution("elections").replace("!body.granted", "!body.given"));
    await button(page, "Three votes of five elect a leader").click();
    await button(page, "Verdict").click();
    const first = page.locator(".verdict > :first-child");
    await expect(first).toHaveText(/^Clue: .*voted for/);
    await expect(page.locator(".verdict .test")).toBeHidden();
    for (const [width, height, lines] of [
      [360, 740, 11],
      [1280, 800, 19],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect(first).toBeInViewport({ ratio: 0.9 });
      expect((await page.locator(".cm-editor").boundingBox())?.height).toBeGreaterThan(20 * lines);
    }

    await button(page, "Variables").click();
    const failure = await heading(page).innerText();
    await editor(page).press("Shift+F8");
    await expect(heading(page)).not.toHaveText(failure);
    await expect(page.getByRole("rowheader", { name: "votes" })).toBeVisible();
    for (const key of ["Escape", "Tab", "Enter"]) {
      await page.keyboard.press(key);
    }
    await expect(button(page, "Next step")).toBeFocused();
  });
});

test("the workbench adapts to its window", async ({ page }) => {
  await test.step("splitters move by pointer and keys, and a phone has tabs with Run in reach", async () => {
    await open(page, "elections", VOTES_TWICE);
    const splitter = page.getByRole("separator", { name: "Width of the task" });
    const width = () => page.locator("raft-workbench .side").evaluate((side) => side.clientWidth);
    await splitter.hover();
    await page.mouse.down();
    await page.mouse.move(400, 300);
    await page.mouse.up();
    expect(await width()).toBe(400);
    await splitter.press("ArrowLeft");
    await page.reload();
    await expect.poll(width).toBe(374);

    await page.setViewportSize({ width: 360, height: 640 });
    await page.emulateMedia({ colorScheme: "dark" });
    await page.getByRole("button", { name: /^A second candidate/ }).click();
    await expect(page.locator(".cm-amber")).toBeInViewport();
    expect(
      await page.locator(".cm-scroller").evaluate((code) => code.scrollWidth),
    ).toBeLessThanOrEqual(360);
    for (const tab of ["Code", "Cluster", "Task"]) {
      await turnTo(page, tab);
      await expect(button(page, "Run the tests")).toBeInViewport({ ratio: 1 });
      expect(await violations(page)).toEqual([]);
      expect(
        await page.locator("html").evaluate((root) => [root.scrollWidth, root.scrollHeight]),
      ).toEqual([360, 640]);
    }
  });

  await test.step("each failed test has its rule, its steps and its report, and no random run follows", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.emulateMedia({ colorScheme: "light" });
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
});
