/** Draws badges: small round symbols at a replica's rim. */
import type { Brush } from "../../canvas/brush.js";
import type { Paint } from "../../canvas/palette.js";
import type { Replica } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import { clamp, type Disc, NAMED_INSIDE } from "../layout.js";
import { CROSS, PAUSE, STAR } from "./shapes.js";

const HANDS = "M0,-.62 V0 H-.5";
const SLASH = "M-.72,.72 L.72,-.72";
const DRUM = "M-.5,-.42 a.5,.21 0 0 0 1,0 a.5,.21 0 0 0 -1,0 v.84 a.5,.21 0 0 0 1,0 v-.84";

const SIZE = { small: 5.5, least: 7, share: 0.23, most: 12 };

/** Returns the places of the badges that stay for long, which labels keep clear of. */
export function badgePlaces({ scene, layout }: Picture): Disc[] {
  return layout.replicas.flatMap(({ x, y, r }, place) => {
    const { status, role, isGuessed } = scene.replicas[place] ?? {};
    const { size, reach } = badgeOn(r);
    const offsets = [
      ...(status === "crashed" || role === "leader" ? [-reach] : []),
      ...(isGuessed ? [reach] : []),
    ];
    return offsets.map((offset) => ({ x: x + offset, y: y + offset, r: size }));
  });
}

function badgeOn(r: number) {
  const size = r < NAMED_INSIDE ? SIZE.small : clamp(SIZE.least, SIZE.share * r, SIZE.most);
  return { size, reach: (r + size / 2) * Math.SQRT1_2 };
}

export function drawBadges(brush: Brush, { x, y, r }: Disc, replica: Replica, paint: Paint): void {
  const { status, role } = replica;
  const isSmall = r < NAMED_INSIDE;
  const { size, reach } = badgeOn(r);
  const [left, right, top, bottom] = [x - reach, x + reach, y - reach, y + reach];
  // The end of the timer's arc stays visible longest on the right, so the main badge is on the left.
  if (status === "crashed" && !isSmall) {
    drawCrossBadge(brush, left, top, size);
  } else if (status !== "crashed" && role === "leader") {
    drawStarBadge(brush, paint, left, top, size);
  }
  if (status === "paused") {
    drawPauseBadge(brush, right, top, size);
  } else if (replica.clockRate === 0) {
    drawStalledBadge(brush, right, top, size);
  }
  if (replica.isCorrupt) {
    drawCorruptBadge(brush, right, bottom, size);
  } else if (replica.isGuessed) {
    const { surface, ink } = brush.theme;
    brush
      .circle(right, bottom, size + 1)
      .fill(surface)
      .stroke(ink, 1.5);
    brush.font("center", 700, Math.round(size + 6)).text("≈", right, bottom, ink);
  }
}

export function drawStarBadge(
  brush: Brush,
  paint: Paint,
  x: number,
  y: number,
  size: number,
): void {
  brush.circle(x, y, size).fill(brush.theme.surface).stroke(paint.edge, 1.5);
  brush.shape(STAR, x, y, size * 0.78).fill(brush.theme.ink);
}

export function drawPauseBadge(brush: Brush, x: number, y: number, size: number): void {
  const { theme } = brush;
  brush.circle(x, y, size).fill(theme.surface).stroke(theme.ink, 1.5);
  brush.shape(PAUSE, x, y, size * 0.6).fill(theme.ink);
}

export function drawCrossBadge(brush: Brush, x: number, y: number, size: number): void {
  const { theme } = brush;
  brush.circle(x, y, size).fill(theme.danger.fill).stroke(theme.danger.edge, 1.5);
  brush.shape(CROSS, x, y, size * 0.4).stroke(theme.danger.ink, 2);
}

/** Draws the badge of a stalled clock: a clock face, struck out. */
export function drawStalledBadge(brush: Brush, x: number, y: number, size: number): void {
  const { theme } = brush;
  brush.circle(x, y, size).fill(theme.surface).stroke(theme.ink, 1.5);
  brush.shape(HANDS, x, y, size).stroke(theme.ink, 1.5);
  brush.shape(SLASH, x, y, size).stroke(theme.danger.edge, 2.5);
}

/** Draws the badge of an unreadable disk: a drum, struck out. */
export function drawCorruptBadge(brush: Brush, x: number, y: number, size: number): void {
  const { theme } = brush;
  brush.circle(x, y, size).fill(theme.surface).stroke(theme.muted, 1.5);
  brush.shape(DRUM, x, y, size).stroke(theme.ink, 1.25);
  brush.shape(SLASH, x, y, size).stroke(theme.danger.edge, 2.5);
}

/** Draws a green tick or a red cross. */
export function drawVerdictBadge(brush: Brush, { x, y, r }: Disc, isGood: boolean): void {
  const paint = isGood ? brush.theme.success : brush.theme.danger;
  brush.circle(x, y, r).fill(paint.fill);
  brush.shape(isGood ? "M-1.2,0 L-.3,.95 1.3,-.9" : CROSS, x, y, 0.36 * r).stroke(paint.ink, r / 6);
}
