/** Lays out a lesson's ring: large discs, the user's card near them, and wide logs below or beside both. */
import {
  type ClientSeat,
  type Layout,
  MARGIN,
  PHONE_WIDTH,
  planStage,
  type Seat,
  type StageParts,
} from "../layout.js";
import { HEADER, type LogsPlan, type Rect } from "../layout-tables.js";
import { LINKED_MAX } from "../world/tracks.js";

const RADIUS_MAX = 62;
/** The largest area of a ring without logs, which leaves room for the actions beside a replica. */
const RING_MAX = { w: 560, h: 660 };
/** Timers and badges reach this far beyond a disc. */
const RIM = 15;
/**
 * The maximum aspect ratios of the ring. Width to height: `WIDE` without logs, `WIDE_WITH_LOGS`
 * with logs, and `WIDE_TRIANGLE` with logs and at most three replicas. Height to width: `TALL`.
 */
const WIDE = 1.15;
const WIDE_WITH_LOGS = 1.95;
const WIDE_TRIANGLE = 1.35;
const TALL = 1.1;
const RING_HEIGHT_MIN = 150;
const BELOW_HEIGHT_MIN = 400;
/** The greatest distance from a card in a corner to the middle of the ring. */
const CARD_REACH = 300;
/**
 * The preferred minimum height of a ring above the logs. Any further height goes first to the log
 * rows, until they reach `ROW_GOOD`.
 */
const RING_HEIGHT_GOOD = 200;
const GAP = 10;
const ROW_MIN = 24;
/** The minimum row height at which a cell has one line for its term and one for its command. */
const ROW_GOOD = 30;
const ROW_MAX = 56;
const TABLE_WIDTH_MAX = 760;
/** The minimum width at which the logs may be placed beside the ring. */
const BESIDE_WIDTH_MIN = 620;
/**
 * The number of empty corners above a ring. With more clients than corners, only the user's client
 * is drawn.
 */
const CORNERS = 2;

/**
 * Lays out a large ring. If there is no room for both the ring and the logs, shows only the ring. A
 * cluster of more than `LINKED_MAX` replicas gets the layout of `planStage` instead.
 */
export function planLesson(
  width: number,
  height: number,
  count: number,
  clientCount: number,
  shown: StageParts,
): Layout {
  if (count > LINKED_MAX) {
    return planStage(width, height, count, 1, shown);
  }
  const most = shown.round && !shown.logs ? RING_MAX : { w: width, h: height };
  const [w, h] = [Math.min(most.w, width - 2 * MARGIN), Math.min(most.h, height - 2 * MARGIN)];
  const inside = { x: (width - w) / 2, y: (height - h) / 2, w, h };
  const bare = { width, height, count, stores: undefined, isLesson: true };
  const both = shown.logs ? split(inside, count) : undefined;

  // Without logs the client stands below the ring, if that leaves the replicas large enough.
  const below =
    !both && shown.client && clientCount === 1 && inside.h >= BELOW_HEIGHT_MIN
      ? 0.22 * inside.h
      : 0;
  const { ring, table } = both ?? { ring: { ...inside, h: inside.h - below }, table: undefined };
  const card = cardSize(width);
  const replicas = seatReplicas(
    ring,
    count,
    table ? (count > 3 ? WIDE_WITH_LOGS : WIDE_TRIANGLE) : WIDE,
  );
  const gaps = replicas.map((seat, place) => {
    const next = replicas[(place + 1) % count] ?? seat;
    return Math.hypot(next.x - seat.x, next.y - seat.y);
  });
  return {
    ...bare,
    replicas,
    clients:
      below > 0
        ? [{ ...card, x: width / 2, y: inside.y + inside.h - card.r }]
        : seatClients(ring, replicas, cardSize(ring.w)).slice(
            0,
            clientCount > CORNERS ? 1 : clientCount,
          ),
    spacing: Math.min(...gaps),
    messageRadius: Math.max(8, Math.min(12, radiusIn(ring, count) * 0.22)),
    logs: table && planLogs(table, count),
  };
}

/**
 * Splits the area into a rectangle for the ring and one for the logs. Returns `undefined` if the
 * two don't fit.
 */
