/** Scrolls and zooms the logs. */

import { FOLLOWING, type LogWindow } from "../../picture/paint/look.js";
import type { Uses } from "../time/modules.js";

export const ZOOM_MIN = 0.4;
export const ZOOM_MAX = 2.5;

/** The part of the logs that is visible on the stage. */
export interface LogsInSight {
  /** The index in the first column. */
  readonly first: number;
  readonly columns: number;
  /** The highest last index among all logs. */
  readonly last: number;
  /** The number of visible rows, and the number of rows that do not fit. */
  readonly rows: number;
  readonly rowsAway: number;
}

type Needs = Uses<"store" | "live">;

export class LogScroller {
  /** The part of the logs that the stage drew last. */
  inSight: LogsInSight = { first: 1, columns: 1, last: 0, rows: 0, rowsAway: 0 };
  readonly #uses: Needs;

  constructor(uses: Needs) {
    this.#uses = uses;
  }

  /**
   * Pins the first column of the logs to this index. With `undefined`, the logs scroll
   * automatically.
   */
  pin(first: number | undefined): void {
    const { columns, last } = this.inSight;
    const most = Math.max(1, last - Math.floor(columns / 2));
    const kept = first === undefined ? undefined : Math.max(1, Math.min(Math.round(first), most));
    this.#show({ first: kept });
  }

  /** Scrolls the logs by a fraction of the visible columns. A negative `share` scrolls back. */
  move(share: number): void {
    const { first, columns } = this.inSight;
    this.pin(first + Math.sign(share) * Math.max(1, Math.round(Math.abs(share) * columns)));
  }

  /** Multiplies the width of the entries by a factor. */
  zoom(by: number): void {
    const zoom = Math.min(ZOOM_MAX, Math.max(ZOOM_MIN, this.#uses.store.state.logs.zoom * by));
    this.#show({ zoom: Math.abs(zoom - 1) < 0.05 ? 1 : zoom });
  }

  /**
   * Scrolls down by this many rows, or up if `by` is negative. Returns true if the position
   * changed.
   */
  scroll(by: number): boolean {
    const { row } = this.#uses.store.state.logs;
    const next = Math.max(0, Math.min(row + by, this.inSight.rowsAway));
    this.#show({ row: next });
    return next !== row;
  }

  #show(change: Partial<LogWindow>): void {
    const { store, live } = this.#uses;
    const next = { ...store.state.logs, ...change };
    // The default window is always the `FOLLOWING` object, so it can be compared by identity.
    const usual = next.first === undefined && next.zoom === 1 && next.row === 0;
    store.set({ logs: usual ? FOLLOWING : next });
    live.loop?.redraw();
  }
}
