/** Frames the entries that a leader has just overwritten, and says so in a word. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { evidenceOf } from "../../scene/harm.js";
import type { Overwrite } from "../../scene/scene.js";
import type { Drawing, Picture } from "../drawing.js";
import { boxAround, clamp, gapBetween, HEADER, orderOf, type Rect } from "../layout.js";
import { frameCells } from "../marks/outlines.js";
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

interface PlacedTag extends Tag {
  readonly isInFooter?: boolean;
}

interface Framed extends Overwrite {
  readonly word: "replaced" | "deleted";
  readonly cells: Rect | undefined;
}

type PictureWithGrid = Picture & Pick<Drawing, "grid">;

export function drawOverwrites(brush: Brush, drawing: Drawing): void {
  const { danger } = brush.theme;
  for (const cells of framedIn(drawing).flatMap(({ cells }) => cells ?? [])) {
    frameCells(brush, drawing.layout, cells, danger.edge);
  }
  for (const tag of placeTags(brush, drawing)) {
    drawTag(brush, tag, danger);
  }
}

/** Returns the width that a tag takes from the end of the legend below the logs. */
export function roomInFooter(brush: Brush, picture: PictureWithGrid): number {
  const tag = placeTags(brush, picture).find(({ isInFooter }) => isInFooter);
  return tag ? 2 * tag.halfWidth + GAP : 0;
}

function framedIn({ scene, grid }: PictureWithGrid): Framed[] {
  const { harm, overwrites = [] } = scene;
  // A harm frames the cell and names the loss itself.
  const evidence = harm ? evidenceOf(harm) : [];
  return overwrites
    .filter(
      (it) => !evidence.some((fact) => fact.replica === it.replica && fact.index === it.first),
    )
    .map((overwrite) => {
      const { replica, first, last } = overwrite;
      const end = scene.replicas[replica - 1]?.log?.last ?? 0;
      const cells = grid?.cells(replica, first, clamp(first, end, last));
      return { ...overwrite, cells, word: end >= first ? "replaced" : "deleted" };
    });
}

function placeTags(brush: Brush, picture: PictureWithGrid): PlacedTag[] {
  const tags: PlacedTag[] = [];
  for (const framed of framedIn(picture)) {
    const tag = placeTag(brush, picture, framed);
    // Several rows may share the place in the footer, or among the indices.
    if (tag && tags.every((other) => gapBetween(tag, other) >= 0)) {
      tags.push(tag);
    }
  }
  return tags;
}

/**
 * Finds a place that covers no entry: between the rows, or after the row's last cell, or in the
 * footer, or else among the indices. A tag that does not touch its frame names its entries.
 */
function placeTag(brush: Brush, picture: PictureWithGrid, framed: Framed): PlacedTag | undefined {
  const { scene, layout, grid } = picture;
  const { replica, first, last, word, cells } = framed;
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
  const isSeveral = last > first;
  const text = isSeveral
    ? say(words[`entries_${word}`], { first, last })
    : say(words[`entry_${word}`], { index: first });
  const numbered = measureTag(brush, text, TEXT_MIN);
  // The frame is around the new entries, so a wide one says that it means the old ones.
  const long = measureTag(brush, words.old_entries_replaced, TEXT_MIN);
  const isWide = word === "replaced" && isSeveral && 2 * long.halfWidth <= w + OVERHANG;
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
  const room = row.strip.x + row.strip.w - roomForTags(brush, logs, picture) - left;
  if (2 * numbered.halfWidth <= room) {
    return { ...numbered, x: left + numbered.halfWidth, y: y + h / 2 };
  }
  // The map and the stamp of a harm need the whole footer.
  const footer = grid?.map || scene.harm ? undefined : logs.footer;
  if (footer && 2 * numbered.halfWidth <= footer.w) {
    const middle = { x: footer.x + footer.w - numbered.halfWidth, y: footer.y + footer.h / 2 };
    return { ...numbered, ...middle, isInFooter: true };
  }
  return overWholeColumns(centred(numbered, logs.area.y + HEADER / 2 - 1), row);
}

/** Widens a tag among the indices, so that it leaves no scraps of them. */
function overWholeColumns(tag: Tag, { columns }: GridRow): Tag {
  const [start, end] = [tag.x - tag.halfWidth, tag.x + tag.halfWidth];
  const touched = columns.filter(({ x, w }) => x < end && x + w > start);
  const left = Math.min(start, ...touched.map(({ x }) => x));
  const right = Math.max(end, ...touched.map(({ x, w }) => x + w));
  return { ...tag, x: (left + right) / 2, halfWidth: (right - left) / 2 };
}
