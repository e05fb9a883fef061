/**
 * The table of logs: a row for each replica, a column for each index, so that logs that
 * differ are seen to differ. An entry is coloured by its term and carries its number, and what it
 * holds where there is room for that; it is filled once the replica knows that it is committed, and
 * has a dashed outline before; dotted until it is on disk. One that holds a configuration has a lid, and an
 * M where it is narrow. The thick bar is the commit index. The entries that a snapshot has replaced are one
 * closed block. The replicas of a crowd share rows.
 *
 * Smaller marks are there only for whoever looks at a replica. A triangle is below the last entry that it
 * has applied, and a bracket over what its snapshot covers; if it leads, a dot below the row of a follower is
 * what it knows to match, and an arrow what it sends next.
 *
 * A row is drawn anew only when something in it has changed.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { FollowerView, LogsView, MemberKind } from "../../../../pkg/raftarium.js";
import type { LogWindow } from "../../../core/log-window.js";
import { say } from "../../../text/say.js";
import { fit, setFont, TEXT_MIN, textWidth, write } from "../canvas-text.js";
import { HEADER, type LogsPlan, type Rect } from "../layout-tables.js";
import type { Named } from "../name.js";
import { type Theme, termPaint } from "../palette.js";
import {
  CellStamps,
  drawAppliedMark,
  drawCommitBar,
  drawCovered,
  drawFold,
  drawFolded,
  drawMatchMark,
  drawNextMark,
  NUMBERED,
  TOLD,
} from "./cells.js";
import { stateOf, writeCommands } from "./commands.js";
import { cellTop, columnsOf, LogGrid, logRow, MARK_ROOM } from "./grid.js";
import { drawLogMap } from "./map.js";
import { drawLogLabel } from "./row-label.js";
import { RowSharing, type SharedRow } from "./rows.js";
import { drawSharedRow, drawSharingHint, type Held, heldBy } from "./shared-row.js";
import { CalmPanes, type Pane } from "./window.js";

/** The content of a row. */
export interface LogRow {
  readonly replica: Named;
  readonly standing: MemberKind;
  /** What the leader knows of it. */
  readonly progress: FollowerView | undefined;
  /** Whether its replica is selected, or has the focus. */
  readonly lit: boolean;
}

/** The logs, as far as they are asked for. */
export interface LogSource {
  readonly overview: LogsView;
  /** See `Simulation.logWindow`. */
  window(first: number, count: number): Float64Array;
  /** What the entries of a replica hold; `cells` is what the window has of it from `first` on. */
  commands(replica: number, first: number, cells: Float64Array): readonly string[];
  readonly view: LogWindow;
  /** The entry that somebody looks at. */
  readonly selected: { readonly replica: number; readonly index: number } | undefined;
  /** The replica that somebody looks at: it never shares a row. */
  readonly watched: number | undefined;
  /** How much virtual time passes in a second, in microseconds. */
  readonly secondUs: number;
}

/** The moment that is drawn. */
interface Moment {
  readonly nowUs: number;
  /** Where a log has just been cut back. */
  readonly cut: number | undefined;
  readonly playing: boolean;
}

/** What a row has in the columns of a pane. */
export interface Part {
  readonly pane: Pane;
  readonly cells: Float64Array;
  /** What they hold; empty where there is no room for it. */
  readonly commands: readonly string[];
}

export class LogPainter {
  #grid: LogGrid | undefined;
  #key = "";
  #map = "";
  #cells: CellStamps | undefined;
  #cellWidth = 0;
  /** What each row on the canvas shows, by its place. */
  #rows: number[] = [];
  readonly #panes = new CalmPanes();
  readonly #sharing = new RowSharing();

  /** Where the entries are. */
  get grid(): LogGrid | undefined {
    return this.#grid;
  }

