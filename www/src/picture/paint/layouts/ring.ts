/** The default layout: the ring beside the logs, or above them on a narrow stage. */

import { clamp, type Layout, LINKED_MAX, MARGIN, type Rect, type Size } from "../layout.js";
import type { StageParts } from "../look.js";
import { DEFAULT_STYLE } from "../style.js";
import { ringShelf, seatInCorners } from "./clients.js";
import { seatCrowd } from "./crowd.js";
import type { Cast, Needs } from "./needs.js";
import { labelSizeFor, STORE_RADIUS_MIN, seatPolygon } from "./polygon.js";
import { planLogsAndList } from "./store-list.js";
import { FULL_HEIGHT, planTables, tablesHeight, withStoreColumn } from "./tables.js";

/** The logs are beside the ring from this width on, unless the stage is about as high as wide, and has room for full rows below. */
const BESIDE = { width: 600, aspect: 1.1 };
/** Beside the logs, the ring's width is this multiple of its height, within these shares of the stage. */
const RING = { leastShare: 0.5, share: 0.57, aspect: 1.04 };
/**
 * A ring of a few replicas that is lower than `height` becomes a flat ellipse, up to `width` wide. Its discs grow
 * towards those of a ring with this `side`, which hold a role and a term.
 */
const LOW = {
  count: 5,
  height: 300,
  aspect: 1.5,
  width: 440,
  oblong: 3.2,
  side: 240,
  growth: 1.23,
};
const RING_HEIGHTS = { least: 200, crowded: 250, phone: 323, good: 400, most: 500 };
/** A regular pentagon with its discs is about this much less high than wide. */
const RING_FLATNESS = 0.94;
const STAMP_INSIDE_FROM = 370;
const RING_MARGIN = 4;
const TABLE = { gap: 12, margin: 16 };
/** A disc's radius, as a share of the ring's shorter side, for 0 to 9 replicas. */
const DISC_SHARES = [0.2, 0.2, 0.15, 0.14, 0.125, 0.123, 0.105, 0.097, 0.085, 0.077];
/** On a small stage, discs grow by up to a ninth to reach a radius at which two values are legible. */
const RADIUS = { good: 41, growth: 1.11, most: 70 };
/** The most replicas whose discs can hold their stores on a phone. */
const STORES_IN_DISCS_MAX = 5;
/** Below the ring, tables of this height let the list show a key that differs, even if each text wraps. */
const WITH_LIST_HEIGHT = 153;
const OBLONG_MAX = 1.4;

export function planRing(
  size: Size,
  count: number,
  clients: number,
  parts: StageParts,
  { hasStoreList, hasFewKeys, listLines, listWidth, lastClient = clients, cast }: Needs = {},
): Layout {
  const common = { ...size, count, style: parts.style ?? DEFAULT_STYLE };
  if (!parts.ring) {
    const inside = {
      x: MARGIN,
      y: MARGIN / 2,
      w: size.width - 2 * MARGIN,
      h: size.height - MARGIN,
    };
    const noRing = { replicas: [], clients: [], spacing: 0, labelSize: 0, field: size };
    const tables = planTables(inside, count, parts);
    return { ...common, ...noRing, ...tables, banner: tables.logs?.footer };
  }
  const arrange = (stores: boolean, hasList = false): Layout => {
    const wanted = { ...parts, stores };
    const { ring, table, field } = split(size, count, wanted, hasList);
    const tables =
      table &&
      (hasList
        ? planLogsAndList(table, count, wanted, listLines, listWidth)
        : planTables(table, count, wanted));
    // A small ring has no room inside for the stamp of a harm.
    const banner =
      ring.w < STAMP_INSIDE_FROM || ring.h < LOW.height ? tables?.logs?.footer : undefined;
    return {
      ...common,
      ...seatAll(ring, count, cast?.drawn.length ?? clients, lastClient, cast),
      clientIds: cast?.drawn,
      ...tables,
      field,
      banner,
    };
  };
  if (hasStoreList && parts.stores) {
    const listed = arrange(count > LINKED_MAX || !parts.logs, true);
    if (listed.storeList && !(hasFewKeys && listed.logs?.isNarrow)) {
      return { ...listed, hasStoresInDiscs: count <= LINKED_MAX && hasLargeDiscs(listed) };
    }
  }
  if (count > LINKED_MAX || !parts.stores) {
    return arrange(parts.stores);
  }
  const layout = arrange(false);
  if (hasLargeDiscs(layout)) {
    return { ...layout, hasStoresInDiscs: true };
  }
  return parts.logs ? withStoreColumn(layout) : arrange(true);
}

