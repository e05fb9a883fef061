/** The dialog's script is read back after a formatter. These tests need no browser. */
import { expect, test } from "@playwright/test";
import words from "../../../src/text/en/embed.json" with { type: "json" };
import { figureIn } from "../../src/cluster/captions/pasted.js";
import { holdsEmbedding } from "../../src/cluster/controls/embedding-code.js";

const script = (...lines: string[]) =>
  ['const cluster = document.createElement("raft-cluster");', ...lines].join("\n");

test("a link is found on a line of its own, in either quotes, with or without semicolons", () => {
  const written = script(
    'cluster.link =\n  "#run.1.AA";',
    '// cluster.link = "#run.1.BB";',
    'document.title = "Mine";',
    'cluster.setAttribute(\n  "level",\n  "steps",\n);',
  );
  for (const text of [written, written.replaceAll('"', "'"), written.replaceAll(";", "")]) {
    expect(holdsEmbedding(text, undefined), text).toBe(true);
    expect(figureIn(text), text).toEqual({
      source: "#run.1.AA",
      attributes: { level: "steps" },
      systems: ["npm"],
    });
  }
});

test("a lesson keeps its captions with bare keys, single quotes and trailing commas", () => {
  const text = script(
    String.raw`cluster.scenario = {
      title: 'It\'s "mine"',
      steps: [
        { say: "R1's: \u003cb>, ] // x", at_us: 5 },
        { say: 'cluster.link = "a"; \\', show: ['logs'], },
      ],
      recording:
        '#run.1.AA',
    };`,
  );
  expect(JSON.parse(figureIn(text).source)).toEqual({
    title: `It's "mine"`,
    steps: [
      { say: "R1's: <b>, ] // x", at_us: 5 },
      { say: 'cluster.link = "a"; \\', show: ["logs"] },
    ],
    recording: "#run.1.AA",
  });
});

test("a script in which no run is found is refused", () => {
  for (const line of ["", "cluster.link = mine;", 'cluster.link = "#run.1." + rest;']) {
    expect(() => figureIn(script(line)), line).toThrow(words.no_run_in_script);
  }
});