  /**
   * Draws the rows that have changed. `fresh`: the canvas is empty, or anything else may have
   * changed. `scale`: device pixels for a unit of the drawing, which the context is set to.
   */
  draw(
    ctx: CanvasRenderingContext2D,
    theme: Theme,
    plan: LogsPlan,
    rows: readonly LogRow[],
    scale: number,
    fresh: boolean,
    source: LogSource,
    { nowUs, cut, playing }: Moment,
  ): void {
    if (plan.columns === 0) {
      return;
    }
    const cellWidth = Math.max(8, Math.round(plan.cellWidth * source.view.zoom));
    if (fresh || !this.#cells || this.#cellWidth !== cellWidth) {
      this.#cells = new CellStamps(theme, cellWidth - 2, plan.cellHeight, scale);
      this.#cellWidth = cellWidth;
    }
    const { overview } = source;
    const commit = Math.max(0, ...rows.map(({ replica }) => replica.commit_index));
    const heads = headsOf(rows, source, commit, cut);
    const panes = this.#panes.choose(heads, columnsOf(plan, cellWidth), source.view, playing);
    const table = this.#table(plan, rows, source, nowUs);
    const grid = new LogGrid(
      plan,
      table,
      panes,
      cellWidth,
      overview.last_index,
      this.#sharing.away,
    );
    const key = [cellWidth, ...panes.map(({ first, count }) => `${first}+${count}`)].join();
    const anew = fresh || this.#key !== key;
    this.#grid = grid;
    if (anew) {
      this.#key = key;
      this.#rows = [];
      drawHeaders(ctx, theme, grid);
    }
    if (plan.map) {
      const { differ, runs, last_index } = overview;
      const map = [key, commit, last_index, differ?.first_index, differ?.last_index, runs.length];
      if (fresh || this.#map !== map.join()) {
        this.#map = map.join();
        drawLogMap(ctx, theme, plan.map, overview, panes, commit);
      }
    }
    const windows = panes.map((pane) => ({ pane, all: source.window(pane.first, pane.count) }));
    const changed: { row: LogRow; box: Rect; parts: Part[] }[] = [];
    for (let place = 0; place < plan.rows; place += 1) {
      const shared = table[place];
      const members = shared?.ids.flatMap((id) => rows[id - 1] ?? []) ?? [];
      const [row] = members;
      const alone = members.length === 1 && row;
      const parts = windows.map(({ pane, all }) => {
        const id = row?.replica.id ?? 0;
        const cells = all.subarray((id - 1) * pane.count, id * pane.count);
        const told = alone && cellWidth - 2 >= TOLD;
        return { pane, cells, commands: told ? source.commands(id, pane.first, cells) : [] };
      });
      const held = alone
        ? []
        : windows.map(({ pane, all }) => ({ pane, held: heldBy(members, pane, all) }));
      const { selected, watched } = source;
      const looks = alone
        ? fingerprint(
            row,
            parts,
            selected?.replica === row.replica.id ? selected.index : 0,
            watched === row.replica.id,
          )
        : shared
          ? fingerprintOfShared(members, held)
          : table.length - place;
      const box = this.#rows[place] === looks ? undefined : logRow(plan, place + 1);
      if (!box) {
        continue;
      }
      this.#rows[place] = looks;
      ctx.fillStyle = members.some(({ lit }) => lit) ? theme.accent.tint : theme.ground;
      ctx.fillRect(box.x - 2, box.y, box.w, box.h);
      if (alone) {
        drawGround(ctx, theme, grid, box, row, parts, watched === row.replica.id);
        changed.push({ row, box, parts });
      } else if (shared) {
        drawSharedRow(ctx, theme, grid, box, shared, members, held);
      } else {
        drawSharingHint(ctx, theme, box, place - table.length);
      }
    }
    if (changed.length === 0) {
      return;
    }
    // Pixel by pixel: a stamp between pixels is a blurred one.
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    for (const { row, box, parts } of changed) {
      stampCells(ctx, grid, box, row, parts, this.#cells);
    }
    ctx.setTransform(scale, 0, 0, scale, 0, 0);
    // The marks go over the cells: their places are between two indices, or below one.
    for (const { row, box, parts } of changed) {
      if (cellWidth - 2 < NUMBERED) {
        drawRunNumbers(ctx, theme, grid, box, row, parts);
      }
      writeCommands(ctx, theme, grid, box, row, parts);
      const { selected, watched } = source;
      drawRowMarks(ctx, theme, grid, box, row, watched === row.replica.id);
      if (selected?.replica === row.replica.id) {
        drawSelected(ctx, theme, grid, row.replica.id, selected.index);
      }
    }
  }

  /** Which replicas each row is for. */
  #table(
    plan: LogsPlan,
    rows: readonly LogRow[],
    { overview, watched, secondUs, view }: LogSource,
    nowUs: number,
  ): SharedRow[] {
    if (!plan.shared) {
      return eachAlone(rows);
    }
    const replicas = rows.map(({ replica }) => replica);
    const crowd = {
      replicas,
      newest: overview,
      watched,
      nowUs,
      secondUs,
      room: plan.rows,
      row: view.row,
    };
    return this.#sharing.rows(crowd);
  }
}

