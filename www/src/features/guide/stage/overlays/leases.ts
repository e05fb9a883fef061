/** Draws a lease and the promises that it relies on, as bars on one axis of real time. */
import words from "../../../../../../src/text/en/reads.json" with { type: "json" };
import { duration, replicaName } from "../../../../base/text/names.js";
import { spaced } from "../../../../base/text/notation.js";
import { say } from "../../../../base/text/say.js";
import type { Brush } from "../../../../picture/canvas/brush.js";
import { TEXT_MIN } from "../../../../picture/canvas/canvas-text.js";
import { type Paint, termPaint } from "../../../../picture/canvas/palette.js";
import type { Picture } from "../../../../picture/paint/drawing.js";
import { clamp, HEADER, PHONE_WIDTH, type Rect } from "../../../../picture/paint/layout.js";
import { measured } from "../../../../picture/paint/world/labels.js";
import { drawPlate } from "../../../../picture/paint/world/messages.js";
import type { Leases, TimeBar } from "../../../../picture/scene/scene.js";

/** The axis is at least this many true leases long, and leaves room after the last event. */
const SPAN = { leases: 2.1, afterEvents: 1.3 };
const BAR = { ofRow: 0.34, most: 52, corner: 8, padding: 6 };
/** The distance from a bar to the middle of a note above or below it, in sizes of the letters. */
const NOTE_REACH = 1.35;
/** The possible distances between the numbers on the axis, and the room for one in sizes of the letters. */
const TICKS = { stepsUs: [2e4, 5e4, 1e5, 2e5, 5e5, 1e6, 2e6, 5e6], room: 4.5 };

/** The measures that all parts of the chart share. */
interface Chart {
  readonly area: Rect;
  readonly size: number;
  readonly barHeight: number;
  xOf(us: number): number;
  yOf(replica: number): number;
}

export function drawLeases(brush: Brush, { scene: { leases }, layout }: Picture): void {
  const { axis: area } = layout;
  if (!leases || !area) {
    return;
  }
  const { lease, trueEndUs, freeUs, promises, successors, replies } = leases;
  const { theme } = brush;
  const eventsUs = [...successors.map(({ fromUs }) => fromUs), ...replies.map(({ atUs }) => atUs)];
  const spanUs = Math.max(
    SPAN.leases * (trueEndUs - lease.fromUs),
    ...eventsUs.map((us) => SPAN.afterEvents * (us - lease.fromUs)),
  );
  const chart: Chart = {
    area,
    size: layout.width < PHONE_WIDTH ? TEXT_MIN : 15,
    barHeight: Math.min(BAR.most, BAR.ofRow * layout.spacing),
    xOf: (us) => area.x + clamp(0, (us - lease.fromUs) / spanUs, 1) * area.w,
    yOf: (replica) => layout.replicas[replica - 1]?.y ?? 0,
  };
  drawAxis(brush, chart, leases);
  const paint = termPaint(theme, leases.term);
  drawBar(brush, chart, { ...lease, toUs: Math.min(lease.toUs, freeUs) }, paint, [
    words.lease,
    words.lease_short,
  ]);
  drawBar(brush, chart, { ...lease, fromUs: freeUs }, theme.danger, [
    words.overrun,
    words.overrun_short,
  ]);
  for (const promise of promises) {
    drawBar(brush, chart, promise, { ...paint, fill: paint.tint, ink: theme.ink }, [
      words.promise,
      words.promise_short,
    ]);
  }
  for (const bar of successors) {
    drawBar(brush, chart, bar, termPaint(theme, bar.term), [
      say(words.leads, { term: bar.term }),
      words.leads_short,
    ]);
  }
  // Only each replica's latest reply is shown, because their labels would overlap.
  for (const reply of new Map(replies.map((reply) => [reply.replica, reply])).values()) {
    drawReply(brush, chart, reply, reply.replica === lease.replica ? -1 : 1);
  }
}

/** Returns the chart in words, for screen readers. */
export function leasesText({ lease: { replica: id, fromUs, toUs }, freeUs }: Leases): string {
  const [replica, lease] = [replicaName(id), rounded(toUs - fromUs)];
  return Number.isFinite(freeUs)
    ? say(words.spoken, { replica, lease, promise: rounded(freeUs - fromUs) })
    : say(words.spoken_open, { replica, lease });
}

