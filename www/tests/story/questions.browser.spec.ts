/** A story's questions, on screen, on paper and in slides. */
import type { Locator } from "@playwright/test";
import type { RaftStory } from "../../src/features/authoring/story/raft-story.js";
import { violations } from "../access/axe.js";
import { button } from "../arrangement/embed.js";
import { expect, test } from "../cluster.js";
import { notes, otherNotes } from "./notes.js";
import { example, QUESTIONS } from "./stories.js";

const SPOILERS = /Later|crashed|committed|commits entry|commit 1/;

const markup = (story: Locator) =>
  story.evaluate(({ player }: RaftStory) => player?.shadowRoot?.innerHTML);
const height = (story: Locator) => story.evaluate(({ offsetHeight }: RaftStory) => offsetHeight);

test("a story asks its questions before it shows their answers", async ({ page }) => {
  await test.step("nothing gives an answer away before the last guess, and the height stays", async () => {
    const story = await notes(page, `<raft-story>${QUESTIONS}</raft-story>`);
    await expect(story.locator(".current")).toHaveText("One.");
    await expect(story.locator(".legends")).toContainText("candidate");
    await expect(story.locator(".legends")).not.toContainText("hidden");
    const heights = [await height(story)];
    expect(await markup(story)).not.toMatch(SPOILERS);
    await button(story, "Next").click();
    await button(story.getByRole("group", { name: "Is <b> safe?" }), "Yes").click();
    heights.push(await height(story));
    expect(await violations(page, { within: ["raft-story"] })).toEqual([]);
    await page.emulateMedia({ media: "print" });
    await expect(story.locator(".paper")).toContainText("Is it 2?");
    expect(await markup(story)).not.toMatch(SPOILERS);
    await page.emulateMedia({ media: "screen" });
    const files = await story.evaluate((story: RaftStory) => [
      story.svg(),
      story.svg({ answers: true }),
    ]);
    expect(files.map((file) => SPOILERS.test(file))).toEqual([false, true]);
    await button(story, "Yes").last().press("Enter");
    await expect(story.locator(".raft-answer:visible")).toHaveText([
      /^Correct\. Yes/,
      /^Not quite\. No/,
    ]);
    await expect(story.locator("[aria-live]")).toHaveText(/Correct\. Yes.*Not quite\. No/);
    await expect(button(story, "Next")).toBeFocused();
    heights.push(await height(story));
    await page.keyboard.press("ArrowRight");
    await expect(story.locator(".current")).toContainText("Later");
    expect(heights).toEqual(Array(3).fill(await height(story)));
    await page.emulateMedia({ media: "print" });
    await expect(story.locator(".paper")).toContainText("Later");
  });

  await test.step("a jump skips a question, another rule asks again, and `answers` does not ask", async () => {
    await page.emulateMedia({ media: "screen" });
    const text = `${example("figure-8-with-the-bug").replace("safe?", "safe?\n? entry 2 is committed")}S1 restarts`;
    const story = await otherNotes(page, `<raft-story step="5">${text}</raft-story>`);
    await button(story, "Back").click();
    await expect(story.locator(".raft-answer:visible")).toHaveText(/^Yes/);
    await expect(story.getByRole("alert")).toHaveCount(1);
    await button(story, "Next").click();
    await button(story, "Switch the rule back on").click();
    await expect(button(story, "Skip")).toBeVisible();
    await expect(story.getByRole("alert")).toHaveCount(0);
    await story.evaluate((story) => story.toggleAttribute("answers"));
    await expect(story.locator(".raft-answer:visible")).toHaveText(/^No/);
  });

  await test.step("a deck has a fragment for the answers, which hides them again on the way back", async () => {
    const story = await otherNotes(
      page,
      `<div class="reveal ready"><div class="slides" style="height: 700px"><section class="present"><raft-story>${QUESTIONS}</raft-story>`,
    );
    const fragments = page.locator(".fragment");
    const toggle = (at: number) =>
      fragments.nth(at).evaluate(({ classList }) => classList.toggle("visible"));
    await expect(fragments).toHaveCount(3);
    await toggle(0);
    await expect(story.locator(".raft-choices")).toHaveCount(2);
    await toggle(1);
    await expect(story.locator(".raft-answer:visible")).toHaveCount(2);
    await toggle(1);
    await button(story, "No").first().click();
    await button(story, "Skip").last().click();
    await expect(page.locator(".fragment.visible")).toHaveCount(2);
    await toggle(2);
    await expect(story).toHaveJSProperty("step", 3);
  });
});
