/** Draws the texts that explain a ring: a figure's legend, and a lesson's count of running replicas. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { say } from "../../../text/say.js";
import type { Drawing, Picture } from "../drawing.js";
import { boxAround, type Disc, discIn, gapBetween } from "../layout.js";
import { drawTimerSample } from "./discs.js";
import { QUIET_DOT } from "./labels.js";

const LEGEND = { x: 12, y: 10, line: 19, indent: 21, size: 12, clearance: 5 };
/** The size of the count as a share of a disc's radius, and its other measures as shares of that size. */
const COUNT = { size: 0.6, caption: 0.45, above: 0.3, below: 0.6 };

/** Returns the place of the legend, if the ring has timers and its corner is free. */
export function placeRingLegend(
  brush: Brush,
  { scene, layout }: Picture,
  taken: readonly Disc[],
): Disc | undefined {
  if (
    layout.isLesson ||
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

/** Writes in the middle of a first lesson's ring how many replicas are running, if some are not. */
export function drawRunningCount(brush: Brush, { scene, look, layout, plates }: Drawing): void {
  const { replicas: seats, count } = layout;
  if (!look.hidesTerms || !layout.isLesson || layout.kind || layout.logs || scene.harm) {
    return;
  }
  const running = scene.replicas.filter(({ status }) => status !== "crashed").length;
  const [x, y] = [
    seats.reduce((sum, { x }) => sum + x, 0) / count,
    seats.reduce((sum, { y }) => sum + y, 0) / count,
  ];
  const size = Math.round(COUNT.size * (seats[0]?.r ?? 0));
  const isCovered =
    !look.playing &&
    plates.some(
      (plate) =>
        plate.lines.length > 0 && gapBetween(plate, { x, y, r: size, halfWidth: 2 * size }) < 0,
    );
  if (running < count && count > 2 && size >= TEXT_MIN && !isCovered) {
    brush
      .font("center", 700, size)
      .text(
        say(words.running_count, { running, count }),
        x,
        y - COUNT.above * size,
        brush.theme.ink,
      );
    brush
      .font("center", 400, Math.max(TEXT_MIN, Math.round(COUNT.caption * size)))
      .text(
        say(words.are_running, { count: running }),
        x,
        y + COUNT.below * size,
        brush.theme.muted,
      );
  }
}
