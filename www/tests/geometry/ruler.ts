/** Measures text without a browser, in the font of the page tests. Few system fonts are wider. */
import { readFileSync } from "node:fs";
import opentype from "opentype.js";
import type { Ruler } from "../../src/picture/canvas/canvas-text.js";

/** DejaVu has no Chinese. Its characters and punctuation are 1 em wide in every font that has. */
const FULL_WIDTH = /[\p{sc=Han}\u3000-\u303f\uff01-\uff60]/u;

const fonts = new Map<string, opentype.Font>();

export const DEJAVU: Ruler = {
  font: "",
  measureText(text) {
    const [, weight, size] = /(\d+) ([\d.]+)px/.exec(this.font) ?? [];
    const font = fontOf(Number(weight));
    const units = [...text].reduce(
      (sum, sign) =>
        sum +
        (FULL_WIDTH.test(sign) ? font.unitsPerEm : (font.charToGlyph(sign).advanceWidth ?? 0)),
      0,
    );
    return { width: (units * Number(size)) / font.unitsPerEm };
  },
};

/** The oblique faces have the same widths as the upright ones. */
function fontOf(weight: number): opentype.Font {
  const file = `../../node_modules/dejavu-fonts-ttf/ttf/DejaVuSans${weight > 500 ? "-Bold" : ""}.ttf`;
  const font =
    fonts.get(file) ??
    opentype.parse(new Uint8Array(readFileSync(new URL(file, import.meta.url))).buffer);
  fonts.set(file, font);
  return font;
}
