/** The live diagram and the diagram of a report answer to the mouse, the wheel and fingers alike. */
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Locator, Page } from "@playwright/test";
import type { RaftReport } from "../../src/features/report/raft-report.js";
import { withRun } from "../../src/features/report/run.js";
import { call, expect, goTo, openPage, test } from "../cluster.js";
import { longRun } from "../long-run.mjs";
import { boxOf } from "../looks.js";
import { use } from "../menus.mjs";

test.use({ everyFrame: true, hasTouch: true });

interface Diagram {
  readonly canvas: Locator;
  /** Returns the moment that the last click has chosen. */
  cursorUs(): Promise<number>;
}

async function openLive(cluster: Locator): Promise<Diagram> {
  await goTo(cluster, 3_000_000);
  await goTo(cluster, 1_500_000);
  await use(cluster, "Space-time");
  const canvas = cluster.locator("raft-spacetime canvas");
  await expect(canvas).toHaveAttribute("width");
  const cursorUs = async () => {
    await expect
      .poll(() => call(cluster, ({ controller }) => controller.state.seeking))
      .toBeFalsy();
    await drawn(cluster.page());
    return call(cluster, ({ controller }) => controller.frame?.nowUs ?? 0);
  };
  return { canvas, cursorUs };
}

async function openReport(page: Page): Promise<Diagram> {
  const viewer = readFileSync(
    new URL("../../../src/cli/programs/judge/viewer.html", import.meta.url),
    "utf8",
  );
  const file = test.info().outputPath("report.html");
  writeFileSync(file, withRun(viewer, longRun(2000, 3)));
  await page.goto(pathToFileURL(file).href);
  const report = page.locator("raft-report");
  await report.evaluate((element: RaftReport) => {
    const end = element.run?.end_us ?? 0;
    element.look = { ...element.look, span: { from_us: 0.4 * end, to_us: 0.6 * end } };
  });
  const cursorUs = () => report.evaluate(({ look }: RaftReport) => look.cursorUs);
  return { canvas: page.locator("raft-report-diagram canvas"), cursorUs };
}

function drawn(page: Page): Promise<void> {
  return page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
  });
}

async function expectGestures({ canvas, cursorUs }: Diagram): Promise<void> {
  const page = canvas.page();
  await drawn(page);
  const box = await boxOf(canvas);
  const [x, y] = [Math.round(box.x + box.width / 2), Math.round(box.y + box.height - 4)];
  /** Clicks on the axis to find the moment at x, and the time that a pixel stands for. */
  const measure = async () => {
    await drawn(page);
    await page.mouse.click(x + 100, y);
    const laterUs = await cursorUs();
    await page.mouse.click(x, y);
    const us = await cursorUs();
    return { us, pixelUs: (laterUs - us) / 100 };
  };
  let before = await measure();
  const expectChange = async (pixels: number, zoom: number) => {
    const after = await measure();
    expect(Math.abs((after.us - before.us) / before.pixelUs - pixels)).toBeLessThan(2);
    expect(before.pixelUs / after.pixelUs).toBeCloseTo(zoom, 1);
    before = after;
  };

  await page.mouse.down();
  await page.mouse.move(x + 60, y, { steps: 20 });
  await page.mouse.up();
  expect(await cursorUs(), "a drag is not a click").toBe(before.us);
  await expectChange(-60, 1);

  await page.mouse.wheel(40, 0);
  await expectChange(40, 1);

  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -120);
  await page.keyboard.up("Control");
  await expectChange(0, 1.5);

  const session = await page.context().newCDPSession(page);
  for (const [type, gap] of [
    ["touchStart", 60],
    ["touchMove", 120],
    ["touchEnd", 120],
  ] as const) {
    const touchPoints = [0, gap].map((by, id) => ({ id, x: x + by, y: y - 40 }));
    await session.send("Input.dispatchTouchEvent", { type, touchPoints });
  }
  await expectChange(0, 2);
}

test("the laboratory's views of time pan and zoom", async ({ page }) => {
  const cluster = await openPage(page, "?scenario=leader-crash");

  await test.step("the live diagram pans and zooms by mouse, wheel and fingers", async () => {
    await expectGestures(await openLive(cluster));
  });

  await test.step("the wheel zooms the timeline only with Ctrl, even if it has the focus", async () => {
    await call(cluster, (element) => element.open("leader-crash"));
    await goTo(cluster, 500_000);
    const slider = cluster.locator("raft-scrubber").getByRole("slider");
    const lengthUs = () =>
      call(cluster, ({ controller }) => {
        const { from_us, to_us } = controller.state.span ?? controller.time.whole;
        return to_us - from_us;
      });
    const wholeUs = await lengthUs();
    await slider.focus();
    await slider.hover();
    await page.mouse.wheel(0, -120);
    await page.keyboard.down("Control");
    await page.mouse.wheel(0, -120);
    await page.keyboard.up("Control");
    await expect.poll(lengthUs).toBeCloseTo(wholeUs / 1.5, -1);
  });
});

test("the report diagram pans and zooms by mouse, wheel and fingers", async ({ page }) => {
  await expectGestures(await openReport(page));
});
