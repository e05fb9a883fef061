/** Draws the order that explains the answers: a dot where each operation can have taken effect, and a line through them. */
import type { Point } from "../model/order.js";
import { keyInFocus } from "../model/spans.js";
import { heightIn } from "./clients.js";
import type { Pen } from "./pen.js";

/** With fewer pixels than this for each dot, a line would only blacken the lanes. */
const ROOM = 6;

/** Returns whether some of the order is left out for want of room. */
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
      // On the lower edge, a dot leaves the operation's words legible.
      const here: [number, number] = [pen.x(us), row.y + heightIn(row) / 2];
      pen.ctx.globalAlpha = 0.55;
      pen.line(...(before ?? here), ...here, edge, 1.5);
      pen.ctx.globalAlpha = 1;
      pen.dot(...here, 3, edge);
      before = here;
    }
  }
}
