/** The seven stages in the workbench: the ladder, its ticks, hints and solutions. */

import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import { EVERY_CASE } from "../wide.js";
import {
  button,
  editor,
  link,
  menu,
  needOneRun,
  open,
  read,
  run,
  turnTo,
  write,
} from "./workbench.js";

const OWN_STORE = read("../../src/features/own/stages/store.js").replaceAll("store", "mine");

test("a newcomer passes the first stage, and takes the code and the tick along", {
  tag: "@journey",
}, async ({ page }) => {
  await page.goto("./#own");
  await link(page, "Go to the stages").click();
  await expect(page).toHaveURL(/#own\.stage\.store$/);
  await expect(
    page.getByRole("navigation", { name: /seven stages/ }).getByRole("link"),
  ).toHaveCount(7);
  expect(await run(page)).toMatch(/Line \d+: .*does not handle/);
  await expect(link(page, "Stage 1: Store")).toBeVisible();

  await write(page, OWN_STORE);
  expect(await run(page)).toMatch(/^Stage 1 passed: Store\s+All 50 runs passed\./);
  await link(page, "Go on to stage 2: Elections").click();
  await expect(page.getByRole("heading", { name: "Stage 2: Elections" })).toBeFocused();
  await page.reload();
  await expect(link(page, "Stage 1: Store, passed")).toBeVisible();
  await expect(editor(page)).toContainText("const mine");

  // The advice is about this stage, and names the editor's function.
  const verdict = await run(page);
  expect(verdict).toContain("onShow");
  expect(verdict).not.toMatch(/standard error|--[a-z]|commit|disk/);
  await expect(link(page, "Stage 2: Elections")).toHaveAttribute("aria-current", "step");
});

test("a solution leaves the learner's code alone, earns a lesser tick, and shows its cluster", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ colorScheme: "dark" });
  await page.goto("./#own.stage.elections");
  await expect(page.locator("raft-workbench .menu option:checked")).toHaveText(
    "A skeleton to begin with",
  );
  await turnTo(page, "Code");
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  await turnTo(page, "Task");
  await button(page, "Start from the solution of stage 1").click();
  await expect(menu(page).locator("option:checked")).toHaveText("Solution: Store");
  await write(page, "// mine");
  await turnTo(page, "Task");
  const hint = page.locator(".task .hints");
  await expect(hint).toBeHidden();
  await button(page, "Hint").click();
  await expect(hint).toContainText("term");
  await button(page, "Open this stage’s solution").click();
  await editor(page).press("ControlOrMeta+End");
  await page.keyboard.insertText("let changed;");
  await needOneRun(page);
  expect(await run(page)).toMatch(/Stage 2 passed.*published solution.*Costs.*target/s);
  expect(await violations(page)).toEqual([]);
  await turnTo(page, "Task");
  await expect(link(page, "Stage 2: Elections, passed with the published solution")).toBeVisible();
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  await turnTo(page, "Cluster");
  await expect(page.getByRole("button", { name: /^n\d, leader/ })).toHaveCount(1);

  await turnTo(page, "Code");
  await menu(page).selectOption("My replica");
  await expect(editor(page)).toHaveText("// mine");
});

test("a stage works in a narrow sandboxed frame, which has no storage", async ({
  page,
  baseURL,
  complaints,
}) => {
  // A sandboxed frame has an origin of its own, so its scripts need this header.
  await page.route("**/{assets,raftarium-parts}/*", async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers(), "access-control-allow-origin": "*" };
    await route.fulfill({ response, headers });
  });
  const body =
    '<iframe sandbox="allow-scripts" width="400" height="600" src="index.html#own.stage.store"></iframe>';
  await page.route("**/course.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${baseURL}course.html`);
  const frame = page.frameLocator("iframe");
  await write(frame, OWN_STORE);
  await needOneRun(frame);
  expect(await run(frame)).toContain("Stage 1 passed");
  await link(frame, "Go on to stage 2: Elections").click();
  await expect(link(frame, "Stage 1: Store, passed")).toBeVisible();
  await turnTo(frame, "Cluster");
  await button(frame, "By hand").click();
  await button(frame, "Write to n1").click();
  await expect(frame.locator("raft-workbench-cluster .card")).toHaveText("You: ✓ k0=7");
  await button(frame, "Keep as a test").click();
  await expect(frame.locator(".kept.passed")).toHaveText("Write k0=7 to n1");
  await turnTo(frame, "Code");
  await expect(editor(frame)).toContainText("const mine");
  await expect(frame.getByRole("alert")).toContainText("does not keep your code");
  expect(complaints.splice(0).filter((text) => !text.includes("favicon"))).toEqual([]);
});

test("the stages and the lessons lead to each other", { tag: "@wide" }, async ({ page }) => {
  await test.step("a lesson leads back to its stage, and the old address of the ring opens the workbench", async () => {
    await open(page, "elections", "// mine");
    await link(page, "Lesson 2").click();
    await expect(page.locator("raft-guide")).toContainText("Lesson 2");
    await page.reload();
    await link(page, "← Back to Stage 2: Elections").click();
    await expect(editor(page)).toHaveText("// mine");
    await expect(page.locator(".way-back")).toHaveCount(0);
    await page.goto("./index.html#own.ring");
    await expect(editor(page)).toHaveText("// mine");
  });

  await test.step("a lesson ends with its stage, but not in another page", async () => {
    const stageLink = page.locator("raft-lessons").getByRole("link", { name: /^Stage/ });
    const lessons = [
      [3, "replication"],
      [6, "disk"],
      [7, "clients"],
      [10, "snapshots"],
      [4, "repair"],
      [2, "elections"],
    ];
    for (const [lesson, stage] of EVERY_CASE ? lessons : lessons.slice(-2)) {
      await page.goto(`./#learn.lesson-${lesson}.rule`);
      await expect(stageLink).toHaveAttribute("href", `#own.stage.${stage}`);
    }
    await stageLink.click();
    await link(page, "Lesson 2").click();
    await expect(page.locator("raft-guide")).toContainText("Lesson 2");

    await page.locator("raft-cluster").evaluate((element) => {
      const { guide } = (element as RaftCluster).controller;
      guide.ownsPage = false;
      guide.school.openPage({ kind: "end", chapter: 1 });
    });
    await expect(page.locator("raft-lessons article")).toBeVisible();
    await expect(stageLink).toHaveCount(0);
  });
});
