/** The timeline's marks cover none of its labels. */
import { drawScrubber, SCRUBBER_HEIGHT } from "../../src/cluster/timeline/paint.js";
import { Axis } from "../../src/picture/canvas/axis.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";
import { inkOf } from "./ink.js";
import { illegible } from "./legibility.js";
import { THEME } from "./pictures.js";
import { DEJAVU } from "./ruler.js";

test("no pin covers a label while a stale leader has its own lane", ({ lab }) => {
  const [endUs, width] = [700_000, 560];
  for (const name of ["safe-read", "refused-vote"]) {
    lab.open(name, endUs);
    const branch = lab.controller.state.branches?.shown ?? 0;
    const overview = lab.simulation.overview(branch, 0, endUs, 200);
    const marks = lab.simulation.marks(branch, 0, endUs, 100);
    expect(overview.buckets.some(({ rival }) => rival > 0)).toBe(true);
    const brush = new SketchBrush(DEJAVU, THEME);
    const axis = new Axis({ from_us: 0, to_us: endUs }, 0, width);
    drawScrubber(brush, axis, { overview, marks, endUs, leftUs: undefined });
    const sketch = brush.sketch(width, SCRUBBER_HEIGHT);
    const faults = illegible({ sketch, inks: inkOf(sketch) });
    expect(faults.filter((fault) => fault.includes("covered"))).toEqual([]);
  }
});
