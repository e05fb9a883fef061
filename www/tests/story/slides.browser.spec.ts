/** `<raft-story layout=slide>` and the guide, alone and in the markup of decks. `tests/embeds` has a real deck. */
import type { Locator, Page } from "@playwright/test";
import { violations } from "../access/axe.js";
import { call, expect, ready, test } from "../cluster.js";
import { notes, otherNotes } from "./notes.js";

const TAG = `<raft-story layout="slide">replicas: A B C D E
A wins
> One.
A crashes
> Two.
? B leads > Does B lead?
A restarts
> Three.</raft-story>`;
/** The texts at each press of a clicker. */
const STOPS = [/One\./, /Does B lead\?(?!.*No\.)/, /Does B lead\?.*No\./, /Three\./];
const NO_MARGIN = "<style>body { margin: 0 }</style>";

test.use({ viewport: { width: 1280, height: 720 } });

const pictures = (story: Locator) => story.locator(".raft-slide");

test("a story is shown as a slide", async ({ page }) => {
  await test.step("a slide has no buttons, steps by keyboard and by a click, and prints every step", async () => {
    const story = await notes(page, TAG);
    await pictures(story).waitFor();
    await expect(story.getByRole("button")).toHaveCount(0);
    expect(await violations(page, { within: ["raft-story"] })).toEqual([]);
    await page.keyboard.press("Tab");
    for (const stop of STOPS) {
      await expect(pictures(story)).toHaveText(stop);
      await page.keyboard.press("ArrowRight");
    }
    await pictures(story).click({ position: { x: 50, y: 50 } });
    await expect(story).toHaveJSProperty("step", 2);
    await page.emulateMedia({ media: "print" });
    await expect(story.locator("svg:visible")).toHaveText(STOPS);
  });

  await test.step("a slide fits below its heading with labels of 20 px, and has a fragment for each press", async () => {
    await page.emulateMedia({ media: "screen" });
    const story = await otherNotes(
      page,
      `${NO_MARGIN}<div class="reveal ready"><div class="slides" style="height: 720px">
    <section class="present"><div style="height: 190px"></div>${TAG}`,
    );
    await expect(page.locator(".fragment")).toHaveCount(STOPS.length - 1);
    await expect(story).toHaveAttribute("data-fitted", "slide");
    expect(
      await story.evaluate((story) => story.getBoundingClientRect().bottom),
    ).toBeLessThanOrEqual(720);
    const sizes = await story
      .locator("text")
      .evaluateAll((texts: SVGTextElement[]) =>
        texts.map(
          (text) =>
            Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0),
        ),
      );
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(20);
  });

  await test.step("Marp's clicker steps through a slide, which is repeated only while it is printed", async () => {
    const story = await otherNotes(
      page,
      `<div data-marpit-svg class="bespoke-marp-active"><section style="height: 720px">${TAG}`,
    );
    await expect(story).toHaveAttribute("data-fitted", "slide");
    await page.keyboard.press("PageDown");
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await expect(pictures(story)).toHaveText(STOPS);
    await page.evaluate(() => dispatchEvent(new Event("afterprint")));
    await expect(pictures(story)).toHaveText(STOPS.slice(1, 2));
  });
});

test("a cluster shares a deck with a story", async ({ page }) => {
  await test.step("a cluster that shows only its error has no fragments, until it gets a good source", async () => {
    const tag = '<raft-cluster parts="guide" scenario="{"><p>Mine.</p></raft-cluster>';
    await notes(
      page,
      `<div class="reveal ready"><div class="slides"><section class="present">${tag}${TAG}`,
    );
    const cluster = page.locator("raft-cluster[parts=guide]");
    const fragments = page.locator("raft-cluster + .raft-steps .fragment");
    await expect(cluster.getByRole("alert")).toBeVisible();
    await expect(page.locator("raft-story + .raft-steps")).toBeAttached();
    await expect(fragments).toHaveCount(0);
    await call(cluster, (element) => element.open("failover"));
    await expect(fragments).not.toHaveCount(0);
  });

  await test.step("a figure in a block of its own shrinks only as far as its slide needs", async () => {
    await otherNotes(
      page,
      `${NO_MARGIN}<div class="reveal ready"><div class="slides" style="height: 400px">
    <section class="present"><div><raft-cluster id="high" level="steps" paused></raft-cluster></div>
    </section><section>${TAG}`,
    );
    const figure = page.locator("#high");
    await ready(figure);
    const bottom = () => figure.evaluate((it) => it.getBoundingClientRect().bottom);
    await expect.poll(async () => Math.abs((await bottom()) - 390)).toBeLessThanOrEqual(10);
  });
});

