/** `<raft-story layout=slide>`, alone and in the markup of decks. `tests/embeds` has a real deck. */
import type { Locator } from "@playwright/test";
import { violations } from "../access/axe.js";
import { call, expect, ready, test } from "../cluster.js";
import { notes } from "./notes.js";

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

test.use({ viewport: { width: 1280, height: 720 } });

const pictures = (story: Locator) => story.locator(".raft-slide");

test("a slide has no buttons, steps by keyboard and by a click, and prints every step", async ({
  page,
}) => {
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

test("a slide fits below its heading with labels of 20 px, and has a fragment for each press", async ({
  page,
}) => {
  const story = await notes(
    page,
    `<body style="margin: 0"><div class="reveal ready"><div class="slides" style="height: 720px">
    <section class="present"><div style="height: 190px"></div>${TAG}`,
  );
  await expect(page.locator(".fragment")).toHaveCount(STOPS.length - 1);
  await expect(story).toHaveAttribute("data-fitted", "slide");
  expect(await story.evaluate((story) => story.getBoundingClientRect().bottom)).toBeLessThanOrEqual(
    720,
  );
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

test("Marp's clicker steps through a slide, which is repeated only while it is printed", async ({
  page,
}) => {
  const story = await notes(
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

test("a cluster that shows only its error has no fragments, until a script uses it", async ({
  page,
}) => {
  const tag = '<raft-cluster parts="guide" scenario="{"><p>Mine.</p></raft-cluster>';
  await notes(
    page,
    `<div class="reveal ready"><div class="slides"><section class="present">${tag}${TAG}`,
  );
  const cluster = page.locator("raft-cluster[parts=guide]");
  const fragments = page.locator("raft-cluster + .raft-steps .fragment");
  await ready(cluster);
  await expect(page.locator("raft-story + .raft-steps")).toBeAttached();
  await expect(fragments).toHaveCount(0);
  await call(cluster, (element) => element.open("failover"));
  await expect(fragments).not.toHaveCount(0);
});

test("a figure in a block of its own shrinks only as far as its slide needs", async ({ page }) => {
  await notes(
    page,
    `<body style="margin: 0"><div class="reveal ready"><div class="slides" style="height: 400px">
    <section class="present"><div><raft-cluster id="high" level="steps" paused></raft-cluster></div>
    </section><section>${TAG}`,
  );
  const figure = page.locator("#high");
  await ready(figure);
  const bottom = () => figure.evaluate((it) => it.getBoundingClientRect().bottom);
  await expect.poll(async () => Math.abs((await bottom()) - 390)).toBeLessThanOrEqual(10);
});
