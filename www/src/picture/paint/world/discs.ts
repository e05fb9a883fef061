/** A replica's disc, and the election timer around it. */

import { type Brush, DOT } from "../../canvas/brush.js";
import type { Paint } from "../../canvas/palette.js";
import type { Replica } from "../../scene/scene.js";
import { type Disc, NAMED_INSIDE } from "../layout.js";

/** The remaining fraction of a timer below which it is drawn as about to expire. */
const SOON = 0.25;

/** Draws the part of the election timer that is `left`, as an arc that shrinks towards twelve o'clock. */
export function drawTimer(brush: Brush, { x, y, r }: Disc, left: number | undefined, term: Paint) {
  if (left === undefined) {
    return;
  }
  const colour = left < SOON ? brush.theme.danger.edge : term.strong;
  if (r >= NAMED_INSIDE) {
    // Some terms have a colour near red, so the warning is broader too.
    brush.circle(x, y, r + 4, left).stroke(colour, left < SOON ? 4.5 : 3);
  } else {
    // Small replicas are many, and a thin line is far cheaper to draw than a broad one.
    brush.circle(x, y, r + 3, left).stroke(colour, left < SOON ? 2.5 : 1);
  }
}

export function drawTimerSample(brush: Brush, x: number, y: number): void {
  brush.circle(x, y, 6, 0.75).stroke(brush.theme.muted, 2.5);
}

/**
 * Draws a replica's disc. It shows the role without relying on hue: it is filled for a leader, and its
 * rim is dashed for a candidate, dotted for a pre-candidate, and plain for a follower.
 */
export function drawDisc(
  brush: Brush,
  { x, y, r }: Disc,
  { role, status, standing = "voter" }: Replica,
  { fill, tint, edge }: Paint,
): void {
  const small = r < NAMED_INSIDE;
  const empty = status === "crashed" || standing === "outsider";
  const around = 2 * Math.PI * r;
  brush.circle(x, y, r).fill(empty ? brush.theme.surface : role === "leader" ? fill : tint);
  if (status === "crashed") {
    brush.stroke(edge, 1.5, [2, 3]);
  } else if (role === "candidate") {
    brush.stroke(edge, small ? 2.5 : 3.5, [around / (small ? 16 : 28)]);
  } else if (role === "pre_candidate") {
    brush.stroke(edge, small ? 2.5 : 4, [DOT, around / (small ? 12 : 24) - DOT]);
  } else {
    const votes = standing === "voter" || standing === "outgoing";
    brush.stroke(votes ? edge : brush.theme.line);
  }
}
