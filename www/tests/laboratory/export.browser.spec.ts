/** A stretch of a run as a file for other tools: each format is downloaded, and read. */

import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import type { ExportFormat } from "../../pkg/raftarium.js";
import { call, expect, openPage } from "../cluster.js";
import { exportAs, use } from "../menus.mjs";
import { test } from "./model.js";

/** User input with characters that are special in some export format. */
const HOSTILE = "</svg><script>\"'&;#%%\n\u2028\u202e🦀";

/** A paused world at two seconds, with hostile data in it. */
async function twoSeconds(page: Page, query = "?scenario=replicated-put"): Promise<Locator> {
  const cluster = await openPage(page, query);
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

test("each format is downloaded, and is what its readers read", async ({ page }) => {
  const cluster = await twoSeconds(page);

  const lines = await download(page, cluster, "jsonl");
  expect(lines.name).toBe("raftarium-seed-2.jsonl");
  const values = lines.text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(values[0]).toMatchObject({ format: "raftarium-trace", version: 1, seed: 2, from_us: 0 });
  const puts = values.filter(({ what }) => what?.asked?.operation.put?.key === HOSTILE);
  expect(puts).toHaveLength(1);

  const chrome = await download(page, cluster, "chrome");
  const { traceEvents } = JSON.parse(chrome.text) as {
    traceEvents: { ph: string; id?: number; tid: number }[];
  };
  // Messages arrive in another order than they leave.
  const ends = (ph: string) =>
    traceEvents
      .filter((event) => event.ph === ph)
      .map(({ id }) => Number(id))
      .sort((a, b) => a - b);
  expect(ends("s").length).toBeGreaterThan(20);
  expect(ends("s")).toEqual(ends("f"));

  const shiviz = await download(page, cluster, "shiviz");
  const own = new Map<string, number>();
  const left = shiviz.text.replaceAll(
    // The regular expression that the dialog gives for ShiViz.
    /(?<host>\S*) (?<clock>{.*})\n(?<event>.*)/g,
    (_all, host: string, clock: string, event: string) => {
      own.set(host, (own.get(host) ?? 0) + 1);
      expect(JSON.parse(clock)[host]).toBe(own.get(host));
      expect(event).not.toBe("");
      return "";
    },
  );
  expect(left.trim()).toBe("");
  expect([...own.keys()].sort()).toEqual(["C1", "R1", "R2", "R3", "R4", "R5"]);

  const mermaid = await download(page, cluster, "mermaid");
  expect(mermaid.name).toBe("raftarium-seed-2.mmd");
  expect(mermaid.text).toMatch(/^sequenceDiagram\n {4}participant R1\n/);
  expect(mermaid.text).toContain("answer to put #60;/svg#62;#60;script#62;");

  for (const [format, ground] of [
    ["svg", "#ffffff"],
    ["svg_dark", "#0f141a"],
  ] as const) {
    const { text } = await download(page, cluster, format);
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

  const tla = await download(page, cluster, "tla");
  expect(tla.name).toBe("RaftariumTrace.tla");
  expect(tla.text).toMatch(/^---- MODULE RaftariumTrace ----\n/);
  expect(tla.text).toContain('[action |-> "BecomeLeader"');
  expect(tla.text).toMatch(/\n====\n$/);

  const history = await download(page, cluster, "history");
  const events = history.text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(events[0]).toEqual({ initial: null });
  const types = events.map(({ type }) => type);
  expect(types.filter((type) => type === "ok").length).toBeGreaterThan(1);
  expect(types.filter((type) => type === "invoke").length).toBeGreaterThan(1);
});

test("the window is that of the scrubber, and what can't be is told", async ({ page }) => {
  const cluster = await twoSeconds(page);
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
});

test("the dialog fits a phone", async ({ sharedPage: page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  const cluster = await twoSeconds(page);
  await use(cluster, "Export");
  const box = await dialogOf(cluster).boundingBox();
  expect(box?.x).toBeGreaterThanOrEqual(0);
  expect((box?.x ?? 0) + (box?.width ?? 999)).toBeLessThanOrEqual(360);
  const wide = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(wide).toBeLessThanOrEqual(360);
});

test("a program exports too, and is told what is wrong", ({ lab }) => {
  lab.open("replicated-put", 500_000);
  lab.apply({ request: { operation: { put: { key: HOSTILE, value: HOSTILE } } } });
  lab.goTo(2_000_000);
  const { simulation, digest } = lab;
  const { shown } = simulation.branches();
  const all = () => simulation.export(shown, 0, 2_000_000);
  for (const [path, wrong] of [
    ["export", () => simulation.exported("svg")],
    ["branch", () => simulation.export(99, 0, 1)],
    ["to_us", () => simulation.export(shown, 5, 5)],
    ["from_us", () => simulation.export(shown, 0.5, 5)],
    ["events", () => [all(), simulation.exportOn(1e9)]],
    ["format", () => [all(), simulation.exported("pdf" as "svg")]],
    ["format", () => [all(), simulation.exported(7 as unknown as "svg")]],
    ["from_us", () => [simulation.export(shown, 1, 5), simulation.exported("history")]],
  ] as const) {
    expect(wrong).toThrow(
      expect.objectContaining({ name: "SimulationError", code: "argument", path }),
    );
  }
  all();
  simulation.exportOn(100_000);
  expect(simulation.exported("history")).toContain('"initial":null');
  expect(lab.digest).toBe(digest);
});

test("the trace of a stall has its explanation in English alone", ({ lab }) => {
  // Saving a vote takes longer than the election timeout.
  const disk = { write_latency: { fixed: { us: 320_000 } } };
  lab.open({ replicas: 3, seed: 1, disk }, 20_000_000);
  lab.simulation.export(0, 0, 20_000_000);
  lab.simulation.exportOn(100_000);
  const lines = lab.simulation.exported("jsonl").split("\n");
  const stall = lines.find((line) => line.includes('"stuck"'));
  expect(stall).toContain('"why":');
  expect(stall).not.toContain('"text":');
});
