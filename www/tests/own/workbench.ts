/** Shared by the tests of the workbench in “Your own Raft”. */
import { readFileSync } from "node:fs";
import { expect, type FrameLocator, type Page } from "@playwright/test";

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
export const slider = (page: Page) => page.getByRole("slider", { name: "Time in the run" });
export const onStage = (page: Page, name: RegExp) =>
  page.locator("raft-workbench-cluster raft-stage-a11y").getByRole("button", { name });

export async function open(page: Page, stage: string, code: string): Promise<void> {
  await page.goto(`./#own.stage.${stage}`);
  await write(page, code);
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
