/** Frames the entries that a leader has just overwritten, and says so in a word. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { evidenceOf } from "../../scene/harm.js";
import type { Overwrite } from "../../scene/scene.js";
import type { Drawing } from "../drawing.js";
import { boxAround, clamp, gapBetween, HEADER, orderOf, type Rect } from "../layout.js";
import { drawTag, measureTag, type Tag } from "../marks/tags.js";
import { boxOf, type GridRow } from "./grid.js";
import { roomForTags } from "./row-shortfall.js";

/** The size of the letters, as shares of a cell's height and width. */
const SIZE = { ofHeight: 0.42, ofWidth: 0.25, most: 17 };
/** A tag above or below its cell reaches this far into it. */
const OVERLAP = 2;
/** The room before a tag that follows the cells. */
const GAP = 5;
/** A long tag may be this much wider than its frame. */
const OVERHANG = 24;

export function drawOverwrites(brush: Brush, drawing: Drawing): void {
  const { scene, grid } = drawing;
  const { harm, overwrites = [] } = scene;
  const { danger } = brush.theme;
  // A harm frames the cell and names the loss itself.
  const evidence = harm ? evidenceOf(harm) : [];
  const tags: Tag[] = [];
  for (const { replica, first, last } of overwrites) {
    if (evidence.some((fact) => fact.replica === replica && fact.index === first)) {
      continue;
    }
    const end = scene.replicas[replica - 1]?.log?.last ?? 0;
    const cells = grid?.cells(replica, first, clamp(first, end, last));
    if (cells) {
      const { x, y, w, h } = cells;
      brush.box(x - 1, y - 1, w + 2, h + 2, h / 6 + 1).stroke(danger.edge, 3);
    }
    const word = end >= first ? "replaced" : "deleted";
    const tag = placeTag(brush, drawing, { replica, first, word, cells, isSeveral: last > first });
    // Several rows may share the place among the indices.
    if (tag && tags.every((other) => gapBetween(tag, other) >= 0)) {
      tags.push(tag);
    }
  }
  for (const tag of tags) {
    drawTag(brush, tag, danger);
  }
}

interface Framed extends Pick<Overwrite, "replica" | "first"> {
  readonly word: "replaced" | "deleted";
  readonly cells: Rect | undefined;
  readonly isSeveral: boolean;
}

/** Finds a place that covers no entry: between the rows, or after the row's last cell, or else among the indices. */
function placeTag(brush: Brush, drawing: Drawing, framed: Framed): Tag | undefined {
  const { scene, layout, grid } = drawing;
  const { replica, first, word, cells, isSeveral } = framed;
  const { logs } = layout;
  const row = grid?.rowOf(replica);
  // An entry without a cell is named at its log, or else at its replica.
  const seat = layout.replicas[replica - 1];
  const anchor = cells ?? row?.strip ?? (seat && boxAround(seat));
  if (!anchor) {
    return undefined;
  }
  const { x, y, w, h } = anchor;
  const size = clamp(TEXT_MIN, Math.min(SIZE.ofHeight * h, SIZE.ofWidth * w), SIZE.most);
  const numbered = measureTag(brush, say(words[`entry_${word}`], { index: first }), TEXT_MIN);
  // The frame is around the new entries, so a wide one says that it means the old ones.
  const long = measureTag(brush, words.old_entries_replaced, TEXT_MIN);
  const hasLong = word === "replaced" && isSeveral;
  const isWide = hasLong && 2 * long.halfWidth <= w + OVERHANG;
  const short = [Math.round(size), TEXT_MIN].map((it) => measureTag(brush, words[word], it));
  const forms = cells ? [...(isWide ? [long] : []), ...short] : [numbered];
  const centred = (tag: Tag, middle: number) => ({
    ...tag,
    x: clamp(tag.halfWidth, x + w / 2, layout.width - tag.halfWidth),
    y: Math.max(tag.r, middle),
  });

  const gap = logs ? logs.rowHeight - h : Infinity;
  const between = forms.find(({ r }) => 2 * r - OVERLAP <= gap);
  if (between) {
    // In rows, the tags below a split point away from its sentence.
    const above = orderOf(layout).slice(0, orderOf(layout).indexOf(replica));
    const isBelow =
      layout.kind === "rows" &&
      scene.cuts.some(({ from, to }) => to === replica && above.includes(from));
    const reach = between.r - OVERLAP;
    return centred(between, isBelow ? y + h + reach : y - reach);
  }
  if (!logs || !row) {
    return undefined;
  }
  const filled = boxOf(row, 1, Math.max(first, scene.replicas[row.head - 1]?.log?.last ?? 0));
  const left = (filled ? filled.x + filled.w : row.strip.x) + GAP;
  const room = row.strip.x + row.strip.w - roomForTags(brush, logs, drawing) - left;
  const after = forms.find(({ halfWidth }) => 2 * halfWidth <= room);
  return after
    ? { ...after, x: left + after.halfWidth, y: y + h / 2 }
    : overWholeColumns(
        centred(hasLong && cells ? long : numbered, logs.area.y + HEADER / 2 - 1),
        row,
      );
}

/** Widens a tag among the indices, so that it leaves no scraps of them. */
function overWholeColumns(tag: Tag, { columns }: GridRow): Tag {
  const [start, end] = [tag.x - tag.halfWidth, tag.x + tag.halfWidth];
  const touched = columns.filter(({ x, w }) => x < end && x + w > start);
  const left = Math.min(start, ...touched.map(({ x }) => x));
  const right = Math.max(end, ...touched.map(({ x, w }) => x + w));
  return { ...tag, x: (left + right) / 2, halfWidth: (right - left) / 2 };
}
