/** Draws what clients asked and were told. What contradicts each other is filled, the rest is pale. */
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { fit } from "../../stage/paint/canvas-text.js";
import type { Rect } from "../../stage/paint/layout-tables.js";
import { duration } from "../../text/names.js";
import { say } from "../../text/say.js";
import { contradicting, overlooked } from "../model/spans.js";
import { operationText } from "../model/told.js";
import type { Operation } from "../run.js";
import type { Pen } from "./pen.js";
import { BAND, type Row } from "./rows.js";

export function drawOperations(pen: Pen): void {
  const { theme, lanes, rows } = pen;
  const key = contradicting(lanes.run).at(-1)?.key;
  const reached = new Map<Row, number>();
  pen.font(12);
  lanes.run.operations.forEach((it, at) => {
    const row = rows.byLane[it.client];
    const box = row && pen.sees(row) && boxOf(pen, it, 1.5);
    // One that adds nothing to the picture is left out.
    if (!box || (Math.abs(box.x + box.w - (reached.get(row) ?? -9)) < 3 && box.w < 4)) {
      return;
    }
    reached.set(row, box.x + box.w);
    const matters = it.outcome === "ok" && (key ?? it.key) === it.key;
    const fill = matters ? theme.success.tint : it.outcome === "ok" ? theme.faint : theme.ground;
    const isOpen = it.outcome === "info";
    pen.box(
      box,
      fill,
      matters ? theme.success.edge : isOpen ? theme.rim : theme.line,
      5,
      isOpen ? [3, 3] : [],
    );
    if (box.w > 30) {
      pen.within(
        box,
        [operationText(it), `${it.asked} → ${it.answer}`, it.asked],
        matters ? theme.ink : theme.muted,
      );
    }
    pen.note({ kind: "operation", at }, box);
  });
}

/** Over all else: the operations of the failure, and the one that is selected. */
export function drawContradiction(pen: Pen): void {
  const { theme, lanes, look } = pen;
  const all = contradicting(lanes.run);
  const wrong = all.at(-1);
  const picked = look.picked?.kind === "operation" && lanes.run.operations[look.picked.at];
  for (const it of picked ? [...all, picked] : all) {
    drawTie(pen, it);
  }
  const before = overlooked(all);
  if (before && wrong) {
    drawGap(pen, before, wrong);
  }
  pen.font(13, 700);
  for (const [place, it] of all.entries()) {
    const box = boxOf(pen, it, 8);
    if (!box) {
      continue;
    }
    const thing = { kind: "operation", at: lanes.run.failure?.contradicting[place] ?? 0 } as const;
    const paint = it === wrong ? theme.danger : it.outcome === "ok" ? theme.success : theme.plain;
    const short = fit(pen.ctx, `${it.asked} → ${it.answer}`, 220);
    pen.box(box, paint.fill, theme.ground, 6);
    pen.note(thing, box);
    pen.take(box);
    const isSaid = pen.within(box, [operationText(it), short], paint.ink);
    const text = [...(isSaid ? [] : [short]), ...(it === wrong ? [words.wrong] : [])].join(": ");
    if (text) {
      const sides = [box.x - pen.width(text) - 7, box.x + box.w + 7];
      const y = box.y + box.h / 2;
      const x =
        (it === wrong ? sides.reverse() : sides).find((x) => pen.isFree(text, x, y)) ??
        Math.min(box.x + box.w + 7, pen.right - pen.width(text));
      const plate = { ...box, x: x - 6, w: pen.width(text) + 12 };
      pen.box(plate, theme.ground);
      pen.note(thing, pen.label(text, x, y, paint.edge));
    }
  }
  const box = picked && boxOf(pen, picked, 4);
  if (box) {
    pen.ring(box);
  }
}

function boxOf(
  pen: Pen,
  { client, called_us, ended_us }: Operation,
  least: number,
): Rect | undefined {
  const { y = 0, height = 0 } = pen.rows.byLane[client] ?? {};
  const h = Math.min(28, height - 4);
  return pen.stretch(called_us, ended_us ?? pen.lanes.run.end_us, y - h / 2, h, least);
}

/** Dots down to the replica that answered. */
function drawTie(pen: Pen, it: Operation): void {
  const row = pen.rows.byLane[it.answered_by ?? it.node ?? -1];
  const box = boxOf(pen, it, 8);
  if (row && box) {
    const x = box.x + box.w - 4;
    pen.line(x, box.y + box.h, x, row.y - BAND / 2, pen.theme.ink, 2, [2, 4]);
    pen.dot(x, row.y - BAND / 2, 3.5, pen.theme.ink);
  }
}

/** An arrow from the end of one operation to the call of a later one. */
function drawGap(pen: Pen, before: Operation, after: Operation): void {
  const [from, to] = [boxOf(pen, before, 8), boxOf(pen, after, 8)];
  if (!from || !to || to.x < from.x + from.w) {
    return;
  }
  const { ink, ground } = pen.theme;
  const down = Math.sign(to.y - from.y);
  const [start, x, y] = [from.x + from.w + 2, to.x + 3, from.y + from.h / 2];
  pen.ctx.globalAlpha = 0.85;
  pen.box({ x: start, y: from.y - 1, w: x - start, h: from.h + 2 }, ground, undefined, 0);
  pen.ctx.globalAlpha = 1;
  pen.line(start, y, x, y, ink, 1.5);
  if (down !== 0) {
    const tip = down > 0 ? to.y - 1 : to.y + to.h + 1;
    pen.line(x, y, x, tip, ink, 1.5);
    pen.line(x - 4, tip - 5 * down, x, tip, ink, 1.5);
    pen.line(x + 4, tip - 5 * down, x, tip, ink, 1.5);
  }
  const gapUs = after.called_us - (before.ended_us ?? 0);
  const text =
    pen.lanes.run.clock === "order"
      ? words.afterwards
      : say(words.later_by, { duration: duration(gapUs) });
  pen.font(13);
  if (pen.width(text) + 24 < x - start) {
    pen.label(text, (start + x - pen.width(text)) / 2, y, ink);
  } else if (down !== 0 && pen.isFree(text, x + 9, y)) {
    pen.box({ ...from, x: x + 2, w: pen.width(text) + 14 }, ground);
    pen.label(text, x + 9, y, ink);
  }
}
