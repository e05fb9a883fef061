/**
 * The picture of each step shows the things that its text is about. If `RAFTARIUM_PICTURES` names a folder, the
 * stage of each step is also saved there, as `WIDTH/LESSON-PART-STEP.png`.
 */

import { join } from "node:path";
import { env } from "node:process";
import type { JSHandle, Locator } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { placeText } from "../../src/features/guide/chapters/course.js";
import { boxAround, type Rect } from "../../src/picture/paint/layout.js";
import { regionHeadings } from "../../src/picture/paint/world/regions.js";
import { call, expect, laidOut, test } from "../cluster.js";
import { common } from "../geometry/ink.js";
import { untraceable } from "../geometry/routes.js";
import { EVERY_SIZE } from "../wide.js";
import { CHAPTERS } from "./lesson-files.js";
import { openScreen, press, showStep } from "./lesson-screens.js";
import { illegibleIn, sketchOf } from "./lesson-sketch.js";

const SMALL_PHONE = { width: 360, height: 740 };
/** The sample of a screen has every `stride`th part of the course. A small phone has the least room, and gets the most. */
const SCREENS = [
  { viewport: { width: 1280, height: 800 }, stride: 19, first: 6 },
  { viewport: { width: 390, height: 844 }, stride: 19, first: 13 },
  { viewport: SMALL_PHONE, stride: 5, first: 0 },
];
const IS_COMPLETE = EVERY_SIZE || Boolean(env.RAFTARIUM_PICTURES);
const PLACES = CHAPTERS.map(({ parts }, chapter) => parts.map((_, part) => ({ chapter, part })));

test.use({ everyFrame: true, reducedMotion: "reduce" });

/** Opens a part of the course, and returns the number of its steps. */
function openPart(
  cluster: JSHandle<RaftCluster>,
  place: { chapter: number; part: number },
): Promise<number> {
  return cluster.evaluate(async ({ controller }, place) => {
    const before = controller.run;
    controller.guide.school?.open(place);
    while (controller.run === before || controller.state.guide?.place?.part !== place.part) {
      await new Promise(requestAnimationFrame);
    }
    return controller.state.guide.lesson.steps.length;
  }, place);
}

/** Goes to a step, and returns a sentence for each of its subjects that the user can't see. */
function faultsOfStep(cluster: JSHandle<RaftCluster>, step: number): Promise<string[]> {
  return cluster.evaluate(async ({ controller, shadowRoot }, step) => {
    controller.guide.show(step);
    const { guide } = controller.state;
    if (guide && controller.guide.school.hidesStageAt(guide)) {
      return [];
    }
    // The first frame lays out the page, which may resize the stage. The second frame draws at that size.
    for (let frames = 0; frames < 2; frames += 1) {
      await new Promise(requestAnimationFrame);
      controller.redraw();
    }
    await new Promise(requestAnimationFrame);
    const stage = shadowRoot?.querySelector("raft-stage");
    const area = stage?.getBoundingClientRect();
    if (!stage || !area) {
      return ["there is no stage"];
    }
    const about = controller.state.guide?.lesson.steps[step]?.about ?? [];
    if (about.length === 0) {
      return ["it does not say what it is about"];
    }
    return about.flatMap((subject) => {
      const boxes = stage.boxesOf(subject);
      const isInView = boxes.every(
        ({ x, y, w, h }) =>
          Math.min(x, y, area.left + x, area.top + y) >= 0 &&
          x + w <= Math.min(area.width, innerWidth - area.left) &&
          y + h <= Math.min(area.height, innerHeight - area.top) &&
          shadowRoot?.elementFromPoint(area.left + x + w / 2, area.top + y + h / 2) === stage,
      );
      const fault = boxes.length === 0 ? "is not drawn" : isInView ? undefined : "is out of view";
      return fault ? [`${JSON.stringify(subject)} ${fault}`] : [];
    });
  }, step);
}

