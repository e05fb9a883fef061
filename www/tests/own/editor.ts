/** Shared by the tests of the editor in “Your own Raft”. */
import { readFileSync } from "node:fs";
import type { FrameLocator, Page } from "@playwright/test";

type Scope = Page | FrameLocator;

export const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
export const button = (scope: Scope, name: string) =>
  scope.getByRole("button", { name, exact: true });
export const link = (scope: Scope, name: string) => scope.getByRole("link", { name, exact: true });
export const editor = (scope: Scope) => scope.getByRole("textbox", { name: "The replica's code" });
export const menu = (scope: Scope) => scope.getByRole("combobox", { name: "Replica", exact: true });

/** Replaces the code in the editor. */
export async function write(scope: Scope, code: string): Promise<void> {
  await editor(scope).press("Control+a");
  await editor(scope).page().keyboard.insertText(code);
}

/** Runs the code, and returns the verdict. */
export async function run(scope: Scope): Promise<string> {
  await button(scope, "Run").click();
  return scope.locator("raft-workshop .verdict").innerText();
}
