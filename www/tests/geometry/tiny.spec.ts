/** A host may squeeze the stage to any size. A canvas throws on a negative radius, so none may occur. */
import { expect, test } from "@playwright/test";
import { LESSON_STYLE } from "../../src/features/guide/stage/style.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { paintStill } from "../../src/picture/paint/painter.js";
import { DEFAULT_STYLE } from "../../src/picture/paint/style.js";
import { EVERY_SIZE } from "../wide.js";
import { MOMENTS, sceneNow } from "./moments.js";
import { ARRANGEMENTS, THEME } from "./pictures.js";
import { DEJAVU } from "./ruler.js";

class RadiusWatch extends SketchBrush {
  least = 0;

  override circle(x: number, y: number, r: number, share?: number): this {
    this.least = Math.min(this.least, r);
    return super.circle(x, y, r, share);
  }

  override box(x: number, y: number, w: number, h: number, corners: number | number[] = 0): this {
    this.least = Math.min(this.least, ...[corners].flat());
    return super.box(x, y, w, h, corners);
  }
}

test("a stage that is far too small is drawn without a negative radius", { tag: "@wide" }, () => {
  const sides = [60, 95, 140, 230, 700];
  const sizes = sides.flatMap((width) => sides.map((height) => ({ width, height })));
  const faults: string[] = [];
  let turn = 0;
  for (const count of [3, 7, 51]) {
    const moment = sceneNow(MOMENTS["a write on its way"](count));
    const regions = {
      groups: [moment.replicas.map(({ id }) => id)],
      client: 0,
      names: [],
      distances: [],
    };
    const scene = { ...moment, regions, harm: { kind: "two_leaders" } } as const;
    for (const name of ["ring", "rows", "disk", "regions", "logs and stores"] as const) {
      for (const [styleName, style] of Object.entries({ DEFAULT_STYLE, LESSON_STYLE })) {
        turn += 1;
        for (const size of sizes.filter((_, at) => EVERY_SIZE || (at + turn) % 3 === 0)) {
          const brush = new RadiusWatch(DEJAVU, THEME);
          paintStill(brush, size, { ...ARRANGEMENTS[name], style }, scene);
          if (brush.least !== 0) {
            faults.push(`${count}, ${name}, ${size.width}x${size.height}, ${styleName}`);
          }
        }
      }
    }
  }
  expect(faults).toEqual([]);
});
