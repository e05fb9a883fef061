/** Marks the row of a replica that lacks a majority, in the colours and words that it has on the ring. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Replica } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import type { LogsPlan, Rect } from "../layout.js";
import { drawTag, measureTag, type Tag } from "../marks/tags.js";
import { OUTLINE_WIDTH, shortfallPaint } from "../world/sides.js";
import { captionSize } from "./headings.js";

/** The room before a tag that follows the cells. */
const TAG_GAP = 3;
/** The least width that the cells keep beside a tag: two folds and a column. */
const CELLS_MIN = 56;
/** The outline begins this far before the row, within the backdrop's bleed. */
const OUTSET = 4;

export type RowMark = NonNullable<ReturnType<typeof rowMark>>;

/** Returns the mark of a row whose replicas all have the same shortfall. In the layout `rows`, the disc has it. */
export function rowMark(brush: Brush, members: readonly Replica[], { scene, layout }: Picture) {
  const shortfall = members[0]?.shortfall;
  const { logs, kind } = layout;
  if (!logs || kind || !shortfall || members.some((other) => other.shortfall !== shortfall)) {
    return undefined;
  }
  const isAbove = logs.label === "above";
  const tag = measureTag(brush, words[shortfall], isAbove ? captionSize(logs.area) - 1 : TEXT_MIN);
  const room = logs.area.w - logs.labelWidth - logs.storeWidth - widthOf(tag);
  return {
    isOutlined: shortfall === "cut_off",
    paint: shortfallPaint(brush.theme, scene.harm !== undefined),
    tag: isAbove || room >= CELLS_MIN ? tag : undefined,
  };
}

/** Returns the width that the columns leave to the tags, if the rows have no captions for them. */
export function roomForTags(brush: Brush, plan: LogsPlan, picture: Picture): number {
  const replicas = plan.label === "above" ? [] : picture.scene.replicas;
  const tags = replicas.flatMap((replica) => rowMark(brush, [replica], picture)?.tag ?? []);
  return Math.max(0, ...tags.map(widthOf));
}

export function drawRowOutline(brush: Brush, { x, y, w, h }: Rect, { paint }: RowMark): void {
  const inset = OUTLINE_WIDTH / 2;
  brush
    .box(x - OUTSET, y + inset, w + OUTSET + inset, h - OUTLINE_WIDTH, Math.min(8, h / 4))
    .fill(paint.tint)
    .stroke(paint.edge, OUTLINE_WIDTH);
}

/** Draws the tag at the end of the room for the cells. */
export function drawEndTag(brush: Brush, { x, y, w, h }: Rect, { tag, paint }: RowMark): void {
  if (tag) {
    drawTag(brush, { ...tag, x: x + w - widthOf(tag) / 2, y: y + h / 2 }, paint);
  }
}

function widthOf({ halfWidth }: Tag): number {
  return 2 * (halfWidth + TAG_GAP);
}
