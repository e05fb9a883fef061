/** Drops each of our files and links on the site. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { call, expect, openPage, test } from "../cluster.js";

const saved = (name: string) =>
  readFileSync(new URL(`../../../tests/saved/files/${name}`, import.meta.url), "utf8");

const STORY = "replicas: S1 S2 S3\r\nS1 wins\r\nput x=1 at S1\r\nS1 sends to S2";
const TABLE = "S1: 1 1 2\nS2: 1 1\nS3: 1";
const recording = (title: string) => ({ scenario: { title }, seed: 1, interventions: [] });

async function drop(page: Page, text: string, as: "file" | "text" = "file"): Promise<void> {
  await page.evaluate(
    ({ text, as }) => {
      const dataTransfer = new DataTransfer();
      if (as === "file") {
        dataTransfer.items.add(new File([text], "mine.txt"));
      } else {
        dataTransfer.setData("text/plain", text);
      }
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    { text, as },
  );
}

test("each of our inputs opens in its own part of the site", async ({ page }) => {
  const cluster = await openPage(page);
  const opens = async (text: string, section: string, as?: "text") => {
    await drop(page, text, as);
    await expect(page.locator("body")).toHaveAttribute("data-section", section);
  };
  const editor = page.locator("raft-editor textarea").first();
  const title = () => call(cluster, ({ controller }) => controller.run?.scenario.title);

  await opens(STORY, "story");
  await expect(editor).toHaveValue(STORY.replaceAll("\r", ""));
  await opens(JSON.stringify({ title: "A scenario" }), "laboratory");
  await expect.poll(title).toBe("A scenario");
  await opens(TABLE, "story");
  await expect(editor).toHaveValue(TABLE);
  await opens(JSON.stringify(recording("A recording")), "laboratory");
  await expect.poll(title).toBe("A recording");
  await opens(saved("stories/figure-8.link"), "story", "text");
  await expect(editor).toHaveValue(/Figure 8/);
  await opens("#story.1.AAAA.000000", "story");
  await expect(page.getByText("this link is damaged")).toBeVisible();
  const steps = [{ say: "Look.", at_us: 0 }];
  await opens(
    JSON.stringify({ title: "A", recording: recording("A lesson"), steps }),
    "laboratory",
  );
  await expect.poll(title).toBe("A lesson");
  await opens('{"homework": 1, "solutions": [[0, "run.1."]]}', "laboratory");
  await expect(page.getByText("Open its exercise").first()).toBeVisible();
  await opens(saved("exercise.link"), "learn");
  await opens(saved("figure-8.link"), "laboratory");
  await opens(saved("sheet/sheet.json"), "learn");
  await opens('{"lifetime": 5, "replicas": 3, "requests": 10, "mix": 0}', "own");
  await opens(saved("page/progress.json"), "learn");
  await expect
    .poll(() => call(cluster, ({ controller }) => controller.guide.school.progress.isDone(9)))
    .toBe(true);
  await opens(saved("page/stage.link"), "own");
  await expect(page.getByText("// My replication").first()).toBeVisible();
  await opens(saved("answers/answers.json"), "teachers");
  await opens(`${STORY}\nS1 crahses`, "story");
  await expect(editor).toHaveValue(/crahses/);
});
