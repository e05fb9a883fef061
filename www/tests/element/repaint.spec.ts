/** Tests that each canvas survives a lost graphics context and a new pixel ratio. */
import type { Locator, Page } from "@playwright/test";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, nextFrames, test } from "../cluster.js";
import { host } from "./host-page.js";

/** Returns each canvas's pixel ratio and picture. */
const picturesOf = (canvases: Locator) =>
  canvases.evaluateAll((all: HTMLCanvasElement[]) =>
    all.map((it) => ({ ratio: Math.round(it.width / it.clientWidth), image: it.toDataURL() })),
  );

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
  const session = await page.context().newCDPSession(page);
  let ratio = 1;
  const zoom = async () => {
    ratio = ratio === 1 ? 2 : 1;
    // The emulation evaluates media queries only if the window's size changes too.
    const screen = { width: 1200 + ratio, height: 700, deviceScaleFactor: ratio, mobile: false };
    await session.send("Emulation.setDeviceMetricsOverride", screen);
    return ratio;
  };
  const check = (part: string) =>
    test.step(part, () =>
      expectRepaints(page, cluster.locator(`raft-${part} canvas:visible`), zoom),
    );
  await check("stage");
  await check("scrubber");
  await call(cluster, ({ controller }) => controller.showTab("legend"));
  await check("legend");
  for (const sight of ["spacetime", "clients", "plots"] as const) {
    await cluster.evaluate(({ controller }: RaftCluster, sight) => controller.showAs(sight), sight);
    await check(sight);
  }
});
