/** The stage of a lesson: the names in a step's text that point to it, its colours, and its size with a large font. */

import type { Locator } from "@playwright/test";
import type { StepSubject } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, laidOut, replica, test } from "../cluster.js";
import { boxOf, textsOf } from "../looks.js";
import { openScreen } from "./lesson-screens.js";
import { lessonWith, putAt, SHOW } from "./sample-lessons.js";

async function show(cluster: Locator, lesson: ReturnType<typeof lessonWith>): Promise<void> {
  await cluster.evaluate(async (element, lesson) => {
    const { controller } = element as RaftCluster;
    const before = controller.run;
    controller.open(lesson as never);
    while (controller.run === before || controller.state.guide?.phase !== "waiting") {
      await new Promise(requestAnimationFrame);
    }
  }, lesson);
}

function boxesOf(cluster: Locator, subject: StepSubject | "named") {
  return cluster.evaluate(
    (element, subject) => element.shadowRoot?.querySelector("raft-stage")?.boxesOf(subject) ?? [],
    subject,
  );
}

test("the stage follows the pointer, the colour scheme and the font size", async ({
  sharedPage: page,
}) => {
  await page.emulateMedia({ colorScheme: "dark" });
  const cluster = await openScreen(page, "#learn.lesson-1.1");

  await test.step("pointing at a name lights the thing, and pointing at the thing lights the name", async () => {
    const say = "R2 has x = 7 as entry 2 from term 1, and you know it. Do you see R3?";
    await show(cluster, lessonWith({ say, at_us: 700_000, show: SHOW, about: ["client"] }));
    const text = cluster.locator("raft-guide p", { hasText: "R2 has" });
    const names = text.locator(".name");
    await expect(text).toHaveText(say);
    await expect(text).toMatchAriaSnapshot(`- paragraph: ${JSON.stringify(say)}`);
    await expect(names).toHaveText(["R2", "x = 7", "entry 2", "term 1", "R3"]);

    await names.getByText("R2").hover();
    await expect
      .poll(() => boxesOf(cluster, "named"))
      .toEqual(await boxesOf(cluster, { replica: 2 }));
    // Three cells, then also three discs, and then six cells and three discs.
    for (const [name, count] of [
      ["entry 2", 3],
      ["x = 7", 6],
      ["term 1", 9],
    ] as const) {
      await names.getByText(name).hover();
      await expect.poll(() => boxesOf(cluster, "named"), name).toHaveLength(count);
    }

    await laidOut(cluster);
    await replica(cluster, 3).hover({ force: true });
    await expect(text.locator("[data-lit]")).toHaveText(["x = 7", "term 1", "R3"]);
    await expect.poll(() => boxesOf(cluster, "named")).toEqual([]);
    await page.mouse.move(1, 1);
    await expect(text.locator("[data-lit]")).toHaveCount(0);
  });

  await test.step("in the dark, the dashes around a leader's value have the colour of text", async () => {
    await show(cluster, lessonWith({ at_us: 216_000 }));
    const dashed = await cluster
      .locator("canvas.front")
      .evaluateHandle((canvas: HTMLCanvasElement) => {
        const ctx = canvas.getContext("2d") as CanvasRenderingContext2D;
        const colours = new Set<unknown>();
        ctx.stroke = () => {
          if (ctx.getLineDash()[0] === 4) {
            colours.add(ctx.strokeStyle);
          }
        };
        return colours;
      });
    await call(cluster, ({ controller }) => controller.redraw());
    await expect.poll(() => dashed.evaluate((colours) => [...colours])).toEqual(["#e9eef4"]);
  });

  await test.step("with a font twice as large, the picture's labels are twice as large", async () => {
    await show(cluster, lessonWith({ at_us: 260_000 }));
    await cluster.evaluate((element) => element.style.setProperty("font-size", "32px"));
    const canvas = cluster.locator("canvas.front");
    await expect
      .poll(() => canvas.evaluate((it: HTMLCanvasElement) => it.getContext("2d")?.getTransform().a))
      .toBeCloseTo(2, 1);
    await expect.poll(async () => (await boxOf(replica(cluster, 1))).height).toBeGreaterThan(120);
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true });

  test("a touch lights a name and its thing, and the newest cell shows its command", async ({
    sharedPage: page,
  }) => {
    const writes = [1, 2, 3, 4, 5, 6].map((value) => putAt(250_000 + 50_000 * value, `${value}`));
    const cluster = await openScreen(page, "#learn.lesson-1.1");
    await show(cluster, lessonWith({ say: "R2 and R3.", at_us: 700_000, show: SHOW }, writes));
    expect(await textsOf(cluster, "back")).toEqual(expect.arrayContaining(["1", "8", "x=6"]));
    await cluster.locator("raft-guide .name", { hasText: "R2" }).tap();
    await expect.poll(() => boxesOf(cluster, "named")).toHaveLength(1);
    await laidOut(cluster);
    await replica(cluster, 3).tap({ force: true });
    await expect(cluster.locator("raft-guide [data-lit]")).toHaveText("R3");
    await expect.poll(() => boxesOf(cluster, "named")).toEqual([]);
  });
});
