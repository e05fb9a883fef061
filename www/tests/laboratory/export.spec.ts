/** A stretch of a run as a file for other tools: each format is exported, and read. */

import type { ExportFormat } from "../../pkg/raftarium.js";
import { exportFormats } from "../../src/base/text/exports.js";

import { expect } from "../cluster.js";
import { type Laboratory, test } from "./model.js";

/** User input with characters that are special in some export format. */
const HOSTILE = "</svg><script>\"'&;#%%\n\u2028\u202e🦀";

/** Opens a run that is paused at two seconds, with hostile data in it. */
function openTwoSeconds(lab: Laboratory): void {
  lab.open("replicated-put", 500_000);
  lab.apply({ request: { operation: { put: { key: HOSTILE, value: HOSTILE } } } });
  lab.goTo(2_000_000);
}

function exported({ simulation, controller }: Laboratory, format: ExportFormat) {
  simulation.export(simulation.branches().shown, 0, 2_000_000);
  expect(simulation.exportOn(100_000).done).toBe(true);
  return {
    name: exportFormats()[format].file(controller.seed ?? 0),
    text: simulation.exported(format),
  };
}

test("each format of text is what its readers read", ({ lab }) => {
  openTwoSeconds(lab);

  const lines = exported(lab, "jsonl");
  expect(lines.name).toBe("raftarium-seed-2.jsonl");
  const values = lines.text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(values[0]).toMatchObject({ format: "raftarium-trace", version: 1, seed: 2, from_us: 0 });
  const puts = values.filter(({ what }) => what?.asked?.operation.put?.key === HOSTILE);
  expect(puts).toHaveLength(1);

  const chrome = exported(lab, "chrome");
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

  const shiviz = exported(lab, "shiviz");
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

  const mermaid = exported(lab, "mermaid");
  expect(mermaid.name).toBe("raftarium-seed-2.mmd");
  expect(mermaid.text).toMatch(/^sequenceDiagram\n {4}participant R1\n/);
  expect(mermaid.text).toContain("answer to put #60;/svg#62;#60;script#62;");

  const tla = exported(lab, "tla");
  expect(tla.name).toBe("RaftariumTrace.tla");
  expect(tla.text).toMatch(/^---- MODULE RaftariumTrace ----\n/);
  expect(tla.text).toContain('[action |-> "BecomeLeader"');
  expect(tla.text).toMatch(/\n====\n$/);

  const history = exported(lab, "history");
  const events = history.text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(events[0]).toEqual({ initial: null });
  const types = events.map(({ type }) => type);
  expect(types.filter((type) => type === "ok").length).toBeGreaterThan(1);
  expect(types.filter((type) => type === "invoke").length).toBeGreaterThan(1);
});

test("a program exports too, and is told what is wrong", ({ lab }) => {
  openTwoSeconds(lab);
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
