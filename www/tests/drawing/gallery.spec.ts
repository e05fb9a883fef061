/** Compares each caption of the manual's gallery with the picture at its stop. */
import { captionsAt } from "../../src/model/core/time/captions.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { drawStop, GALLERY, stopsOf } from "./stops.js";

/** Returns the puts and the gets in a text, such as `x=1` and `x?`. */
function commandsIn(text: string): string[] {
  return (text.match(/\b[a-z](\s?=\s?\d+|\?)/g) ?? []).map((it) => it.replaceAll(/\s/g, ""));
}

test("each command that a caption names is in the picture at its stop", ({ lab }) => {
  const faults: string[] = [];
  let quoted = 0;
  for (const name of GALLERY) {
    const stops = stopsOf(lab, name);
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
