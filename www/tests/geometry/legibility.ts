/** Finds the texts of a picture that a reader could not read. */
import { TEXT_MIN } from "../../src/picture/canvas/canvas-text.js";
import type { Sketch, Text } from "../../src/picture/canvas/sketch.js";
import { common, type Ink, isText, overlap } from "./ink.js";

/** Letters may be narrowed to this share of their width. */
const NARROWEST = 0.7;
/** Marks may overlap by this many pixels, because letters do not fill their boxes. */
const SLACK = 1;
/** A text can be read through a mark that is fainter than this. */
const COVERING_OPACITY = 0.4;

/** Returns a sentence for each fault. Only a text that matches `overlong` may end in an ellipsis. */
export function illegible(
  { sketch, inks }: { sketch: Sketch; inks: readonly Ink[] },
  overlong?: RegExp,
): string[] {
  return inks.flatMap((ink, at) => {
    if (!isText(ink)) {
      return [];
    }
    const fault = ownFault(ink, sketch, overlong) ?? coverOf(ink, inks.slice(at + 1));
    return fault === undefined ? [] : [`${nameOf(ink)} ${fault}`];
  });
}

function ownFault(
  { mark, box }: Ink<Text>,
  sketch: Sketch,
  overlong: RegExp | undefined,
): string | undefined {
  const { text, whole, width, naturalWidth, size } = mark;
  if (whole !== undefined && (text === "" || !overlong?.test(whole))) {
    return `is all that is left of “${whole}”`;
  }
  if (text === "") {
    return undefined;
  }
  const seen = common(box, { x: 0, y: 0, w: sketch.width, h: sketch.height });
  // A position that is not a number fails this test too.
  if (!(seen.w >= box.w - SLACK && seen.h >= box.h - SLACK)) {
    return "is cut off at an edge";
  }
  if (width < NARROWEST * naturalWidth) {
    return `is squeezed to ${Math.round((100 * width) / naturalWidth)}%`;
  }
  return size < TEXT_MIN ? `has a size of ${size} px` : undefined;
}

function coverOf(text: Ink<Text>, later: readonly Ink[]): string | undefined {
  const cover = later.find(
    (ink) => ink.opacity >= COVERING_OPACITY && overlap(ink.box, text.box) && covers(ink, text),
  );
  return cover && `is covered by ${nameOf(cover)}`;
}

function covers(cover: Ink, text: Ink): boolean {
  const both = common(cover.box, text.box);
  for (let y = both.y + 0.5; y < both.y + both.h; y += 1) {
    for (let x = both.x + 0.5; x < both.x + both.w; x += 1) {
      const distance = cover.distanceTo({ x, y });
      if (distance < 0 && text.distanceTo({ x, y }) < -SLACK) {
        return true;
      }
      // No ink is nearer than this, so the pixels between need no test.
      x += Math.max(0, Math.floor(distance) - 1);
    }
  }
  return false;
}

function nameOf({ mark, box }: Ink): string {
  const [x, y, w, h] = [box.x, box.y, box.w, box.h].map(Math.round);
  const name = mark.kind === "text" ? `“${mark.text}”` : `a ${mark.outline.kind} of ${w} × ${h}`;
  return `${name} at (${x}, ${y})`;
}
