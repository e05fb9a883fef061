/** Draws a lesson's snapshot as a card, behind which its entries slide together like a closing fan. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { termPaint } from "../../canvas/palette.js";
import type { Snapshot } from "../../scene/scene.js";
import { type Rect, sized } from "../layout.js";
import { drawCell } from "./cells.js";
import { boxOf, type GridRow } from "./grid.js";

/** The card's width, the edge of each folded entry, and the letters, as shares of the card's height. */
const CARD = { width: 3.1, edge: 0.14, title: 0.2, values: 0.29 };
/** The folded entries take at most this share of the room that they had. */
const EDGES_MAX = 0.25;
/** The least height at which the card's two lines fit. */
export const SNAPSHOT_CARD_HEIGHT = 30;

export function drawSnapshotCard(
  brush: Brush,
  row: GridRow,
  block: Rect,
  index: number,
  { entries, values, term, folded }: Snapshot,
): void {
  const { client, ground } = brush.theme;
  const { y, h } = block;
  const edge = Math.min(CARD.edge * h, (EDGES_MAX * block.w) / index);
  const w = Math.min(CARD.width * h, block.w - index * edge);
  const x = block.x + block.w - w;
  for (const [at, entry] of entries.entries()) {
    const from = boxOf(row, at + 1);
    if (from && typeof entry === "object") {
      const box = { ...from, x: from.x + folded * (x - (index - at) * edge - from.x) };
      brush
        .box(box.x, y, box.w, h, h / 7)
        .stroke(ground, 3)
        .fill(termPaint(brush.theme, entry.term ?? 0).fill);
      if (folded < 1) {
        drawCell(brush, box, { ...entry, state: "committed" }, "on tab");
      }
    }
  }
  // The card appears late, so that the reader first sees the entries move.
  brush.faded(folded ** 3, () => {
    brush
      .box(x, y, w, h, h / 7)
      .stroke(ground, 3)
      .fill(client.fill);
    const title = brush
      .font("center", 400, sized(CARD.title, h))
      .firstFitting(
        [
          say(words.snapshot_with_term, { index, term }),
          say(words.snapshot_with_term_short, { index, term }),
        ],
        w - 6,
      );
    brush.squeezed(title ?? words.snapshot_word, x + w / 2, y + 0.28 * h, client.ink, w - 6);
    brush.font("center", 700, sized(CARD.values, h));
    brush.squeezed(
      brush.fitted(values || words.empty, 1.3 * w),
      x + w / 2,
      y + 0.67 * h,
      client.ink,
      w - 6,
    );
  });
}
