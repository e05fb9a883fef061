/** Draws a voter's comparison of two logs. */

import words from "../../../../../../src/text/en/stage.json" with { type: "json" };
import { replicaName } from "../../../../base/text/names.js";
import { say } from "../../../../base/text/say.js";
import { compareLogs } from "../../../../base/wasm/logs.js";
import type { Brush } from "../../../../picture/canvas/brush.js";
import { TEXT_MIN } from "../../../../picture/canvas/canvas-text.js";
import { termPaint } from "../../../../picture/canvas/palette.js";
import type { Drawing } from "../../../../picture/paint/drawing.js";
import type { Rect } from "../../../../picture/paint/layout.js";
import { lastTermOf } from "../../../../picture/scene/logs.js";

/** Draws the comparison of two logs, if the step is about a vote. */
export function drawVoteComparison(brush: Brush, drawing: Drawing): void {
  const { scene, look, layout } = drawing;
  const compared = layout.kind === "rows" && look.explains && !scene.harm && comparisonIn(drawing);
  if (compared && layout.banner) {
    drawComparison(brush, layout.banner, compared);
  }
}

interface LogEnd {
  readonly id: number;
  readonly term: number;
  readonly index: number;
}

/** Returns the ends of a candidate's and a voter's logs, the more up-to-date one first. */
function comparisonIn({ plates, scene, look }: Drawing): LogEnd[] | undefined {
  const vote = plates.find(
    ({ message }) =>
      look.spotlight?.lights(message) &&
      (message.kind === "vote_granted" || message.kind === "vote_denied"),
  )?.message;
  const ends = scene.replicas
    .filter(({ id }) => id === vote?.from || id === vote?.to)
    .map((replica) => ({
      id: replica.id,
      term: lastTermOf(replica) ?? 0,
      index: replica.log?.last ?? 0,
    }))
    .filter(({ term }) => term > 0);
  return ends.length === 2 ? ends.sort((a, b) => compareLogs(b, a)) : undefined;
}

function drawComparison(
  brush: Brush,
  { x, y, w, h }: Rect,
  [ahead, behind]: readonly LogEnd[],
): void {
  if (!ahead || !behind) {
    return;
  }
  const { ink, muted } = brush.theme;
  const by = ahead.term === behind.term ? "index" : "term";
  const isEqual = ahead[by] === behind[by];
  const [tile, middle, size] = [0.8 * h, y + h / 2, h > 40 ? 16 : TEXT_MIN];
  const left = x + Math.max(0, (w - 8 * h) / 2);
  brush.font("center", 700, Math.round(0.66 * h));
  for (const [at, end] of [ahead, behind].entries()) {
    const paint = by === "term" ? termPaint(brush.theme, end.term) : brush.theme.client;
    brush.box(left + at * 1.8 * tile, y, tile, h, h / 6).fill(paint.fill);
    brush.squeezed(String(end[by]), left + (at * 1.8 + 0.5) * tile, middle, paint.ink, tile - 4);
  }
  brush
    .font("center", 700, Math.round(0.5 * h))
    .text(isEqual ? "=" : ">", left + 1.4 * tile, middle, ink);
  const [textX, room] = [left + 3.05 * tile, x + w - left - 3.05 * tile];
  const verdict = isEqual
    ? words.equally_up_to_date
    : say(words.more_up_to_date, { replica: replicaName(ahead.id) });
  brush
    .font("left", 400, size)
    .squeezed(
      by === "term" ? words.last_term : words.last_index,
      textX,
      middle - 0.7 * size,
      muted,
      room,
    );
  brush.font("left", 700, size).squeezed(verdict, textX, middle + 0.7 * size, ink, room);
}
