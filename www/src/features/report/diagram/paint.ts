/** Draws the diagram, layer by layer from the background up. */
import words from "../../../../../src/text/en/lanes.json" with { type: "json" };
import { count, say } from "../../../base/text/say.js";
import { fit, fitEnds } from "../../../picture/canvas/canvas-text.js";
import { type Tick, ticksOfDay } from "../model/clock.js";
import { faultWords, signed } from "../model/descriptions.js";
import { drawGround, drawStrip } from "./backdrop.js";
import { drawContradiction, drawOperations } from "./clients.js";
import { MessagesInSight } from "./messages.js";
import { drawOrder } from "./order.js";
import type { Pen } from "./pen.js";
import { drawBands, drawLines } from "./replicas.js";
import { AXIS, BAND, HEADING, type Row, STRIP } from "./rows.js";

export function paint(pen: Pen): void {
  const { ctx, lanes, look, left, right, top, bottom } = pen;
  const rows = pen.rows.all.filter((row) => pen.sees(row));
  const messages = new MessagesInSight(pen);
  ctx.translate(0, -top);
  ctx.save();
  ctx.beginPath();
  ctx.rect(left, top, right - left, bottom - top);
  ctx.clip();
  drawGround(pen);
  const nameFaults = look.clientsOnly ? undefined : drawFaults(pen);
  for (const { us } of ticksOf(pen)) {
    const x = Math.round(pen.x(us)) + 0.5;
    pen.line(x, pen.rows.top, x, bottom, pen.theme.faint);
  }
  messages.drawWays();
  for (const row of rows) {
    drawStrip(pen, row);
    drawOperations(pen, row);
    const [lane] = row.lanes;
    if (lane === undefined) {
      continue;
    }
    drawCauses(pen, row, lane);
    if (lane < lanes.nodes.length) {
      drawBands(pen, row, lane);
    } else if (lane < lanes.unownedLane && lanes.run.operations.length === 0) {
      pen.line(left, row.y, right, row.y, pen.theme.faint, BAND);
    }
    drawLines(pen, row, lane);
  }
  nameFaults?.();
  const nameFailure = drawMoments(pen);
  messages.drawWords();
  nameFailure?.();
  drawContradiction(pen);
  const isCrowded = !look.hidesOrder && pen.rows.between > 0 && drawOrder(pen);
  drawStep(pen);
  ctx.restore();
  drawNames(pen, rows, messages.every);
  drawAxis(pen, isCrowded ? words.order_crowded : "");
}

/**
 * Tints the lanes that faults affect. Returns a function that draws the faults' labels, to be
 * called later.
 */
function drawFaults(pen: Pen): () => void {
  const { ctx, theme, lanes, rows } = pen;
  const later: (() => void)[] = [];
  const strip = { top: HEADING, height: STRIP, y: HEADING + STRIP + BAND / 2 };
  const reached = new Map<object, number>();
  for (const [at, fault] of lanes.run.faults.entries()) {
    const { nodes, from_us, until_us } = fault;
    const during = pen.stretch(from_us, until_us, 0, 0, 2);
    if (!during) {
      continue;
    }
    ctx.globalAlpha = 0.09;
    for (const row of nodes.length > 0 ? nodes.flatMap((it) => rows.byLane[it] ?? []) : [strip]) {
      const box = { ...during, y: row.top + 1, h: row.height - 1 };
      const x = Math.max(box.x + 5, pen.left + 5, reached.get(row) ?? 0);
      const room = Math.min(box.x + box.w, pen.right) - x - 3;
      const y = row.y - BAND / 2 - 8;
      pen.box(box, theme.danger.fill);
      if (fault.guessed) {
        later.push(() => pen.outline(box, theme.danger.edge));
      }
      pen.noteStroke({ kind: "fault", at }, { ...box, y, h: 0 });
      if (pen.isPicked("fault", at)) {
        later.push(() => pen.ring(box));
      }
      if (room > 36 && y > row.top) {
        const what = signed(faultWords(lanes, fault), fault.guessed);
        pen.font(12);
        const since = say(words.fault_since, { fault: what, time: lanes.time(from_us) });
        const text = box.x < pen.left && pen.width(since) < room ? since : fit(ctx, what, room);
        reached.set(row, x + pen.width(text) + 12);
        later.push(() =>
          pen.note({ kind: "fault", at }, pen.label(text, x, y, theme.ink, theme.danger.tint)),
        );
      }
    }
  }
  ctx.globalAlpha = 1;
  return () => {
    pen.font(12);
    for (const draw of later) {
      draw();
    }
  };
}

/**
 * Draws lines under a lane that show where the selection's causal past ends and where its causal
 * future begins.
 */
function drawCauses(pen: Pen, row: Row, lane: number): void {
  const { causes } = pen.look;
  if (!causes || row.lanes.length > 1) {
    return;
  }
  const y = row.y + (lane < pen.lanes.nodes.length ? BAND / 2 + 2 : Math.min(16, row.height / 2));
  const past = pen.stretch(0, causes.past[lane] ?? 0, y, 0);
  const future = pen.stretch(causes.future[lane] ?? 0, pen.lanes.run.end_us, y, 0);
  if (past) {
    pen.line(past.x, y, past.x + past.w, y, pen.theme.accent.edge, 3);
  }
  if (future) {
    pen.line(future.x, y, future.x + future.w, y, pen.theme.success.edge, 3, [6, 3]);
  }
}

