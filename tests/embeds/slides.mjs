// Presents the deck in `reveal/` with a clicker, and prints it.

import assert from "node:assert/strict";

const FIGURE = ":is(raft-story, raft-logs, raft-cluster)";

/** `pictures` is the start of the screenshots' paths. Without it, sizes are not checked. */
export async function presents(page, pictures) {
  // Frames of a projector's size are slow without graphics hardware, so only `fills` uses them.
  const resize = async (width, height) => {
    await page.setViewportSize({ width, height });
    await page.evaluate(() => Reveal.layout());
  };
  await resize(640, 480);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.evaluate(() => Reveal.configure({ transition: "none", controlsTutorial: false, progress: false }));
  await page.waitForFunction(() => document.querySelector("raft-story").steps === 3);
  const figure = page.locator(`:is(.present, .present > pre) > ${FIGURE}`);
  /** Returns the slide from 0, and its figure's step from 1. */
  const place = () =>
    page.evaluate(() => {
      const { step, controller } = Reveal.getCurrentSlide().querySelector("raft-story, raft-logs, raft-cluster");
      const shown = controller ? (controller.state.guide?.at ?? 0) + 1 : (step ?? 1);
      return `${Reveal.getIndices().h}.${shown}`;
    });
  const press = async (key, ...places) => {
    for (const expected of places) {
      await page.keyboard.press(key);
      assert.equal(await place(), expected, key);
    }
  };
  const fills = async (name) => {
    if (!pictures) return;
    await resize(1920, 1080);
    await page.waitForFunction(fillsSlide, await figure.elementHandle());
    for (const canvas of await figure.locator("canvas:visible").elementHandles()) {
      await page.waitForFunction((it) => it.width >= it.getBoundingClientRect().width - 2, canvas);
    }
    assert.ok(await figure.evaluate((it) => it.getBoundingClientRect().width > 1.5 * it.offsetWidth), `the ${name} is legible`);
    await page.screenshot({ path: `${pictures}-${name}.png` });
    await resize(640, 480);
  };

  await fills("cluster");
  // Mouse clicks must hit their target although the slide is scaled.
  await figure.locator("raft-stage-a11y").getByRole("button", { name: /^R2,/ }).click({ force: true });
  await figure.getByRole("menuitem", { name: "Crash", exact: true }).click();
  await page.waitForFunction(() => document.querySelector("raft-cluster").snapshot?.view.replicas[1].status === "crashed");
  await press("ArrowRight", "1.1");

  await figure.getByRole("button", { name: /^Next/ }).click();
  await press("Space", "1.3");
  await press("PageUp", "1.2", "1.1", "0.1");
  await press("PageDown", "1.1", "1.2");
  await page.locator(".navigate-right").click();
  assert.equal(await place(), "1.3");
  // The author's own fragment takes one press, after the story.
  await press("PageDown", "1.3", "2.1");

  await fills("table");
  await figure.getByRole("button", { name: "b", exact: true }).click();
  await press("ArrowLeft", "1.3");
  await fills("story");
  await press("ArrowRight", "2.1");
  // A reader who uses Tab moves within the table.
  await page.keyboard.press("Tab");
  await figure.getByRole("button", { name: "b", exact: true }).focus();
  await press("ArrowRight", "2.1");
  await press("PageDown", "3.1");

  await page.locator(".present .fragment").first().waitFor({ state: "attached" });
  const steps = await figure.evaluate(({ controller }) => controller.state.guide.lesson.steps.map((_, at) => `3.${at + 1}`));
  await press("PageDown", ...steps.slice(1), "4.1");
  await press("PageUp", ...steps.toReversed());
  await fills("guide");
  await press("PageUp", "2.1");
}

/** Runs in the page. True if the slide fits, and its figure could not be much larger. */
function fillsSlide(figure) {
  const [own, slide, room] = [figure, figure.closest("section"), figure.closest(".slides")].map((it) => it.getBoundingClientRect());
  const fits = slide.top >= room.top - 2 && own.bottom <= room.bottom + 2 && own.width <= room.width + 2;
  return fits && Math.max(own.width / room.width, slide.height / room.height) > 0.95;
}

/** Under `?print-pdf`, each figure lies within its page, and no slide takes two sheets. */
export async function prints(browser, address, path) {
  const page = await browser.newPage({ reducedMotion: "reduce" });
  await page.goto(`${address}index.html?print-pdf`);
  await page.locator(".pdf-page raft-logs").last().locator("table").waitFor({ state: "attached" });
  await page.locator("raft-story[range='2']").waitFor({ state: "attached" });
  await page.waitForFunction(() => [...document.querySelectorAll("raft-story")].every(({ steps }) => steps > 0));
  const pdf = await page.pdf({ path, preferCSSPageSize: true, printBackground: true });
  assert.equal(pdf.toString("latin1").match(/\/Type \/Page\b/g).length, await page.locator(".pdf-page").count());
  await page.emulateMedia({ media: "print" });
  // Each panel has its own background. The last page repeats a step for the author's fragment.
  const panels = page.locator("raft-story .paper > svg:first-child");
  await panels.nth(3).waitFor();
  const captions = ["S1 leads.", "Only S2 hears of x.", "S5 leads without it.", "S5 leads without it."];
  assert.deepEqual(await panels.locator("> title").allTextContents(), captions);
  for (const figure of await page.locator(`:is(section, pre) > ${FIGURE}`).elementHandles()) {
    await page.waitForFunction((it) => {
      const [own, sheet] = [it, it.closest(".pdf-page")].map((each) => each.getBoundingClientRect());
      return own.height > sheet.height / 3 && own.top >= sheet.top && own.bottom <= sheet.bottom;
    }, figure);
  }
  await page.close();
}

/** The deck starts before a story has its steps. Yet an address opens its step, and the scroll view stops at each. */
export async function findsLateSteps(browser, address) {
  const page = await browser.newPage({ reducedMotion: "reduce", viewport: { width: 640, height: 480 } });
  const reaches = (step) =>
    page.waitForFunction((step) => {
      const story = document.querySelector(".present raft-story");
      return story?.steps === 3 && story.step === step;
    }, step);
  await page.goto(`${address}index.html#/1/0/1`);
  await reaches(3);
  await page.goto(`${address}index.html?view=scroll#/1`);
  for (const step of [1, 2, 3]) {
    await reaches(step);
    await page.keyboard.press("PageDown");
  }
  await page.close();
}

/** A story that is itself a fragment appears at its first step, and a footnote lies below its slide's figure. */
export async function respectsFragmentsAndFootnotes(browser, address) {
  const page = await browser.newPage({ reducedMotion: "reduce", viewport: { width: 640, height: 480 } });
  await page.goto(`${address}extras.html`);
  await page.locator(".raft-steps .fragment").waitFor({ state: "attached" });
  const seen = [];
  for (let press = 0; press < 2; press += 1) {
    await page.keyboard.press("PageDown");
    seen.push(await page.locator("raft-story").evaluate((story) => story.matches(".visible") && story.step));
  }
  assert.deepEqual(seen, [1, 2]);

  await page.keyboard.press("PageDown");
  await page.locator("raft-cluster[data-fitted] raft-now .narration").waitFor();
  await page.waitForFunction(() => {
    const [figure, note, room] = ["raft-cluster", "aside", ".slides"].map((it) => document.querySelector(`.reveal ${it}`).getBoundingClientRect());
    return figure.bottom <= note.top + 1 && note.bottom <= room.bottom + 1;
  });
  await page.close();
}
