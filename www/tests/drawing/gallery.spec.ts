/**
 * Compares each caption of the manual's gallery with the picture at its stop, and pins the labels and marks there.
 * With `UPDATE_PINS=1`, the test rewrites `gallery.txt`.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { env } from "node:process";
import { captionsAt } from "../../src/model/state/captions.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { COLUMN, drawStop, GALLERY, PHONE, posterOf, type Stop, stopsOf } from "./stops.js";

const PINS = new URL("gallery.txt", import.meta.url);

/** Returns the puts and the gets in a text, such as `x=1` and `x?`. */
function commandsIn(text: string): string[] {
  return (text.match(/\b[a-z](\s?=\s?\d+|\?)/g) ?? []).map((it) => it.replaceAll(/\s/g, ""));
}

test("each command that a caption names is in the picture at its stop", ({ lab }) => {
  const faults: string[] = [];
  let quoted = 0;
  for (const { name, parts } of GALLERY) {
    const stops = stopsOf(lab, name, parts);
    const captions = captionsAt(lab.controller.state, 0);
    const drawn = stops.map((stop) =>
      drawStop(stop).texts.flatMap(({ mark }) => commandsIn(mark.text)),
    );
    for (const [at, { say, on }] of captions.entries()) {
      const commands = commandsIn(say);
      expect(commandsIn(stops[at]?.text ?? ""), `${name}: ${say}`).toEqual(commands);
      // A caption that tells of a removal may name what has just left the picture.
      const shown = drawn.slice(on === "log_truncated" ? at - 1 : at, at + 1).flat();
      const missing = commands.filter((command) => !shown.includes(command));
      faults.push(...missing.map((command) => `${name} lacks ${command} at “${say}”`));
      quoted += commands.length;
    }
  }
  expect(faults).toEqual([]);
  expect(quoted).toBeGreaterThan(GALLERY.length);
});

/** Returns a stop's labelled messages, with their labels on a phone where those differ, and its marked entries. */
function linesOf(stop: Stop): string[] {
  const [wide, narrow] = [drawStop(stop, COLUMN), drawStop(stop, PHONE)];
  const nameOf = (end: number) => (end > 0 ? `R${end}` : `C${-end}`);
  const messages = stop.scene.messages.flatMap(({ id, from, to }) => {
    const [label = "", onPhone = ""] = [wide, narrow].map(({ plates }) =>
      plates.find(({ message }) => message.id === id)?.lines.join(" "),
    );
    const labels = label === onPhone ? label : `${label} (on a phone: ${onPhone || "none"})`;
    return labels ? `${nameOf(from)} to ${nameOf(to)}: ${labels}` : [];
  });
  const marks = stop.scene.replicas.flatMap(({ id, name }) => {
    const indices = [...new Set(stop.look.marks?.cells(id))].sort((a, b) => a - b);
    return stop.parts.logs && indices.length > 0 ? `${name} ${indices.join(" ")}` : [];
  });
  return [...messages.sort(), ...(marks.length > 0 ? [`marked: ${marks.join(", ")}`] : [])];
}

test("the labels and the marks of each stop and poster are as pinned", ({ lab }) => {
  const listed = (place: string, stop: Stop) => linesOf(stop).map((line) => `${place}: ${line}\n`);
  const stops = GALLERY.flatMap(({ name, parts }) =>
    stopsOf(lab, name, parts).flatMap((stop, at) => listed(`${name} ${at + 1}`, stop)),
  );
  const posters = GALLERY.flatMap((tag) => listed(`${tag.name} poster`, posterOf(lab, tag)));
  const text = [...stops, ...posters].join("");
  if (env.UPDATE_PINS) {
    writeFileSync(PINS, text);
  }
  const advice = "If this change is intended, run the test with UPDATE_PINS=1, and read the diff.";
  expect(text, advice).toBe(readFileSync(PINS, "utf8"));
});
