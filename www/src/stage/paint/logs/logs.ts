/**
 * Draws the table of logs, with a row for each replica and a column for each index, so that
 * differences between logs are visible. An entry has the colour and number of its term, and shows
 * its command if there is room. It has a dotted outline until it is persisted, a dashed outline
 * until the replica knows that it is committed, and is then filled. A configuration entry has a bar
 * on top, and an M if the cell is narrow. The thick bar is the commit index. The entries that a
 * snapshot has replaced form one block. In a large cluster, replicas share rows.
 *
 * Smaller marks appear only for the inspected replica. A triangle is below its last applied entry,
 * and a bracket is over the entries that its snapshot covers. If it is the leader, each follower's
 * row has a dot at the match index and an arrow at the next index.
 *
 * A row is redrawn only when its content has changed.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { FollowerView, LogsView, MemberKind } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import type { LogWindow } from "../../../core/log-window.js";
import { HEADER, type LogsPlan, type Rect } from "../layout-tables.js";
import type { Named } from "../name.js";
import { columnsOf, LogGrid, logRow } from "./grid.js";
import { drawLogMap } from "./map.js";
import { drawOwnRow, ownRow } from "./own-row.js";
import { RowSharing, type SharedRow } from "./rows.js";
import { drawSharedRow, drawSharingHint, sharedRow } from "./shared-row.js";
import { CalmPanes, type Heads, type Pane } from "./window.js";

/** The content of a row. */
export interface LogRow {
  readonly replica: Named;
  readonly standing: MemberKind;
  /** The leader's record of this replica's progress. */
  readonly progress: FollowerView | undefined;
  /** True if the row's replica is selected or has the focus. */
  readonly lit: boolean;
}

/** The source of log data for the table. Entries are fetched on demand. */
export interface LogSource {
  readonly overview: LogsView;
  /** Returns a range of entries from all logs. See `Simulation.logWindow`. */
  window(first: number, count: number): Float64Array;
  /**
   * Returns the commands in a replica's entries. `cells` is that replica's part of a log window
   * that starts at index `first`.
   */
  commands(replica: number, first: number, cells: Float64Array): readonly string[];
  readonly view: LogWindow;
  /** The entry that the user is inspecting. */
  readonly selected: { readonly replica: number; readonly index: number } | undefined;
  /**
   * The replica that the user is inspecting. It gets its own row, unless that row is scrolled out
   * of view.
   */
  readonly watched: number | undefined;
  /** The microseconds of virtual time that pass per second of wall time. */
  readonly secondUs: number;
}

/** The circumstances in which a frame of the log table is drawn. */
interface LogMoment {
  /** True if the canvas is empty, so that everything must be drawn. */
  readonly fresh: boolean;
  readonly nowUs: number;
  /** The index at which a log was just truncated. */
  readonly cut: number | undefined;
  readonly playing: boolean;
}

export class LogPainter {
  /** The positions of the entries. */
  grid: LogGrid | undefined;
  /** The content that the header, the map and each row currently show, as JSON. */
  readonly #drawn = new Map<"header" | "map" | number, string>();
  readonly #panes = new CalmPanes();
  readonly #sharing = new RowSharing();

  /** Draws the parts of the table that have changed. */
  draw(brush: Brush, plan: LogsPlan, rows: readonly LogRow[], source: LogSource, now: LogMoment) {
    if (plan.columns === 0) {
      return;
    }
    if (now.fresh) {
      this.#drawn.clear();
    }
    const heads = headsOf(rows, source, now.cut);
    const grid = this.#arrange(plan, rows, source, heads, now);
    this.grid = grid;
    if (this.#changed("header", grid, undefined)) {
      drawHeaders(brush, grid);
    }
    const { overview } = source;
    const mapped = [heads.commit, heads.last, heads.differ, overview.runs];
    if (plan.map && this.#changed("map", grid, mapped)) {
      drawLogMap(brush, plan.map, overview, grid.panes, heads.commit);
    }
    this.#drawRows(brush, grid, rows, source);
  }

