/** Marks a read index on its entry, and draws the times that reads took. */
import words from "../../../../../../src/text/en/reads.json" with { type: "json" };
import { duration } from "../../../../base/text/names.js";
import { say } from "../../../../base/text/say.js";
import type { Brush } from "../../../../picture/canvas/brush.js";
import type { Drawing, Picture } from "../../../../picture/paint/drawing.js";
import { sized } from "../../../../picture/paint/layout.js";
import { measured } from "../../../../picture/paint/world/labels.js";
import { drawPlate } from "../../../../picture/paint/world/messages.js";

const READS_MAX = 3;
/** The bars' start and greatest length as shares of the board, and their measures as shares of a line. */
const BARS = { left: 0.22, length: 0.62, height: 0.7, letters: 0.36 };

export function drawReadIndex(
  brush: Brush,
  { scene: { readIndex, harm }, grid, layout }: Drawing,
): void {
  const cell = readIndex && grid?.cell(readIndex.replica, readIndex.index);
  // Only rows have room for a label below an entry.
  if (!cell || harm || layout.kind !== "rows") {
    return;
  }
  const { accent } = brush.theme;
  const label = measured(
    brush,
    [readIndex.isApplied ? say(words.read_index_is, { index: readIndex.index }) : words.read_waits],
    layout.labelSize,
  );
  brush.box(cell.x - 4, cell.y - 4, cell.w + 8, cell.h + 8, cell.h / 7 + 4).stroke(accent.fill, 5);
  drawPlate(
    brush,
    { ...label, x: cell.x + cell.w / 2, y: cell.y + cell.h + label.r + 2 },
    accent,
    {},
    layout.labelSize,
  );
}

export function drawReadTimes(brush: Brush, { scene, layout: { board } }: Picture): void {
  const reads = scene.readTimes?.slice(-READS_MAX) ?? [];
  if (!board || scene.majorities || reads.length === 0) {
    return;
  }
  const { ink, muted, accent } = brush.theme;
  const pitch = board.h / (READS_MAX + 1);
  const [size, left] = [sized(BARS.letters, pitch), board.x + BARS.left * board.w];
  const longestUs = Math.max(1, ...reads.map(({ us }) => us));
  brush.font("left", 400, size).text(words.read_times, left, board.y + pitch / 2, muted);
  for (const [at, { way, us }] of reads.entries()) {
    const [y, length] = [board.y + (at + 1.5) * pitch, (BARS.length * board.w * us) / longestUs];
    brush
      .box(left, y - (BARS.height * pitch) / 2, length, BARS.height * pitch, [0, 6, 6, 0])
      .fill(accent.fill);
    brush.font("right", 700, size).text(words.ways[way], left - size / 2, y, ink);
    brush.font("left", 700, size).text(duration(us), left + length + size / 2, y, ink);
  }
  brush.line(left, board.y + pitch, left, board.y + board.h).stroke(muted, 1.5);
}
