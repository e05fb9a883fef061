/** The storage, the homework and the tags that earlier versions of the page saved. `saved.ts` describes the files. */
import type { Page } from "@playwright/test";
import type { Lesson } from "../pkg/raftarium.js";
import { call, expect, test, view } from "./cluster.js";
import { host } from "./element/host-page.js";
import { withLearner } from "./lessons/learner.js";
import {
  button,
  editor,
  heading,
  link,
  menu,
  open,
  runTests,
  solution,
  write,
} from "./own/workbench.js";
import { IN_FILE, ofFile, saved } from "./saved.js";

async function fillStorage(page: Page, file: string): Promise<void> {
  await page.addInitScript(
    (items: Record<string, string>) => {
      for (const [key, value] of Object.entries(items)) {
        localStorage.setItem(key, value);
      }
    },
    JSON.parse(saved(file)),
  );
}

test("a learner continues the work that an earlier version saved", async ({ page }) => {
  await test.step("the page finds the lessons' progress, the ticks and the drafts in the browser", async () => {
    await fillStorage(page, "storage.json");
    await page.goto("./#learn.lessons");
    await expect(page.locator(".keeping")).toBeVisible();
    const cluster = page.locator("raft-cluster");
    const text = await call(cluster, ({ controller }) => controller.guide.school.progress.text);
    expect(ofFile(text)).toEqual(IN_FILE);

    await page.goto("./#own.write");
    await expect(editor(page)).toHaveText("// Outside the stages");
    await expect(menu(page).locator("option:checked")).toHaveText("Puzzle 1, my copy");

    await page.goto("./#own.stage.replication");
    await expect(link(page, "Stage 1: Store, passed")).toBeVisible();
    await expect(
      link(page, "Stage 2: Elections, passed with the published solution"),
    ).toBeVisible();
    await expect(editor(page)).toHaveText("// My replication, grüße ✓");
  });

  await test.step("a homework file of commit bc2af024 brings back its solutions and its code", async () => {
    const work = saved("../sheet/homework.json");
    await page.goto(`./#${saved("../sheet/sheet.link").split("#").at(-1)}`);
    await page.getByLabel("Student number", { exact: true }).fill("4711");
    await button(page, "Start").click();
    const [chooser] = await Promise.all([
      page.waitForEvent("filechooser"),
      button(page, "Open saved work").first().click(),
    ]);
    await chooser.setFiles({
      name: "work.json",
      mimeType: "application/json",
      buffer: Buffer.from(work),
    });
    await expect(page.getByText("2 of 2 tasks: 4 of 4 points")).toBeVisible();
    await expect(page.getByLabel("Your code to hand in")).toHaveValue(JSON.parse(work).code);
  });
});

test("the tests that earlier versions kept still run", async ({ page }) => {
  await fillStorage(page, "kept-test.json");
  await fillStorage(page, "../0.6.0/kept-test.json");
  const passed = page.locator(".kept.passed");

  await test.step("a kept test still finds its bug, and passes without it", async () => {
    await open(
      page,
      "disk",
      solution("disk").replace(/vote = from;\s+persist\(\);/, "vote = from;"),
    );
    await runTests(page);
    await page
      .locator(".kept.failed", { hasText: "Crash n2, restart n2" })
      .locator(".choose")
      .click();
    await expect(heading(page)).toHaveText("n2 forgot its vote");
    await write(page, solution("disk"));
    await button(page, "Run the tests").click();
    await expect(passed.filter({ hasText: /Crash n2, restart n2/ })).toHaveCount(1);
  });

  // Commit 52f66c84 kept this test. A test with an action that cannot be performed does not pass.
  await test.step("a kept test still performs its timeout, faults and requests", async () => {
    const current = passed.and(page.locator(":not(.old)"));
    await expect(current.filter({ hasText: /Time n3 out, drop vote to n1/ })).toHaveCount(1);
  });
});

test("notes of version 0.5.0 keep their light script, stories, frame and languages", async ({
  page,
}) => {
  const body = saved("../../light.html");
  await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("notes.html");
  await expect(page.locator("body > output")).toHaveText("step 2 of 2, to line 6");
  const chinese = /[\u4e00-\u9fff]/;
  await expect(page.locator("#story")).not.toContainText(chinese);
  await page.locator("#english").scrollIntoViewIfNeeded();
  await expect(page.locator("#english")).toContainText("S2 and S3 can win");
  await expect(page.locator("#chinese")).toContainText(chinese);
  await page.locator("iframe").scrollIntoViewIfNeeded();
  const cluster = page.frameLocator("iframe").locator("raft-cluster");
  await expect(cluster.getByRole("button", { name: chinese }).first()).toBeAttached();
});

test("the captioned tags of earlier versions play their steps", async ({ sharedPage: page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });

  await test.step("a tag with own captions of commit 39b64280 ends each step at its moment", async () => {
    const steps: { say: string; at_us: number; digest: string }[] = JSON.parse(
      saved("../0.9.0/own-captions.json"),
    );
    const figure = await host(page, saved("../0.9.0/own-captions.html"));
    for (const [number, { say, at_us }] of steps.entries()) {
      if (number > 0) {
        await figure.getByRole("button", { name: "Next" }).click();
      }
      await expect(figure.locator("raft-guide")).toContainText(say);
      await expect.poll(async () => (await view(figure)).now_us).toBe(at_us);
    }

    // With motion, each step plays up to its moment.
    const lesson = (await figure.getAttribute("scenario")) ?? "";
    withLearner((learner) => {
      learner.controller.open(lesson);
      const played = learner.state.lesson.steps.map(({ say }) => {
        learner.watch();
        const step = { say, at_us: learner.view.now_us, digest: learner.digest };
        learner.guide.next();
        return step;
      });
      expect(played).toEqual(steps);
    })();
  });

  await test.step("a captioned tag of commit 651f42d3 plays its steps, and prints its picture and paragraph", async () => {
    const figure = await host(page, saved("../0.9.1/captions-and-picture.html"));
    const lesson: Lesson = JSON.parse((await figure.getAttribute("scenario")) ?? "");
    for (const { say, at_us } of lesson.steps) {
      await expect(figure.locator("raft-guide")).toContainText(say ?? "");
      await expect.poll(async () => (await view(figure)).now_us).toBe(at_us);
      await figure.getByRole("button", { name: "Next" }).click();
    }
    expect((await view(figure)).leader).toBe(3);
    await page.emulateMedia({ media: "print" });
    await expect(figure.getByRole("img", { name: "The first election, at 2.000 s" })).toBeVisible();
    await expect(figure.locator(".printout")).toBeEmpty();
    await expect(figure.getByText("<committed> & applied").filter({ visible: true })).toHaveCount(
      1,
    );
  });
});
