/**
 * Draws the periods of leaders and faults as a background behind the clients' lanes. If the
 * replicas' lanes are hidden, also draws them as strips above the clients.
 */
import words from "../../../../../src/text/en/lanes.json" with { type: "json" };
import { joined, say } from "../../../base/text/say.js";
import { fit } from "../../../picture/canvas/canvas-text.js";
import { termPaint } from "../../../picture/canvas/palette.js";
import { faultText, signed } from "../model/descriptions.js";
import type { Pen } from "./pen.js";
import { BAND, type Row } from "./rows.js";

/** The distance between the lines that hatch a fault, in pixels. */
const HATCH = 14;

/**
 * Draws the background of the clients' rows. At each moment it has the colour of the highest term
 * that then has a leader, and it is hatched during faults.
 */
export function drawGround(pen: Pen): void {
  const { ctx, theme, lanes } = pen;
  const top = Math.max(pen.top, pen.rows.top);
  const height = Math.min(pen.bottom, pen.rows.between) - top;
  if (height <= 0) {
    return;
  }
  ctx.save();
  ctx.globalAlpha = 0.07;
  for (const { term, from_us, to_us, outdated_us = to_us } of lanes.reigns) {
    const box = pen.stretch(from_us, outdated_us, top, height);
    if (box) {
      pen.box(box, termPaint(theme, term).fill, undefined, 0);
    }
  }
  ctx.beginPath();
  const faults = lanes.run.faults.flatMap(
    (it) => pen.stretch(it.from_us, it.until_us, top, height, 2) ?? [],
  );
  for (const { x, w } of faults) {
    ctx.rect(Math.round(x), top, Math.round(w), height);
  }
  ctx.clip();
  ctx.globalAlpha = 0.14;
  for (let x = pen.left; faults.length > 0 && x < pen.right + height; x += HATCH) {
    pen.line(x, top, x - height, top + height, theme.danger.edge);
  }
  ctx.restore();
}

export function drawStrip(pen: Pen, { reigns = [], faults = [], y }: Row): void {
  const { theme, lanes } = pen;
  pen.font(12, 700);
  for (const { node, term, from_us, to_us, guessed } of reigns) {
    const box = pen.stretch(from_us, to_us, y - BAND / 2, BAND);
    if (box) {
      const [paint, name] = [termPaint(theme, term), lanes.name(node)];
      pen.box(box, paint.fill);
      if (guessed) {
        pen.notch(box);
      }
      const texts = [joined("phrases", [name, say(words.term, { term })]), name];
      pen.within(
        box,
        texts.map((text) => signed(text, guessed)),
        paint.ink,
      );
      pen.note({ kind: "replica", at: node }, box);
    }
  }
  pen.font(12);
  for (const { at, fault } of faults) {
    const box = pen.stretch(fault.from_us, fault.until_us, y - BAND / 2, BAND, 2);
    if (box) {
      pen.box(box, theme.danger.tint, theme.danger.edge);
      pen.within(
        box,
        box.w > 40
          ? [fit(pen.ctx, signed(faultText(lanes, fault), fault.guessed), box.w - 20)]
          : [],
        theme.ink,
      );
      pen.note({ kind: "fault", at }, box);
    }
  }
}
