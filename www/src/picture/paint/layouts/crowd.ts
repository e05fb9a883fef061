/** Places the replicas of a large cluster on an ellipse, or on two if they would be too small. */
import { NAMED_INSIDE, type Rect, type Seat } from "../layout.js";

/** A disc's timer and badges reach this far beyond its rim. A small disc has its term outside. */
const RIM = 15;
const SMALL_RIM = 6;
const OUTSIDE_NAME = 15;
const RADIUS = { least: 4, most: 40, step: 0.5 };
/** Discs that would be smaller than this are placed in two rows. */
const CROWDED = 13;
/** The greatest ratio of the ellipse's longer axis to its shorter axis. */
const OBLONG_MAX = 1.45;
/** The greatest radius, as a share of the distance between neighbours, and of the shorter half axis. */
const SHARES = { spacing: 0.3, denseSpacing: 0.36, denseFrom: 26, axis: 0.3 };

/**
 * A possible layout of the ring: the ellipse through the replicas' centres, with a second row of
 * replicas inside it for a large cluster.
 */
interface Ring {
  readonly r: number;
  readonly rx: number;
  readonly ry: number;
  /** The distance from the outer row to the inner row, or 0 if there is only one row. */
  readonly back: number;
  /**
   * The distance between the centres of neighbours in a row, measured on the inner row if there are
   * two.
   */
  readonly spacing: number;
}

export function seatCrowd(rect: Rect, count: number): { replicas: Seat[]; spacing: number } {
  const x = rect.x + rect.w / 2;
  const y = rect.y + rect.h / 2;
  const one = largestRing(rect, count, 1);
  const two = one.r < CROWDED ? largestRing(rect, count, 2) : one;
  const { r, rx, ry, back, spacing } = two.r > one.r ? two : one;
  // With two rows the replicas alternate between the rows, which needs an even number of places.
  const places = back > 0 ? count + (count % 2) : count;
  const angles = evenAngles(rx, ry, places, -Math.PI / 2).slice(0, count);
  const replicas = angles.map((angle, place) => {
    const inner = back > 0 && place % 2 === 1;
    const cos = Math.cos(angle);
    const sin = Math.sin(angle);
    const away = inner ? -1 : 1;
    return {
      x: x + (rx - (inner ? back : 0)) * cos,
      y: y + (ry - (inner ? back : 0)) * sin,
      r,
      labelX: away * cos,
      labelY: away * sin,
    };
  });
  return { replicas, spacing };
}

/**
 * Returns the ring with the largest nodes that still leave enough room between them for messages.
 */
function largestRing(rect: Rect, count: number, rows: 1 | 2): Ring {
  const share = count < SHARES.denseFrom ? SHARES.spacing : SHARES.denseSpacing;
  let ring: Ring | undefined;
  for (let r = RADIUS.most; r >= RADIUS.least; r -= RADIUS.step) {
    const rim = r + (r < NAMED_INSIDE ? SMALL_RIM + OUTSIDE_NAME : RIM);
    const halfW = Math.max(10, rect.w / 2 - rim);
    const halfH = Math.max(10, rect.h / 2 - rim);
    const rx = Math.min(halfW, halfH * OBLONG_MAX);
    const ry = Math.min(halfH, halfW * OBLONG_MAX);
    const back = rows === 2 ? 2 * r + OUTSIDE_NAME + 4 : 0;
    const narrow = Math.min(rx, ry) - back;
    const spacing = narrow > 0 ? (rows * perimeter(rx - back, ry - back)) / count : 0;
    ring = { r, rx, ry, back, spacing };
    const shoulder = r < NAMED_INSIDE ? SMALL_RIM : RIM - 4;
    if (r <= spacing * share && r + shoulder <= spacing / 2 && r <= SHARES.axis * narrow) {
      return ring;
    }
  }
  return ring ?? { r: RADIUS.least, rx: 10, ry: 10, back: 0, spacing: 0 };
}

/** Returns the angles of `count` points that are evenly spaced along an ellipse. */
function evenAngles(rx: number, ry: number, count: number, start: number): number[] {
  const parts = 720;
  const lengths = [0];
  for (let part = 1; part <= parts; part += 1) {
    const a = start + ((part - 0.5) / parts) * 2 * Math.PI;
    const piece = Math.hypot(rx * Math.sin(a), ry * Math.cos(a));
    lengths.push((lengths[part - 1] ?? 0) + piece);
  }
  const whole = lengths[parts] ?? 1;
  return Array.from({ length: count }, (_, place) => {
    const part = lengths.findIndex((length) => length >= (whole * place) / count);
    return start + (part / parts) * 2 * Math.PI;
  });
}

/** Returns the perimeter of an ellipse, by Ramanujan's approximation. */
function perimeter(a: number, b: number): number {
  return Math.PI * (3 * (a + b) - Math.sqrt((3 * a + b) * (a + 3 * b)));
}
