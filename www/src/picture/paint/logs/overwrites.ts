/** Frames the entries that a leader has just overwritten, and says so in a word. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { evidenceOf } from "../../scene/harm.js";
import type { Overwrite } from "../../scene/scene.js";
import type { Drawing } from "../drawing.js";
import { boxAround, clamp, orderOf, type Rect } from "../layout.js";
import { drawTag, measureTag } from "../marks/tags.js";

/** The size of the letters, as shares of a cell's height and width. */
const SIZE = { ofHeight: 0.42, ofWidth: 0.25, most: 17 };
/** A tag reaches at least this far into its cell. */
const OVERLAP = 2;

export function drawOverwrites(brush: Brush, drawing: Drawing): void {
  const { harm, overwrites = [] } = drawing.scene;
  // A harm frames the cell and names the loss itself.
  const evidence = harm ? evidenceOf(harm) : [];
  for (const overwrite of overwrites) {
    const { replica, first } = overwrite;
    if (!evidence.some((fact) => fact.replica === replica && fact.index === first)) {
      drawOverwrite(brush, drawing, overwrite);
    }
  }
}

function drawOverwrite(
  brush: Brush,
  { scene, layout, grid }: Drawing,
  { replica, first, last }: Overwrite,
): void {
  const { danger } = brush.theme;
  const end = scene.replicas[replica - 1]?.log?.last ?? 0;
  const word = end >= first ? "replaced" : "deleted";
  const cells = grid?.cells(replica, first, clamp(first, end, last));
  // An entry without a cell is named at its log, or else at its replica.
  const seat = layout.replicas[replica - 1];
  const anchor: Rect | undefined =
    cells ?? grid?.rowOf(replica)?.strip ?? (seat && boxAround(seat));
  if (!anchor) {
    return;
  }
  const { x, y, w, h } = anchor;
  const size = clamp(TEXT_MIN, Math.min(SIZE.ofHeight * h, SIZE.ofWidth * w), SIZE.most);
  const tag = cells
    ? measureTag(brush, words[word], Math.round(size))
    : measureTag(brush, say(words[`entry_${word}`], { index: first }), TEXT_MIN);
  const { r, halfWidth } = tag;
  const gap = layout.logs ? layout.logs.rowHeight - h : Number.POSITIVE_INFINITY;
  // A tag on another cell would seem to name that one, so between close rows it moves onto its own.
  const outside = h < 3 * r ? r - h / 2 : clamp(0, gap, 2 * r - OVERLAP);
  // In rows, the tags below a split point away from its sentence.
  const above = orderOf(layout).slice(0, orderOf(layout).indexOf(replica));
  const isBelow =
    layout.kind === "rows" &&
    scene.cuts.some(({ from, to }) => to === replica && above.includes(from));
  if (cells) {
    brush.box(x - 1, y - 1, w + 2, h + 2, h / 6 + 1).stroke(danger.edge, 3);
  }
  const middle = {
    x: clamp(halfWidth, x + w / 2, layout.width - halfWidth),
    y: isBelow ? y + h + outside - r : Math.max(0, y - outside) + r,
  };
  drawTag(brush, { ...tag, ...middle }, danger);
}
