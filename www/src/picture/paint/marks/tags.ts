/** Draws tags: a word or two on a filled label, for news that must be read from the back row. */
import type { Brush } from "../../canvas/brush.js";
import type { Paint } from "../../canvas/palette.js";
import { boxAround, type Disc } from "../layout.js";

/** The room beside the letters, and above and below them. */
const PADDING = { x: 6, y: 2.5 };

export interface Tag extends Required<Disc> {
  readonly text: string;
  readonly size: number;
}

/** Returns a tag whose middle is at the origin. */
export function measureTag(brush: Brush, text: string, size: number): Tag {
  const halfWidth = brush.font("center", 700, size).width(text) / 2 + PADDING.x;
  return { text, size, x: 0, y: 0, r: size / 2 + PADDING.y, halfWidth };
}

export function drawTag(brush: Brush, tag: Tag, paint: Paint): void {
  const { x, y, w, h } = boxAround(tag);
  brush.box(x, y, w, h, tag.r).fill(paint.fill);
  brush.font("center", 700, tag.size).text(tag.text, tag.x, tag.y, paint.ink);
}