  /** Chooses the entries that get a column, and the replicas that share a row. */
  #arrange(
    plan: LogsPlan,
    rows: readonly LogRow[],
    { overview, watched, secondUs, view }: LogSource,
    heads: Heads,
    { nowUs, playing }: LogMoment,
  ): LogGrid {
    const filling = Math.floor((plan.columns * plan.cellWidth) / Math.max(1, overview.last_index));
    const usual = Math.max(plan.cellWidth, Math.min(plan.cellWidthMax ?? 0, filling));
    const cellWidth = Math.max(8, Math.round(usual * view.zoom));
    const panes = this.#panes.choose(heads, columnsOf(plan, cellWidth), view, playing);
    const replicas = rows.map(({ replica }) => replica);
    const crowd = { replicas, newest: overview, watched, nowUs, secondUs };
    const table: SharedRow[] = plan.shared
      ? this.#sharing.rows({ ...crowd, room: plan.rows, row: view.row })
      : replicas.map(({ id }) => ({ sharing: "alone", ids: [id], head: id }));
    const away = plan.shared ? this.#sharing.away : 0;
    return new LogGrid(plan, table, panes, cellWidth, overview.last_index, away);
  }

  #drawRows(brush: Brush, grid: LogGrid, rows: readonly LogRow[], source: LogSource): void {
    const { theme } = brush;
    const { plan, panes } = grid;
    const windows = panes.map((pane) => ({ pane, all: source.window(pane.first, pane.count) }));
    for (let place = 0; place < plan.rows; place += 1) {
      const shared = grid.rows[place];
      const members = shared?.ids.flatMap((id) => rows[id - 1] ?? []) ?? [];
      const lit = members.some(({ lit }) => lit);
      // Redraws the row only if its content has changed. `draw` receives nothing but that content
      // and the grid, so it cannot depend on a change that goes unnoticed.
      const show = <Content>(content: Content, draw: DrawRow<Content>) => {
        if (this.#changed(place, grid, [lit, content])) {
          const box = logRow(plan, place + 1);
          brush.bar(box.x - 2, box.y, box.w, box.h, lit ? theme.accent.tint : theme.ground);
          if (shared) {
            const width = box.w - plan.labelWidth - 4;
            brush.bar(box.x + plan.labelWidth, box.y + box.h - 1, width, 1, theme.faint);
          }
          draw(brush, box, content, grid);
        }
      };
      if (members.length === 1 && members[0]) {
        show(ownRow(members[0], windows, source, grid), drawOwnRow);
      } else if (shared) {
        show(sharedRow(shared, members, windows), drawSharedRow);
      } else {
        show(place - grid.rows.length, drawSharingHint);
      }
    }
  }

  /**
   * Records the new content of a part of the table. Returns true if it differs from the previous
   * content.
   */
  #changed(part: "header" | "map" | number, grid: LogGrid, content: unknown): boolean {
    const before = this.#drawn.get(part);
    const now = JSON.stringify([grid.cellWidth, grid.panes, content]);
    this.#drawn.set(part, now);
    return now !== before;
  }
}

type DrawRow<Content> = (brush: Brush, box: Rect, content: Content, grid: LogGrid) => void;

export function headsOf(
  rows: readonly Pick<LogRow, "replica" | "standing">[],
  { overview, selected }: LogSource,
  cut?: number,
): Heads {
  const { differ } = overview;
  return {
    last: overview.last_index,
    commit: Math.max(0, ...rows.map(({ replica }) => replica.commit_index)),
    differ: differ && { first: differ.first_index, last: differ.last_index },
    selected: selected?.index,

    cut,
    ends: rows
      .filter(({ replica, standing }) => replica.status === "running" && standing !== "outsider")
      .map(({ replica }) => replica.log.last_index),
  };
}

function drawHeaders(brush: Brush, { plan, panes, cellWidth }: LogGrid): void {
  const { x, y } = plan.area;
  const middle = y + HEADER / 2 - 1;
  brush.bar(x, y, logRow(plan, 1).w, HEADER, brush.theme.ground);
  brush.font("left", 600, 12).text(words.log, x + 2, middle, brush.theme.ink);
  for (const pane of panes) {
    drawIndices(brush, x + plan.labelWidth + pane.at * cellWidth, middle, pane, cellWidth);
  }
}

/** Writes as many column indices as fit without being truncated or overlapping. */
function drawIndices(brush: Brush, left: number, y: number, pane: Pane, cellWidth: number): void {
  const { first, count } = pane;
  const widest =
    brush.font("center", 400, cellWidth >= 60 ? 13 : 11).width(String(first + count)) + 4;
  const every = [1, 2, 5, 10, 20, 50].find((every) => widest <= every * cellWidth) ?? 100;
  if (widest > count * cellWidth) {
    return;
  }
  for (let column = 0; column < count; column += 1) {
    const index = first + column;
    const fits = (column + 0.5) * cellWidth >= widest / 2 - cellWidth / 2;
    if (index % every === 0 || (count < every && column === 0)) {
      const x = left + (column + 0.5) * cellWidth - 1;
      brush.text(String(index), fits ? x : left + widest / 2, y, brush.theme.muted);
    }
  }
}
