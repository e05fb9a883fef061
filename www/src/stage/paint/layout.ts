/**
 * Lays out the stage. The layout depends only on the size of the canvas and the numbers of replicas
 * and clients, so events in the world never move anything.
 *
 * A wide canvas has the ring on the left and the tables on the right. A narrow canvas has the ring
 * above the tables. The clients are on a shelf below the ring. A host may omit some of these parts.
 */

import type { StepLayout } from "../../../pkg/raftarium.js";
import {
  type LogsPlan,
  planTables,
  type Rect,
  type StoresPlan,
  type Tables,
  tablesHeight,
} from "./layout-tables.js";

export interface Disc {
  readonly x: number;
  readonly y: number;
  readonly r: number;
  /**
   * Half the width of a rectangular item, such as a client's card or a message's label. `r` is then
   * half its height. It is `undefined` for a round item.
   */
  readonly halfWidth?: number;
}

/** Returns the bounding rectangle of a round or rectangular item. */
export function boxAround({ x, y, r, halfWidth = r }: Disc): Rect {
  return { x: x - halfWidth, y: y - r, w: 2 * halfWidth, h: 2 * r };
}

/** Returns the rectangular item that fills a rectangle. */
export function discIn({ x, y, w, h }: Rect): Disc {
  return { x: x + w / 2, y: y + h / 2, r: h / 2, halfWidth: w / 2 };
}

/** The position and size of a replica. */
export interface Seat extends Disc {
  /** The unit vector from a small replica to its label. */
  readonly labelX: number;
  readonly labelY: number;
}

/**
 * The position of a client, which is drawn as a square with `r` as half its side, and with text
 * beside it.
 */
export interface ClientSeat extends Disc {
  /** The available width for text beside the square, or 0 if there is no room. */
  readonly textWidth: number;
}

/** The parts of the stage that should be shown. */
export interface StageParts extends Tables {
  /** True to show the ring of replicas, with messages and clients. */
  readonly ring: boolean;
  /** True for the stage of a lesson, which is laid out by `lesson/layout.ts`. */
  readonly round?: boolean;
  /** The arrangement of a lesson's stage. The default is the ring. */
  readonly layout?: StepLayout | undefined;
  /** True if a lesson's stage keeps room for the user's client. */
  readonly client?: boolean;
  /** True for replicas that report no stores, and for which a lesson's stage always keeps its ring. */
  readonly external?: boolean;
}

export const ALL_SHOWN: StageParts = { ring: true, logs: true, stores: true };

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** True on the stage of a lesson, which shows fewer details and more text labels. */
  readonly isLesson?: boolean;
  /** The arrangement, if it is not a ring. */
  readonly kind?: Exclude<StepLayout, "ring">;
  /** The room that is kept for a harm's stamp, and for its evidence at each replica. A ring keeps none. */
  readonly banner?: Rect;
  readonly evidence?: readonly Rect[];
  /** The place of each replica's store, if that is not inside its disc. */
  readonly storeBoxes?: readonly Rect[] | undefined;
  /** Each replica's memory and disk, in the layout `disk`. */
  readonly machines?: readonly { readonly memory: Rect; readonly disk: Rect }[];
  /** The area of each region, in the layout `regions`. */
  readonly regions?: readonly Rect[];
  /** The number of replicas, whether they are shown on the ring or only as rows. */
  readonly count: number;
  /**
   * The positions of the replicas in order of ID, with ID 1 at index 0. Empty if there is no ring.
   */
  readonly replicas: readonly Seat[];
  /**
   * The positions of the clients in order of ID, with ID 1 at index 0. Empty if there is no ring.
   */
  readonly clients: readonly ClientSeat[];
  /** Half the size of a message. */
  readonly messageRadius: number;
  /** The distance between the centres of neighbouring replicas on the ring. */
  readonly spacing: number;
  readonly logs: LogsPlan | undefined;
  readonly stores: StoresPlan | undefined;
}

