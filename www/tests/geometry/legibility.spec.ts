/** The checker itself: it finds each kind of fault, and accepts marks that only come close. */
import { expect, test } from "@playwright/test";
import type { Brush } from "../../src/picture/canvas/brush.js";
import { defaultTheme } from "../../src/picture/canvas/palette.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { inkOf } from "./ink.js";
import { illegible } from "./legibility.js";
import { DEJAVU } from "./ruler.js";

/** Writes “leader” into the middle of a picture, draws on, and returns the faults. */
function faultsAfter(draw: (brush: Brush) => void): string {
  const brush = new SketchBrush(DEJAVU, defaultTheme("light"));
  brush.bar(0, 0, 200, 200, "white");
  brush.font("center", 400, 12).text("leader", 100, 100, "black");
  draw(brush);
  const sketch = brush.sketch(200, 200);
  return illegible({ sketch, inks: inkOf(sketch) }, /value/).join("\n");
}

test("each kind of illegible text is found", () => {
  const faults: [string, (brush: Brush) => void][] = [
    ["covered by “R1”", (brush) => brush.label("R1", 120, 104)],
    ["covered by a circle", (brush) => brush.circle(90, 100, 3).fill("red")],
    ["covered by a box", (brush) => brush.box(20, 20, 80, 150).stroke("red")],
    ["covered by a path", (brush) => brush.line(0, 0, 200, 200).stroke("red")],
    ["covered by a path", (brush) => brush.shape("M-1-1H1L0 1", 100, 100, 90).fill("red")],
    [
      "covered by a box",
      (brush) => brush.turned(100, 0, Math.PI / 2, () => brush.bar(95, 0, 9, 9, "red")),
    ],
    ["cut off", (brush) => brush.label("R1", 198, 20)],
    ["cut off", (brush) => brush.label("R1", Number.NaN, 20)],
    ["left of “follower”", (brush) => brush.text("follower", 50, 20, "red", 30)],
    ["left of “a value”", (brush) => brush.text("a value", 50, 20, "red", 3)],
    ["squeezed", (brush) => brush.squeezed("1000", 50, 20, "red", 15)],
    ["size of 8 px", (brush) => brush.font("left", 400, 8).label("R1", 20, 20)],
  ];
  for (const [fault, draw] of faults) {
    expect(faultsAfter(draw), String(draw)).toContain(fault);
  }
});

test("outlines around a text, faint marks and shortened values are accepted", () => {
  const faults = faultsAfter((brush) => {
    brush.circle(100, 100, 25).stroke("red", 3);
    brush.circle(100, 100, 30, 0.5).stroke("red", 3);
    brush.box(75, 90, 50, 20, [4, 0]).stroke("red");
    brush.faded(0.2, () => brush.bar(0, 0, 200, 200, "red"));
    brush.label("term 1", 100, 112);
    brush.text("a long value", 50, 20, "red", 40);
  });
  expect(faults).toBe("");
});
