/**
 * A learner's progress in the lessons and the stages, as the page of commit 210a56fe saved it in the
 * browser, in a file and in links, and a test that commit a2521d80 kept. The files are in
 * `tests/saved/files/page`. Those in `files/0.4.0` are from commit 89625447.
 */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { exerciseLink, type Lesson, lessonWithSeed } from "../pkg/raftarium.js";
import { Progress } from "../src/features/guide/chapters/progress.js";
import { keptCodes } from "../src/features/guide/exercise/kept.js";
import { linkedIn } from "../src/features/own/workbench/code/link.js";
import { call, expect, test, view } from "./cluster.js";
import { host } from "./element/host-page.js";
import { test as inModel } from "./laboratory/model.js";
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

const saved = (name: string) =>
  readFileSync(new URL(`../../tests/saved/files/page/${name}`, import.meta.url), "utf8").trim();

/** The progress that a link holds. Lessons and parts are counted from 0. */
const IN_LINK = {
  solved: ["0.1", "0.6", "2.2", "9.5"],
  done: [0, 9],
  before: [true, undefined, false],
  after: [undefined, true],
  stops: [],
};
/** A file and the browser also hold the steps at which the learner stopped. */
const IN_FILE = {
  ...IN_LINK,
  stops: [
    { place: { chapter: 2, part: 3 }, step: 1 },
    { place: { chapter: 1, part: -1 }, step: 0 },
  ],
};

function contents(progress: Progress) {
  const lessons = [...Array(10).keys()];
  const places = lessons.flatMap((chapter) =>
    [...Array(20).keys()].map((part) => ({ chapter, part })),
  );
  return {
    solved: places.filter((place) => progress.has(place)).map((it) => `${it.chapter}.${it.part}`),
    done: lessons.filter((lesson) => progress.isDone(lesson)),
    before: [...progress.answers("before")],
    after: [...progress.answers("after")],
    stops: progress.stops,
  };
}

function ofFile(text: string) {
  const progress = new Progress();
  expect(progress.read(text)).toBe(true);
  return contents(progress);
}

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

test("a saved file and a saved link hold the whole progress in the lessons", () => {
  expect(ofFile(saved("progress.json"))).toEqual(IN_FILE);
  const progress = new Progress();
  expect(progress.readCode(saved("progress.link"))).toBe(true);
  expect(contents(progress)).toEqual(IN_LINK);
});

test("progress of version 0.4.0 keeps its parts, and both sittings of its shorter exam", () => {
  const questions = [...Array(22).keys()];
  const expected = {
    solved: ["2.9", "4.9", "9.6"],
    done: [2, 9],
    before: questions.map((question) => question % 2 === 0),
    after: questions.map((question) => question !== 20),
  };
  const stops = [
    { place: { chapter: 4, part: 1 }, step: 2 },
    { place: { chapter: 3, part: -1 }, step: 0 },
  ];
  expect(ofFile(saved("../0.4.0/progress.json"))).toEqual({ ...expected, stops });
  const progress = new Progress();
  expect(progress.readCode(saved("../0.4.0/progress.link"))).toBe(true);
  expect(contents(progress)).toEqual({ ...expected, stops: [] });
});

test("a saved link to a stage holds its code and its settings", async () => {
  expect(await linkedIn(saved("stage.link"))).toEqual({
    code: "// My replication, grüße ✓",
    settings: {
      nodes: 3,
      runs: 50,
      faults: "delay loss duplicate partition pause kill hold stale-leader figure-8".split(" "),
      stage: "replication",
    },
  });
});

test("the page finds the lessons' progress, the ticks and the drafts in the browser", async ({
  page,
}) => {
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
  await expect(link(page, "Stage 2: Elections, passed with the published solution")).toBeVisible();
  await expect(editor(page)).toHaveText("// My replication, grüße ✓");
});

test("a kept test still finds its bug, and passes without it", async ({ page }) => {
  await fillStorage(page, "kept-test.json");
  await open(page, "disk", solution("disk").replace(/vote = from;\s+persist\(\);/, "vote = from;"));
  await runTests(page);
  await page
    .locator(".kept.failed", { hasText: "Crash n2, restart n2" })
    .locator(".choose")
    .click();
  await expect(heading(page)).toHaveText("n2 forgot its vote");
  await write(page, solution("disk"));
  await button(page, "Run the tests").click();
  await expect(page.locator(".kept.passed")).toHaveText(/Crash n2, restart n2/);
});

// Commit 52f66c84 kept this test. A test with an action that cannot be performed does not pass.
test("a kept test still performs its timeout, faults and requests", async ({ page }) => {
  await fillStorage(page, "../0.6.0/kept-test.json");
  await open(page, "disk", solution("disk"));
  await button(page, "Run the tests").click();
  await expect(page.locator(".kept.passed")).toHaveText(/Time n3 out, drop vote to n1/);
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

test("a homework file of commit bc2af024 brings back its solutions and its code", async ({
  page,
}) => {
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

test("a tag with own captions of commit 39b64280 ends each step at its moment", async ({
  page,
}) => {
  const steps: { say: string; at_us: number; digest: string }[] = JSON.parse(
    saved("../0.9.0/own-captions.json"),
  );
  await page.emulateMedia({ reducedMotion: "reduce" });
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

test("a captioned tag of commit 651f42d3 plays its steps, and prints its picture and paragraph", async ({
  sharedPage: page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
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
  await expect(figure.getByText("<committed> & applied").filter({ visible: true })).toHaveCount(1);
});

inModel("an exercise keeps the link under which a student's solutions are stored", ({ lab: _ }) => {
  const file = saved("../0.9.4/catching-up/exercise.json");
  const stored = saved("../0.9.4/catching-up/exercise.link");
  expect([exerciseLink(file), exerciseLink(stored)]).toEqual([stored, stored]);
});

inModel(
  "solutions that are stored under an exercise's JSON are found under today's",
  ({ lab: _ }) => {
    const exercise = saved("../0.9.4/catching-up/exercise.json");
    const codes = [[0, saved("../0.9.4/catching-up/exercise.code")]];
    const value = { getItem: () => JSON.stringify([{ exercise, codes }]) };
    Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
    const found = [1, 2].map((seed) => keptCodes(JSON.stringify(lessonWithSeed(exercise, seed))));
    Reflect.deleteProperty(globalThis, "localStorage");
    expect(found).toEqual([codes, []]);
  },
);
