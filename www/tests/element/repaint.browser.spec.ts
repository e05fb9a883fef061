/** Tests that each canvas survives a lost graphics context and a new pixel ratio. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, nextFrames, test } from "../cluster.js";
import { host } from "./host-page.js";

/** Returns each canvas's pixel ratio and picture. */
const picturesOf = (canvases: Locator) =>
  canvases.evaluateAll((all: HTMLCanvasElement[]) =>
    all.map((it) => ({ ratio: Math.round(it.width / it.clientWidth), image: it.toDataURL() })),
  );

/** Returns a function that switches between two pixel ratios, and returns the new one. */
async function zoomFor(page: Page) {
  const session = await page.context().newCDPSession(page);
  let ratio = 1;
  return async () => {
    ratio = ratio === 1 ? 2 : 1;
    // The emulation evaluates media queries only if the window's size changes too.
    const screen = { width: 1200 + ratio, height: 700, deviceScaleFactor: ratio, mobile: false };
    await session.send("Emulation.setDeviceMetricsOverride", screen);
    return ratio;
  };
}

async function expectRepaints(page: Page, canvases: Locator, zoom: () => Promise<number>) {
  const pictures = async () => JSON.stringify(await picturesOf(canvases));
  await canvases.first().waitFor();
  await expect(page.getByText("Replaying the run")).toHaveCount(0);
  const ratio = await zoom();
  const ratios = async () => new Set((await picturesOf(canvases)).map((it) => it.ratio));
  await expect.poll(ratios).toEqual(new Set([ratio]));
  await nextFrames(page, 6);
  const before = await pictures();
  await canvases.evaluateAll((all: HTMLCanvasElement[]) => {
    for (const canvas of all) canvas.getContext("2d")?.reset();
    for (const canvas of all) canvas.dispatchEvent(new Event("contextrestored"));
  });
  await expect.poll(async () => (await pictures()) === before).toBe(true);
}

test("a paused cluster of fixed size repaints its canvases", async ({ page }) => {
  const cluster = await host(
    page,
    '<raft-cluster paused instruments scenario="stale-lease" style="width: 1000px; height: 600px"></raft-cluster>',
  );
  await goTo(cluster, 1_000_000);
  const zoom = await zoomFor(page);
  const check = (part: string) =>
    test.step(part, () =>
      expectRepaints(page, cluster.locator(`raft-${part} canvas:visible`), zoom),
    );
  await check("stage");
  await check("scrubber");
  await call(cluster, ({ controller }) => controller.selection.showTab("legend"));
  await check("legend");
  for (const stageMode of ["spacetime", "clients", "plots"] as const) {
    await cluster.evaluate(
      ({ controller }: RaftCluster, stageMode) => controller.showAs(stageMode),
      stageMode,
    );
    await check(stageMode);
  }
});

test("a report repaints its canvases", async ({ page }) => {
  const file = new URL("../../../tests/saved/judged/old-answer.json", import.meta.url);
  await page.goto("./#own");
  await page.evaluate(
    (text) => {
      document.body.style.cssText = "width: 1100px";
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "report.json"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    readFileSync(file, "utf8"),
  );
  await page.getByRole("button", { name: "Terms and logs" }).click();
  await page.locator("raft-report canvas.back").waitFor();
  await expectRepaints(page, page.locator("raft-report canvas:visible"), await zoomFor(page));
});
