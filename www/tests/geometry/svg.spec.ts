/** A sketch as an SVG file, read by a program other than a browser. */
import { expect, test } from "@playwright/test";
import sharp from "sharp";
import { defaultTheme } from "../../src/picture/canvas/palette.js";
import { SketchBrush } from "../../src/picture/canvas/sketch-brush.js";
import { svgText } from "../../src/picture/canvas/svg.js";
import { DEJAVU } from "./ruler.js";

test("any value makes a well-formed file of one line, and keeps its measured width", async () => {
  const value = '</text>&"\n\n\u0000\ud800\uffff{{ é }}';
  const brush = new SketchBrush(DEJAVU, defaultTheme("dark"));
  brush.squeezed(value, 10, 20, brush.theme.ink, 80);
  const svg = svgText(brush.sketch(100, 40), value);
  expect(svg).toMatch(/^[ -z]+$/);
  expect(svg).toContain('textLength="80"');
  const { data, info } = await sharp(Buffer.from(svg)).raw().toBuffer({ resolveWithObject: true });
  expect([info.width, info.height, data.toString("hex", 0, 3)]).toEqual([100, 40, "0f141a"]);
});
