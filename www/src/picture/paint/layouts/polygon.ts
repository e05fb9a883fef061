/** Places the replicas of a small cluster at the corners of a polygon. */
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { clamp, type Rect, type Seat } from "../layout.js";

/** A disc with a smaller radius leaves its store to a table, if there is one. */
export const STORE_RADIUS_MIN = 36;
/** A timer reaches this far beyond the sides of its disc, and a pill this far above and below. */
const RIM = { x: 10, y: 14 };
/** The greatest ratio of the polygon's height to its width. */
const TALL_MAX = 1.1;
const LABEL = { share: 0.29, most: 14 };

/** Fills the rectangle, as far as a polygon that is at most `wide` times as wide as high can. */
export function seatPolygon(rect: Rect, count: number, r: number, wide: number) {
  const corners = Array.from({ length: count }, (_, place) => {
    // Two replicas are placed side by side. Larger clusters start at the top.
    const angle = (2 * Math.PI * place) / count - (count === 2 ? Math.PI / 2 : 0);
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
  const side = Math.max(0.5, ...corners.map(({ x }) => x));
  const [top, bottom] = [corners[0]?.y ?? 0, Math.max(...corners.map(({ y }) => y))];
  const roomX = (rect.w / 2 - r - RIM.x) / side;
  const roomY = (rect.h - 2 * (r + RIM.y)) / Math.max(1, bottom - top);
  const rx = Math.min(roomX, wide * roomY);
  const ry = Math.min(roomY, TALL_MAX * rx);
  const replicas = corners.map(
    ({ x, y }): Seat => ({
      x: rect.x + rect.w / 2 + x * rx,
      y: rect.y + rect.h / 2 + (y - (top + bottom) / 2) * ry,
      r,
      labelX: x,
      labelY: y,
    }),
  );
  const gaps = replicas.map((seat, place) => {
    const next = replicas[(place + 1) % count] ?? seat;
    return Math.hypot(next.x - seat.x, next.y - seat.y);
  });
  return { replicas, spacing: Math.min(...gaps) };
}

/** Returns the size of the letters on messages between discs of this radius. */
export function labelSizeFor(r: number): number {
  return clamp(TEXT_MIN, Math.round(LABEL.share * r), LABEL.most);
}
