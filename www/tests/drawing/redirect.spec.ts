/** The figure that the guide “A cluster in your course” writes as a file. */
import { readFileSync } from "node:fs";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { drawStop, stopsOf } from "./stops.js";

const FILE = readFileSync(new URL("../../../docs/src/redirect.json", import.meta.url), "utf8");

test("each caption of the guide's file stops at the message that it names", ({ lab }) => {
  // The guide also includes the file in an attribute, so that the manual works from a disk.
  expect(FILE).not.toMatch(/['&]|\n\n/);
  // The last step only ends the figure.
  const stops = stopsOf(lab, FILE).slice(0, -1);
  const labels = stops.map((stop) =>
    drawStop(stop)
      .plates.map(({ message, lines }) => `${message.from} to ${message.to}: ${lines.join(" ")}`)
      .join("; "),
  );
  expect(stops.map(({ text }) => text.replaceAll(/\s/g, " "))).toEqual(
    JSON.parse(FILE).story.map(({ say }: { say: string }) => say),
  );
  expect(labels.slice(1)).toEqual(
    [/-1 to 2: Put/, /2 to -1: [^;]*R1/, /-1 to 1: Put/, /1 to -1: saved/].map((label) =>
      expect.stringMatching(label),
    ),
  );
});