/** Where nobody shares a row: the replicas in their order. */
function eachAlone(rows: readonly LogRow[]): SharedRow[] {
  return rows.map(({ replica: { id } }) => ({ sharing: "alone", ids: [id], head: id }));
}

function headsOf(
  rows: readonly LogRow[],
  { overview, selected }: LogSource,
  commit: number,
  cut: number | undefined,
) {
  const { differ } = overview;
  return {
    last: overview.last_index,
    commit,
    differ: differ && { first: differ.first_index, last: differ.last_index },
    selected: selected?.index,
    cut,
    ends: rows
      .filter(({ replica, standing }) => replica.status === "running" && standing !== "outsider")
      .map(({ replica }) => replica.log.last_index),
  };
}

function fingerprint(
  { replica, standing, progress, lit }: LogRow,
  parts: readonly Part[],
  selected: number,
  watched: boolean,
): number {
  const { log } = replica;
  let hash = 0;
  const stir = (number: number) => {
    hash = (Math.imul(hash, 0x01000193) ^ number) | 0;
  };
  for (const word of [replica.status, replica.role, standing]) {
    stir(word.length);
    stir(word.charCodeAt(0));
  }
  stir((lit ? 1 : 0) + (watched ? 2 : 0));
  stir(selected);
  stir(replica.term);
  stir(replica.snapshot_index);
  stir(replica.commit_index);
  stir(replica.durable_index);
  stir(replica.last_applied);
  stir(log.last_index);
  stir(progress?.match_index ?? 0);
  stir(progress?.next_index ?? 0);
  for (const { cells, commands } of parts) {
    for (const cell of cells) {
      stir(cell);
    }
    for (const text of commands) {
      for (let at = 0; at < text.length; at += 1) {
        stir(text.charCodeAt(at));
      }
    }
  }
  return hash;
}

function fingerprintOfShared(
  members: readonly LogRow[],
  parts: readonly { readonly held: readonly Held[] }[],
): number {
  let hash = members.length;
  const stir = (number: number) => {
    hash = (Math.imul(hash, 0x01000193) ^ number) | 0;
  };
  for (const { replica, lit } of members) {
    stir(replica.id * 2 + (lit ? 1 : 0));
  }
  for (const { term, have, know, covered } of parts.flatMap(({ held }) => held)) {
    stir(term);
    stir(have);
    stir(know);
    stir(covered);
  }
  return hash;
}

