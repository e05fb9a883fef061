/** The page “Write a story”, and stories in a frame. */
import { readdirSync, readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { storyLink } from "../../pkg/raftarium.js";
import { fencedBlock } from "../../src/features/authoring/story/editor/take-away.js";
import { violations } from "../access/axe.js";
import { call, expect, ready, test } from "../cluster.js";
import { Driver } from "../driver.js";

const STORY = "replicas: A B C\nA wins\n> A leads.\nB crashes\n> B is <b>down</b>.";
const EXAMPLES = new URL("../../../src/extras/figures/story/examples", import.meta.url);

const field = (page: Page) => page.getByLabel("The story or the table of logs");
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

// The driver loads the core, which makes the links.
test.beforeAll(() => {
  new Driver();
});

test("the editor marks the step and the mistake, and keeps the draft", { tag: "@journey" }, async ({
  page,
}) => {
  await page.goto("./");
  await page.getByRole("link", { name: "For teachers" }).click();
  await page.getByRole("link", { name: "Write a story" }).click();
  await expect(page.locator("header [aria-current]")).toHaveText("For teachers");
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

test("an author types on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });

  await test.step("the editor keeps its picture during a line, and completes the line only when asked", async () => {
    await page.goto("./");
    await expect(page.getByRole("link", { name: "Gallery" })).toBeInViewport({ ratio: 1 });
    await page.getByLabel("Settings of the page").click();
    await page.getByRole("link", { name: "For teachers" }).click();
    const first = page.locator("raft-teachers").getByRole("link").first();
    await expect(first).toHaveAttribute("href", "docs/cluster.html");
    await page.getByRole("link", { name: "Write a story" }).click();
    await field(page).fill(`${STORY}\n`);
    await expect(page.locator(".result .current")).toContainText("down");
    const { keyboard } = page;
    const list = page.getByRole("listbox", { name: "Suggestions" });
    await keyboard.type("B rest");
    await expect(page.locator(".result[inert] .picture")).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await keyboard.press("ArrowDown");
    await keyboard.press("Enter");
    await expect(field(page)).toHaveValue(/\nB restarts ?$/);
    await keyboard.type("\nA sends to ");
    await list.getByRole("option", { name: "C", exact: true }).click();
    await expect(field(page)).toHaveValue(/\nA sends to C ?$/);
    await expect(page.locator(".result:not([inert])")).toBeVisible();
    await keyboard.type("\nC cr\n? C ");
    await expect(field(page)).toHaveValue(/\nC cr\n\? C $/);
    await expect(page.locator(".lines .asks")).toHaveText("? C");
    await expect(list).toBeVisible();
    await field(page).dispatchEvent("keydown", { key: "ArrowDown", isComposing: true });
    await expect(list.getByRole("option", { selected: true })).toHaveCount(0);
    await keyboard.press("Tab");
    await expect(field(page)).not.toBeFocused();
    await expect(list).toBeHidden();
  });

  await test.step("Tab finishes a word, which is no mistake while it has suggestions", async () => {
    await field(page).fill(`${STORY}\n`);
    await expect(page.locator(".result:not([inert])")).toBeVisible();
    await page.keyboard.type("mar");
    await expect(page.locator(".result[inert]")).toBeVisible();
    await expect(page.locator("#mistake, .lines .wrong")).toHaveCount(0);
    await page.keyboard.press("Escape");
    await expect(page.locator("#mistake")).toBeVisible();
    await page.keyboard.press("Control+Space");
    await page.keyboard.press("Tab");
    await page.keyboard.type("C > next in line");
    await expect(page.locator(".lines .directs")).toHaveText("mark C > next in line");
    await expect(page.locator(".result:not([inert])")).toBeVisible();
    expect(await violations(page)).toEqual([]);
  });

  await test.step("a draft is named by its title, and not by its options", async () => {
    await field(page).fill("# quiz\n# From 2024\na: 1");
    await expect(page.locator('option[value^="# quiz"]')).toHaveText("From 2024");
  });

  await test.step("on a dark phone, the editor changes a table and opens it in the laboratory", async () => {
    await page.emulateMedia({ colorScheme: "dark" });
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
});

test("the editor opens links, and hands out its figure", async ({ page }) => {
  await test.step("a link with questions shows its figure first, and offers no answers", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    const withAnswers = page.getByLabel("With answers");
    await page.goto(`./#${storyLink(`${STORY}\n? entry 1 is committed\nB restarts`)}`);
    await expect(page.locator("raft-story")).toBeInViewport({ ratio: 0.5 });
    await expect(field(page)).toBeHidden();

    const quiz = "# quiz\n# From 2024\na: 1 1\nb: 1\nc: 1";
    await page.goto(`./#${storyLink(quiz)}`);
    await press(page, "Show the text, and edit it");
    await expect(field(page)).toBeFocused();
    await expect(withAnswers).toBeHidden();
    const [file] = await Promise.all([page.waitForEvent("download"), press(page, "SVG file")]);
    expect(file.suggestedFilename()).toBe("logs.svg");
    await field(page).fill(`${quiz} 1`);
    await expect(withAnswers).toBeVisible();
  });

  await test.step("a table's block, tag, picture and link have answers only on request", async () => {
    const table = "a: 1 1\nb: 1\nc: 1 2";
    const [withAnswers, wrapped] = [page.getByLabel("With answers"), page.locator("#wrapped")];
    const findings = page.locator("raft-logs .finding");
    await field(page).fill(table);
    await expect(page).toHaveURL(new RegExp(`#${storyLink(table)}$`));
    await page.reload();
    await expect(findings.first()).toBeVisible();
    await expect(withAnswers).not.toBeChecked();
    const links: string[] = [];
    for (const answers of [false, true]) {
      await withAnswers.setChecked(answers);
      await press(page, "Markdown");
      await expect(wrapped).toHaveValue(
        fencedBlock("raft-logs", `${answers ? "# answers\n" : ""}${table}`),
      );
      await press(page, "Tag");
      await expect(wrapped).toHaveValue(answers ? /^<raft-logs answers>/ : /^<raft-logs>/);
      const [file] = await Promise.all([page.waitForEvent("download"), press(page, "SVG file")]);
      expect(file.suggestedFilename()).toBe(answers ? "logs-answers.svg" : "logs.svg");
      await press(page, "Link");
      links.push(new URL(await wrapped.inputValue()).hash);
    }
    await page.goto(`./?reader${links[1]}`);
    await expect(findings.first()).toBeVisible();
    await page.goto(`./?reader${links[0]}`);
    await expect(page.locator("raft-logs").getByRole("rowheader")).toHaveCount(3);
    await expect(findings).toHaveCount(0);
    await expect(withAnswers).toBeHidden();
  });

  await test.step("so have a story's, and the box follows the text's own option", async () => {
    const story = `${STORY}\n? entry 1 is committed\nB restarts`;
    const [withAnswers, wrapped] = [page.getByLabel("With answers"), page.locator("#wrapped")];
    await field(page).fill(story);
    await press(page, "Markdown");
    await expect(wrapped).toHaveValue(fencedBlock("raft-story", story));
    await withAnswers.check();
    await expect(wrapped).toHaveValue(fencedBlock("raft-story", `# answers\n${story}`));
    await withAnswers.uncheck();
    await field(page).fill(`# answers\n${story}`);
    await expect(withAnswers).toBeChecked();
    await withAnswers.uncheck();
    await press(page, "Link");
    await expect(wrapped).toHaveValue(new RegExp(`#${storyLink(story)}$`));
  });

  await test.step("the editor shows a doubt once, and saves or copies a PNG that fits a canvas", async () => {
    const warnings: string[] = [];
    page.on(
      "console",
      (message) => message.text().startsWith("<raft-") && warnings.push(message.text()),
    );
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.setViewportSize({ width: 1280, height: 800 });
    await field(page).fill("Leader: 1\nB: 1\nB crashes");
    await expect(page.getByText("Line 1: “Leader”")).toHaveCount(1);
    const [file] = await Promise.all([page.waitForEvent("download"), press(page, "PNG file")]);
    // The width follows the signature and the first chunk's length and name.
    expect(readFileSync(await file.path()).readUInt32BE(16)).toBe(1520);
    await press(page, "Copy as PNG");
    await expect(page.getByText("The picture is on the clipboard.")).toBeVisible();
    expect(await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types)).toEqual([
      "image/png",
    ]);
    await page.evaluate(
      (link) => location.assign(`#${link}`),
      storyLink(`replicas: a b c d e\n${"a crashes\na restarts\n".repeat(100)}`),
    );
    await expect(page.locator("raft-story")).toHaveJSProperty("steps", 200);
    await press(page, "PNG file");
    await expect(page.getByText("cannot make a PNG of this size")).toBeVisible();
    expect(warnings).toEqual([expect.stringContaining("Line 1: “Leader”")]);
  });

  await test.step("a quiz stays a quiz in its tag, in its link, and after an edit in the figure", async () => {
    const top = "# quiz id=exam\n# From 2024\n";
    await field(page).fill(`${top}S1: 5 6 7\nS2: 5 8\nS3: 5 8`);
    await page.getByLabel("Term of entry 3 of S2").fill("8");
    await expect.soft(field(page)).toHaveValue(`${top}S1: 5 6 7\nS2: 5 8 8\nS3: 5 8\n`);
    await press(page, "Tag");
    await expect.soft(page.locator("#wrapped")).toHaveValue(/^<raft-logs quiz id="exam">/);
    await press(page, "Link");
    const { hash } = new URL(await page.locator("#wrapped").inputValue());

    // Each of these shows the first question, and no other.
    for (const address of ["./?again", "player.html"]) {
      await page.goto(address + hash);
      await expect.soft(page.locator("raft-logs .question")).toHaveCount(1);
      await expect.soft(page.locator("raft-logs [aria-live] > *")).toHaveCount(0);
    }
  });
});

test("a frame shows the figure that its address names", async ({ page }) => {
  await test.step("a frame shows the story in its query or its link", async () => {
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

  await test.step("a frame follows a dark system, and wastes no lines on a role or a caption", async () => {
    await page.setViewportSize({ width: 800, height: 580 });
    await page.emulateMedia({ colorScheme: "dark" });
    await page.goto("player.html?paused");
    const cluster = page.locator("raft-cluster");
    await expect(cluster).toHaveCSS("color-scheme", "dark");
    await ready(cluster);
    await call(cluster, ({ controller }) => controller.selection.showTab("table"));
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

    await page.goto(
      'player.html?parts=guide&scenario={"story":"Go.","rules":["longest-log-wins"]}',
    );
    await expect(page.locator("raft-guide .flaw")).toContainText("only the lengths");
  });
});