export const MARGIN = 10;
/** A stage narrower than this is laid out for a phone. */
export const PHONE_WIDTH = 560;
/** A node's timer arc and badges reach this far beyond its rim. */
const RIM = 15;
/** A node with a smaller radius has room for its name at most, and its term is written outside. */
export const NAMED_INSIDE = 18;
/** Nodes with a smaller radius than this have no text in them. */
export const TEXT_INSIDE = 9;
const OUTSIDE_NAME = 15;
const SMALL_RIM = 6;
const NODE_MAX = 60;
const NODE_MIN = 4;
/**
 * If replicas would have a smaller radius than this, they are placed on two concentric rings, so
 * that they can be larger.
 */
const CROWDED = 13;
/** The maximum ratio of the ring's longer axis to its shorter axis. */
const OBLONG_MAX = 1.45;

export function planStage(
  width: number,
  height: number,
  replicaCount: number,
  clientCount: number,
  shown: StageParts = ALL_SHOWN,
): Layout {
  const inside = { x: MARGIN, y: MARGIN, w: width - 2 * MARGIN, h: height - 2 * MARGIN };
  const { ring: besideTables, tables: tableSide } = split(inside, replicaCount, shown);
  const tables = tableSide && planTables(tableSide, replicaCount, shown);
  if (!shown.ring) {
    return {
      width,
      height,
      count: replicaCount,
      replicas: [],
      spacing: 0,
      clients: [],
      messageRadius: 0,
      logs: tables?.logs,
      stores: tables?.stores,
    };
  }
  const ringSide = tables ? besideTables : inside;
  const shelf = shelfHeight(ringSide, clientCount);
  const { seats, spacing } = seatReplicas({ ...ringSide, h: ringSide.h - shelf }, replicaCount);
  const r = seats[0]?.r ?? NODE_MAX;
  // Legible replicas matter more than the stores, so try a layout without the stores.
  if (r < NAMED_INSIDE && tables?.logs && tables.stores) {
    const without = { ...shown, stores: false };
    const plain = planStage(width, height, replicaCount, clientCount, without);
    if (plain.logs && (plain.replicas[0]?.r ?? 0) >= NAMED_INSIDE) {
      return plain;
    }
  }
  return {
    width,
    height,
    count: replicaCount,
    replicas: seats,
    spacing,
    clients: seatClients(
      { ...ringSide, y: ringSide.y + ringSide.h - shelf, h: shelf },
      clientCount,
    ),
    messageRadius: messageRadius(r),
    logs: tables?.logs,
    stores: tables?.stores,
  };
}

/**
 * Returns the size of the ring's area, which is to the left of the log table or above it. Without a
 * log table, returns the size of the whole stage. Messages may curve out of the ring, but stay
 * within this area.
 */
export function ringBox({ width, height, logs, kind, machines }: Layout): {
  width: number;
  height: number;
} {
  if (machines?.[0]) {
    return { width, height: machines[0].memory.y };
  }
  if (!logs) {
    return { width, height };
  }
  const { x, y } = logs.area;
  return x > y || kind === "rows" ? { width: x - 4, height } : { width, height: y - 4 };
}

/**
 * Returns the radius of messages for replicas of radius `r`. A minimum keeps their shapes
 * distinguishable.
 */
function messageRadius(r: number): number {
  return r < NAMED_INSIDE ? Math.max(5, r * 0.35) : Math.max(7, Math.min(12, r * 0.25));
}

/** The minimum height of a useful ring. */
const RING_MIN = 180;

/**
 * If the ring has more replicas than this and is above the tables, it gets more than half of the
 * stage's height.
 */
const RING_CROWD = 25;
const CROWDED_RING_MIN = 230;

/**
 * Returns the smallest height, in steps of `HEIGHT_STEP` and up to `HEIGHT_MAX`, at which the
 * requested parts fit at the given width. If both tables are requested, it is enough that the logs
 * fit.
 */
export function heightFor(width: number, replicaCount: number, shown: StageParts): number {
  const ring = shown.ring ? RING_MIN + 2 * MARGIN : 0;
  if (!shown.logs && !shown.stores) {
    return ring;
  }
  const inside = { x: MARGIN, y: MARGIN, w: width - 2 * MARGIN, h: 0 };
  for (let h = Math.max(ring, HEIGHT_STEP); h < HEIGHT_MAX; h += HEIGHT_STEP) {
    const side = split({ ...inside, h: h - 2 * MARGIN }, replicaCount, shown).tables;
    if (side && planTables(side, replicaCount, shown)) {
      return h;
    }
  }
  return HEIGHT_MAX;
}

