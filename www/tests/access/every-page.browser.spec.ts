/** Each page of the site can be used by keyboard as soon as it has loaded, and has its own title. */
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { expect, nextFrames, ready, test } from "../cluster.js";
import { openScreen } from "../lessons/lesson-screens.js";
import { EVERY_CASE } from "../wide.js";
import { violations } from "./axe.js";
import { PAGES, titlePattern } from "./pages.js";

const REPORT = fileURLToPath(
  new URL("../../../tests/saved/judged/old-answer.json", import.meta.url),
);

/** The pages that are loaded unless every case runs. `arrangement/screens.browser.spec.ts` checks the others' titles. */
const SAMPLE: readonly string[] = [
  "#learn",
  "#learn.lesson-1.1.5",
  "#laboratory",
  "#teachers",
  "#own",
];

const CONTROLS =
  "a[href], button, input, select, textarea, summary, [contenteditable=true], [tabindex='0']";
const TABS_MAX = 150;

/** Tabs from the header's first link until the focus is back there. Returns the controls that it missed. */
async function missedByTab(page: Page): Promise<string[]> {
  await page.locator("header a").first().focus();
  const stops = await page.evaluateHandle(() => {
    const stops: EventTarget[] = [];
    addEventListener("keydown", (event) => stops.push(...event.composedPath().slice(0, 1)), true);
    return stops;
  });
  for (let presses = 0; ; presses += 1) {
    await page.keyboard.press("Tab");
    const { isBack, isInEditor } = await stops.evaluate(([first]) => {
      let focused = document.activeElement;
      while (focused?.shadowRoot?.activeElement) {
        focused = focused.shadowRoot.activeElement;
      }
      return { isBack: focused === first, isInEditor: focused?.matches(".cm-content") };
    });
    if (isBack) {
      break;
    }
    if (presses === TABS_MAX) {
      return ["the focus is trapped"];
    }
    // In the code editor Tab indents, unless it follows Escape.
    if (isInEditor) {
      await page.keyboard.press("Escape");
    }
  }
  // Arrow keys reach the other members of a group.
  return page.locator(CONTROLS).evaluateAll(
    (controls, stops) =>
      controls
        .filter((control) => control.checkVisibility({ visibilityProperty: true }))
        .filter(
          (control) => !control.matches(":disabled, [tabindex='-1'], [type=radio]:not(:checked)"),
        )
        .filter((control) => !stops.includes(control))
        .map((control) => control.ariaLabel || control.textContent?.trim() || control.outerHTML),
    stops,
  );
}

test("after a reload, Tab reaches every control of each page, which has its own title", {
  tag: "@wide",
}, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const pages = PAGES.filter(([address]) => EVERY_CASE || SAMPLE.includes(address));
  for (const [at, [address, title, last]] of pages.entries()) {
    // Another query makes the browser load the page again.
    await page.goto(`./?visit=${at}${address}`, { waitUntil: "networkidle" });
    if (title === "Report") {
      await page.locator("raft-own .room input[type=file]").first().setInputFiles(REPORT);
    }
    await page.locator(last).first().waitFor();
    await nextFrames(page, 2);
    expect.soft(await page.title()).toMatch(titlePattern(title));
    expect.soft(await missedByTab(page), title).toEqual([]);
  }
});

test("in Chinese the titles are translated, and links to English pages say so", async ({
  page,
}) => {
  await openScreen(page, "?lang=zh-Hans#learn.rules");
  await expect(page).toHaveTitle("Raft 的规则 · Raftarium");
  await expect(page.locator("raft-lessons p:has([href^='#own'])")).toContainText("（英文）");
  await expect(page.locator(".translation-note")).not.toContainText(".po");
  const english = await page.locator(".language :checked").getAttribute("data-english");
  for (const section of ["own", "teachers"]) {
    const label = await page.locator(`nav [href="#${section}"]`).innerText();
    expect(label.endsWith("（英文）"), label).toBe(english?.includes(section));
  }
  await page.getByRole("link", { name: "实验室" }).click();
  await expect(page).toHaveTitle(/^实验室 · /);
});

test("a newcomer gets from the opening to the laboratory", async ({ page }) => {
  const cluster = await openScreen(page);

  await test.step("the header's menu is so short that a phone shows all of it", async () => {
    await expect(page.getByRole("link", { name: "Manual" })).toBeInViewport();
    await page.setViewportSize({ width: 360, height: 640 });
    await page.getByLabel("Settings of the page").click();
    const controls = page.locator("header details :is(a, button, input, select):visible");
    await expect(controls).not.toHaveCount(0);
    for (const control of await controls.all()) {
      await expect(control).toBeInViewport({ ratio: 1 });
    }
    await page.keyboard.press("Escape");
    await page.setViewportSize({ width: 1280, height: 800 });
  });

  await test.step("a click on the opening's task crashes the computer", async () => {
    await expect(page.locator(".first-lost")).toBeHidden();
    await page.locator(".first-task").click();
    await expect(page.locator(".first-lost")).toBeVisible();
  });

  await test.step("a control that disappears hands the focus on", async () => {
    await page.getByRole("link", { name: "Try it with five" }).press("Enter");
    await expect(cluster.locator("raft-guide .big")).toBeFocused();

    await page.setViewportSize({ width: 360, height: 640 });
    await page.getByLabel("Settings of the page").click();
    await page.getByRole("link", { name: "Laboratory" }).click();
    await cluster.evaluate((element) => element.setAttribute("scenario", "no-such-scenario"));
    await cluster.locator(".banner button").last().press("Enter");
    await expect(cluster.locator(".banner")).toHaveCount(0);
    await expect(cluster.locator(":focus")).not.toHaveCount(0);
  });
});

test("the frame has a heading and a landmark", async ({ page }) => {
  await page.goto("player.html?paused");
  await ready(page.locator("raft-cluster"));
  const rules = ["landmark-one-main", "page-has-heading-one", "region"];
  expect(await violations(page, { rules })).toEqual([]);
});