/** Compares the values that are written at each replica with its store. Pending values are not bold. */
function faultsOfStores(cluster: JSHandle<RaftCluster>): Promise<string[]> {
  return call(cluster, ({ controller, shadowRoot, simulation }) => {
    const stage = shadowRoot?.querySelector("raft-stage");
    if (!stage || !controller.frame) {
      return ["there is no stage"];
    }
    if (stage.clientWidth === 0) {
      return [];
    }
    const written: { text: string; x: number; y: number }[] = [];
    const { prototype } = CanvasRenderingContext2D;
    const { fillText } = prototype;
    prototype.fillText = function (text, x, y, room) {
      if (/^\w = /.test(text) && /bold|700/.test(this.font)) {
        written.push({ text, x, y });
      }
      fillText.call(this, text, x, y, room);
    };
    // New colours make the stage draw its tables again.
    controller.refreshTheme();
    stage.drawFrame();
    prototype.fillText = fillText;
    return (stage.layout?.replicas ?? []).flatMap(({ x, y, r }, at) => {
      const box = stage.layout?.storeBoxes?.[at] ?? { x: x - r, y: y - r, w: 2 * r, h: 2 * r };
      const inside = written.filter(
        ({ x, y }) => x > box.x && x < box.x + box.w && y > box.y && y < box.y + box.h + 2,
      );
      const stored = (simulation?.store(at + 1, 10) ?? []).map(
        ({ key, value }) => `${key} = ${value}`,
      );
      const drawn = inside.flatMap(({ text }) => text.split(", "));
      return [...new Set(drawn)].join() === stored.join()
        ? []
        : [`R${at + 1} shows [${drawn}], but holds [${stored}]`];
    });
  });
}

for (const { viewport, stride, first } of SCREENS) {
  const sample = PLACES.flat().filter((_, at) => at % stride === first);
  for (const [at, places] of (IS_COMPLETE ? PLACES : [sample]).entries()) {
    const name = IS_COMPLETE ? `lesson ${at + 1}` : "a sample of the lessons";
    test(`${name} is legible, and shows the stores and what each step is about, at ${viewport.width} wide`, {
      tag: "@wide",
    }, async ({ sharedPage: page }) => {
      await page.setViewportSize(viewport);
      const locator = await openScreen(page, "#learn.lesson-2.2");
      const cluster = await locator.evaluateHandle((element: RaftCluster) => element);
      const faults: string[] = [];
      for (const place of places) {
        const steps = await openPart(cluster, place);
        expect(steps).toBeGreaterThan(0);
        for (let step = 0; step < steps; step += 1) {
          const found = [
            ...(await faultsOfStep(cluster, step)),
            ...(await faultsOfStores(cluster)),
          ];
          const drawn = await sketchOf(cluster);
          found.push(...(drawn ? [...illegibleIn(drawn), ...untraceable(drawn)] : []));
          faults.push(...found.map((fault) => `${placeText(place, step)}: ${fault}`));
          if (env.RAFTARIUM_PICTURES) {
            const name = [place.chapter, place.part, step].map((index) =>
              `${index + 1}`.padStart(2, "0"),
            );
            const path = join(env.RAFTARIUM_PICTURES, `${viewport.width}`, `${name.join("-")}.png`);
            await locator.screenshot({ path });
          }
        }
      }
      expect(faults).toEqual([]);
    });
  }
}

/** Shows a step, and returns its picture and the texts in it that match. There must be at least one. */
async function textsAt(cluster: Locator, step: string, pattern: RegExp) {
  await showStep(cluster, `lesson-${step}`);
  const drawn = await sketchOf(cluster);
  const texts = drawn?.texts.filter(({ mark }) => pattern.test(mark.text)) ?? [];
  expect(texts.length, step).toBeGreaterThan(0);
  return { drawn, texts };
}

function touches(a: Rect, b: Rect): boolean {
  const { w, h } = common(a, b);
  return w > 0 && h > 0;
}

