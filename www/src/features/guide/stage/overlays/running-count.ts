/** Draws the number of running replicas, from which the first lesson derives a majority. */
import words from "../../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import type { Brush } from "../../../../picture/canvas/brush.js";
import { TEXT_MIN } from "../../../../picture/canvas/canvas-text.js";
import type { Drawing } from "../../../../picture/paint/drawing.js";
import { gapBetween, LINKED_MAX } from "../../../../picture/paint/layout.js";

/** The size of the count as a share of a disc's radius, and its other measures as shares of that size. */
const COUNT = { size: 0.6, caption: 0.45, above: 0.3, below: 0.6 };

/** Writes in the middle of a first lesson's ring how many replicas are running, if some are not. */
export function drawRunningCount(brush: Brush, { scene, look, layout, plates }: Drawing): void {
  const { replicas: seats, count } = layout;
  if (!look.hidesTerms || count > LINKED_MAX || layout.kind || layout.logs || scene.harm) {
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
