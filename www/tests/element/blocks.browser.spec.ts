/** Code blocks and tags in a page that a site generator has made, and that a framework may own. */
import { expect, nextFrames, test } from "../cluster.js";
import { openNotes } from "./notes-page.js";

const SCRIPT = '<script type="module" src="raftarium.mjs"></script>';
const ROWS = "a: 1 2\nb: 1\nc: 1";
const BLOCKS = [
  `<pre><code class="language-raft-logs">${ROWS}</code></pre>`,
  `<div class="language-raft-logs"><button>Copy</button><pre><code>${ROWS}</code></pre></div>`,
  `<pre class="raft-logs">${ROWS}</pre>`,
].join("<p>Text</p>");

const UNCLOSED = `<raft-logs><pre>${ROWS}</pre><p></raft-logs></p>`;
const VALID = "<raft-logs><p>b: 1</p><p></p><h2>A comment</h2></raft-logs>";
/** The markup of each step's section, by its id. */
const SECTIONS = {
  hydrated: BLOCKS,
  generated: `<div class="highlight-raft-logs"><div class="highlight"><pre><span></span>${ROWS}</pre></div></div>
    <marp-pre style="display: block"><code class="language-raft-logs">${ROWS}</code></marp-pre>`,
  reused: BLOCKS,
  edited: `<article contenteditable>${BLOCKS}</article>${BLOCKS}`,
  paragraphs: `<p><raft-logs></p><pre>${ROWS}</pre><p></raft-logs></p>
    <p><raft-logs></raft-logs></p><pre>a: 1 2 3</pre><p>Text</p>`,
  unclosed: `${UNCLOSED}<h2>One</h2>${UNCLOSED}<h2>Two</h2>${VALID}`,
};

test("the blocks and tags of a generated page become tables", async ({ page }) => {
  const sections = Object.entries(SECTIONS).map(
    ([id, markup]) => `<section id="${id}">${markup}</section>`,
  );
  await openNotes(page, `${SCRIPT}<main>${sections.join("")}</main>`);

  await test.step("each node of the host keeps its position, by which hydration finds it", async () => {
    const section = page.locator("#hydrated");
    await expect(section.getByRole("row", { name: /^a 1 2/ })).toHaveCount(3);
    await expect(section.locator("code:visible, button:text-is('Copy'):visible")).toHaveCount(0);
    // Like Vue, this deletes the nodes at the end for which the host's own copy has none.
    const hydrated = await section.evaluate((section, innerHTML) => {
      const hydrate = (node: Node, own: Node) => {
        for (const [at, child] of [...node.childNodes].entries()) {
          const expected = own.childNodes[at];
          expected ? hydrate(child, expected) : child.remove();
        }
      };
      hydrate(section, Object.assign(document.createElement("section"), { innerHTML }));
      return section.innerHTML;
    }, BLOCKS);
    expect(hydrated).toBe(BLOCKS);
    await expect(section.getByRole("row", { name: /^a 1 2/ })).toHaveCount(3);
  });

  await test.step("the blocks of MyST and Marp become figures", async () => {
    const section = page.locator("#generated");
    await expect(section.getByRole("row", { name: /^a 1 2/ })).toHaveCount(2);
    await expect(section.locator("code:visible, pre:visible")).toHaveCount(0);
  });

  await test.step("a block that the host reuses for other code is shown again", async () => {
    const section = page.locator("#reused");
    await expect(section.locator("raft-logs")).toHaveCount(3);
    await page.evaluate(() => {
      for (const marked of document.querySelectorAll("#reused [class]")) {
        marked.className = "language-yaml";
      }
    });
    await expect(section.locator("raft-logs")).toHaveCount(0);
    await expect(section.getByText(ROWS).filter({ visible: true })).toHaveCount(3);
  });

  await test.step("a block in a text editor stays text", async () => {
    const section = page.locator("#edited");
    await expect(section.locator("raft-logs")).toHaveCount(3);
    expect(await section.locator("article").innerHTML()).toBe(BLOCKS);
  });

  await test.step("a tag in a paragraph finds its text, and takes no other", async () => {
    const section = page.locator("#paragraphs");
    await expect(section.getByRole("row", { name: /^a 1 2/ })).toHaveCount(1);
    await expect(section.locator("pre:visible")).toHaveText(["a: 1 2 3"]);
  });

  await test.step("a tag whose end is in a paragraph does not swallow the page", async () => {
    const section = page.locator("#unclosed");
    await expect(section.locator(":scope > h2")).toHaveText(["One", "Two"]);
    await expect(section.getByRole("row", { name: /^a 1 2/ })).toHaveCount(2);
  });
});

test("a slide gets a story's fragments only when its deck has started", async ({ page }) => {
  const story = "<raft-story>replicas: A B C\nA wins\n> One\nB crashes\n> Two</raft-story>";
  await openNotes(
    page,
    `${SCRIPT}<div class="reveal"><div class="slides"><section>${story}</section></div></div>`,
  );
  await expect(page.locator("raft-story[data-fitted]")).toHaveJSProperty("steps", 2);
  await nextFrames(page, 2);
  expect(await page.locator(".fragment").count()).toBe(0);
  await page.locator(".reveal").dispatchEvent("ready");
  await expect(page.locator(".fragment")).toHaveCount(1);
});

test("a block is drawn only after its host has hydrated the page", async ({ page }) => {
  const docusaurus = `<script>
    const { dataset } = document.documentElement;
    dataset.hasHydrated = false;
    onload = () => setTimeout(() => {
      dataset.early = document.querySelectorAll("raft-logs").length;
      dataset.hasHydrated = true;
    }, 500);
  </script>`;
  await openNotes(page, `${docusaurus}${SCRIPT}${BLOCKS}`);
  await expect(page.locator("html")).toHaveAttribute("data-early", "0");
  await expect(page.locator("raft-logs")).toHaveCount(3);
});
