/** Tests the signs, texts and colours on the stage. */

import type { Locator } from "@playwright/test";
import { messageText } from "../../src/base/text/messages.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { call, expect, goTo, openPage } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { textsOf } from "../looks.js";

test("the stamp of a stale read leaves the lease in sight", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=stale-lease");
  await goTo(cluster, 2_520_000);
  const red = [196, 22, 42];
  expect(await pixelsAround(cluster, 1, false, red)).toBeGreaterThan(40);
  // The tag “cut off” is above the disc. The label below is intact: white, with dark letters.
  expect((await textsOf(cluster, "front")).join()).toMatch(/lease \d/);
  expect(await pixelsAround(cluster, 1, false, [255, 255, 255])).toBeGreaterThan(200);
  expect(await pixelsAround(cluster, 1, false, [22, 27, 34])).toBeGreaterThan(40);
});

test("a client that waits shows what it waits for, and neither its last answer nor a dead leader", async ({
  sharedPage: page,
}) => {
  const cluster = await openPage(page, "?scenario=leader-crash");
  await goTo(cluster, 980_000);
  expect(await textsOf(cluster, "front")).toContain("✓ k5 is v14");
  // There is no leader, and no request has an answer.
  await goTo(cluster, 1_170_000);
  const texts = await textsOf(cluster, "front");
  expect(texts.filter((text) => /✓ k|leader/i.test(text))).toEqual([]);
  expect(texts.some((text) => /^(Saving|Reading) k\d/.test(text))).toBe(true);
});

test("the links can be seen", async ({ page }) => {
  const cluster = await openPage(page);
  await call(cluster, (element) => element.pause());
  await page.getByLabel("Settings of the page").click();
  for (const theme of ["Light", "Dark"]) {
    await page.getByRole("radio", { name: theme }).check();
    const ratio = await cluster.evaluate(async (element) => {
      for (let frames = 0; frames < 3; frames += 1) {
        await new Promise(requestAnimationFrame);
      }
      const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
      const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.back");
      const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
      const place = twin?.place({ kind: "link", from: 1, to: 2 });
      const ctx = canvas?.getContext("2d");
      if (!canvas || !ctx || !place) {
        return 0;
      }
      const scale = canvas.width / canvas.clientWidth;
      const { data } = ctx.getImageData((place.x - 6) * scale, (place.y - 6) * scale, 12, 12);
      const luminance = (at: number) => {
        const [r = 0, g = 0, b = 0] = [0, 1, 2].map((part) => {
          const share = (data[at + part] ?? 0) / 255;
          return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
        });
        return 0.2126 * r + 0.7152 * g + 0.0722 * b;
      };
      const all = Array.from({ length: data.length / 4 }, (_, at) => luminance(4 * at));
      return (Math.max(...all) + 0.05) / (Math.min(...all) + 0.05);
    });
    // The line is one pixel wide and slanted, so antialiasing reduces its contrast.
    expect(ratio, theme).toBeGreaterThan(1.9);
  }
});

test("the second copy of a message is told as one", ({ lab }) => {
  lab.open("replicated-put", 620_000);
  lab.apply({ duplicate: { message: lab.simulation.messages()[0] ?? 0 } });
  const names = readMessages(lab.simulation.messages(), 100).map((it) => messageText(it));
  expect(names.filter((name) => /second copy/.test(name))).toHaveLength(1);
});

test("where the system forces its colours, the stage has them too", async ({
  sharedPage: page,
}) => {
  // The system's light ground is white like ours, but its dark ground differs from ours.
  await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
  const cluster = await openPage(page);
  await goTo(cluster, 500_000);
  const ground = await cluster
    .locator("canvas.back")
    .evaluate((canvas: HTMLCanvasElement) =>
      canvas.getContext("2d")?.getImageData(2, 2, 1, 1).data.join(),
    );
  expect(ground).toBe("0,0,0,255");
  const edge = await cluster
    .getByRole("tab", { selected: true })
    .evaluate((tab) => getComputedStyle(tab).borderBlockEndWidth);
  expect(edge).toBe("4px");
});

/** Counts the pixels of about this colour on the front canvas, above or below a replica. */
function pixelsAround(cluster: Locator, id: number, above: boolean, colour: number[]) {
  return cluster.evaluate(
    (element, { id, above, colour }) => {
      const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
      const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>("canvas.front");
      const twin = stage?.shadowRoot?.querySelector("raft-stage-a11y");
      const place = twin?.place({ kind: "replica", id });
      const ctx = canvas?.getContext("2d");
      if (!canvas || !ctx || !place) {
        return -1;
      }
      const scale = canvas.width / canvas.clientWidth;
      const { x, y, r } = place;
      // Sample the badges above the rim, or the words across the lower rim.
      const [top, height] = above ? [y - r - 14, 18] : [y + r - 10, 24];
      const data = ctx.getImageData(
        Math.round((x + 0.35 * r - 26) * scale),
        Math.round(top * scale),
        Math.round(52 * scale),
        Math.round(height * scale),
      ).data;
      let found = 0;
      for (let at = 0; at < data.length; at += 4) {
        const near = colour.every((part, place) => Math.abs((data[at + place] ?? 0) - part) < 40);
        found += near && (data[at + 3] ?? 0) > 200 ? 1 : 0;
      }
      return found;
    },
    { id, above, colour },
  );
}

test("the timeline of a healthy run has nothing red", async ({ sharedPage: page }) => {
  const cluster = await openPage(page, "?scenario=agreement");
  const hasRed = () =>
    cluster.locator("raft-scrubber canvas").evaluate((canvas: HTMLCanvasElement) => {
      const pixels = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height).data;
      return pixels?.some(
        (red, at) => at % 4 === 0 && red - (pixels[at + 1] ?? 0) > 120 && pixels[at + 3] === 255,
      );
    });
  await goTo(cluster, 1_100_000);
  expect(await hasRed()).toBe(false);
  await call(cluster, (element) => element.apply({ crash: { replica: 1 } }));
  await expect.poll(hasRed).toBe(true);
});
