/** The layout `regions`: regions side by side, in which the replicas zigzag down to the client. */
import type { Regions } from "../../scene/scene.js";
import { clamp, type Layout, type Seat, type Size } from "../layout.js";
import type { Style } from "../style.js";
import { cardSize, planBand, usedShelf } from "./clients.js";
import type { Cast } from "./needs.js";
import { seatPolygon } from "./polygon.js";

export const REGIONS_MAX = 4;
export const REGIONS_HEIGHTS = { least: 360, good: 520 };
/** The shares of the stage for the gaps between regions, and for their names. */
const SHARES = { gaps: 0.22, names: 0.1 };
const RADIUS = { most: 54, ofWidth: 0.4, ofRow: 0.36 };
/** A single region has a ring, which is at most this much wider than high. */
const RING = { wide: 1.5, discsAround: 0.66, discShareMax: 0.125 };
/** The share of a region's width that stays free beside its replicas. */
const PADDING = 0.08;
/** Single replicas alternate between these heights, so that no message passes through one. */
const LONE_LEVELS = { even: 0.75, odd: 0.2 };
const CARD_INSET = 6;
/** The room for a timer between a single replica and its region's name. */
const TIMER = 6;

export function planRegions(
  size: Size,
  count: number,
  style: Style,
  { groups, client }: Regions,
  cast?: Cast,
): Layout {
  const { width } = size;
  const { band, margin } = planBand(size, style);
  // The used clients belong to no region, so they go below them all.
  const shelf = cast && usedShelf(width - 2 * margin, cast);
  const height = size.height - (shelf?.height ?? 0);
  const gap = groups.length > 1 ? (SHARES.gaps * width) / (groups.length - 1) : 0;
  const w = (width - 2 * margin - gap * (groups.length - 1)) / groups.length;
  const leftOf = (region: number) => margin + region * (w + gap);
  const card = cardSize(width, style);
  const y = margin + SHARES.names * height;
  const h = height - margin - 2 * (card.r + CARD_INSET) - y;
  const rows = Math.max(...groups.map((ids) => ids.length));
  const inRing = Math.min(RING.discShareMax, RING.discsAround / count) * Math.min(w, h);
  const r = Math.min(
    RADIUS.most,
    RADIUS.ofWidth * w,
    groups.length === 1 ? inRing : (RADIUS.ofRow * h) / rows,
  );
  const replicas: Seat[] = [];
  for (const [at, ids] of groups.entries()) {
    const ring =
      groups.length === 1 ? seatPolygon({ x: margin, y, w, h }, count, r, RING.wide).replicas : [];
    for (const [place, id] of ids.entries()) {
      const aside = ids.length > 2 ? (place % 2 === 0 ? -1 : 1) * (w / 2 - r - PADDING * w) : 0;
      const level =
        rows === 1 ? LONE_LEVELS[at % 2 === 0 ? "even" : "odd"] : (place + 0.5) / ids.length;
      replicas[id - 1] = ring[place] ?? {
        x: leftOf(at) + w / 2 + aside,
        y: y + Math.max(level * h, rows === 1 ? r + TIMER : 0),
        r,
        labelX: aside < 0 ? 1 : -1,
        labelY: 0,
      };
    }
  }
  // The card may reach into the gaps beside its region.
  const halfWidth = Math.min(card.halfWidth, (w + gap - CARD_INSET) / 2);
  const x = clamp(margin + halfWidth, leftOf(client) + w / 2, width - margin - halfWidth);
  return {
    ...size,
    kind: "regions",
    style,
    count,
    replicas,
    clients: [
      { x, y: y + h + CARD_INSET + card.r, r: card.r, halfWidth },
      ...(shelf?.seatsAt(margin, height + shelf.height / 2) ?? []),
    ],
    clientIds: cast && [1, ...cast.used],
    regions: groups.map((_, at) => ({ x: leftOf(at), y: margin, w, h: height - 2 * margin })),
    spacing: w + gap,
    field: size,
    labelSize: band.labelSize,
    hasStoresInDiscs: true,
  };
}
