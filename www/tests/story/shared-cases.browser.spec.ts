/** The reader of blocks in HTML, which the program has too. `tests/commands_and_files/notes/shared_cases.rs` gives it the same cases. */
import blocks from "../../../tests/commands_and_files/notes/html.json" with { type: "json" };
import type { RaftStory } from "../../src/features/authoring/story/raft-story.js";
import { expect, test } from "../cluster.js";
import { notes } from "./notes.js";

test("a block in HTML has the text that its author wrote", async ({ page }) => {
  // Reading needs no wasm. Both tags have the same reader, but only a story shows its text.
  await page.route("**/*.wasm", () => {});
  const sections = blocks.map(({ html }) => `<section>${html}</section>`);
  const stories = await notes(page, sections.join("").replaceAll("raft-logs", "raft-story"));
  await expect(page.locator("raft-story:defined")).toHaveCount(blocks.length);
  const texts = await stories.evaluateAll((all: RaftStory[]) => all.map(({ text }) => text));
  for (const [at, { about, text }] of blocks.entries()) {
    expect.soft(texts[at]?.trim().replaceAll(/\s*\n/g, "\n"), about).toBe(text);
  }
});
