/** The task "Be a replica", and the words of the glossary in a step's text. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { expect, test } from "../cluster.js";
import { TASKS } from "./lesson-files.js";
import { openScreen, press } from "./lesson-screens.js";

/** Opens a decision of a lesson. Both numbers begin at 1. */
function openDecision(page: Page, lesson: number, number: number): Promise<Locator> {
  const decisions = TASKS.filter(({ place, task }) => place.chapter === lesson - 1 && task.decide);
  return openScreen(page, decisions[number - 1]?.address);
}

async function answer(cluster: Locator, choice: string): Promise<void> {
  await press(cluster, choice);
  await press(cluster, "Check my answer");
}

test("a second vote is unsafe, and the flaw's demonstration shows the harm", async ({ page }) => {
  const cluster = await openDecision(page, 2, 2);
  await expect(cluster.locator(".facts dt")).toHaveText(["From R2, term 1", "You are R3, term 1"]);
  await expect(cluster.locator(".facts")).toContainText("In term 1 you voted for R1.");
  await answer(cluster, "Vote for R2");
  await expect(cluster.locator(".not")).toContainText("one term can have two leaders");

  const address = page.url();
  await press(cluster, "See what goes wrong");
  const dialog = page.getByRole("dialog", { name: "A cluster without this rule" });
  await expect(dialog.getByRole("heading", { name: "R3 hears both" })).toBeVisible();
  await press(dialog, "Next");
  await press(dialog, "Next");
  await expect(dialog.getByText("R3 votes for both")).toBeVisible();
  await press(dialog, "Back to the lesson");
  await expect(dialog).toHaveCount(0);
  await expect(page.getByRole("button", { name: "See what goes wrong" })).toBeFocused();
  expect(page.url()).toBe(address);
});

test("a needless refusal is called safe, with what it delays", async ({ page }) => {
  const cluster = await openDecision(page, 3, 4);
  await expect(cluster.locator(".facts")).toContainText(
    "Here are entries 5 to 6. They follow entry 4 from term 1.",
  );
  await answer(cluster, "Refuse");
  await expect(cluster.locator(".not")).toContainText("That is safe, but your copy is delayed.");
  await expect(cluster.getByRole("button", { name: "See what goes wrong" })).toHaveCount(0);
});

test("a leader waits with an older entry, and commits it with the next one", async ({ page }) => {
  const cluster = await openDecision(page, 4, 2);
  await expect(cluster.locator(".facts")).toContainText(
    "Entry 3 is from term 1. It is on R1 and R2: 2 of 3 replicas.",
  );
  await answer(cluster, "Wait");
  await expect(cluster.locator(".yes")).toContainText("Entry 3 is from an older term.");
  await press(cluster, "Next");
  await answer(cluster, "Commit entry 4");
  await expect(cluster.locator(".yes")).toContainText("That commits it, and every entry before it");
});

test("a word of the glossary explains itself to the pointer and to the keyboard", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openDecision(page, 3, 1);
  const tip = page.getByRole("tooltip");
  await cluster.locator(".word", { hasText: "follower" }).click();
  await expect(tip).toHaveText(/^A replica that stores what the leader sends/);
  await expect(tip).toBeInViewport({ ratio: 1 });
  await page.keyboard.press("Tab");
  await expect(tip).toHaveText(/^The replica that a majority has elected/);
  await page.keyboard.press("Escape");
  await expect(tip).toHaveCount(0);
});

test("the manual's glossary has every word that the page explains", () => {
  const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
  const manual = read("docs/src/glossary.md");
  const words = Object.entries<string>(JSON.parse(read("src/text/en/glossary.json")))
    .filter(([key]) => key.endsWith("_forms"))
    .map(([, forms]) => forms.split(", ")[0]);
  expect(words).toContain("read index");
  expect(words.filter((word) => !manual.includes(`**${word}** —`))).toEqual([]);
});
