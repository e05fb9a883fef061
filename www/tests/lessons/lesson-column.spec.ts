/** The text column keeps its heading, its lines and its controls in view when it is full. */
import type { Locator } from "@playwright/test";
import { call, expect, test } from "../cluster.js";
import { boxOf } from "../looks.js";
import { choose, openScreen, press } from "./lesson-screens.js";

const DESKTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };

async function expectHeadingAndVerdict(cluster: Locator) {
  const guide = cluster.locator("raft-guide");
  await guide.locator(".yes, .not").waitFor();
  const where = await boxOf(guide.locator(".where"));
  const heading = await boxOf(guide.locator("h2"));
  expect(heading.y).toBeGreaterThan(where.y + where.height - 1);
  const verdict = await boxOf(guide.locator(".answer p"));
  expect(verdict.y + verdict.height).toBeLessThan((await boxOf(guide.locator(".act"))).y + 1);
  const sliced = await guide.locator(".words > :not(h2, .unseen)").evaluateAll(
    (blocks, edge) =>
      blocks.flatMap((block) => {
        const range = new Range();
        range.selectNodeContents(block);
        return [...range.getClientRects()].filter(
          ({ top, bottom }) => top < edge - 2 && bottom > edge + 2,
        );
      }),
    heading.y + heading.height,
  );
  expect(sliced).toEqual([]);
}

for (const [part, size] of [
  ["3.6", DESKTOP],
  ["6.5", DESKTOP],
  ["8.5", DESKTOP],
  ["3.6", PHONE],
] as const) {
  test(`the verdict of ${part} leaves the heading and whole lines, at ${size.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    const cluster = await openScreen(page, `#learn.lesson-${part}`);
    const question = await call(cluster, ({ controller }) => {
      const { guide } = controller.state;
      return guide?.lesson.steps[guide.at]?.task?.guess;
    });
    await choose(cluster, question, false);
    await cluster.locator(".big").click();
    await expectHeadingAndVerdict(cluster);
  });
}

test("on a phone, a solved task keeps its heading and whole lines", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const cluster = await openScreen(page, "#learn.lesson-1.10");
  await press(cluster, "Hint");
  await press(cluster, "Show me how");
  await cluster.locator(".yes").waitFor();
  await expectHeadingAndVerdict(cluster);
});

test("on a phone, nothing covers the controls of two endings", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const cluster = await openScreen(page, "#learn.lesson-4.8.3");
  for (const size of [PHONE, { width: 360, height: 640 }]) {
    await page.setViewportSize(size);
    const { y, height } = await boxOf(cluster.locator("raft-endings .controls"));
    for (const button of await cluster.locator("raft-guide .act button:visible").all()) {
      expect(y + height).toBeLessThan((await boxOf(button)).y);
    }
  }
});

test("on a small phone, the lease's axis is in view with its slider", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const cluster = await openScreen(page, "#learn.lesson-8.9");
  const { y, height } = await boxOf(cluster.locator("raft-clock-trial canvas"));
  expect(y + height).toBeLessThan((await boxOf(cluster.locator("raft-guide .big"))).y);
});

test("on a phone, the next task's picture keeps its shape, and a hint leaves Continue in sight", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const cluster = await openScreen(page, "#learn.lesson-7.2");
  await press(cluster, "Skip");
  await press(cluster, "Change x from 0 to 1");
  for (let hints = 0; hints < 3; hints += 1) {
    await press(cluster, "Hint");
  }
  await press(cluster, "Lose client messages");
  await expect(cluster.getByRole("button", { pressed: true })).toHaveText("Lose client messages");
  const { y, height } = await boxOf(cluster.getByRole("button", { name: "Continue" }));
  expect(y + height).toBeLessThan((await boxOf(cluster.locator(".act"))).y - 24);
  const stretch = await cluster
    .locator("canvas.front")
    .evaluate(
      (canvas: HTMLCanvasElement) =>
        canvas.height / canvas.clientHeight - canvas.width / canvas.clientWidth,
    );
  expect(stretch).toBeCloseTo(0);
});