function drawHeaders(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { plan, panes, cellWidth }: LogGrid,
): void {
  const { x, y } = plan.area;
  const middle = y + HEADER / 2 - 1;
  ctx.fillStyle = theme.ground;
  ctx.fillRect(x, y, plan.labelWidth + plan.columns * plan.cellWidth + 4, HEADER);
  ctx.textAlign = "left";
  ctx.fillStyle = theme.ink;
  setFont(ctx, theme.font, 12, 600);
  write(ctx, words.log, x + 2, middle, 12);
  ctx.fillStyle = theme.muted;
  setFont(ctx, theme.font, TEXT_MIN);
  for (const { first, count, at } of panes) {
    drawIndices(ctx, x + plan.labelWidth + at * cellWidth, middle, first, count, cellWidth);
  }
}

/** As many of the numbers as have room; none is cut short, and none is over another. */
function drawIndices(
  ctx: CanvasRenderingContext2D,
  left: number,
  y: number,
  first: number,
  count: number,
  cellWidth: number,
): void {
  const widest = textWidth(ctx, String(first + count)) + 4;
  const every = [1, 2, 5, 10, 20, 50].find((every) => widest <= every * cellWidth) ?? 100;
  ctx.textAlign = "center";
  if (widest > count * cellWidth) {
    return;
  }
  for (let column = 0; column < count; column += 1) {
    const index = first + column;
    const fits = (column + 0.5) * cellWidth >= widest / 2 - cellWidth / 2;
    if (index % every === 0 || (count < every && column === 0)) {
      const x = left + (column + 0.5) * cellWidth - 1;
      write(ctx, String(index), fits ? x : left + widest / 2, y, TEXT_MIN);
    }
  }
}

/** What is behind the cells of a row: its name, and a line below. */
function drawGround(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  grid: LogGrid,
  row: Rect,
  { replica, standing }: LogRow,
  parts: readonly Part[],
  watched: boolean,
): void {
  const { plan, cellWidth, panes } = grid;
  const { log } = replica;
  drawLogLabel(ctx, theme, replica, standing, row, plan.labelWidth);
  const x = row.x + plan.labelWidth;
  const y = row.y + cellTop(plan);
  ctx.fillStyle = theme.faint;
  ctx.fillRect(x, row.y + row.h - 1, row.w - plan.labelWidth - 4, 1);
  for (const { pane, cells } of parts) {
    const gone = cells.reduce((sum, cell) => sum + (cell < 0 ? 1 : 0), 0);
    const left = x + pane.at * cellWidth;
    if (gone > 0) {
      drawFolded(
        ctx,
        theme,
        left,
        y,
        gone * cellWidth - 2,
        plan.cellHeight,
        replica.snapshot_index,
      );
    }
    const kept = Math.min(replica.snapshot_index - pane.first + 1, pane.count) - gone;
    if (watched && kept > 0) {
      drawCovered(ctx, theme, left + gone * cellWidth, y - 2, kept * cellWidth - 3);
    }
  }
  for (const pane of panes.slice(1)) {
    if (log.last_index >= pane.first - 1) {
      drawFold(ctx, theme, x + (pane.at - 1) * cellWidth, y, cellWidth, plan.cellHeight);
    }
  }
  const shown = panes.some(({ first, count }) => {
    return log.last_index >= first && log.last_index < first + count;
  });
  const [first] = panes;
  if (!shown && first && log.last_index < first.first) {
    // Nothing to see in this window: say where the log ends instead.
    ctx.textAlign = "left";
    ctx.fillStyle = theme.muted;
    setFont(ctx, theme.font, TEXT_MIN);
    const end = log.last_index === 0 ? words.empty : say(words.ends_at, { last: log.last_index });
    const room = plan.columns * plan.cellWidth - 6;
    write(ctx, fit(ctx, end, room), x + 4, row.y + row.h / 2, TEXT_MIN);
  }
}

