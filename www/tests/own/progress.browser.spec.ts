/** The way through the stages on a laptop: what is in sight, what withholds a tick, and the ending. */
import own from "../../../src/text/en/own.json" with { type: "json" };
import { STAGES } from "../../src/base/text/stage-names.js";
import { fingerprint } from "../../src/cluster/ui/storage.js";
import { violations } from "../access/axe.js";
import { expect, test } from "../cluster.js";
import {
  act,
  button,
  editor,
  heading,
  link,
  menu,
  open,
  read,
  run,
  runTests,
  solution,
  startPaused,
  write,
} from "./workbench.js";

test("the rules, the starters' lines, the failed tests and the advice fit 1280 × 800", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const lines = [read("../../src/features/own/replicas/skeleton.js"), ...STAGES.map(solution)]
    .join("")
    .split(/\r?\n/);
  const [longest] = lines.sort((one, other) => other.length - one.length);
  await open(page, "store", `${"\n".repeat(100)}${longest}`);
  await expect(page.locator(".cm-line").last()).toHaveCSS("height", "20px");
  await expect(page.locator(".rules li").last()).toBeInViewport({ ratio: 0.99 });

  await open(page, "elections", solution("elections").replace(" || !body.granted", ""));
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

test("a kept test that fails takes the tick, until it is removed", async ({ page }) => {
  await open(page, "store", solution("store").replace("to : value", "to : value % 987654"));
  const tick = page.getByRole("link", { name: /^Stage 1: Store, passed/ });
  await runTests(page);
  await expect(tick).toBeVisible();
  await startPaused(page);
  await page.getByRole("spinbutton", { name: "Value" }).fill("987655");
  await button(page, "Write to n1").click();
  await expect(heading(page)).toContainText("write");
  await button(page, "Read from n1").click();
  await expect(page.locator(".cm-amber")).toContainText("reply(");
  await button(page, "Keep as a test").click();
  await expect(tick).toHaveCount(0);
  await page.reload();
  await runTests(page);
  await expect(page.locator(".random.passed")).toBeVisible();
  await expect(page.locator(".kept.failed")).toContainText("no tick");
  await expect(tick.or(page.locator(".act .next"))).toHaveCount(0);
  await page.getByRole("button", { name: /^Remove the test/ }).dblclick();
  await expect(tick).toBeVisible();
});

test("actions that are left behind in a run by hand can still be kept", async ({ page }) => {
  const notice = page.locator(".discarded");
  await page.goto("./#own.write.solution-elections");
  await startPaused(page);
  await act(page, /^n1/, "Crash");
  await act(page, /^n2/, "Cut off");
  await expect(notice).toBeEmpty();
  await button(page, "Start a new cluster").click();
  await expect(notice).toContainText("2 actions");
  await button(page, "Discard it").click();
  await expect(notice).toBeEmpty();
  await act(page, /^n3/, "Crash");
  await link(page, "Stage 3: Replication").click();
  await expect(notice).toContainText("1 action.");
  await button(page, "Keep it as a test of stage 2").click();
  await link(page, "Stage 2: Elections").click();
  await expect(page.locator(".kept")).toHaveText("Crash n3");
});

test("code that has passed all seven stages gets the ending, and changed code does not", {
  tag: "@all",
}, async ({ page }) => {
  const code = solution("store").replaceAll("store", "mine").replaceAll("\r", "");
  await open(page, "store", code);
  await page.evaluate(
    ({ stages, print }) => {
      for (const stage of stages) {
        localStorage.setItem(`raftarium.stage.${stage}`, "own");
        localStorage.setItem(`raftarium.stage-code.${stage}`, print);
      }
    },
    { stages: STAGES.slice(1), print: fingerprint(code) },
  );
  expect(await run(page)).toMatch(/^All seven stages passed.*You have built Raft/s);
  await expect(page.locator(".ending")).toBeInViewport({ ratio: 0.99 });
  expect(await violations(page)).toEqual([]);
  await write(page, `${code};`);
  expect(await run(page)).toMatch(/^Stage 1 passed/);
});

test("the clue comes first, the editor keeps its room, and the next step is near it", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, "elections", solution("elections").replace("!body.granted", "!body.given"));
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

test("a stage that fails now has a cross, except with the code that passed it", async ({
  page,
}) => {
  await open(page, "store", "let let;");
  await page.evaluate((print) => {
    localStorage.setItem("raftarium.stage.store", "own");
    localStorage.setItem("raftarium.stage-code.store", print);
  }, fingerprint("// passed"));
  await runTests(page);
  await expect(
    link(page, "Stage 1: Store, passed earlier, but failed in the last run"),
  ).toBeVisible();
  await write(page, "// passed");
  await expect(link(page, "Stage 1: Store, passed")).toBeVisible();
});

test("the menu stays short with many drafts, and leads to each", async ({ page }) => {
  await page.addInitScript(() => {
    for (let number = 10; number < 30; number++) {
      localStorage.setItem(`raftarium.draft.Try ${number}`, `{"code":"// ${number}"}`);
    }
  });
  await page.goto("./#own.write.solution-store");
  await expect(menu(page).locator("option")).toHaveCount(12);
  await menu(page).selectOption("All of yours…");
  await button(page, "Try 29").click();
  await expect(editor(page)).toHaveText("// 29");
  await expect(menu(page).locator("option:checked")).toHaveText("Try 29");
});

test("after the latest draft is deleted, the stages open the one that remains", async ({
  page,
}) => {
  await page.goto("./#own.stage.store");
  await write(page, "// first");
  const file = (name: string, text: string) =>
    page
      .locator("raft-workbench [type=file]")
      .setInputFiles({ name, mimeType: "text/javascript", buffer: Buffer.from(text) });
  await file("picture.png", "\x89PNG\0\0");
  await expect(page.getByRole("alert")).toContainText("picture.png");
  await file("second.js", "// second");
  await expect(editor(page)).toHaveText("// second");
  page.once("dialog", (dialog) => dialog.accept());
  await button(page, own.delete).click();
  await expect(editor(page)).toHaveText("// first");
  await page.evaluate(() => window.addEventListener("pagehide", () => sessionStorage.clear()));
  await page.goto("about:blank");
  await page.goto("./#own.stage.store");
  await expect(editor(page)).toHaveText("// first");
});