export function ringHeights(width: number, count: number, parts: StageParts) {
  if (!parts.ring) {
    return {
      least: tablesHeight(count, parts, "least") + MARGIN,
      good: tablesHeight(count, parts, "roomy") + MARGIN,
    };
  }
  const isCrowd = count > LINKED_MAX;
  const wanted = { ...parts, stores: parts.stores && (isCrowd || !parts.logs) };
  const least = tablesHeight(count, wanted, "least") + MARGIN;
  const good = tablesHeight(count, { ...parts, stores: parts.stores && isCrowd }, "good");
  const ring = isCrowd ? RING_HEIGHTS.crowded : RING_HEIGHTS.least;
  return width >= BESIDE.width
    ? {
        least: Math.max(ring, least),
        good: clamp(RING_HEIGHTS.good, RING.share * width + MARGIN, RING_HEIGHTS.most),
      }
    : { least: ring + least, good: Math.min(RING_HEIGHTS.good, RING_FLATNESS * width) + good };
}

function hasLargeDiscs({ replicas }: Pick<Layout, "replicas">): boolean {
  return (replicas[0]?.r ?? 0) >= STORE_RADIUS_MIN;
}

/** Divides the stage between the ring and the tables. */
function split(
  { width, height }: Size,
  count: number,
  wanted: StageParts,
  hasList: boolean,
): { ring: Rect; table?: Rect; field: Size } {
  const ringIn = (w: number, h: number) => ({
    ring: { x: RING_MARGIN, y: RING_MARGIN, w: w - 2 * RING_MARGIN, h: h - RING_MARGIN },
    field: { width: w, height: h },
  });
  if (!wanted.logs && !wanted.stores) {
    return ringIn(width, height);
  }
  const below = roomBelow(height, count, wanted);
  const full = hasList && wanted.logs ? FULL_HEIGHT : tablesHeight(count, wanted, "full");
  if (width >= BESIDE.width && (width > BESIDE.aspect * height || below < full)) {
    const good = isLow({ w: RING.share * width, h: height }, count)
      ? LOW.width
      : RING.aspect * height;
    const ring = Math.round(clamp(RING.leastShare * width, good, RING.share * width));
    const x = ring + TABLE.gap;
    return {
      ...ringIn(ring, height),
      table: { x, y: MARGIN / 2, w: width - x - TABLE.margin, h: height - MARGIN },
    };
  }
  const forList = hasList ? Math.min(WITH_LIST_HEIGHT, height - RING_HEIGHTS.least) : 0;
  const least = Math.max(forList, tablesHeight(count, wanted, "least"));
  const h = Math.round(clamp(least, below, full));
  const table = { x: MARGIN, y: height - h, w: width - 2 * MARGIN, h };
  return { ...ringIn(width, height - h), table };
}

/** Returns the height that the ring leaves to the tables. It ignores the width, so a wider stage has no lower rows. */
function roomBelow(height: number, count: number, wanted: StageParts): number {
  // The rows give way first, while that keeps the stores in the discs. Other rows must hold the stores.
  return count <= STORES_IN_DISCS_MAX
    ? height - RING_HEIGHTS.phone
    : clamp(
        height - RING_HEIGHTS.good,
        tablesHeight(count, wanted, "good"),
        height - RING_HEIGHTS.crowded,
      );
}

/** Puts the clients into the corners above the ring, or on a shelf below it if they are too many. */
function seatAll(area: Rect, count: number, clientCount: number, lastClient: number, cast?: Cast) {
  const whole = seatReplicas(area, count);
  const corners = seatInCorners(area, whole.replicas);
  if (clientCount <= corners.length) {
    return { ...whole, clients: corners.slice(0, clientCount) };
  }
  const { height, clients } = ringShelf(area, clientCount, cast);
  const shelved = { ...seatReplicas({ ...area, h: area.h - height }, count), clients };
  // A shelf for clients that are not drawn must not cost the discs their stores, or a low ring its height.
  const isTooCostly = isLow(area, count) || (hasLargeDiscs(whole) && !hasLargeDiscs(shelved));
  return isTooCostly && lastClient <= corners.length ? { ...whole, clients: corners } : shelved;
}

function isLow({ w, h }: Pick<Rect, "w" | "h">, count: number): boolean {
  return count <= LOW.count && h < LOW.height && w >= LOW.aspect * h;
}

function seatReplicas(area: Rect, count: number) {
  const isFlat = isLow(area, count);
  const grown = isFlat ? Math.min(LOW.side, LOW.growth * area.h, area.w / LOW.aspect) : 0;
  const usual = (DISC_SHARES[count] ?? 0) * Math.max(0, grown, Math.min(area.w, area.h));
  const r = clamp(Math.min(RADIUS.good, RADIUS.growth * usual), usual, RADIUS.most);
  const seats =
    count > LINKED_MAX
      ? seatCrowd(area, count)
      : seatPolygon(area, count, r, isFlat ? LOW.oblong : OBLONG_MAX);
  return { ...seats, labelSize: labelSizeFor(r) };
}
