/** The dialog “Export”, and its downloads. `export.spec.ts` reads the formats that need no browser. */

import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import type { ExportFormat } from "../../pkg/raftarium.js";
import type { RaftCluster } from "../../src/app/element/raft-cluster.js";
import { call, expect, goTo, leaderOf, openPage, test } from "../cluster.js";
import { exportAs, use } from "../menus.mjs";
import { reopen } from "./screen.js";

/** User input with characters that are special in some export format. */
const HOSTILE = "</svg><script>\"'&;#%%\n\u2028\u202e🦀";

/** A paused world at two seconds, with hostile data in it. */
async function twoSeconds(page: Page): Promise<Locator> {
  const cluster = await openPage(page, "?scenario=replicated-put");
  await call(cluster, (element) => element.pause());
  await cluster.evaluate(async (element, hostile) => {
    const { simulation } = element as unknown as {
      simulation: import("../../pkg/raftarium.js").Simulation;
    };
    simulation.proceedUntil(500_000, 99_999);
    simulation.apply({ request: { operation: { put: { key: hostile, value: hostile } } } });
    simulation.proceedUntil(2_000_000, 99_999);
    // A host that drives the world itself must request a frame.
    const host = element as unknown as { rewind(events: number): void };
    host.rewind(simulation.events);
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  }, HOSTILE);
  return cluster;
}

function dialogOf(cluster: Locator): Locator {
  return cluster.getByRole("dialog", { name: "Export" });
}

async function download(page: Page, cluster: Locator, format: ExportFormat) {
  const coming = page.waitForEvent("download");
  await exportAs(cluster, "events", format);
  const file = await coming;
  await expect(dialogOf(cluster)).toBeHidden();
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), "utf8") };
}

test("the dialog “Export” saves the chosen part of a run", async ({ sharedPage: page }) => {
  const cluster = await twoSeconds(page);

  await test.step("a picture is downloaded, and is what its readers read", async () => {
    for (const [format, ending, ground] of [
      ["svg", "svg", "#ffffff"],
      ["svg_dark", "dark.svg", "#0f141a"],
    ] as const) {
      const { name, text } = await download(page, cluster, format);
      expect(name).toBe(`raftarium-seed-2.${ending}`);
      const seen = await page.evaluate((text) => {
        const { documentElement } = new DOMParser().parseFromString(text, "image/svg+xml");
        return {
          name: documentElement.nodeName,
          scripts: documentElement.querySelectorAll("script").length,
          faults: documentElement.querySelectorAll("parsererror").length,
          lines: documentElement.querySelectorAll("line").length,
        };
      }, text);
      expect(seen).toMatchObject({ name: "svg", scripts: 0, faults: 0 });
      expect(seen.lines).toBeGreaterThan(20);
      expect(text).toContain(`fill="${ground}"`);
    }
  });

  await test.step("the window is that of the scrubber, and what can't be is told", async () => {
    const open = cluster.getByRole("button", { name: "Export" });
    await use(cluster, "Export");
    const dialog = dialogOf(cluster);
    await dialog.getByLabel("Content").selectOption("events");
    await expect(dialog.getByLabel("From, s")).toHaveValue("0");
    // The last event before two seconds.
    await expect(dialog.getByLabel("To, s")).toHaveValue(/^1\.9\d+$/);

    // The dialog works with the keyboard alone.
    await expect(dialog.getByLabel("Content")).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(dialog).toBeHidden();
    await expect(open).toBeFocused();

    await use(cluster, "Zoom in");
    await use(cluster, "Export");
    const from = Number(await dialog.getByLabel("From, s").inputValue());
    expect(from).toBeGreaterThan(0.1);
    await dialog.getByLabel("To, s").fill("0.05");
    await dialog.getByLabel("To, s").blur();
    await dialog.getByRole("button", { name: "Save the file" }).click();
    await expect(dialog.getByRole("status")).toContainText("later than the beginning");

    // A history always begins at the start of the run.
    await dialog.getByLabel("Format").selectOption("history");
    await expect(dialog.getByLabel("From, s")).toBeHidden();
    await expect(dialog.getByRole("status")).toHaveText("");
    await page.keyboard.press("Escape");
    expect((await download(page, cluster, "history")).text).toMatch(/^{"initial":null}\n/);
  });

  await test.step("a scenario that was saved comes to the same digest", async () => {
    // A scenario has only times, so it could not place an action after a tick of the same microsecond.
    await reopen(cluster, "leader-crash", 500_123);
    const leader = await leaderOf(cluster);
    await cluster.evaluate((element, leader) => {
      const cluster = element as RaftCluster;
      cluster.attempt({ pause: { replica: (leader % 5) + 1 } });
      cluster.attempt({ set_workload: { workload: { clients: 4, operations_per_second: 60 } } });
    }, leader);
    await goTo(cluster, 1_600_000);
    const now = await call(cluster, (element) => ({
      events: element.simulation?.events ?? 0,
      digest: element.simulation?.digest(),
    }));
    const [saved] = await Promise.all([
      page.waitForEvent("download"),
      exportAs(cluster, "scenario"),
    ]);
    const text = await readFile(await saved.path(), "utf8");
    expect(JSON.parse(text).actions.length).toBe(4);
    const digest = await cluster.evaluate(
      async (element, { text, events }) => {
        const cluster = element as RaftCluster;
        cluster.open(text);
        cluster.goTo(events);
        do {
          await new Promise(requestAnimationFrame);
        } while (cluster.controller.state.seeking);
        return cluster.simulation?.digest();
      },
      { text, events: now.events },
    );
    expect(digest).toBe(now.digest);
  });

  await test.step("the dialog fits a phone", async () => {
    await page.setViewportSize({ width: 360, height: 640 });
    await use(cluster, "Export");
    const box = await dialogOf(cluster).boundingBox();
    expect(box?.x).toBeGreaterThanOrEqual(0);
    expect((box?.x ?? 0) + (box?.width ?? 999)).toBeLessThanOrEqual(360);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(wide).toBeLessThanOrEqual(360);
  });
});
