// Checks the figures that a page makes of the blocks in `fences.md`.

import assert from "node:assert/strict";
import { appendFileSync, readFileSync } from "node:fs";

const MARKDOWN = readFileSync(new URL("fences.md", import.meta.url), "utf8");
const BLOCKS = [...MARKDOWN.matchAll(/```(\S+)\n(.*?)\n```/gs)].map(([, tag, text]) => ({ tag, text }));

/** Adds the blocks to a page, in Markdown or as CommonMark renders them. */
export function addFences(file) {
  const html = BLOCKS.map(({ tag, text }) => `<pre><code class="language-${tag}">${text.replaceAll("<", "&lt;")}</code></pre>`);
  appendFileSync(file, `\n${file.endsWith(".html") ? html.join("") : MARKDOWN}`);
}

export async function showsFences(page) {
  const story = page.locator("raft-story[data-raft-fence]");
  await page.waitForFunction(() => document.querySelector("raft-story")?.steps === 2);
  await story.evaluate((element) => (element.step = 2));
  await page.locator("#fenced").scrollIntoViewIfNeeded();
  await page.locator("#fenced").getByText("a and b can win the next election.").waitFor();
  await story.getByText('Only S2 has <b>x</b> & {{ "its" }} value.').filter({ visible: true }).first().waitFor();
  const figures = await page
    .locator("[data-raft-fence]")
    .evaluateAll((all) => all.map((figure) => ({ tag: figure.localName, text: figure.textContent.trimEnd() })));
  assert.deepEqual(figures, BLOCKS);
  assert.equal(await page.locator("pre code:visible, pre:not(:has([data-raft-fence])):visible").count(), 0, "the code is hidden");
}

/** Checks `vitepress/group.md`, whose tabs find their blocks by position. */
export async function showsOneTab(page) {
  await page.locator("#after").waitFor({ state: "attached" });
  for (const tab of ["Before", "After", "Before"]) {
    await page.locator(".tabs").getByText(tab).click();
    assert.deepEqual(await page.locator("raft-logs:visible").evaluateAll((all) => all.map(({ id }) => id)), [tab.toLowerCase()]);
  }
}

/** Follows a single-page site's links to a page without blocks, and back. */
export async function keepsFencesAfterNavigation(page, link) {
  await page.evaluate(() => (globalThis.isSamePage = true));
  await page.getByRole("link", { name: link }).first().click();
  await page.locator("[data-raft-fence]").first().waitFor({ state: "detached" });
  await page.goBack();
  await showsFences(page);
  assert.ok(await page.evaluate(() => globalThis.isSamePage), "the site did not reload");
}