/**
 * Draws the cursor, and marks the failure unless contradicting operations already show it. Returns
 * a function that draws the failure's label, whose place is reserved until then.
 */
function drawMoments(pen: Pen): (() => void) | undefined {
  const { theme, lanes, look, rows } = pen;
  const { failure } = lanes.run;
  const cursor = pen.x(look.cursorUs);
  pen.line(cursor, rows.top, cursor, pen.bottom, theme.accent.edge, 1);
  if (
    !failure ||
    failure.contradicting.length > 0 ||
    !pen.stretch(failure.at_us, failure.at_us, 0, 0)
  ) {
    return undefined;
  }
  const x = pen.x(failure.at_us);
  const row = rows.byLane[lanes.run.nodes.indexOf(failure.node ?? "")];
  pen.line(x, HEADING, x, pen.bottom, theme.danger.edge, 2);
  pen.font(13, 700);
  const text = fit(pen.ctx, failure.title, pen.right - pen.left - 16);
  const w = pen.width(text) + 12;
  // Put the label next to the heading, where it hides nothing. On a phone there is room only below
  // the heading.
  const from = Math.max(pen.left, Math.min(x - w / 2, pen.right - w));
  const box = {
    x: from,
    y: Math.max(pen.top, rows.between + (from < 200 ? HEADING - 4 : 5)),
    w,
    h: 21,
  };
  if (row) {
    pen.dot(x, row.y - BAND / 2, 5, theme.danger.fill);
  }
  pen.take(box);
  return () => {
    pen.font(13, 700);
    pen.box(box, theme.danger.fill);
    pen.within(box, [text], theme.danger.ink);
  };
}

/** Draws the number of the failure's current step at that step's time and lane. */
function drawStep(pen: Pen): void {
  const { step = -1 } = pen.look;
  const current = pen.lanes.run.failure?.steps[step];
  if (current) {
    const { accent, ground } = pen.theme;
    const [x, y] = [
      pen.x(current.at_us),
      pen.rows.byLane[current.lane ?? -1]?.y ?? pen.top + HEADING,
    ];
    const text = String(step + 1);
    pen.dot(x, y, 13, ground);
    pen.dot(x, y, 11, accent.fill);
    pen.font(13, 700);
    pen.text(text, x - pen.width(text) / 2, y, accent.ink);
  }
}

function drawNames(pen: Pen, rows: readonly Row[], every: number): void {
  const { theme, look, left } = pen;
  pen.font(14, 700);
  for (const { name, lanes, y } of rows) {
    const isOn = lanes.includes(look.picked?.lane ?? -1);
    pen.text(fitEnds(pen.ctx, name, left - 6), 0, y, isOn ? theme.accent.edge : theme.ink);
  }
  pen.font(15, 700);
  let end = 0;
  for (const { text, y } of pen.rows.headings) {
    end = Math.max(end, pen.label(text, 0, y, theme.ink).w + 10);
  }
  if (every > 1) {
    pen.font(12);
    const text = fit(pen.ctx, say(words.thinned, { every: count(every) }), pen.right - end);
    pen.label(text, end, HEADING / 2 + 1, theme.muted);
  }
}

/** The minimum distance between ticks with times of day, in pixels. */
const CLOCK_PITCH = 95;

function ticksOf(pen: Pen): Tick[] {
  const { clock, time_of_day_us } = pen.lanes.run;
  if (time_of_day_us !== undefined) {
    return ticksOfDay(time_of_day_us, pen.span, Math.max(3, (pen.right - pen.left) / CLOCK_PITCH));
  }
  const all = pen.ticks().filter((us) => clock !== "order" || us % 1000 === 0);
  const isFine = all.some((us) => us % 1000 !== 0);
  return all.map((us) => ({
    us,
    text: isFine ? `${(Math.trunc(us / 100) / 1e4).toFixed(4)} s` : pen.lanes.time(us),
  }));
}

function drawAxis(pen: Pen, hint: string): void {
  const { theme, lanes, look, left, right, bottom } = pen;
  const y = bottom + AXIS / 2 + 1;
  pen.clearAxis();
  // Show how many rows are hidden below the visible area, since a scroll bar may be invisible until
  // it is used.
  const below = pen.rows.all.filter((row) => row.y > bottom).length;
  if (below > 0) {
    pen.font(12, 700);
    pen.label(`↓ ${say(words.more, { more: count(below) })}`, 0, y, theme.ink);
  }
  if (pen.rows.all.length > 0 && pen.stretch(look.cursorUs, look.cursorUs, 0, 0)) {
    pen.font(12, 700);
    const text = lanes.time(look.cursorUs);
    const w = pen.width(text);
    pen.label(
      text,
      Math.max(left, Math.min(pen.x(look.cursorUs) - w / 2, right - w - 3)),
      y,
      theme.accent.edge,
    );
  }
  pen.font(12);
  const free = [right - pen.width(hint) - 4, left + 4].find((x) => hint && pen.isFree(hint, x, y));
  if (free !== undefined) {
    pen.label(hint, free, y, theme.muted, theme.faint);
  }
  const all = pen.rows.all.length > 0 ? ticksOf(pen) : [];
  let reached = 0;
  for (const { us, text } of all) {
    const x = pen.x(us) - pen.width(text) / 2;
    if (x >= reached && pen.isFree(text, x, y)) {
      reached = x + pen.width(text) + 8;
      pen.text(text, x, y, theme.muted);
    }
  }
}