const HEIGHT_STEP = 20;
const HEIGHT_MAX = 1400;

/** Splits the area into one rectangle for the ring and, if there is room, one for the tables. */
function split(
  inside: Rect,
  replicaCount: number,
  shown: StageParts,
): { ring: Rect; tables?: Rect } {
  const gap = 18;
  if (!shown.logs && !shown.stores) {
    return { ring: inside };
  }
  if (!shown.ring) {
    return { ring: inside, tables: inside };
  }
  if (inside.w >= 560 && inside.w > inside.h * 1.15) {
    const ringW = Math.round(Math.max(inside.w * 0.42, Math.min(inside.h, inside.w * 0.54)));
    const tables = { ...inside, x: inside.x + ringW + gap, w: inside.w - ringW - gap };
    return { ring: { ...inside, w: ringW }, tables };
  }
  const room = inside.h * (replicaCount > RING_CROWD ? 0.4 : 0.5);
  const tablesH = tablesHeight(replicaCount, shown, room);
  const ringH = Math.round(inside.h - tablesH - gap);
  if (ringH < (replicaCount > RING_CROWD ? CROWDED_RING_MIN : RING_MIN)) {
    return { ring: inside };
  }
  const tables = { ...inside, y: inside.y + ringH + gap, h: inside.h - ringH - gap };
  return { ring: { ...inside, h: ringH }, tables };
}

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

