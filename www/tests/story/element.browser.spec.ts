/** `<raft-story>` in a page with the light script. */
import { readFileSync } from "node:fs";
import type { RaftStory } from "../../src/features/authoring/story/raft-story.js";
import { violations } from "../access/axe.js";
import { button } from "../arrangement/embed.js";
import { expect, ready, test, view } from "../cluster.js";
import { notes, otherNotes } from "./notes.js";
import { example, FAULTS, QUESTIONS } from "./stories.js";

test("a story is read on a wide screen and on paper", async ({ page }) => {
  await test.step("a story far below the screen reads, prints, saves and takes the focus, and its markup stays text", async () => {
    const text = 'replicas: "&lt;b>" c\nc wins\n> One &lt;b>.\nc crashes\n> Two.';
    const story = await notes(page, `<raft-story style="margin-top: 900vh">${text}</raft-story>`);
    const steps = story.getByRole("list", { name: "Steps" });
    await expect(steps.locator(".heading")).toHaveText(["One <b>.", "Two."]);
    await expect(story.locator(".state")).toHaveAccessibleName(/^<b>: follower.* c: leader/);
    await page.emulateMedia({ media: "print" });
    await expect(story.locator("svg:visible")).toContainText(["One <b>.", "Two."]);
    // The smallest text has 11 px, and 15 cm have 425 pt.
    const width = Number(await story.locator(".paper svg").first().getAttribute("width"));
    expect((11 * 425) / width).toBeGreaterThanOrEqual(7);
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

  await test.step("a story of 2,000 steps plays", async () => {
    const text = `replicas: a b\n${"a crashes\na restarts\n".repeat(1000)}`;
    const story = await otherNotes(page, `<raft-story step="1999">${text}</raft-story>`);
    await button(story, "Next").click();
    await expect(story).toHaveJSProperty("step", 2000);
    await expect(story.locator(".exchange")).toContainText("restart");
  });

  await test.step("a set-up is not counted, a mark is drawn, and `hide` and `print` apply", async () => {
    const text =
      "replicas: A B C\nA wins\nbegin here\nput x=1 at A\nA sends to B\nmark entry 1 at A B > most\n> One.";
    const story = await otherNotes(
      page,
      `<raft-story hide="legend,store" print="logs">${text}</raft-story>`,
    );
    await expect(story).toHaveJSProperty("steps", 1);
    await expect(story.locator(".picture")).toContainText(/AppendEntries.*most/);
    await expect(story.locator(".picture")).not.toContainText("RequestVote");
    await expect(story.locator(".state")).not.toContainText("store");
    await expect(story.locator(".legends")).toHaveText("");
    await page.emulateMedia({ media: "print" });
    await expect(story.locator(".paper")).toContainText("most");
    await expect(story.locator(".paper")).not.toContainText("AppendEntries");
  });
});

test("a story fits its given width, and a phone", async ({ page }) => {
  await test.step("a block's options apply to the screen and the file", async () => {
    const story = await notes(
      page,
      `<pre class="raft-story"># range=2-3 step=3 width=5in theme=dark view=logs\n${FAULTS}</pre>`,
    );
    await expect(story.locator(".current")).toHaveText("Another copy is lost.");
    await expect(button(story, "Step 3 of 3")).toHaveAttribute("aria-pressed", "true");
    await expect(story.locator(".picture.alone")).toHaveCSS("width", "480px");
    expect(
      await story.evaluate((story: RaftStory) => [
        story.next(),
        story.previous(),
        story.previous(),
      ]),
    ).toEqual([false, true, false]);
    const file = await story.evaluate((story: RaftStory) => story.svg());
    expect(file).toMatch(/^<svg[^>]* width="480".*Its entry is slow/);
    expect(file).not.toMatch(/A request waits|AppendEntries/);
    const lightFile = await story.evaluate((story: RaftStory) => {
      story.theme = "light";
      return story.svg();
    });
    expect(lightFile).not.toBe(file);
  });

  await test.step("a phone shows all of a long step, with the roles beside its end, and “Next” in sight", async () => {
    await page.setViewportSize({ width: 360, height: 1200 });
    const text =
      "replicas: A B C D\nB times out\nD times out\nB asks C\nD asks A\nB asks A D\nD asks B C\n> Two votes each.\nA crashes\n> Later.";
    const story = await otherNotes(page, `<raft-story>${text}</raft-story>`);
    await story.locator(".picture.beside .continuation").first().waitFor();
    for (const area of await story.locator(".area").all()) {
      await expect(area).toBeInViewport({ ratio: 0.99 });
    }
    expect((await story.locator(".state").boundingBox())?.x).toBeGreaterThan(240);
    await page.setViewportSize({ width: 360, height: 300 });
    await expect(button(story, "Next")).toBeInViewport();
    await story.locator(".current").evaluate((caption) => caption.scrollIntoView());
    await expect(button(story, "Next")).toBeInViewport();
    await button(story, "Next").click();
    await expect(story.locator(".exchange")).toBeInViewport();
  });

  await test.step("a story keeps its height through its steps, and the reader takes over and returns", async () => {
    // Some steps wrap at this width, and others don't.
    await page.setViewportSize({ width: 320, height: 740 });
    const story = await otherNotes(page, `<raft-story>${FAULTS}</raft-story>`);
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
    await page.setViewportSize({ width: 1280, height: 720 });
    const painted = await page.evaluateHandle(() => {
      const [texts, { fillText }] = [new Set<string>(), CanvasRenderingContext2D.prototype];
      CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
        texts.add(text);
        fillText.call(this, text, ...place);
      };
      return texts;
    });
    await button(story, "Take over from here").click();
    await expect
      .poll(() => painted.evaluate((texts) => [...texts]))
      .toEqual(expect.arrayContaining(["R1", "a", "R3", "c"]));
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
});

test("a story waits for its wasm module", async ({ page, complaints }) => {
  const failure = Promise.withResolvers<void>();
  await page.route("**/*.wasm", async (route) => {
    await failure.promise;
    await route.fulfill({ status: 503 });
  });

  await test.step("a story that is still loading shows its text only up to the question", async () => {
    const story = await notes(page, `<raft-story>${QUESTIONS}</raft-story>`);
    await expect(story.locator(".opening")).toHaveText(/Two\.\s*$/);
    await expect(story.locator("slot")).toHaveCount(0);
  });

  await test.step("a story loads after a retry, its bug switches off, and a mistake names its line", async () => {
    const story = await otherNotes(
      page,
      `<raft-story step="99">${example("forgotten-vote")}</raft-story>`,
    );
    await story.locator(".unread").waitFor();
    failure.resolve();
    await story.getByRole("alert").waitFor();
    await page.unroute("**/*.wasm");
    await button(story, "Try again").click();
    await expect(story).toContainText("Broken on purpose");
    await expect(story.locator(".current .warning")).toContainText("both elected");
    await button(story, "Switch the rule back on").click();
    await expect(story.locator(".current .warning")).toBeEmpty();
    await story.evaluate((story) => story.replaceChildren("replicas: a b\na dances"));
    await expect(story.getByRole("alert")).toContainText("Line 2: a dances");
    expect(complaints.splice(0).filter((text) => !text.includes("503"))).toEqual([]);
  });

  await test.step("a table's repair keeps each rejection readable, and offers its story", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const story = await otherNotes(
      page,
      "<raft-logs answers>S1: 3\nS2: 3 3 4\nS3: 3 3 5</raft-logs>",
    );
    await page.getByRole("button", { name: "S3", exact: true }).click();
    await page.getByRole("button", { name: "Repair the logs" }).click();
    await button(story, "Next").click();
    await expect(story.locator(".state")).toHaveAccessibleName(/^S1: [^.]*term 3, term 3, term 5/);
    await story
      .getByRole("img", { name: /success=false/ })
      .first()
      .hover();
    await expect(story.locator(".tip")).toContainText(
      /AppendEntries\(.*prevLogIndex=.*success=false/,
    );
    await page.getByText("This run as a story").click();
    await expect(page.locator("pre:visible")).toContainText("S3 sends to S1");
  });
});

test("a step plays in order, pauses and skips, and the arrow keys stay in the story", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 1200 });
  await page.clock.install();
  const text =
    "replicas: A B C\n> One.\nA wins\nput x=a at A\nA sends to all\nput y=b at A\n> Two.";
  const story = await notes(
    page,
    `<body dir="rtl" onkeydown="document.title += event.key"><raft-story>${text}</raft-story>`,
  );
  await story.locator(".current").click();
  await page.clock.pauseAt(Date.now() + 3_600_000);
  await page.keyboard.press("ArrowRight");
  await page.clock.runFor(1500);
  await button(story, "Pause").click();
  await page.clock.runFor(5000);
  const drawn = story.locator(".exchange[display=inline]");
  await expect(drawn).toHaveCount(2);
  await expect(story.locator(".state [display=inline]", { hasText: "x=a" })).toHaveCount(0);
  await button(story, "Skip to the end of this step").click();
  await expect(story.locator(".state .replica[display=inline]", { hasText: "x=a" })).toHaveCount(3);
  // The step wraps, so that its beginning and its end are both visible.
  await expect(story.locator(".continuation").first()).toBeVisible();
  for (const exchange of await drawn.all()) {
    await expect(exchange).toBeInViewport({ ratio: 0.99 });
  }
  await button(story, "Narration").click();
  await expect(story.locator(".narration [aria-current]")).toContainText("y=b waits");
  await drawn.nth(1).focus();
  await expect(story.locator(".tip")).toContainText("lastLogIndex=0");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  await expect(story).toHaveJSProperty("step", 1);
  await expect(page).toHaveTitle("");
});
