/** The positions of the things on the stage, in layout units. `layouts/plan.ts` computes them. */
import type { StepLayout } from "../../../pkg/raftarium.js";
import { TEXT_MIN } from "../canvas/canvas-text.js";
import type { Style } from "./style.js";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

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

/** The position and size of a replica. */
export interface Seat extends Disc {
  /** The unit vector from a small replica to its label. */
  readonly labelX: number;
  readonly labelY: number;
}

export interface Layout extends Size {
  readonly style: Style;
  /** The arrangement, if it is not a ring. */
  readonly kind?: Exclude<StepLayout, "ring">;
  /** The number of replicas, whether they are shown as discs or only as rows. */
  readonly count: number;
  /** The discs in order of ID, with ID 1 at index 0. Empty if only tables are shown. */
  readonly replicas: readonly Seat[];
  /** The clients' cards in order of ID. If space is short, later clients have a square or no place. */
  readonly clients: readonly Disc[];
  /** The ID of the client at each of those places. By default, they count from 1. */
  readonly clientIds?: readonly number[] | undefined;
  /** The distance between the centres of neighbouring replicas. */
  readonly spacing: number;
  /** The area of the discs and their messages, from the stage's upper left corner. */
  readonly field: Size;
  /** The size of the letters on a message's label. */
  readonly labelSize: number;
  readonly logs?: LogsPlan | undefined;

  /** The stores are in one of three places: in the discs, in a box for each replica, or in a table. */
  readonly hasStoresInDiscs?: boolean;
  readonly storeBoxes?: readonly Rect[] | undefined;
  readonly stores?: StoresPlan | undefined;
  /** The list that shows each key once. Discs and boxes then show only the key last used. */
  readonly storeList?: Rect | undefined;

  /** The room that is kept for a harm's stamp, and for its evidence at each replica. A large ring keeps none. */
  readonly banner?: Rect | undefined;
  readonly evidence?: readonly Rect[];
  /** Each replica's memory and disk, in the layout `disk`. */
  readonly machines?: readonly { readonly memory: Rect; readonly disk: Rect }[];
  /** The area of each region, in the layout `regions`. */
  readonly regions?: readonly Rect[];
  /** In the layout `rows`: the IDs from top to bottom, a board below the rows, and a time axis in place of the logs. */
  readonly order?: readonly number[] | undefined;
  readonly board?: Rect | undefined;
  readonly axis?: Rect | undefined;
}

/** The rows of the table of logs. Its columns depend on the logs; see `logs/columns.ts`. */
export interface LogsPlan {
  /** The rectangle around the indices and all rows. */
  readonly area: Rect;
  readonly rows: number;
  /** True if replicas share rows, because there are too many for one row each. */
  readonly shared: boolean;
  /** True if the rows have room for only one short range of entries. */
  readonly isNarrow?: boolean;
  readonly rowHeight: number;
  /** The distance from the top of a row to its cells. */
  readonly cellTop: number;
  readonly cellHeight: number;
  /** A row has its name and role above it, its name or its role before it, or only its disc. */
  readonly label: "above" | "name" | "role" | "alias" | "none";
  /** The room before and after the cells. */
  readonly labelWidth: number;
  readonly storeWidth: number;
  readonly title?: Rect | undefined;
  /** The place of the legend, or of the map while entries are omitted. */
  readonly footer?: Rect | undefined;
}

/** The table of stores, with a column for each key. A large cluster may have a row for only one replica. */
export interface StoresPlan extends Rect {
  readonly rows: number;
  readonly rowHeight: number;
  readonly labelWidth: number;
}

export const MARGIN = 10;
/** A stage narrower than this is laid out for a phone. */
export const PHONE_WIDTH = 560;
/** The height of the indices above the logs, and of the keys above the stores. */
export const HEADER = 22;
export const FOOTER = 26;
/** A disc with a smaller radius is drawn more simply. Except in rows, its term is written outside. */
export const NAMED_INSIDE = 18;
/**
 * The largest cluster in which each replica has its own row, and working links are drawn. With more
 * replicas, the lines would merge into a grey disc.
 */
export const LINKED_MAX = 9;

/** Returns the bounding rectangle of a round or rectangular item. */
export function boxAround({ x, y, r, halfWidth = r }: Disc): Rect {
  return { x: x - halfWidth, y: y - r, w: 2 * halfWidth, h: 2 * r };
}

/** Returns the rectangular item that fills a rectangle. */
export function discIn({ x, y, w, h }: Rect): Required<Disc> {
  return { x: x + w / 2, y: y + h / 2, r: h / 2, halfWidth: w / 2 };
}

export function contains(box: Rect, x: number, y: number): boolean {
  return x >= box.x && x < box.x + box.w && y >= box.y && y < box.y + box.h;
}

/** Returns the replicas' IDs in the order of their places. */
export function orderOf({ order, count }: Pick<Layout, "order" | "count">): readonly number[] {
  return order ?? Array.from({ length: count }, (_, at) => at + 1);
}

/** Returns a size of letters that is scaled by `factor`, but stays legible. */
export function sized(size: number, factor: number): number {
  return Math.max(TEXT_MIN, Math.round(size * factor));
}

export function clamp(least: number, value: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}

/** Returns the distance between a rectangular item and any other. It is negative if they overlap. */
export function gapBetween(box: Disc, other: Disc): number {
  const isRound = other.halfWidth === undefined;
  const dx = Math.abs(box.x - other.x) - (box.halfWidth ?? 0) - (other.halfWidth ?? 0);
  const dy = Math.abs(box.y - other.y) - box.r - (isRound ? 0 : other.r);
  const gap = dx > 0 && dy > 0 ? Math.sqrt(dx * dx + dy * dy) : Math.max(dx, dy);
  return gap - (isRound ? other.r : 0);
}

export function seatOfClient({ clients, clientIds }: Layout, id: number): Disc | undefined {
  return clients[clientIds ? clientIds.indexOf(id) : id - 1];
}