function seatReplicas(rect: Rect, count: number): { seats: Seat[]; spacing: number } {
  const x = rect.x + rect.w / 2;
  const y = rect.y + rect.h / 2;
  const one = largestRing(rect, count, 1);
  const two = one.r < CROWDED ? largestRing(rect, count, 2) : one;
  const { r, rx, ry, back, spacing } = two.r > one.r ? two : one;
  if (count <= 1) {
    return { seats: count === 1 ? [{ x, y, r, labelX: 0, labelY: 1 }] : [], spacing };
  }
  // Two replicas are placed side by side. Larger clusters start at the top.
  const start = count === 2 ? Math.PI : -Math.PI / 2;
  // With two rows the replicas alternate between the rows, which needs an even number of places.
  const places = back > 0 ? count + (count % 2) : count;
  const angles = evenAngles(rx, ry, places, start).slice(0, count);
  const seats = angles.map((angle, place) => {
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
  return { seats, spacing };
}

/**
 * Returns the ring with the largest nodes that still leave enough room between them for messages.
 */
function largestRing(rect: Rect, count: number, rows: 1 | 2): Ring {
  const share = count <= 9 ? 0.25 : count <= 25 ? 0.3 : 0.36;
  let ring: Ring | undefined;
  for (let r = NODE_MAX; r >= NODE_MIN; r -= 0.5) {
    const rim = r + (r < NAMED_INSIDE ? SMALL_RIM + OUTSIDE_NAME : RIM);
    const halfW = Math.max(10, rect.w / 2 - rim);
    const halfH = Math.max(10, rect.h / 2 - rim);
    const rx = Math.min(halfW, halfH * OBLONG_MAX);
    const ry = Math.min(halfH, halfW * OBLONG_MAX);
    const back = rows === 2 ? 2 * r + OUTSIDE_NAME + 4 : 0;
    const narrow = Math.min(rx, ry) - back;
    const spacing = narrow > 0 ? (rows * perimeter(rx - back, ry - back)) / count : 0;
    ring = { r, rx, ry, back, spacing };
    if (count <= 1) {
      if (r <= Math.min(rx, ry) * 0.5) {
        return ring;
      }
      continue;
    }
    // On a small stage, legible nodes matter more than long links.
    const inward = Math.max(0.26 * narrow, Math.min(28, 0.33 * narrow));
    const shoulder = r < NAMED_INSIDE ? SMALL_RIM : RIM - 4;
    if (r <= spacing * share && r + shoulder <= spacing / 2 && r <= inward) {
      return ring;
    }
  }
  return ring ?? { r: NODE_MIN, rx: 10, ry: 10, back: 0, spacing: 0 };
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

// --- the clients' shelf ---

/** The minimum width of a client's card: its square with text beside it. */
const CARD_WIDTH = 96;
const CARD_MAX = 190;
const CARD_HEIGHT = 48;
const CARD_SQUARE = 32;
/** On a card narrower than this the square is smaller, so that the text has room. */
const CARD_PLAIN = 112;
const CARD_SQUARE_SMALL = 26;
/** The width of the user's card, if the user is the only client with room for text. */
const PERSON_WIDTH = 128;
const SQUARE_MAX = 30;
const SQUARE_MIN = 8;
const SQUARE_GAP = 6;

/**
 * The layout of the shelf, the strip below the ring that holds the clients. The first clients are
 * cards with text, and the others are squares without text.
 */
interface Shelf {
  readonly cards: number;
  readonly cardWidth: number;
  /** The width and height of the area that holds the squares. */
  readonly width: number;
  readonly height: number;
  readonly side: number;
  readonly columns: number;
}

function planShelf(width: number, count: number): Shelf {
  if (width >= count * CARD_WIDTH) {
    const cardWidth = Math.min(CARD_MAX, width / Math.max(1, count));
    return { cards: count, cardWidth, width: 0, height: 0, side: 0, columns: 1 };
  }
  const rows = count <= 12 ? 1 : count <= 30 ? 2 : 3;
  const roomFor = (cards: number) =>
    (width - cards * PERSON_WIDTH) / Math.ceil((count - cards) / rows) - SQUARE_GAP;
  const cards = roomFor(1) >= SQUARE_MIN ? 1 : 0;
  const squares = count - cards;
  const columns = Math.ceil(squares / rows);
  // Many clients must not crowd out the replicas.
  const most = rows === 1 ? SQUARE_MAX : SQUARE_MAX / 2;
  const side = Math.max(SQUARE_MIN, Math.min(most, roomFor(cards)));
  const height = Math.ceil(squares / columns) * (side + SQUARE_GAP) + SQUARE_GAP;
  const rest = width - cards * PERSON_WIDTH;
  return { cards, cardWidth: PERSON_WIDTH, width: rest, height, side, columns };
}

function shelfHeight(rect: Rect, count: number): number {
  const { cards, height } = planShelf(rect.w, count);
  return Math.max(cards > 0 ? CARD_HEIGHT : 0, height);
}

function seatClients(rect: Rect, count: number): ClientSeat[] {
  const shelf = planShelf(rect.w, count);
  const { cards, cardWidth, side, columns } = shelf;
  const pitch = Math.min(shelf.width / columns, side + 4 * SQUARE_GAP);
  const squaresWidth = count > cards ? pitch * Math.min(columns, count - cards) : 0;
  const left = rect.x + (rect.w - cards * cardWidth - squaresWidth) / 2;
  // A card beside a single row of squares is level with them.
  const single = count > cards && columns >= count - cards;
  const line =
    rect.y + rect.h - (single ? shelf.height - SQUARE_GAP - side / 2 : CARD_SQUARE / 2 + 2);
  return Array.from({ length: count }, (_, place) => {
    if (place < cards) {
      const narrow = cardWidth < CARD_PLAIN;
      const r = (narrow ? CARD_SQUARE_SMALL : CARD_SQUARE) / 2;
      const x = left + place * cardWidth + r + 2;
      return { x, y: line, r, textWidth: cardWidth - 2 * r - (narrow ? 9 : 14) };
    }
    const square = place - cards;
    const row = Math.floor(square / columns);
    const top = rect.y + rect.h - shelf.height + SQUARE_GAP;
    return {
      x: left + cards * cardWidth + ((square % columns) + 0.5) * pitch,
      y: top + row * (side + SQUARE_GAP) + side / 2,
      r: side / 2,
      textWidth: 0,
    };
  });
}
