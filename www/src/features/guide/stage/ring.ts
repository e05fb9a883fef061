/** A lesson's ring. Its links are longer than a figure's, because its messages speak in sentences. */

import {
  clamp,
  type Disc,
  HEADER,
  type Layout,
  MARGIN,
  type Rect,
  type Size,
} from "../../../picture/paint/layout.js";
import { cardSize, ringShelf } from "../../../picture/paint/layouts/clients.js";
import type { Cast } from "../../../picture/paint/layouts/needs.js";
import {
  labelSizeFor,
  STORE_RADIUS_MIN,
  seatPolygon,
} from "../../../picture/paint/layouts/polygon.js";
import { planLogRows, withStoreColumn } from "../../../picture/paint/layouts/tables.js";
import type { StageParts } from "../../../picture/paint/look.js";
import { DEFAULT_STYLE, type Style } from "../../../picture/paint/style.js";

/** A disc's radius, as a share of the ring's height, for 0 to 9 replicas. */
const DISC_SHARES = [0.145, 0.145, 0.145, 0.145, 0.125, 0.125, 0.107, 0.091, 0.08, 0.071];
/** The share of a narrow ring's width that counts as its height. */
const FLATNESS = 0.92;
const RADIUS = { least: 4, most: 62 };
/** The largest area of a ring without logs, which leaves room for the actions beside a replica. */
const RING_MAX = { w: 560, h: 660 };
/** The greatest ratios of the ring's width to its height. */
const WIDE = { alone: 1.15, withLogs: 1.95, triangle: 1.35 };
/** Above the logs, the ring grows to `good` first, and to its `share` once the rows are good too. */
const RING_HEIGHT = { least: 150, good: 200, share: 0.64 };
const ROW = { least: 24, good: 32, most: 56 };
/** Without logs, the client takes this share of the height below the ring, on a stage that is high enough. */
const BELOW = { share: 0.22, from: 400 };
/** A card in a corner: half its width, and its greatest distance from the middle of the ring. */
const CARD = { share: 0.14, phoneShare: 0.15, least: 42, reach: 300 };
/** A narrower ring gives its cards a larger share, so that a refusal fits. */
const PHONE_RING = 360;
const CORNERS = 2;
const GAP = 10;
const TABLE_WIDTH_MAX = 760;
/** Logs below the ring have wider cells, so they go beside it only if the discs gain this much. */
const BESIDE = { from: 620, gain: 1.25 };

/** Lays out the ring. If there is no room for both the ring and the logs, shows only the ring. */
export function planLessonRing(
  size: Size,
  count: number,
  clientCount: number,
  parts: StageParts,
  cast?: Cast,
): Layout {
  const { width, height } = size;
  const { style = DEFAULT_STYLE } = parts;
  const most = parts.logs ? { w: width, h: height } : RING_MAX;
  const [w, h] = [Math.min(most.w, width - 2 * MARGIN), Math.min(most.h, height - 2 * MARGIN)];
  const inside = { x: (width - w) / 2, y: (height - h) / 2, w, h };
  const both = parts.logs ? split(size, inside, count) : undefined;
  const isBelow = !both && parts.client && clientCount === 1 && h >= BELOW.from;
  const area = both?.ring ?? { ...inside, h: isBelow ? (1 - BELOW.share) * h : h };
  const shelf = cast && clientCount > CORNERS ? ringShelf(area, clientCount, cast) : undefined;
  const ring = { ...area, h: area.h - (shelf?.height ?? 0) };
  const r = radiusIn(ring, count);
  const seats = seatPolygon(
    ring,
    count,
    r,
    both ? (count > 3 ? WIDE.withLogs : WIDE.triangle) : WIDE.alone,
  );
  const card = cardSize(width, style);
  const corners = seatClients(ring, seats.replicas, style);
  const layout = {
    ...size,
    ...seats,
    count,
    style,
    // Without a shelf, only the first clients are drawn.
    clients: isBelow
      ? [{ ...card, x: width / 2, y: inside.y + h - card.r }]
      : (shelf?.clients ?? corners.slice(0, clientCount)),
    clientIds: cast?.drawn,
    labelSize: labelSizeFor(r),
    field: both?.field ?? size,
    logs: both && planLogRows(both.table, count, ROW.most),
  };
  return both && r < STORE_RADIUS_MIN
    ? withStoreColumn(layout)
    : { ...layout, hasStoresInDiscs: true };
}

/** Divides the area between the ring and the logs. Returns `undefined` if the two don't fit. */
function split(size: Size, inside: Rect, count: number) {
  const rowLeaving = (ringHeight: number) => (inside.h - ringHeight - GAP - HEADER) / count;
  const least = clamp(ROW.least, rowLeaving(RING_HEIGHT.good), ROW.good);
  const h =
    HEADER + count * Math.floor(clamp(least, rowLeaving(RING_HEIGHT.share * inside.h), ROW.most));
  const above = { ...inside, h: inside.h - h - GAP };
  const left = { ...inside, w: Math.round(inside.w / 2) };
  const fitsBeside = inside.w >= BESIDE.from && inside.h >= HEADER + count * ROW.least;
  const fitsBelow = above.h >= RING_HEIGHT.least;
  if (fitsBeside && (!fitsBelow || radiusIn(left, count) > BESIDE.gain * radiusIn(above, count))) {
    const table = { ...inside, x: inside.x + left.w + GAP, w: inside.w - left.w - GAP };
    return { ring: left, table, field: { ...size, width: table.x - GAP / 2 } };
  }
  const w = Math.min(inside.w, TABLE_WIDTH_MAX);
  const table = { x: Math.round((size.width - w) / 2), y: inside.y + above.h + GAP, w, h };
  return fitsBelow
    ? { ring: above, table, field: { ...size, height: table.y - GAP / 2 } }
    : undefined;
}

function radiusIn({ w, h }: Rect, count: number): number {
  return clamp(RADIUS.least, (DISC_SHARES[count] ?? 0) * Math.min(FLATNESS * w, h), RADIUS.most);
}

/** Returns two cards, in the upper corners. On a large stage they stay near the ring. */
function seatClients(rect: Rect, replicas: readonly Disc[], style: Style): Disc[] {
  const size = cardSize(rect.w, style);
  const { y = 0, r = 0 } = replicas[0] ?? {};
  const halfWidth = clamp(
    CARD.least,
    CARD[rect.w < PHONE_RING ? "phoneShare" : "share"] * rect.w,
    size.halfWidth,
  );
  // Two replicas are side by side, and leave no corners beside them.
  const above = replicas.length > 2 ? y - r / 2 : y - 4 * r;
  const x = rect.x + Math.max(halfWidth, rect.w / 2 - CARD.reach);
  const card = { r: size.r, y: Math.max(rect.y + size.r, above), halfWidth };
  return [
    { ...card, x },
    { ...card, x: 2 * rect.x + rect.w - x },
  ];
}
