/** The row of one replica in the table of logs: its name, its entries, and the marks on them. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { Brush } from "../../../canvas/brush.js";
import { termPaint } from "../../../canvas/palette.js";
import { say } from "../../../text/say.js";
import type { Rect } from "../layout-tables.js";
import {
  type Cell,
  cellOf,
  drawAppliedMark,
  drawCell,
  drawCommitBar,
  drawCovered,
  drawFold,
  drawFolded,
  drawMatchMark,
  drawNextMark,
  NUMBERED,
  WORDED,
  WORDED_LESSON,
} from "./cells.js";
import { type LogGrid, MARK_ROOM } from "./grid.js";
import type { LogRow, LogSource } from "./logs.js";
import { drawLogLabel } from "./row-label.js";
import { columnOf, type PaneCells } from "./window.js";

type OwnRow = ReturnType<typeof ownRow>;

/** Returns everything that the row shows, as plain data. */
export function ownRow(
  { replica, standing, progress }: LogRow,
  windows: readonly PaneCells[],
  source: LogSource,
  grid: LogGrid,
) {
  const { id, name, status, role, term, snapshot_index, commit_index } = replica;
  const parts = windows.map(({ pane, all }) => {
    const codes = all.subarray((id - 1) * pane.count, id * pane.count);
    const texts =
      grid.cellWidth - 2 >= (grid.plan.cellWidthMax ? WORDED_LESSON : WORDED)
        ? source.commands(id, pane.first, codes)
        : [];
    // A code is negative for an entry that a snapshot has replaced, and zero beyond the end of the log.
    const cells = [...codes].map((code, column) =>
      code > 0 ? cellOf(replica, pane.first + column, code, texts[column]) : undefined,
    );
    return { pane, cells, replaced: codes.filter((code) => code < 0).length };
  });
  const watched = source.watched === id;
  return {
    replica: { id, name, status, role, term, snapshot_index },
    standing,
    parts,
    last: replica.log.last_index,
    commit: commit_index,
    // The indices of the marks. No entry has index 0, so 0 hides a mark.
    covered: watched ? snapshot_index : 0,
    applied: watched ? replica.last_applied : 0,
    match: progress?.match_index ?? 0,
    next: progress?.next_index ?? 0,
    selected: source.selected?.replica === id ? source.selected.index : 0,
  };
}

export function drawOwnRow(brush: Brush, box: Rect, row: OwnRow, grid: LogGrid): void {
  const { replica, last } = row;
  const { labelWidth } = grid.plan;

  drawLogLabel(brush, replica, row.standing, {
    ...box,
    w: labelWidth,
  });

  let shownUpTo = 0;
  for (const { pane, cells, replaced } of row.parts) {
    const boxAt = (column: number, count = 1) => grid.boxAt(box, pane.at + column, count);

    if (pane.at > 0 && last > shownUpTo) {
      drawFold(brush, boxAt(-1));
    }
    shownUpTo = pane.first + pane.count - 1;
    if (replaced > 0) {
      drawFolded(brush, boxAt(0, replaced), replica.snapshot_index);
    }
    const covered = boxAt(replaced, Math.min(row.covered - pane.first + 1, pane.count) - replaced);
    if (covered.w > 0) {
      drawCovered(brush, covered.x, covered.y - 2, covered.w - 1);
    }
    for (const [column, cell] of cells.entries()) {
      if (cell) {
        drawCell(brush, boxAt(column), cell);
      }
    }
    if (grid.cellWidth - 2 < NUMBERED) {
      drawRunNumbers(brush, boxAt(0), cells);
    }
  }
  if (last < (grid.panes[0]?.first ?? 0)) {
    // The log ends before this window, so write where it ends.
    const end = last === 0 ? words.empty : say(words.ends_at, { last });
    const [x, y] = [box.x + labelWidth + 4, box.y + box.h / 2];
    brush.font("left").text(end, x, y, brush.theme.muted, box.w - labelWidth - 10);
  }
  drawMarks(brush, box, row, grid);
}

/**
 * Writes one term number for each run of entries with the same term. Used when cells are too narrow
 * for their own numbers.
 */
function drawRunNumbers(brush: Brush, first: Rect, cells: readonly (Cell | undefined)[]): void {
  const pitch = first.w + 2;
  brush.font("left", 600);
  for (const [column, cell] of cells.entries()) {
    if (cell && cell.term !== cells[column - 1]?.term) {
      const needed = Math.ceil((brush.width(String(cell.term)) + 4) / pitch);
      if (cells[column + needed - 1]?.term === cell.term) {
        const ink = cell.committed ? termPaint(brush.theme, cell.term).ink : brush.theme.ink;
        brush.text(String(cell.term), first.x + column * pitch + 3, first.y + first.h / 2, ink);
      }
    }
  }
}

/**
 * Draws the commit, applied, match, next and selection marks. They must stay inside the row's box,
 * because only that box is cleared.
 */
function drawMarks(brush: Brush, box: Rect, row: OwnRow, grid: LogGrid): void {
  const { theme } = brush;
  const mark = (index: number, draw: (cell: Rect) => void) => {
    const column = columnOf(grid.panes, index);
    if (column !== undefined) {
      draw(grid.boxAt(box, column));
    }
  };
  const { y, w, h } = grid.boxAt(box, 0);
  const roomy = box.h - h >= MARK_ROOM;
  const [top, below] = [Math.max(box.y, y - 3), y + h + 1];
  mark(row.commit, ({ x }) => drawCommitBar(brush, x + w - 0.5, top, Math.min(box.h, h + 6)));
  mark(row.applied, ({ x }) => drawAppliedMark(brush, x + w / 2, roomy ? below : below - 6, roomy));
  if (roomy) {
    mark(row.match, ({ x }) => drawMatchMark(brush, x + w - 5, below));
    mark(row.next, ({ x }) => drawNextMark(brush, x + 1, below));
  }
  mark(row.selected, ({ x }) =>
    brush.box(x - 1.5, y - 1.5, w + 3, h + 3, 4).stroke(theme.accent.edge, 2.5, [4, 2]),
  );
}
