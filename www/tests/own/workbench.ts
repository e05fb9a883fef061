/** Shared by the tests of the workbench in “Your own Raft”. */
import { readFileSync } from "node:fs";
import type { FrameLocator, Page } from "@playwright/test";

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
  await editor(scope).press("Control+a");
  await editor(scope).page().keyboard.insertText(code);
}

/** Runs the tests, and waits for their end. */
export async function runTests(scope: Scope): Promise<void> {
  await button(scope, "Run the tests").click();
  await button(scope, "Run the tests").waitFor();
}

/** Runs the tests, and returns the verdict. */
export async function run(scope: Scope): Promise<string> {
  await runTests(scope);
  await button(scope, "Verdict").click();
  return `${await heading(scope).innerText()}\n${await scope.locator("raft-workbench .verdict").innerText()}`;
}
