/** Every kind of screen of the site fills its window, and keeps its controls within reach. */
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { PAGES, titlePattern } from "../access/pages.js";
import { expect, nextFrames, test } from "../cluster.js";
import { MORE, opener, openPanel, use } from "../menus.mjs";
import { EVERY_SIZE } from "../wide.js";
import { blankBandIn, obstaclesIn } from "./layout-faults.js";

const REPORT = fileURLToPath(
  new URL("../../../tests/saved/judged/old-answer.json", import.meta.url),
);
/** The tallest blank band, as a share of the window's height. */
const BLANK_MAX = 0.15;

interface Screen {
  readonly name: string;
  /** Without an address, the screen follows from the one before it. */
  readonly address?: string;
  readonly reach?: (page: Page) => Promise<unknown>;
  /** The part that arrives last. */
  readonly last: string;
  /** The parts that must be in sight without scrolling. */
  readonly inSight?: readonly string[];
}

test.use({ hasTouch: true });

const STEP = ["raft-stage", "raft-guide .big"];
const SHEET = { last: "raft-lessons .big", inSight: ["raft-lessons h2", "raft-lessons .big"] };

const SCREENS: readonly Screen[] = [
  {
    name: "the first visit",
    last: "raft-timeline",
    inSight: [".welcome", "raft-stage", "raft-transport", "raft-timeline"],
  },
  {
    name: "the laboratory's menu",
    reach: (page) => opener(page, MORE).or(opener(page, "Share")).click(),
    last: ".menu:popover-open",
  },
  { name: "the help", reach: (page) => use(page, "Help"), last: "raft-help [role=tab]" },
  {
    name: "the side panel",
    reach: (page) => page.keyboard.press("Escape").then(() => openPanel(page)),
    last: "raft-side-panel [role=tab]",
  },
  {
    name: "the opening",
    address: "#learn.lesson-1",
    last: ".first-next",
    inSight: [".first-next"],
  },
  { name: "a step", address: "#learn.lesson-2.1.2", last: "raft-guide .big", inSight: STEP },
  {
    name: "a task",
    address: "#learn.lesson-1.1.5",
    last: "raft-guide-bar form",
    inSight: [...STEP, "raft-guide-bar form"],
  },
  { name: "a question", address: "#learn.lesson-1.6", last: ".answers", inSight: STEP },
  {
    name: "a wrong answer",
    reach: async (page) => {
      await page.locator(".answers button").first().click();
      await page.locator("raft-guide .big").click();
    },
    last: "raft-guide .not",
    inSight: [...STEP, 'role=button[name="Try again"]'],
  },
  { name: "two endings", address: "#learn.lesson-4.8.3", last: "raft-endings canvas" },
  { name: "a clock's slider", address: "#learn.lesson-8.9", last: "raft-clock-trial canvas" },
  { name: "a quiz", address: "#learn.lesson-4.quiz", ...SHEET, last: "raft-logs button" },
  { name: "a lesson's end", address: "#learn.lesson-1.rule", ...SHEET },
  { name: "all lessons", address: "#learn.lessons", ...SHEET },
  { name: "all rules", address: "#learn.rules", ...SHEET },
  { name: "the exam", address: "#learn.exam", ...SHEET },
  { name: "grading", address: "#teachers", last: "raft-grading h3" },
  { name: "ready exercises", address: "#teachers.ready", last: "raft-ready button" },
  { name: "a new exercise", address: "#teachers.exercise", last: "raft-teachers a.button" },
  { name: "exam results", address: "#teachers.exam", last: "raft-class p" },
  { name: "the story editor", address: "#story", last: "[data-do=live]" },
  { name: "your own Raft", address: "#own", last: "raft-own .room a" },
  { name: "the workbench", address: "#own.stage.store", last: "raft-workbench button" },
  {
    name: "a report",
    address: "#own.report",
    reach: (page) => page.locator("raft-own .room input[type=file]").first().setInputFiles(REPORT),
    last: "raft-report canvas",
  },
  { name: "the course's files", address: "#course", last: "raft-course button" },
];

test("a low phone on its side shows the sentence, the cluster and the controls together", async ({
  page,
}) => {
  await page.goto("./#laboratory");
  await page.locator("raft-timeline").waitFor();
  for (const [width, height] of [
    [750, 342],
    [802, 293],
  ] as const) {
    await page.setViewportSize({ width, height });
    await nextFrames(page, 5);
    // The lower window has no room for the site's header as well.
    const top = height < 320 ? ((await page.locator(".top > .line").boundingBox())?.y ?? 0) : 0;
    for (const part of ["raft-stage", "raft-client-form", "raft-transport"]) {
      const box = await page.locator(part).boundingBox();
      const bottom = box && box.y + box.height - top;
      expect.soft(bottom, `${part} at ${height} px`).toBeLessThanOrEqual(height);
    }
  }
});

const SIZES = [
  { width: 375, height: 667 },
  { width: 740, height: 360 },
  { width: 1280, height: 800 },
];

// In the sample, the screens take the sizes in turns.
for (const sizes of EVERY_SIZE ? SIZES.map((size) => [size]) : [SIZES]) {
  const named = sizes.map(({ width, height }) => `${width}×${height}`).join(", ");
  test(`at ${named}, no screen has a blank band, a covered control or sideways scrolling`, {
    tag: "@wide",
  }, async ({ page }) => {
    let turn = 0;
    const takeNextSize = async () => {
      const size = sizes[turn % sizes.length] as (typeof sizes)[number];
      turn += 1;
      await page.setViewportSize(size);
      return size;
    };
    let size = await takeNextSize();
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto("./");
    for (const { name, address, reach, last, inSight = [] } of SCREENS) {
      if (address) {
        size = await takeNextSize();
        await page.evaluate((address) => {
          location.hash = address;
          scrollTo(0, 0);
        }, address);
      }
      await reach?.(page);
      await page.locator(`${last}:visible`).first().waitFor();
      await nextFrames(page, 3);
      const [, title] = PAGES.find(([known]) => known === address) ?? [];
      if (title) {
        await expect.soft(page).toHaveTitle(titlePattern(title));
      }
      const where = `${name} at ${size.width}×${size.height}`;
      const all = page.locator("*");
      expect
        .soft((await all.evaluateAll(blankBandIn)) / size.height, where)
        .toBeLessThan(BLANK_MAX);
      expect.soft(await all.evaluateAll(obstaclesIn), where).toEqual([]);
      for (const part of inSight) {
        await expect.soft(page.locator(part), `${where}: ${part}`).toBeInViewport({ ratio: 0.99 });
      }
    }
  });
}
