/**
 * A row that several replicas share. Each of its cells is as high as the share of them that has the entry:
 * solid as far as they know it to be committed, empty above.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { sharingText } from "../../../text/entries.js";
import { replicaSpans } from "../../../text/names.js";
import { fit, setFont, TEXT_MIN, write } from "../canvas-text.js";
import type { Rect } from "../layout-tables.js";
import { type Theme, termPaint } from "../palette.js";
import { drawFolded } from "./cells.js";
import { cellTop, type LogGrid } from "./grid.js";
import type { LogRow } from "./logs.js";
import type { SharedRow } from "./rows.js";
import type { Pane } from "./window.js";

/** How many of a row have an entry, and how many know it to be committed. */
export interface Held {
  readonly term: number;
  readonly have: number;
  readonly know: number;
  /** How many have it in a snapshot only. */
  readonly covered: number;
}

/** What a row's members have in the columns of a pane. `all`: what each replica has there, one after another. */
export function heldBy(
  members: readonly LogRow[],
  { first, count }: Pane,
  all: Float64Array,
): Held[] {
  return Array.from({ length: count }, (_, column) => {
    let [term, have, know, covered] = [0, 0, 0, 0];
    for (const { replica } of members) {
      const { id, commit_index } = replica;
      const cell = all[(id - 1) * count + column] ?? 0;
      const its = Math.floor(cell / 2);
      if (cell < 0) {
        covered += 1;
      } else if (cell > 0 && (term === 0 || term === its)) {
        term = its;
        have += 1;
      } else {
        continue;
      }
      know += commit_index >= first + column ? 1 : 0;
    }
    return { term, have: have + covered, know, covered };
  });
}

const HINT = [words.sharing_hint, words.sharing_hint_on];

/** In the rows that are free, the first being 0: what a row of several means. */
export function drawSharingHint(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { x, y, w, h }: Rect,
  free: number,
): void {
  const text = HINT[free];
  if (text !== undefined) {
    ctx.textAlign = "left";
    ctx.fillStyle = theme.muted;
    setFont(ctx, theme.font, TEXT_MIN);
    write(ctx, fit(ctx, text, w - 4), x + 2, free === 0 ? y + h - 8 : y + 7, TEXT_MIN);
  }
}

/** From this share on a cell is high enough for its number. */
const NUMBERED_SHARE = 0.8;

export function drawSharedRow(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  grid: LogGrid,
  box: Rect,
  row: SharedRow,
  members: readonly LogRow[],
  parts: readonly { readonly pane: Pane; readonly held: readonly Held[] }[],
): void {
  const { plan, cellWidth } = grid;
  const middle = box.y + box.h / 2;
  const noted = box.h >= 28;
  ctx.textAlign = "left";
  ctx.fillStyle = theme.ink;
  setFont(ctx, theme.font, 12, 600);
  const room = plan.labelWidth - 8;
  write(
    ctx,
    fit(ctx, sharingText(row.sharing, row.ids.length), room),
    box.x + 2,
    noted ? middle - 7 : middle,
    12,
  );
  if (noted) {
    const own = members.flatMap(({ replica }) => replica.name ?? []).join(", ");
    ctx.fillStyle = theme.muted;
    setFont(ctx, theme.font, TEXT_MIN);
    write(
      ctx,
      fit(ctx, own || replicaSpans(row.ids).join(", ").replaceAll("–R", "–"), room),
      box.x + 2,
      middle + 8,
      TEXT_MIN,
    );
  }
  const x = box.x + plan.labelWidth;
  const y = box.y + cellTop(plan);
  const w = cellWidth - 2;
  ctx.fillStyle = theme.faint;
  ctx.fillRect(x, box.y + box.h - 1, box.w - plan.labelWidth - 4, 1);
  for (const { pane, held } of parts) {
    const left = x + pane.at * cellWidth;
    // What all of them have in their snapshots is one closed block, as elsewhere.
    const gone = held.findIndex(({ covered }) => covered < row.ids.length);
    const closed = gone < 0 ? held.length : gone;
    if (closed > 0) {
      const last = Math.min(...members.map(({ replica }) => replica.snapshot_index));
      drawFolded(ctx, theme, left, y, closed * cellWidth - 2, plan.cellHeight, last);
    }
    for (const [column, cell] of held.entries()) {
      if (column >= closed && cell.have > 0) {
        const at = left + column * cellWidth;
        drawShare(ctx, theme, at, y, w, plan.cellHeight, cell, row.ids.length);
      }
    }
  }
}

function drawShare(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  x: number,
  y: number,
  w: number,
  h: number,
  { term, have, know }: Held,
  of: number,
): void {
  const paint = termPaint(theme, term);
  const high = Math.max(3, Math.round((h * have) / of));
  const solid = Math.round((h * know) / of);
  const top = y + h - high;
  ctx.fillStyle = theme.surface;
  ctx.fillRect(x + 0.5, top + 0.5, w - 1, high - 1);
  ctx.fillStyle = paint.fill;
  ctx.fillRect(x + 0.5, y + h - solid, w - 1, solid);
  ctx.lineWidth = 1;
  ctx.strokeStyle = paint.edge;
  ctx.setLineDash(solid < high ? [4, 2.5] : []);
  ctx.strokeRect(x + 0.5, top + 0.5, w - 1, high - 1);
  ctx.setLineDash([]);
  // Over the border of the two a number could not be read.
  const even = know >= NUMBERED_SHARE * of || know <= (1 - NUMBERED_SHARE) * of;
  if (term > 0 && w >= 16 && have >= NUMBERED_SHARE * of && even) {
    const size = h >= 24 ? 13 : TEXT_MIN;
    setFont(ctx, theme.font, size, 600);
    ctx.textAlign = "center";
    ctx.fillStyle = know >= NUMBERED_SHARE * of ? paint.ink : theme.ink;
    ctx.fillText(String(term), x + w / 2, y + h / 2 + size * 0.36, w - 2);
  }
}
