/** Opens and operates the dialog “Make an exercise”. */
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import { call, goTo, openAsVisitor } from "../cluster.js";
import { use } from "../menus.mjs";

export const dialogOf = (page: Page) => page.getByRole("dialog", { name: words.make });
export const ownClusters = (dialog: Locator) => dialog.getByLabel(words.own_seed);

/** Opens the laboratory with the first election, paused at a moment. */
export async function openElection(page: Page, us: number, seed = 1): Promise<Locator> {
  const cluster = await openAsVisitor(page, `?scenario=first-election&seed=${seed}`);
  await goTo(cluster, us);
  return cluster;
}

export async function crashLeader(cluster: Locator): Promise<void> {
  await call(cluster, ({ controller }) => controller.attempt({ crash: { replica: "leader" } }));
}

/** Cuts the leader off. The action names the replica by its number, as a menu does. */
export async function cutTheLeaderOff(cluster: Locator): Promise<void> {
  await call(cluster, ({ controller }) => {
    const leader = controller.frame?.view.leader ?? 0;
    controller.attempt({ isolate: { replica: leader } });
  });
}

export async function openDialog(page: Page): Promise<Locator> {
  await use(page, words.make);
  return dialogOf(page);
}

/** Closes the dialog and its menu. */
export async function closeDialog(page: Page): Promise<void> {
  await dialogOf(page).getByRole("button", { name: words.close }).click();
  await page.keyboard.press("Escape");
}

/** Cuts off the leader of a calm cluster, and opens the dialog without waiting for the effects. */
export async function make(page: Page): Promise<Locator> {
  await cutTheLeaderOff(await openElection(page, 600_000));
  return openDialog(page);
}

export async function savedExercise(page: Page, dialog: Locator) {
  const saving = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Save as a file" }).click();
  return JSON.parse(await readFile(await (await saving).path(), "utf8"));
}
