/** Draws a log entry at a lesson's size: its term on a tab in full colour, and its command beside or below. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { termPaint } from "../../../canvas/palette.js";
import { spaced } from "../../../text/message-words.js";
import type { Rect } from "../layout-tables.js";
import type { Cell } from "../logs/cells.js";

/** The least width at which a cell shows its command. */
const WORDED = 22;

/** `terms` is false before a lesson has explained terms. An entry `onDisk` is pale and undashed. */
export function drawBigCell(
  brush: Brush,
  box: Rect,
  cell: Cell,
  { terms = true, onDisk = false } = {},
): void {
  const { x, y, w, h } = box;
  const { theme } = brush;
  const paint = termPaint(theme, cell.term);
  const isSolid = cell.committed && !onDisk;
  const corner = Math.min(10, h / 6, w / 5);
  brush.box(x + 1, y + 1, w - 2, h - 2, corner).fill(isSolid ? paint.fill : paint.tint);
  brush.stroke(
    isSolid ? paint.fill : paint.edge,
    onDisk ? 1 : 2,
    isSolid || onDisk ? [] : [5, 3.5],
  );
  const ink = isSolid ? paint.ink : theme.ink;
  if (!terms) {
    writeCommand(brush, box, cell, ink);
    return;
  }
  const isBeside = w >= 1.45 * h && w >= 48;
  const tab = isBeside
    ? { ...box, w: Math.min(0.9 * h, 0.36 * w) }
    : { ...box, h: (w < WORDED ? 0.75 : 0.54) * h };
  brush
    .box(x, y, tab.w, tab.h, isBeside ? [corner, 0, 0, corner] : [corner, corner, 0, 0])
    .fill(paint.fill);
  const isNamed = isBeside && h >= 52 && tab.w >= 36;
  if (isNamed) {
    brush.font("center", 400, 12).text(words.term_word, x + tab.w / 2, y + 0.23 * h, paint.ink);
  }
  brush.font("center", 700, Math.max(TEXT_MIN, Math.round(isBeside ? 0.5 * h : 0.39 * h)));
  brush.squeezed(
    String(cell.term),
    x + tab.w / 2,
    y + tab.h * (isNamed ? 0.64 : 0.52),
    paint.ink,
    tab.w - 4,
  );
  if (isBeside) {
    brush.faded(isSolid ? 0.35 : 0, () =>
      brush.bar(x + tab.w, y + 0.18 * h, 1, 0.64 * h, paint.ink),
    );
    writeCommand(brush, { ...box, x: x + tab.w, w: w - tab.w }, cell, ink);
  } else if (w >= WORDED) {
    writeCommand(brush, { ...box, y: y + tab.h - 1, h: h - tab.h }, cell, ink);
  }
}

function writeCommand(
  brush: Brush,
  { x, y, w, h }: Rect,
  { text = "", configuration }: Cell,
  ink: string,
): void {
  const isEmpty = text === "no-op";
  const lines = configuration && h >= 22 ? text.split(/(?=→)/) : [w >= 56 ? spaced(text) : text];
  const most = Math.round(
    Math.min(isEmpty || configuration ? 16 : 24, (0.58 * h) / Math.sqrt(lines.length)),
  );
  const widest = Math.max(...lines.map((line) => brush.font("center", 700, most).width(line)));
  const size = Math.max(
    TEXT_MIN,
    Math.floor(most * Math.min(1, Math.min(w - 6, 0.8 * w) / widest)),
  );
  for (const [at, line] of lines.entries()) {
    brush.font("center", isEmpty ? 400 : 700, size, isEmpty);
    const shown = brush.fitted(
      configuration && brush.width(line) > w ? line.replaceAll("R", "") : line,
      Math.max(36, 1.35 * w),
    );
    brush.squeezed(shown, x + w / 2, y + h / 2 + (at - (lines.length - 1) / 2) * size, ink, w - 5);
  }
}