function rounded(us: number): string {
  return duration(1000 * Math.round(us / 1000));
}

/** Draws the axis, the margin between the ends of a true lease and of the promises, and the present moment. */
function drawAxis(
  brush: Brush,
  { area, size, barHeight, xOf, yOf }: Chart,
  { lease, trueEndUs, freeUs, nowUs }: Leases,
): void {
  const { ink, muted, success, accent } = brush.theme;
  const [top, bottom, right] = [area.y + HEADER, area.y + area.h, area.x + area.w];
  const [trueEnd, free] = [xOf(trueEndUs), xOf(freeUs)];
  const small = Math.max(TEXT_MIN, size - 2);
  if (free > trueEnd) {
    brush.faded(0.2, () => brush.bar(trueEnd, top, free - trueEnd, bottom - top, success.fill));
    brush
      .font("center", 700, small)
      .text(words.margin, (trueEnd + free) / 2, top - HEADER / 2, success.edge);
  }
  brush.line(trueEnd, top, trueEnd, bottom).stroke(success.edge, 1.5, [5, 4]);
  brush.line(area.x, bottom, right, bottom).stroke(muted, 1.5);
  brush.shape("M-7,-4 L0,0 -7,4", right, bottom).stroke(muted, 1.5);
  if (xOf(nowUs) < right) {
    brush.shape("M0,0 L6,-9 H-6 z", xOf(nowUs), bottom).fill(accent.fill);
  }
  if (free < right && free > trueEnd) {
    brush.line(free, top, free, bottom).stroke(ink, 2);
  }
  const note = brush.font("right", 400, small).firstFitting([words.true_end], trueEnd - area.x);
  if (note && xOf(lease.toUs) > trueEnd + 1) {
    brush.text(note, trueEnd - BAR.padding, yOf(lease.replica) + barHeight / 2 + small, muted);
  }
  const xAfter = (us: number) => xOf(lease.fromUs + us);
  const stepUs =
    TICKS.stepsUs.find((us) => xAfter(us) - area.x >= TICKS.room * small) ??
    Number.POSITIVE_INFINITY;
  brush.text(words.real_time, area.x - small, bottom + small, muted);
  brush.font("center", 400, small);
  for (let us = 0; xAfter(us) < right - (TICKS.room * small) / 2; us += stepUs) {
    brush.line(xAfter(us), bottom, xAfter(us), bottom + 4).stroke(muted, 1.5);
    brush.text(us === 0 ? "0" : duration(us), xAfter(us), bottom + small + 2, muted);
  }
}

function drawBar(
  brush: Brush,
  { size, barHeight, xOf, yOf }: Chart,
  { replica, fromUs, toUs }: TimeBar,
  paint: Paint,
  texts: readonly string[],
): void {
  const [x, y, w] = [xOf(fromUs), yOf(replica), xOf(toUs) - xOf(fromUs)];
  if (w > 0) {
    brush
      .box(x, y - barHeight / 2, w, barHeight, Math.min(BAR.corner, w / 2))
      .fill(paint.fill)
      .stroke(paint.edge, 1.5);
    brush.text(
      brush.font("center", 700, size).firstFitting(texts, w - BAR.padding) ?? "",
      x + w / 2,
      y,
      paint.ink,
    );
  }
}

function drawReply(
  brush: Brush,
  { area, size, barHeight, xOf, yOf }: Chart,
  { replica, atUs, kind, outcome }: Leases["replies"][number],
  side: number,
): void {
  const paint = kind === "stale" ? brush.theme.danger : brush.theme.success;
  const text = {
    stale: say(words.stale, { outcome }),
    read: say(words.read, { outcome }),
    write: outcome,
  }[kind];
  const label = measured(brush, [spaced(text)], size);
  const [x, edge] = [xOf(atUs), yOf(replica) + (side * barHeight) / 2];
  const y = edge + side * NOTE_REACH * size;
  brush.line(x, edge, x, y).stroke(paint.edge, 2);
  brush
    .circle(x, edge, size / 3)
    .fill(paint.fill)
    .stroke(brush.theme.ground, 1.5);
  drawPlate(
    brush,
    { ...label, x: clamp(area.x + label.halfWidth, x, area.x + area.w - label.halfWidth), y },
    paint,
    { isReply: true },
    size,
  );
}
