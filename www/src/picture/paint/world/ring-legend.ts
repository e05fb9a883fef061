/** Draws the legend in a ring's corner. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../canvas/brush.js";
import { gapToLine } from "../../canvas/hit.js";
import type { Picture } from "../drawing.js";
import { boxAround, type Disc, discIn, gapBetween } from "../layout.js";
import { drawTimerSample } from "./discs.js";
import { QUIET_DOT } from "./labels.js";

const LEGEND = { x: 12, y: 10, line: 19, indent: 21, size: 12, clearance: 5 };

/** Returns the place of the legend, if the ring has timers and its corner is free. */
export function placeRingLegend(
  brush: Brush,
  { scene, layout }: Picture,
  taken: readonly Disc[],
): Disc | undefined {
  if (
    !layout.style.hasRingLegend ||
    layout.kind ||
    layout.replicas.length === 0 ||
    scene.replicas.every(({ timer }) => timer === undefined)
  ) {
    return undefined;
  }
  brush.font("left", 400, LEGEND.size);
  const w =
    LEGEND.indent + Math.max(brush.width(words.election_timer), brush.width(words.heartbeat));
  const place = discIn({ x: LEGEND.x, y: LEGEND.y, w, h: 2 * LEGEND.line - LEGEND.clearance });
  // The outline of a partition's side may run along the ring's upper left edge.
  const [top, left] = [layout.replicas[0], layout.replicas.at(-1)];
  const corner = [LEGEND.x + w, LEGEND.y + 2 * LEGEND.line] as const;
  if (scene.cuts.length > 0 && top && left && gapToLine(top, left, ...corner) < top.r) {
    return undefined;
  }
  return taken.every((other) => gapBetween(place, other) >= LEGEND.clearance) ? place : undefined;
}

export function drawRingLegend(brush: Brush, place: Disc | undefined): void {
  if (!place) {
    return;
  }
  const { muted } = brush.theme;
  const { x, y: top } = boxAround(place);
  const [middle, y] = [x + LEGEND.indent / 3, top + LEGEND.indent / 3];
  drawTimerSample(brush, middle, y);
  brush.circle(middle, y + LEGEND.line, QUIET_DOT).fill(muted);
  brush.font("left", 400, LEGEND.size).text(words.election_timer, x + LEGEND.indent, y, muted);
  brush.text(words.heartbeat, x + LEGEND.indent, y + LEGEND.line, muted);
}
