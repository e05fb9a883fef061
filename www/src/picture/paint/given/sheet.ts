/** Paints a scene as a table of given logs, with the stage's own cells and signs. */
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import stage from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { FigureFate } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { slotsOf } from "../../scene/logs.js";
import type { Entry, Replica } from "../../scene/scene.js";
import { clamp, type Rect } from "../layout.js";
import { type Cell, drawCell } from "../logs/cells.js";
import { drawRoleSign } from "../logs/row-label.js";
import { flowNote, LEGEND, PHRASE } from "./phrases.js";
import { type Band, cellBox, HEADING, NAME, type Sheet, type SheetPlan } from "./plan.js";

const STATES: Record<FigureFate, Cell["state"]> = {
  safe: "committed",
  may_be_lost: "uncommitted",
  never_committed: "struck",
  undecided: "unknown",
};
/** The outline of the chosen row reaches this far beyond it. */
const HALO = { x: 8, y: 5, corner: 12 };
const RING = { gap: 2, corner: 8 };
const BADGE = { r: 7, sign: 4.5, inset: 1 };

/** The things that the reader has chosen. Rows count from 0. */
export interface Emphasis {
  readonly row?: number | undefined;
  readonly voters?: readonly number[] | undefined;
  readonly entry?: { readonly row: number; readonly index: number } | undefined;
}

export function paintSheet(
  brush: Brush,
  plan: SheetPlan,
  sheet: Sheet,
  emphasis: Emphasis = {},
): void {
  const { accent, surface } = brush.theme;
  for (const band of plan.bands) {
    drawHeadings(brush, plan, band, sheet);
    for (const [row, { box, name }] of band.rows.entries()) {
      const replica = sheet.scene.replicas[row];
      if (!replica) {
        continue;
      }
      if (row === emphasis.row) {
        brush
          .box(box.x - HALO.x, box.y - HALO.y, box.w + 2 * HALO.x, box.h + 2 * HALO.y, HALO.corner)
          .fill(surface)
          .stroke(accent.edge, 2);
      }
      drawName(brush, name, replica, row === emphasis.row, emphasis.voters?.includes(row));
      drawLog(brush, plan, band, replica);
      if (band.last === sheet.last) {
        drawNote(brush, plan, box, replica);
      }
    }
  }
  const chosen = emphasis.entry && cellBox(plan, emphasis.entry.row, emphasis.entry.index);
  if (chosen) {
    drawRing(brush, chosen, accent.edge);
  }
  drawLegend(brush, plan);
}

function drawHeadings(
  brush: Brush,
  { margin, cells, notes }: SheetPlan,
  band: Band,
  { heading, last }: Sheet,
): void {
  const { muted } = brush.theme;
  const y = band.y + HEADING.size - 1;
  brush
    .font("left", 400, HEADING.size)
    .squeezed(words.entry, margin, y, muted, cells.x - margin - 2);
  if (heading && notes.isBeside && band.last === last) {
    brush.text(heading, notes.x, y, muted);
  }
  brush.font("center", 400, brush.width(String(last)) + 2 < cells.w ? HEADING.size : TEXT_MIN);
  for (let index = band.first; index <= band.last; index += 1) {
    brush.text(String(index), cells.x + (index - band.first) * cells.pitch + cells.w / 2, y, muted);
  }
}

