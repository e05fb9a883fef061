/**
 * Draws the map, a one-line overview of the whole log. It shows the terms of the most up-to-date
 * log as colours, and marks the visible ranges, the range where logs differ, and the highest commit
 * index of any replica.
 */
import type { Brush } from "../../canvas/brush.js";
import { termPaint } from "../../canvas/palette.js";
import type { LogsSummary } from "../../scene/scene.js";
import type { LogsPlan, Rect } from "../layout.js";
import type { LogGrid } from "./grid.js";

const HEIGHT = 10;
/** The room after the map, for its buttons. */
const TOOLS = 112;

export function placeMap({ footer }: LogsPlan): Rect | undefined {
  return (
    footer && {
      x: footer.x + 1,
      y: footer.y + (footer.h - HEIGHT) / 2,
      w: footer.w - TOOLS,
      h: HEIGHT,
    }
  );
}

export function drawLogMap(
  brush: Brush,
  map: Rect,
  { runs, differ }: LogsSummary,
  { panes, last }: LogGrid,
  commit: number,
): void {
  const { theme } = brush;
  const { x, y, w, h } = map;
  if (last === 0) {
    return;
  }
  const placeOf = (index: number) => x + (w * Math.min(Math.max(index, 0), last)) / last;
  brush.bar(x, y + 1, w, h - 2, theme.faint);
  for (const [at, { first, term }] of runs.entries()) {
    const from = placeOf(first - 1);
    const to = placeOf((runs[at + 1]?.first ?? last + 1) - 1);
    brush.bar(from, y + 1, Math.max(1, to - from), h - 2, termPaint(theme, term).fill);
  }
  if (differ) {
    const from = Math.min(placeOf(differ.first - 1), x + w - 4);
    brush.bar(from, y + h, Math.max(4, placeOf(differ.last) - from), 3, theme.danger.edge);
  }
  brush.bar(placeOf(commit) - 1, y - 3, 2, h + 6, theme.ink);
  for (const { first, count } of panes) {
    // Keep even the narrowest outline of the visible range inside the map, because only that area
    // is cleared.
    const from = Math.min(placeOf(first - 1), x + w - 6);
    const to = placeOf(first + count - 1);
    brush.box(from, y - 2, Math.max(6, to - from), h + 4).stroke(theme.accent.edge, 2);
  }
}
