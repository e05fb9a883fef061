/** The page “Write a story”, and stories in a frame. */
import { readdirSync, readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { marked } from "marked";
import { storyLink } from "../../pkg/raftarium.js";
import { Drafts } from "../../src/features/authoring/story/editor/drafts.js";
import { fencedBlock, storyTag } from "../../src/features/authoring/story/editor/take-away.js";
import { violations } from "../access/axe.js";
import { call, expect, ready, test } from "../cluster.js";
import { Driver } from "../driver.js";

const STORY = "replicas: A B C\nA wins\n> A leads.\nB crashes\n> B is <b>down</b>.";
const EXAMPLES = new URL("../../../src/story/examples", import.meta.url);

const field = (page: Page) => page.getByLabel("The story or the table of logs");
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

test("a block and a tag carry any text through Markdown", () => {
  const text = "\nA wins\n\n \n````\n> </raft-story> &amp; *x* {{y}} $1";
  expect(marked.lexer(fencedBlock("raft-story", text))[0]).toMatchObject({ type: "code", text });
  const tag = storyTag(text);
  expect(marked.lexer(tag)[0]).toMatchObject({ type: "html", text: tag });
  const inside = /^<raft-story>\n<pre>\n([^<>{*]*)\n<\/pre>\n<\/raft-story>$/.exec(tag)?.[1];
  expect(inside?.replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(code))).toBe(text);
});

test("an edit changes only its own draft", () => {
  const drafts = new Drafts();
  drafts.change("an example", "a");
  drafts.change("a link", "a");
  drafts.change("a", "ab");
  expect(drafts.all).toEqual(["ab", "a"]);
  drafts.change("a", "");
  expect(drafts.all).toEqual(["ab"]);
});

test("the editor marks the step and the mistake, and keeps the draft @journey", async ({
  page,
}) => {
  await page.goto("./");
  await page.getByRole("link", { name: "For teachers" }).click();
  await page.getByRole("link", { name: "Write a story" }).click();
  await expect(page.locator("[label=Stories] option")).toHaveCount(readdirSync(EXAMPLES).length);
  await field(page).fill(`${STORY}\nB wins`);
  await expect(page.locator(".lines .wrong")).toHaveText("B wins");
  await page.getByRole("button", { name: /^Line 6:/ }).press("Enter");
  await page.keyboard.press("Backspace");
  await page.keyboard.press("Backspace");
  const step = page.locator(".lines .now");
  await expect(step).toHaveText(["B crashes", "> B is <b>down</b>."]);
  await press(page, "Back");
  await expect(step.last()).toHaveText("> A leads.");

  const [file] = await Promise.all([page.waitForEvent("download"), press(page, "SVG file")]);
  expect(readFileSync(await file.path(), "utf8")).toContain("A leads.");
  await press(page, "Link");
  const link = await page.getByLabel("The link, which").inputValue();
  await expect(page).toHaveURL(link);
  await page.goto(link.slice(0, -9));
  await expect(page.getByRole("alert")).toContainText("This link cannot be opened");
  await page.goto(link);
  await expect(field(page)).toHaveValue(STORY);
  await page.getByLabel("Start from", { exact: true }).selectOption({ label: "Figure 7" });
  await expect(field(page)).toHaveValue(/^term: 8\nL:/);
  await page.goto("./?again#story");
  await expect(field(page)).toHaveValue(STORY);
});

test("on a dark phone, the editor changes a table and opens it in the laboratory", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ colorScheme: "dark" });
  await page.goto("./#story");
  await field(page).fill("a: 1\nb: 1(\nc: 1");
  await expect(page.locator(".lines .wrong")).toHaveText("b: 1(");
  await field(page).fill("# quiz\na: 1 1\nb: 1\nc: 1");
  await expect(page.locator("#wrapped")).toHaveValue(/^```raft-logs\n# quiz\n/);
  await page.getByLabel("Term of entry 2 of b").fill("1");
  await expect(field(page)).toHaveValue(/b: 1 1/);
  await expect(page.locator('option[value^="# quiz"]')).toHaveCount(1);
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  await press(page, "Open in the laboratory");
  await expect(page).toHaveURL(/#run\./);
});

test("a frame shows the story in its query or its link", async ({ page }) => {
  // The driver loads the core, which makes the links.
  new Driver();
  const story = page.locator("raft-story");
  await page.goto(`player.html?step=2&story=${encodeURIComponent(STORY)}`);
  await expect(story).toHaveJSProperty("steps", 2);
  await expect(story).toHaveJSProperty("step", 2);
  await page.goto(`player.html#${storyLink(STORY)}`);
  await expect(story).toHaveJSProperty("text", STORY);
  await page.goto(`player.html#${storyLink("a: 1\nb: 1")}`);
  await expect(page.getByRole("rowheader")).toHaveText(["a", "b"]);
  await page.goto("player.html#story.1.x");
  await expect(page.getByRole("alert")).toContainText("This link cannot be opened");
});

test("a frame follows a dark system, and wastes no lines on a role or a caption", async ({
  page,
}) => {
  await page.setViewportSize({ width: 800, height: 580 });
  await page.emulateMedia({ colorScheme: "dark" });
  await page.goto("player.html?paused");
  const cluster = page.locator("raft-cluster");
  await expect(cluster).toHaveCSS("color-scheme", "dark");
  await ready(cluster);
  await call(cluster, ({ controller }) => controller.showTab("table"));
  const lines = await page
    .getByRole("cell", { name: "follower" })
    .first()
    .evaluate((cell) => {
      const range = new Range();
      range.selectNodeContents(cell);
      return range.getClientRects().length;
    });
  expect(lines).toBe(1);

  await page.goto('player.html?parts=guide&scenario={"story":[{"say":"Short."}]}');
  const caption = await page.getByText("Short.").boundingBox();
  const next = await page.getByRole("button", { name: "Next" }).boundingBox();
  expect(Number(next?.y) - Number(caption?.y)).toBeLessThan(50);

  await page.goto('player.html?parts=guide&scenario={"story":"Go.","rules":["longest-log-wins"]}');
  await expect(page.locator("raft-guide .flaw")).toContainText("only the lengths");
});