function stampCells(
  ctx: CanvasRenderingContext2D,
  { plan, cellWidth }: LogGrid,
  row: Rect,
  { replica }: LogRow,
  parts: readonly Part[],
  stamps: CellStamps,
): void {
  const x = row.x + plan.labelWidth;
  const y = row.y + cellTop(plan);
  for (const { pane, cells } of parts) {
    for (const [column, cell] of cells.entries()) {
      if (cell > 0) {
        const state = stateOf(replica, pane.first + column, cell);
        stamps.stamp(ctx, x + (pane.at + column) * cellWidth, y, Math.floor(cell / 2), state);
      }
    }
  }
}

/** Where cells are too narrow for their numbers, each run of a term has one. */
function drawRunNumbers(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { plan, cellWidth }: LogGrid,
  row: Rect,
  { replica }: LogRow,
  parts: readonly Part[],
): void {
  setFont(ctx, theme.font, TEXT_MIN, 600);
  ctx.textAlign = "left";
  const y = row.y + cellTop(plan) + plan.cellHeight / 2;
  for (const { pane, cells } of parts) {
    let from = 0;
    for (let column = 1; column <= cells.length; column += 1) {
      const cell = cells[from] ?? 0;
      const same = Math.floor((cells[column] ?? 0) / 2) === Math.floor(cell / 2);
      if (same && column < cells.length) {
        continue;
      }
      const term = Math.floor(cell / 2);
      if (cell > 0 && textWidth(ctx, String(term)) + 4 <= (column - from) * cellWidth) {
        const committed = pane.first + from <= replica.commit_index;
        ctx.fillStyle = committed ? termPaint(theme, term).ink : theme.ink;
        const x = row.x + plan.labelWidth + (pane.at + from) * cellWidth + 3;
        write(ctx, String(term), x, y, TEXT_MIN);
      }
      from = column;
    }
  }
}

/** The commit index, and what whoever looks at a replica sees of it: what is applied, and what it knows as leader. */
function drawRowMarks(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  grid: LogGrid,
  row: Rect,
  { replica, progress }: LogRow,
  watched: boolean,
): void {
  const { plan, cellWidth } = grid;
  const { commit_index: commit, last_applied: applied } = replica;
  const x = row.x + plan.labelWidth;
  const y = row.y + cellTop(plan);
  const commitX = grid.xOf(commit);
  if (commitX !== undefined) {
    const top = Math.max(row.y, y - 3);
    const height = Math.min(row.h, plan.cellHeight + 6);
    drawCommitBar(ctx, theme, x + commitX + cellWidth - 2.5, top, height);
  }
  const roomy = plan.rowHeight - plan.cellHeight >= MARK_ROOM;
  // The largest of them is 7 pixels high with its line, and must not leave the row: that alone is wiped.
  const below = y + plan.cellHeight + 1;
  const appliedX = watched ? grid.xOf(applied) : undefined;
  if (appliedX !== undefined) {
    const top = roomy ? below : y + plan.cellHeight - 5;
    drawAppliedMark(ctx, theme, x + appliedX + cellWidth / 2 - 1, top, roomy);
  }
  if (!progress || !roomy) {
    return;
  }
  const matchX = progress.match_index > 0 ? grid.xOf(progress.match_index) : undefined;
  if (matchX !== undefined) {
    drawMatchMark(ctx, theme, x + matchX + cellWidth - 7, below);
  }
  const nextX = grid.xOf(progress.next_index);
  if (nextX !== undefined) {
    drawNextMark(ctx, theme, x + nextX + 1, below);
  }
}

function drawSelected(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  grid: LogGrid,
  id: number,
  index: number,
): void {
  const box = grid.cells(id, index, index);
  if (box) {
    ctx.beginPath();
    ctx.roundRect(box.x - 1.5, box.y - 1.5, box.w + 1, box.h + 3, 4);
    ctx.setLineDash([4, 2]);
    ctx.lineWidth = 2.5;
    ctx.strokeStyle = theme.accent.edge;
    ctx.stroke();
    ctx.setLineDash([]);
  }
}
