/** `<raft-story>` in a page with the light script. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import type { RaftStory } from "../../src/features/authoring/story/raft-story.js";
import { violations } from "../access/axe.js";
import { button } from "../arrangement/embed.js";
import { expect, ready, test, view } from "../cluster.js";
import { example, FAULTS } from "./stories.js";

async function notes(page: Page, content: string) {
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="raftarium.mjs"></script>${content}`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
  return page.locator("raft-story");
}

test("a story far below the screen reads, prints, saves and takes the focus, and its markup stays text", async ({
  page,
}) => {
  const text = 'replicas: "&lt;b>" c\nc wins\n> One &lt;b>.\nc crashes\n> Two.';
  const story = await notes(page, `<raft-story style="margin-top: 900vh">${text}</raft-story>`);
  const steps = story.getByRole("list", { name: "Steps" });
  await expect(steps.getByRole("paragraph")).toHaveText(["One <b>.", "Two."]);
  await expect(story.getByRole("img")).toHaveAccessibleName(/^<b>: Follower.* c: Leader/);
  await page.emulateMedia({ media: "print" });
  await expect(steps.locator("svg:visible")).toContainText(["<b>", "<b>"]);
  await expect(story.getByRole("button")).toHaveCount(0);
  await expect(story.locator("b")).toHaveCount(0);
  await page.emulateMedia({ media: "screen" });
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await page.keyboard.press("Tab");
  await expect(story).toBeFocused();
  expect(await violations(page, { within: ["raft-story"] })).toEqual([]);
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    button(story, "Save as SVG").click(),
  ]);
  expect(readFileSync(await file.path(), "utf8")).toContain("Two.");
});

test("a story keeps its height through its steps, and the reader takes over and returns", async ({
  page,
}) => {
  const story = await notes(page, `<raft-story>${FAULTS}</raft-story>`);
  const seen = await story.evaluate(async (story: RaftStory) => {
    await story.ready;
    const lines: number[] = [];
    const heights = new Set<number>();
    document.addEventListener("raft-step", ({ detail }) => lines.push(detail.firstLine));
    do {
      await new Promise(requestAnimationFrame);
      heights.add(story.offsetHeight);
    } while (story.next());
    story.previous();
    return { lines, heights: heights.size };
  });
  expect(seen).toEqual({ lines: [5, 7, 9, 12, 9], heights: 1 });
  await button(story, "Take over from here").click();
  await expect(story).toContainText("a is R1");
  const cluster = story.locator("raft-cluster");
  await ready(cluster);
  await expect
    .poll(async () => (await view(cluster)).replicas.map(({ log }) => log.last_index))
    .toEqual([1, 1, 0]);
  await button(story, "Back to the story").click();
  await expect(button(story, "Take over from here")).toBeFocused();
  await expect(story).toHaveJSProperty("step", 4);
});

test("a story loads after a retry, its bug switches off, and a mistake names its line", async ({
  page,
  complaints,
}) => {
  await page.route("**/*.wasm", (route) => route.fulfill({ status: 503 }));
  const story = await notes(
    page,
    `<raft-story step="99">${example("forgotten-vote")}</raft-story>`,
  );
  await story.getByRole("alert").waitFor();
  await page.unroute("**/*.wasm");
  await button(story, "Try again").click();
  await expect(story).toContainText("Broken on purpose");
  await expect(story.getByRole("img")).toContainText("TWO LEADERS");
  await button(story, "Switch the rule back on").click();
  await expect(story.getByRole("img")).not.toContainText("TWO LEADERS");
  await story.evaluate((story) => story.replaceChildren("replicas: a b\na dances"));
  await expect(story.getByRole("alert")).toContainText("Line 2: a dances");
  expect(complaints.splice(0).filter((text) => !text.includes("503"))).toEqual([]);
});

test("a table's repair keeps each rejection readable, and offers its story", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const story = await notes(page, "<raft-logs answers>S1: 3\nS2: 3 3 4\nS3: 3 3 5</raft-logs>");
  await page.getByRole("button", { name: "S3", exact: true }).click();
  await page.getByRole("button", { name: "Repair the logs" }).click();
  await button(story, "Next").click();
  await expect(story.getByRole("img")).toHaveAccessibleName(/^S1: [^;]*; log: 3, 3, 5/);
  await expect(button(story, /nextIndex/).first()).toBeVisible();
  await button(story, /prevLogIndex/)
    .first()
    .click();
  await expect(story.getByRole("img")).toHaveAccessibleName(/^S1: [^;]*; log: 3;/);
  await page.getByText("This run as a story").click();
  await expect(page.locator("pre:visible")).toContainText("S3 sends to S1");
});
