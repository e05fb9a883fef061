/** The positions of log entries whose boxes are not all of one size. */

import type { ReplicaView } from "../../../../pkg/raftarium.js";
import type { LogsPlan, Rect } from "../layout-tables.js";
import type { Cell } from "../logs/cells.js";
import { cellOf } from "../logs/cells.js";
import { type AtLogs, LogGrid } from "../logs/grid.js";
import type { LogSource } from "../logs/logs.js";
import type { Pane } from "../logs/window.js";

export interface PlacedCell extends Rect {
  readonly replica: number;
  readonly index: number;
}

export class PlacedGrid extends LogGrid {
  readonly boxes: readonly PlacedCell[];

  constructor(plan: LogsPlan, panes: readonly Pane[], last: number, boxes: readonly PlacedCell[]) {
    const rows = Array.from({ length: plan.rows }, (_, at) => ({
      sharing: "alone" as const,
      ids: [at + 1],
      head: at + 1,
    }));
    const columns = panes.reduce((sum, { count }) => sum + count, 0);
    super({ ...plan, columns }, rows, panes, plan.cellWidth, last);
    this.boxes = boxes;
  }

  override cell(id: number, index: number): Rect | undefined {
    return this.cells(id, index, index);
  }

  override cells(id: number, from: number, to: number): Rect | undefined {
    const within = this.boxes.filter(
      ({ replica, index }) => replica === id && index >= from && index <= to,
    );
    const [first, last] = [within[0], within.at(-1)];
    return first && last && { x: first.x, y: first.y, w: last.x + last.w - first.x, h: first.h };
  }

  override at(x: number, y: number): AtLogs | undefined {
    const box = this.boxes.find(
      (box) => x >= box.x && x < box.x + box.w && y >= box.y && y < box.y + box.h,
    );
    return box && { kind: "entry", replica: box.replica, index: box.index };
  }
}

/** Returns a replica's entry, `"snapshot"` if a snapshot has replaced it, or `undefined` beyond its log. */
export function entryAt(
  logs: LogSource,
  replica: ReplicaView,
  index: number,
): Cell | "snapshot" | undefined {
  const codes = logs.window(index, 1).subarray(replica.id - 1, replica.id);
  const [code = 0] = codes;
  if (code <= 0) {
    return code < 0 ? "snapshot" : undefined;
  }
  return cellOf(replica, index, code, logs.commands(replica.id, index, codes)[0]);
}