function split(inside: Rect, count: number): { ring: Rect; table: Rect } | undefined {
  const rowLeaving = (ringHeight: number) => (inside.h - ringHeight - GAP - HEADER) / count;
  const least = Math.max(ROW_MIN, Math.min(ROW_GOOD, rowLeaving(RING_HEIGHT_GOOD)));
  const row = Math.floor(Math.max(least, Math.min(ROW_MAX, rowLeaving(0.64 * inside.h))));
  const tableH = HEADER + count * row;
  const above = { ...inside, h: inside.h - tableH - GAP };
  const left = { ...inside, w: Math.round(inside.w * 0.5) };
  const fitsBeside = inside.w >= BESIDE_WIDTH_MIN && inside.h >= HEADER + count * ROW_MIN;
  const fitsBelow = above.h >= RING_HEIGHT_MIN;
  // Logs below the ring have wider cells, which is worth slightly smaller discs.
  if (fitsBeside && (!fitsBelow || radiusIn(left, count) > 1.25 * radiusIn(above, count))) {
    return {
      ring: left,
      table: { ...inside, x: inside.x + left.w + GAP, w: inside.w - left.w - GAP },
    };
  }
  return fitsBelow
    ? { ring: above, table: { ...inside, y: inside.y + above.h + GAP, h: tableH } }
    : undefined;
}

function radiusIn({ w, h }: Rect, count: number): number {
  const share = count <= 3 ? 0.145 : count <= 5 ? 0.125 : 0.64 / count;
  return Math.max(4, Math.min(RADIUS_MAX, share * Math.min(0.92 * w, h)));
}

/**
 * Places the replicas on a polygon that fills the rectangle, as far as the polygon's proportions
 * allow.
 */
export function seatReplicas(
  rect: Rect,
  count: number,
  wide: number,
  r = radiusIn(rect, count),
): Seat[] {
  const corners = Array.from({ length: count }, (_, place) => {
    // Two replicas are placed side by side. Larger clusters start at the top.
    const angle = (2 * Math.PI * place) / count - (count === 2 ? Math.PI / 2 : 0);
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
  const side = Math.max(0.5, ...corners.map(({ x }) => x));
  const [top, bottom] = [corners[0]?.y ?? 0, Math.max(...corners.map(({ y }) => y))];
  const roomX = (rect.w / 2 - r - RIM) / side;
  const roomY = (rect.h - 2 * (r + RIM)) / Math.max(1, bottom - top);
  const rx = Math.min(roomX, wide * roomY);
  const ry = Math.min(roomY, TALL * rx);
  return corners.map(({ x, y }) => ({
    x: rect.x + rect.w / 2 + x * rx,
    y: rect.y + rect.h / 2 + (y - (top + bottom) / 2) * ry,
    r,
    labelX: x,
    labelY: y,
  }));
}

/**
 * Returns the positions of two client cards, in the upper left and upper right corners. On a large
 * stage the cards stay near the ring.
 */
function seatClients(
  rect: Rect,
  replicas: readonly Seat[],
  size: Omit<ClientSeat, "x" | "y">,
): ClientSeat[] {
  const disc = replicas[0]?.r ?? 0;
  const halfWidth = Math.max(42, Math.min(size.halfWidth ?? 0, 0.14 * rect.w));
  const above = Math.min(...replicas.map(({ y }) => y)) - disc * (replicas.length > 2 ? 0.5 : 4);
  const x = rect.x + Math.max(halfWidth, rect.w / 2 - CARD_REACH);
  const card = { ...size, y: Math.max(rect.y + size.r, above), halfWidth };
  return [
    { ...card, x },
    { ...card, x: 2 * rect.x + rect.w - x },
  ];
}

function planLogs(rect: Rect, rows: number): LogsPlan {
  const rowHeight = Math.min(ROW_MAX, Math.floor((rect.h - HEADER) / rows));
  const w = Math.min(rect.w, TABLE_WIDTH_MAX);
  const h = HEADER + rows * rowHeight;
  const roomy = w >= 480;
  const labelWidth = roomy ? 62 : 42;
  const room = w - labelWidth - 4;
  // Eight entries fit on a phone's stage that is 360 pixels wide.
  const columns = Math.max(1, Math.floor(room / (roomy ? 56 : 36)));
  return {
    rows,
    shared: false,
    rowHeight,
    labelWidth,
    cellWidth: Math.floor(room / columns),
    cellWidthMax: roomy ? 85 : 72,
    cellGap: roomy ? 6 : 3,
    cellHeight: rowHeight - (rowHeight >= 36 ? 8 : 4),
    columns,
    area: {
      x: Math.round(rect.x + (rect.w - w) / 2),
      y: Math.round(rect.y + (rect.h - h) / 2),
      w,
      h,
    },
    map: undefined,
  };
}

/** Returns the size of a client's card on a stage of this width. */
export function cardSize(width: number) {
  return width < PHONE_WIDTH
    ? { r: 18, halfWidth: 68, textWidth: 0 }
    : { r: 29, halfWidth: 108, textWidth: 0 };
}