function drawName(
  brush: Brush,
  { x, y, w, h }: Rect,
  replica: Replica,
  isChosen: boolean,
  isVoter = false,
): void {
  const { accent, surface, rim, ink, muted } = brush.theme;
  const isCrashed = replica.status === "crashed";
  brush.box(x + 0.5, y + 0.5, w - 1, h - 1, (h - 1) / 2);
  if (isCrashed) {
    brush.fill(surface).stroke(rim, 1, [3, 2]);
  } else if (isChosen || isVoter) {
    brush.fill(isChosen ? accent.fill : accent.tint).stroke(accent.edge, 2);
  } else {
    brush.fill(surface).stroke(rim);
  }
  if (replica.role === "leader" && !isCrashed) {
    const badge = { x: x + w - BADGE.inset, y: y + BADGE.inset, r: BADGE.sign };
    brush.circle(badge.x, badge.y, BADGE.r).fill(surface).stroke(rim);
    drawRoleSign(brush, replica, badge);
  }
  const room = w - (w > h ? NAME.padding : 0);
  const fitting = (NAME.size * room) / brush.font("center", 700, NAME.size).width(replica.name);
  brush.font("center", 700, Math.floor(clamp(TEXT_MIN, fitting, NAME.size)));
  const colour = isCrashed ? muted : isChosen ? accent.ink : isVoter ? accent.edge : ink;
  brush.text(brush.fittedEnds(replica.name, room), x + w / 2, y + h / 2, colour);
}

function drawLog(brush: Brush, plan: SheetPlan, band: Band, replica: Replica): void {
  const { muted, danger } = brush.theme;
  const slots = slotsOf(replica, {}, band.first, band.last - band.first + 1);
  const marked: Rect[] = [];
  for (const [at, slot] of slots.entries()) {
    const box = cellBox(plan, replica.id - 1, band.first + at);
    if (box && typeof slot === "object") {
      drawEntry(brush, box, slot);
      marked.push(...(slot.isMarked ? [box] : []));
    } else if (box && at === 0 && !replica.log?.entries?.length) {
      const text = replica.log ? stage.no_entries : words.unknown;
      brush.font("left", 400, PHRASE.size, true).text(text, box.x + 2, box.y + box.h / 2, muted);
    }
  }
  for (const box of marked) {
    drawRing(brush, box, danger.edge);
  }
}

function drawEntry(brush: Brush, box: Rect, entry: Entry): void {
  if (entry.isGap) {
    brush.bar(box.x + box.w / 4, box.y + (3 * box.h) / 4, box.w / 2, 1.5, brush.theme.muted);
  } else {
    // Without answers all entries look alike, as in the paper.
    drawCell(brush, box, { ...entry, state: STATES[entry.fate ?? "safe"] }, "bold");
  }
}

function drawRing(brush: Brush, { x, y, w, h }: Rect, colour: string): void {
  const { gap, corner } = RING;
  brush.box(x - gap, y - gap, w + 2 * gap, h + 2 * gap, corner).stroke(colour, 2);
}

function drawNote(brush: Brush, { notes, cells }: SheetPlan, row: Rect, { note }: Replica): void {
  const { ink, muted, success } = brush.theme;
  const top = row.y + (notes.isBeside ? cells.h / 2 : cells.h + PHRASE.line / 2 + 2);
  for (const { text, x, line, isVerdict } of flowNote(brush, note, notes.w)) {
    const colour = !note?.isSuccess ? muted : isVerdict ? success.edge : ink;
    brush.font("left", isVerdict && note?.isSuccess ? 700 : 400, PHRASE.size);
    brush.text(brush.fittedEnds(text, notes.w), notes.x + x, top + line * PHRASE.line, colour);
  }
}

function drawLegend(brush: Brush, { legend, sentences, margin }: SheetPlan): void {
  const { ink, muted } = brush.theme;
  const { swatch, indent } = LEGEND;
  for (const { text, fate, x, line } of legend.phrases) {
    const [left, y] = [legend.x + x, legend.y + (line + 0.5) * LEGEND.line];
    if (fate) {
      drawCell(
        brush,
        { x: left, y: y - swatch / 2, w: swatch, h: swatch },
        { state: STATES[fate] },
        "hidden",
      );
    }
    brush.font("left", 400, PHRASE.size).text(text, left + (fate ? indent : 0), y, muted);
  }
  for (const [line, text] of sentences.lines.entries()) {
    brush.text(text, margin, sentences.y + (line + 0.5) * LEGEND.line, ink);
  }
}
