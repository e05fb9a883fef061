/** Maps log entries to positions on the stage, and positions to entries. */
import { contains, type Rect } from "../layout.js";
import type { Column, Fold } from "./columns.js";
import type { SharedRow } from "./rows.js";
import type { Pane } from "./window.js";

/** The map's touch target reaches this far above and below it, because fingers are imprecise. */
const MAP_REACH = 7;

/** The result of a hit test on the log table: an entry, or an index on the map. */
export type AtLogs =
  | { readonly kind: "entry"; readonly replica: number; readonly index: number }
  | { readonly kind: "map"; readonly index: number };

export interface GridRow extends SharedRow {
  /** The whole row, with its label. */
  readonly box: Rect;
  /** The room for the row's cells. */
  readonly strip: Rect;
  readonly columns: readonly Column[];
}

/** The parts of the logs that are out of sight, and the map by which the reader gets there. */
interface Omissions {
  readonly folds?: readonly Fold[];
  readonly rowsAway?: number;
  readonly map?: Rect | undefined;
}

export class LogGrid {
  readonly rows: readonly GridRow[];
  readonly panes: readonly Pane[];
  /** The highest last index among all logs. */
  readonly last: number;
  readonly folds: readonly Fold[];
  /** The number of rows that do not fit. */
  readonly rowsAway: number;
  readonly map: Rect | undefined;

  constructor(
    rows: readonly GridRow[],
    panes: readonly Pane[],
    last: number,
    { folds = [], rowsAway = 0, map }: Omissions = {},
  ) {
    this.rows = rows;
    this.panes = panes;
    this.last = last;
    this.folds = folds;
    this.rowsAway = rowsAway;
    this.map = map;
  }

  /** The number of indices that have a column. */
  get columns(): number {
    return this.rows[0]?.columns.length ?? 0;
  }

  /** The average width of a column. */
  get cellWidth(): number {
    return (this.rows[0]?.strip.w ?? 1) / Math.max(1, this.columns);
  }

  /** Returns a replica's own or shared row. */
  rowOf(id: number): GridRow | undefined {
    return this.rows.find(({ ids }) => ids.includes(id));
  }

  rowAt(x: number, y: number): GridRow | undefined {
    return this.rows.find(({ box }) => contains(box, x, y));
  }

  /** Returns the box of an index in a replica's row, or `undefined` if the index has no column. */
  cell(id: number, index: number): Rect | undefined {
    return this.cells(id, index, index);
  }

  /** Returns the box around the columns from index `from` to index `to` in a replica's row. */
  cells(id: number, from: number, to: number): Rect | undefined {
    const row = this.rowOf(id);
    return row && boxOf(row, from, to);
  }

  /**
   * Returns the log entry at (x, y), or the log index if the point is on the map. In a row that
   * several replicas share, returns the entry of the replica with the longest log.
   */
  at(x: number, y: number): AtLogs | undefined {
    const { map } = this;
    if (map && contains({ ...map, y: map.y - MAP_REACH, h: map.h + 2 * MAP_REACH }, x, y)) {
      return { kind: "map", index: 1 + Math.floor(((x - map.x) / map.w) * this.last) };
    }
    const row = this.rows.find(({ strip }) => contains(strip, x, y));
    const column = row?.columns.findLast(
      (column) => x >= column.x && x < column.x + 1.2 * column.w,
    );
    return row && column && { kind: "entry", replica: row.head, index: column.index };
  }
}

/** Returns the box around a row's columns from index `from` to index `to`. */
export function boxOf({ strip, columns }: GridRow, from: number, to = from): Rect | undefined {
  const isWithin = ({ index }: Column) => index >= from && index <= to;
  const [first, last] = [columns.find(isWithin), columns.findLast(isWithin)];
  return first && last && { x: first.x, y: strip.y, w: last.x + last.w - first.x, h: strip.h };
}
