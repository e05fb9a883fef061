/** Code blocks and tags in a page that a site generator has made, and that a framework may own. */
import { readdirSync, readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expect, nextFrames, test } from "../cluster.js";

const ROWS = "a: 1 2\nb: 1\nc: 1";
const BLOCKS = [
  `<pre><code class="language-raft-logs">${ROWS}</code></pre>`,
  `<div class="language-raft-logs"><button>Copy</button><pre><code>${ROWS}</code></pre></div>`,
  `<pre class="raft-logs">${ROWS}</pre>`,
].join("<p>Text</p>");

async function openNotes(page: Page, content: string): Promise<void> {
  const body = `<!doctype html><link rel="icon" href="data:,"><script type="module" src="raftarium.mjs"></script>
    <main>${content}</main>`;
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
}

test("each node of the host keeps its position, by which hydration finds it", async ({ page }) => {
  await openNotes(page, BLOCKS);
  await expect(page.getByRole("row", { name: /^a 1 2/ })).toHaveCount(3);
  await expect(page.locator("code:visible, button:text-is('Copy'):visible")).toHaveCount(0);
  // Like Vue, this deletes the nodes at the end for which the host's own copy has none.
  const hydrated = await page.locator("main").evaluate((main, innerHTML) => {
    const hydrate = (node: Node, own: Node) => {
      for (const [at, child] of [...node.childNodes].entries()) {
        const expected = own.childNodes[at];
        expected ? hydrate(child, expected) : child.remove();
      }
    };
    hydrate(main, Object.assign(document.createElement("main"), { innerHTML }));
    return main.innerHTML;
  }, BLOCKS);
  expect(hydrated).toBe(BLOCKS);
  await expect(page.getByRole("row", { name: /^a 1 2/ })).toHaveCount(3);
});

test("the blocks of MyST and Marp become figures", async ({ page }) => {
  await openNotes(
    page,
    `<div class="highlight-raft-logs"><div class="highlight"><pre><span></span>${ROWS}</pre></div></div>
    <marp-pre style="display: block"><code class="language-raft-logs">${ROWS}</code></marp-pre>`,
  );
  await expect(page.getByRole("row", { name: /^a 1 2/ })).toHaveCount(2);
  await expect(page.locator("code:visible, pre:visible")).toHaveCount(0);
});

test("a block that the host reuses for other code is shown again", async ({ page }) => {
  await openNotes(page, BLOCKS);
  await expect(page.locator("raft-logs")).toHaveCount(3);
  await page.evaluate(() => {
    for (const marked of document.querySelectorAll("main [class]")) {
      marked.className = "language-yaml";
    }
  });
  await expect(page.locator("raft-logs")).toHaveCount(0);
  await expect(page.getByText(ROWS).filter({ visible: true })).toHaveCount(3);
});

test("a block in a text editor stays text", async ({ page }) => {
  await openNotes(page, `<article contenteditable>${BLOCKS}</article>${BLOCKS}`);
  await expect(page.locator("raft-logs")).toHaveCount(3);
  expect(await page.locator("article").innerHTML()).toBe(BLOCKS);
});

test("a slide gets a story's fragments only when its deck has started", async ({ page }) => {
  const story = "<raft-story>replicas: A B C\nA wins\n> One\nB crashes\n> Two</raft-story>";
  await openNotes(
    page,
    `<div class="reveal"><div class="slides"><section>${story}</section></div></div>`,
  );
  await expect(page.locator("raft-story[data-fitted]")).toHaveJSProperty("steps", 2);
  await nextFrames(page, 2);
  expect(await page.locator(".fragment").count()).toBe(0);
  await page.locator(".reveal").dispatchEvent("ready");
  await expect(page.locator(".fragment")).toHaveCount(1);
});

test("a tag in a paragraph finds its text, and takes no other", async ({ page }) => {
  await openNotes(
    page,
    `<p><raft-logs></p><pre>${ROWS}</pre><p></raft-logs></p>
    <p><raft-logs></raft-logs></p><pre>a: 1 2 3</pre><p>Text</p>`,
  );
  await expect(page.getByRole("row", { name: /^a 1 2/ })).toHaveCount(1);
  await expect(page.locator("pre:visible")).toHaveText(["a: 1 2 3"]);
});

test("a tag whose end is in a paragraph does not swallow the page", async ({ page }) => {
  const table = `<raft-logs><pre>${ROWS}</pre><p></raft-logs></p>`;
  const valid = "<raft-logs><p>b: 1</p><p></p><h2>A comment</h2></raft-logs>";
  await openNotes(page, `${table}<h2>One</h2>${table}<h2>Two</h2>${valid}`);
  await expect(page.locator("main > h2")).toHaveText(["One", "Two"]);
  await expect(page.getByRole("row", { name: /^a 1 2/ })).toHaveCount(2);
});

test("the manual and the READMEs offer tags in the form that survives Markdown", () => {
  const root = new URL("../../../", import.meta.url);
  const manual = readdirSync(new URL("docs/src", root)).map((name) => `docs/src/${name}`);
  const tags = ["README.md", "docs/README.zh-Hans.md", "www/packaging/README.md", ...manual]
    .filter((name) => name.endsWith(".md"))
    .map((name) => readFileSync(new URL(name, root), "utf8"))
    .flatMap((text) => text.match(/<(raft-story|raft-logs)[^`]*?<\/\1>/g) ?? []);
  expect(tags).not.toEqual([]);
  expect(tags.filter((tag) => !/^<[^>]+>\n<pre>\n(.+\n)+<\/pre>\n<[^>]+>$/.test(tag))).toEqual([]);
});
