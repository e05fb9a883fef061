/**
 * Draws the linearization: a dot at the moment when each operation can have taken effect, and a
 * line that joins the dots in order.
 */
import type { Point } from "../model/order.js";
import { keyInFocus } from "../model/spans.js";
import { heightIn } from "./clients.js";
import type { Pen } from "./pen.js";

/** The minimum width per dot, in pixels. With less, the line would only obscure the lanes. */
const ROOM = 6;

/** Draws the order of the operations. Returns true if part of it is omitted for lack of room. */
export function drawOrder(pen: Pen): boolean {
  const { lanes, look, rows } = pen;
  const focus = keyInFocus(lanes.run, look.picked);
  const keys = look.byKey ? rows.all.filter((row) => pen.sees(row)).map(({ key }) => key) : [focus];
  let isCrowded = false;
  for (const key of new Set(keys)) {
    if (key === undefined && look.byKey) {
      continue;
    }
    const points = lanes.order.around(look.span, key, (pen.right - pen.left) / ROOM);
    isCrowded ||= !points;
    drawLine(pen, points ?? []);
  }
  return isCrowded;
}

function drawLine(pen: Pen, points: readonly Point[]): void {
  const { edge } = pen.theme.accent;
  let before: [number, number] | undefined;
  for (const { at, us } of points) {
    const row = pen.rows.byOperation[at];
    if (row) {
      // Put the dot on the lower edge, so that the operation's label stays legible.
      const here: [number, number] = [pen.x(us), row.y + heightIn(row) / 2];
      pen.ctx.globalAlpha = 0.55;
      pen.line(...(before ?? here), ...here, edge, 1.5);
      pen.ctx.globalAlpha = 1;
      pen.dot(...here, 3, edge);
      before = here;
    }
  }
}
