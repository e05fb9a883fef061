/** Which part of the logs is shown, as a person has set it, and what moves it. */
import type { Controller } from "./controller.js";

export interface LogWindow {
  /** The index in the first column; `undefined` while the columns follow what happens. */
  readonly first: number | undefined;
  /** How wide an entry is, compared with the usual. */
  readonly zoom: number;
  /** How many rows are scrolled away, where the replicas of a crowd have more than there is room for. */
  readonly row: number;
}

export const FOLLOWING: LogWindow = { first: undefined, zoom: 1, row: 0 };
export const ZOOM_MIN = 0.4;
export const ZOOM_MAX = 2.5;

/** What the stage shows of the logs. */
export interface LogsInSight {
  /** The index in the first column. */
  readonly first: number;
  readonly columns: number;
  /** The last index of any log. */
  readonly last: number;
  /** How many rows are in sight, and how many there is no room for. */
  readonly rows: number;
  readonly rowsAway: number;
}

export class LogScroller {
  /** As the stage drew them last. */
  inSight: LogsInSight = { first: 1, columns: 1, last: 0, rows: 0, rowsAway: 0 };
  readonly #controller: Controller;

  constructor(controller: Controller) {
    this.#controller = controller;
  }

  /** The logs show the entries from this index on, and stay there; with `undefined` they follow what happens. */
  pin(first: number | undefined): void {
    const { columns, last } = this.inSight;
    const most = Math.max(1, last - Math.floor(columns / 2));
    const kept = first === undefined ? undefined : Math.max(1, Math.min(Math.round(first), most));
    this.#show({ first: kept });
  }

  /** On or back, by a share of what is in sight. */
  move(share: number): void {
    const { first, columns } = this.inSight;
    this.pin(first + Math.sign(share) * Math.max(1, Math.round(Math.abs(share) * columns)));
  }

  /** Entries so many times as wide. */
  zoom(by: number): void {
    const zoom = Math.min(ZOOM_MAX, Math.max(ZOOM_MIN, this.#controller.state.logs.zoom * by));
    this.#show({ zoom: Math.abs(zoom - 1) < 0.05 ? 1 : zoom });
  }

  /** On or back by so many of the rows that there is no room for. Returns whether there were any. */
  scroll(by: number): boolean {
    const { row } = this.#controller.state.logs;
    const next = Math.max(0, Math.min(row + by, this.inSight.rowsAway));
    this.#show({ row: next });
    return next !== row;
  }

  #show(change: Partial<LogWindow>): void {
    const next = { ...this.#controller.state.logs, ...change };
    // The usual window is always the same object.
    const usual = next.first === undefined && next.zoom === 1 && next.row === 0;
    this.#controller.set({ logs: usual ? FOLLOWING : next });
    this.#controller.redraw();
  }
}
