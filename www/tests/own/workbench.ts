/** Shared by the tests of the workbench in “Your own Raft”. */
import { readFileSync } from "node:fs";
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { type Stage, titleOf } from "../../src/base/text/stage-names.js";
import type { Settings } from "../../src/features/own/judge/protocol.js";

type Scope = Page | FrameLocator;

export const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
export const button = (scope: Scope, name: string) =>
  scope.getByRole("button", { name, exact: true });
export const link = (scope: Scope, name: string) => scope.getByRole("link", { name, exact: true });
export const editor = (scope: Scope) => scope.getByRole("textbox", { name: "The replica's code" });
export const menu = (scope: Scope) => scope.getByRole("combobox", { name: "Replica", exact: true });

export const heading = (scope: Scope) => scope.locator("raft-workbench-step h2");

/** Shows a part of the workbench, if the window is so narrow that the parts are tabs. */
export async function turnTo(scope: Scope, tab: string): Promise<void> {
  await scope.locator("raft-workbench .act").waitFor();
  if (await button(scope, tab).isVisible()) {
    await button(scope, tab).click();
  }
}

/** Replaces the code in the editor. */
export async function write(scope: Scope, code: string): Promise<void> {
  await turnTo(scope, "Code");
  await editor(scope).press("ControlOrMeta+a");
  await editor(scope).page().keyboard.insertText(code);
}

/** Runs the tests, and waits for their end. */
export async function runTests(scope: Scope): Promise<void> {
  await button(scope, "Run the tests").click();
  await button(scope, "Run the tests").waitFor();
}

/** Runs the tests, and returns the verdict with its details. */
export async function run(scope: Scope): Promise<string> {
  await runTests(scope);
  await button(scope, "Verdict").click();
  for (const folded of await scope
    .locator("raft-workbench .verdict > details:not([open]) > summary")
    .all()) {
    await folded.click();
  }
  return `${await heading(scope).innerText()}\n${await scope.locator("raft-workbench .verdict").innerText()}`;
}

export const solution = (stage: string) => read(`../../src/features/own/stages/${stage}.js`);

/** A store on the first replica alone. Its runs are cheap, and no answer is wrong. */
export const ONE_SERVER = `const store = new Map();
    let isServer;
    function onInit(id, ids) { isServer = id === ids[0]; }
    function onMessage(from, body) {
      if (!isServer || body.type === "cas") return reply(from, body, { type: "error", code: 11 });
      if (body.type === "write") store.set(body.key, body.value);
      reply(from, body, { type: body.type + "_ok", value: store.get(body.key) ?? null });
    }`;

export const slider = (page: Page) => page.getByRole("slider", { name: "Time in the run" });
export const onStage = (page: Page, name: RegExp) =>
  page.locator("raft-workbench-cluster raft-stage-a11y").getByRole("button", { name });

export async function open(page: Page, stage: string, code: string): Promise<void> {
  await page.goto(`./#own.stage.${stage}`);
  await write(page, code);
}

/** Like `open`, for a page that may show another stage. Entering a stage closes the results and the run. */
export async function enter(page: Page, stage: Stage, code: string): Promise<void> {
  await page.goto(`./#own.stage.${stage}`);
  await expect(page.locator("#stage")).toHaveText(titleOf(stage));
  await write(page, code);
}

/** Lets one random run decide the open stage, whose 50 runs the user cannot change. */
export function needOneRun(scope: Scope): Promise<void> {
  return scope.locator("raft-workbench").evaluate((element) => {
    const workbench = element as unknown as { settings: Settings };
    workbench.settings = { ...workbench.settings, runs: 1 };
  });
}

/** Starts a cluster, and pauses it at its start. */
export async function startPaused(page: Page): Promise<void> {
  await button(page, "By hand").press("Enter");
  await button(page, "Pause").press("Enter");
  await slider(page).press("Home");
}

/** Goes from one change of a state to the next, until a step has this title. */
export async function stepUntil(page: Page, title: RegExp): Promise<void> {
  await expect(async () => {
    await slider(page).press("PageDown");
    expect(await heading(page).innerText()).toMatch(title);
  }).toPass({ intervals: [0], timeout: 60_000 });
}

export async function act(page: Page, subject: RegExp, action: string): Promise<void> {
  await onStage(page, subject).first().press("Enter");
  await page.getByRole("menuitem", { name: action, exact: true }).press("Enter");
  await expect(page.locator(".loading")).toHaveCount(0);
}