async function slideWithGuide(page: Page, content: string): Promise<Locator> {
  await otherNotes(
    page,
    `${NO_MARGIN}<div class="reveal ready"><div class="slides" style="width: 960px; height: 700px">
    <section class="present" style="display: flow-root">${content}`,
  );
  const figure = page.locator("raft-cluster[data-fitted=guide]");
  await figure.locator("raft-guide .big").waitFor();
  return figure;
}

/** Shows every step of a guide. Returns the different arrangements that it had, in the window's pixels. */
async function arrangementsOf(figure: Locator) {
  const arrangements = await call(figure, async (cluster) => {
    const { controller, shadowRoot } = cluster;
    const guide = shadowRoot?.querySelector("raft-guide");
    const box = (element: Element | null | undefined) => element?.getBoundingClientRect();
    const found = [];
    for (const step of controller.state.guide?.lesson.steps.keys() ?? []) {
      controller.guide.show(step);
      for (let frame = 0; frame < 6; frame += 1) {
        await new Promise(requestAnimationFrame);
      }
      found.push({
        width: box(cluster)?.width,
        stageHeight: box(shadowRoot?.querySelector("raft-stage"))?.height,
        nextBottom: box(guide?.shadowRoot?.querySelector(".big"))?.bottom,
        hiddenText: guide && guide.scrollHeight - guide.clientHeight,
        slideHeight: cluster.closest("section")?.scrollHeight,
      });
    }
    return found;
  });
  expect(arrangements.length).toBeGreaterThan(1);
  return [...new Map(arrangements.map((each) => [JSON.stringify(each), each])).values()];
}

const guideTag = (attributes: string) =>
  `<raft-cluster parts="guide" ${attributes}></raft-cluster>`;
const text = (height: number) => `<div style="height: ${height}px"></div>`;
const PARTITION = guideTag('scenario="partition"');
const OWN_CAPTIONS = JSON.stringify({
  title: "Mine",
  recording: { scenario: {}, seed: 1 },
  steps: [{ say: "Look." }, { say: "The replicas wait for their timers. ".repeat(9), at_us: 1000 }],
});
const SLIDES_WITH_GUIDE = {
  "below a heading": `${text(90)}${PARTITION}`,
  "between texts": `${text(150)}${PARTITION}${text(150)}`,
  "in a column": `${text(90)}<div style="width: 50%">${PARTITION}</div>`,
  "with a long caption": `${text(90)}${guideTag(`scenario='${OWN_CAPTIONS}'`)}`,
};

test("a guide is fitted to its slide", async ({ page }) => {
  await test.step("a guide is fitted even if it opens without changing its figure's size", async () => {
    const figure = page.locator("raft-cluster");
    await page.route("**/*.wasm", async (route) => {
      await figure.and(page.locator("[data-fitted]")).waitFor();
      await route.continue();
    });
    await notes(
      page,
      `<div class="reveal ready"><div class="slides" style="width: 960px; height: 700px">
    <section class="present">${guideTag('scenario="partition" style="height: 500px; overflow: hidden"')}`,
    );
    await ready(figure);
    await expect(figure).toHaveAttribute("data-fitted", "guide");
  });

  for (const [name, content] of Object.entries(SLIDES_WITH_GUIDE)) {
    await test.step(`a guide ${name} keeps one size, fills its slide and shows all its text`, async () => {
      const arrangements = await arrangementsOf(await slideWithGuide(page, content));
      expect(arrangements).toHaveLength(1);
      const { slideHeight = 0, nextBottom, hiddenText } = arrangements[0] ?? {};
      expect(slideHeight).toBeGreaterThan(690);
      expect(slideHeight).toBeLessThanOrEqual(700);
      expect(nextBottom).toBeLessThan(700);
      expect(hiddenText).toBe(0);
    });
  }

  await test.step("a guide on a slide keeps within its author's height", async () => {
    const figure = await slideWithGuide(page, PARTITION);
    await figure.evaluate((it) => it.style.setProperty("height", "450px"));
    await expect(figure.locator(".guided")).toHaveJSProperty("scrollHeight", 450);
  });
});