test("the stage that a phone leaves has room for the texts that matter", async ({
  sharedPage: page,
}) => {
  await page.setViewportSize(SMALL_PHONE);
  const cluster = await openScreen(page, "#learn.lesson-2.2");

  await test.step("on a small phone, the disks still show which of them have x = 1", async () => {
    for (const step of ["6.6", "6.8.4"]) {
      await showStep(cluster, `lesson-${step}`);
      const copies = async () => {
        const drawn = await sketchOf(cluster);
        const top = drawn?.layout.machines?.[0]?.disk.y ?? 0;
        return drawn?.texts.filter(({ mark, box }) => box.y > top && /^x ?= ?1$/.test(mark.text));
      };
      await expect.poll(copies, step).toHaveLength(3);
    }
  });

  await test.step("on a small phone, the entry that a text names keeps its command", async () => {
    for (const [step, command] of [
      ["10.1", /x=3/],
      ["10.1.5", /y=2/],
      ["9.2.2", /\+R?4,R?5/],
      ["9.1.5", /x=1/],
    ] as const) {
      await showStep(cluster, `lesson-${step}`);
      const inLog = async () => {
        const drawn = await sketchOf(cluster);
        const { x = 0, w = 0 } = drawn?.grid?.rowOf(1)?.strip ?? {};
        const texts = drawn?.texts.filter(({ box }) => box.x >= x && box.x < x + w);
        return texts?.map(({ mark }) => mark.text.replaceAll(" ", "")).join(";");
      };
      await expect.poll(inLog, step).toMatch(command);
    }
  });

  await test.step("the evidence beside five rows is hardly narrowed", async () => {
    const { texts } = await textsAt(cluster, "9.1.4", /^(new leader( has)?|no x = 1)$/);
    expect(texts).toHaveLength(2);
    for (const { mark } of texts) {
      expect(mark.width / mark.naturalWidth).toBeGreaterThan(0.8);
    }
  });

  await test.step("the gutter has a broadcast's label once, and neither terms nor the names of outlines", async () => {
    const { drawn, texts } = await textsAt(cluster, "9.2.4", /./);
    const { x = 0, r = 0 } = drawn?.layout.replicas[0] ?? {};
    const { y = 0, h = 0 } = drawn?.layout.logs?.area ?? {};
    const inGutter = texts.filter(({ box }) => box.x < x - r && box.y > y && box.y < y + h);
    expect(inGutter.map(({ mark }) => mark.text)).toEqual(["R1–R5"]);
    expect(drawn?.plates).toHaveLength(4);
    expect(texts.filter(({ mark }) => mark.text === "t1")).toHaveLength(5);
  });

  await test.step("a split's label stays out of the columns of tight rows", async () => {
    const { drawn, texts } = await textsAt(cluster, "9.1.2", /split/);
    const cell = drawn?.grid?.cell(1, 3);
    expect(texts[0]?.box.x).toBeGreaterThan(cell ? cell.x + cell.w : Number.NaN);
  });

  await test.step("the learners, and only they, are called so", async () => {
    for (const step of ["9.1", "9.2.2"]) {
      const { drawn, texts } = await textsAt(cluster, step, /^learner$/);
      const { replicas = [], spacing = 0 } = drawn?.layout ?? {};
      const rows = texts.map(({ box }) =>
        replicas.findIndex(({ y }) => Math.abs(box.y + box.h / 2 - y) < spacing / 2),
      );
      expect(rows).toEqual([3, 4]);
    }
  });

  await test.step("the client's tag is level with its card, and a vote count leaves the regions' names free", async () => {
    const tag = await textsAt(cluster, "7.5", /Never retries/);
    const card = tag.drawn?.layout.clients.map(boxAround)[0];
    expect(tag.texts[0]?.box.y).toBeLessThan(card ? card.y + card.h : Number.NaN);

    const { drawn, texts } = await textsAt(cluster, "10.4", /needs 2/);
    const headings = drawn ? regionHeadings(drawn.layout).map(boxAround) : [];
    expect([texts.length, headings.length]).toEqual([2, 1]);
    expect(texts.filter(({ box }) => headings.some((heading) => touches(box, heading)))).toEqual(
      [],
    );
  });

  await test.step("on a phone, the times on slow links cover no replica once the question is answered", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await showStep(cluster, "lesson-1.2");
    await cluster.locator(".answers").getByRole("button").first().click();
    await press(cluster, "Check my answer");
    await expect
      .poll(() =>
        call(cluster, ({ controller: { state } }) => state.guide?.guessed && !state.playing),
      )
      .toBeTruthy();
    await laidOut(cluster);
    const drawn = await sketchOf(cluster);
    expect(drawn?.texts.some(({ mark }) => mark.text.includes("200 ms"))).toBe(true);
    expect(drawn && illegibleIn(drawn)).toEqual([]);
  });
});
