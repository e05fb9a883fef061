/**
 * The row of one replica in the table of logs: its label, its entries, and the marks on them.
 *
 * Marks appear for the inspected replica. A triangle is below its last applied entry, and a
 * bracket is over the entries that its snapshot covers. If it is the leader, each follower's row
 * has a dot at the match index and an arrow at the next index. A row that is being repaired has
 * the arrow, if it has room for a note that explains it.
 */

import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { assignmentText } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { slotsOf } from "../../scene/logs.js";
import type { Replica } from "../../scene/scene.js";
import { watchedIn } from "../../scene/subject.js";
import type { Picture } from "../drawing.js";
import type { LogsPlan, Rect } from "../layout.js";
import { drawStoreBox, lastUsedLines, storeLines } from "../world/store-box.js";
import {
  cellOf,
  cornerOf,
  drawAppliedMark,
  drawCell,
  drawCovered,
  drawFold,
  drawMatchMark,
  drawNextMark,
  drawSnapshot,
  spellsTerm,
  type TermStyle,
} from "./cells.js";
import { spareColumns } from "./columns.js";
import { boxOf, type GridRow, type LogGrid } from "./grid.js";
import { drawRowLabel, rowLabel } from "./row-label.js";
import type { RowMark } from "./row-shortfall.js";
import { drawSnapshotCard, SNAPSHOT_CARD_HEIGHT } from "./snapshot.js";

/** The height of a mark below a cell. */
const MARK_HEIGHT = 7;
/** Empty cells are faded, because forced colours have no faint line. */
const EMPTY_OPACITY = 0.35;

type OwnRow = ReturnType<typeof ownRow>;

/** Returns everything that the row shows, as plain data. */
export function ownRow(
  replica: Replica,
  { columns, strip }: GridRow,
  { panes, folds }: LogGrid,
  { scene, look, layout }: Picture,
) {
  const { id, log = { last: 0 } } = replica;
  const withCommands = columns.some(({ isWorded }) => isWorded);
  const slots = panes.flatMap(({ first, count }) =>
    slotsOf(replica, look, first, count, withCommands),
  );
  const isWatched = watchedIn(look.inspected) === id && layout.style.logs.marksInspected;
  const termStyle: TermStyle = look.hidesTerms
    ? "hidden"
    : layout.style.logs.hasTermTabs || layout.kind === "rows"
      ? "on tab"
      : "plain";
  const storeBox = layout.storeBoxes?.[id - 1];
  const endsUnseen = folds.some(({ first, last }) => log.last >= first && log.last <= last);
  return {
    // The counters of a change count stored copies. The leader's own count lags, and would seem to contradict them.
    label: rowLabel(
      scene.majorities && layout.replicas.length > 0
        ? { ...replica, log: { ...log, copies: undefined } }
        : replica,
      scene.overwrites?.some((overwrite) => overwrite.replica === id),
    ),
    cells: columns.map(({ index, isWorded }, at) => {
      const slot = slots[at];
      return typeof slot === "object"
        ? cellOf(
            {
              ...slot,
              command: isWorded ? slot.command : undefined,
              term: look.hidesTerms ? 1 : slot.term,
            },
            index,
            log,
          )
        : undefined;
    }),
    folds: folds.filter(({ first }) => first <= log.last).map(({ x, w }) => ({ x, w })),
    /** The last visible index that a snapshot has replaced. */
    replaced: columns[slots.lastIndexOf("snapshot")]?.index ?? 0,
    snapshot: log.snapshot ?? log.last - (log.entries?.length ?? log.last),
    snapshotValues: snapshotValues(replica),
    card: replica.snapshot,
    ending: endingOf(replica, endsUnseen && slots.at(-1) === undefined),
    isCorrupt: replica.isCorrupt,
    /** The index after which cells are empty, unless the log is unknown. */
    last: replica.log?.last,
    isFolded: folds.length > 0,
    termStyle,
    hasBareTerm: columns.some(({ w, isWorded }) => isWorded && !spellsTerm({ w, h: strip.h })),
    store: storeBox && {
      box: storeBox,
      lines:
        lastUsedLines(replica, { scene, look, layout }, storeBox.h) ??
        storeLines(replica, storeBox.h),
    },
    // The indices of the marks. No entry has index 0, so 0 hides a mark.
    covered: isWatched ? (log.snapshot ?? 0) : 0,
    applied: isWatched ? (replica.store?.applied ?? 0) : 0,
    progress:
      log.progress?.match !== undefined || layout.logs?.label === "above"
        ? log.progress
        : undefined,
  };
}

export function drawOwnRow(
  brush: Brush,
  plan: LogsPlan,
  row: GridRow,
  content: OwnRow,
  mark?: RowMark,
): void {
  const { danger, muted } = brush.theme;
  const { strip } = row;
  const middle = strip.y + strip.h / 2;
  drawRowLabel(brush, plan, row, content.label, mark);
  if (content.store) {
    drawStoreBox(brush, content.store.box, content.store.lines, true);
  }
  if (content.isCorrupt) {
    brush
      .box(strip.x + 1, strip.y + 1, strip.w - 2, strip.h - 2, 8)
      .fill(danger.tint)
      .stroke(danger.edge, 1.5, [2, 4]);
    brush
      .font("center", 700, 13)
      .text(words.unreadable, strip.x + strip.w / 2, middle, danger.edge);
    return;
  }
  const snapshot = boxOf(row, 1, content.replaced);
  let end = strip.x;
  if (snapshot) {
    if (
      content.card &&
      content.replaced === content.snapshot &&
      snapshot.h >= SNAPSHOT_CARD_HEIGHT
    ) {
      drawSnapshotCard(brush, row, snapshot, content.snapshot, content.card);
    } else {
      drawSnapshot(brush, snapshot, content.snapshot, content.snapshotValues);
    }
    end = snapshot.x + snapshot.w;
  }
  // The snapshot's block also stands for the omitted entries that it spans.
  for (const fold of content.folds.filter(({ x }) => !snapshot || x < snapshot.x || x >= end)) {
    drawFold(brush, { ...strip, ...fold });
    end = fold.x + fold.w;
  }
  for (const [at, { x, w }] of row.columns.entries()) {
    const cell = content.cells[at];
    if (cell) {
      const { hasBareTerm, termStyle } = content;
      drawCell(brush, { x, y: strip.y, w, h: strip.h }, { ...cell, hasBareTerm }, termStyle);
    }
  }
  const ending = brush
    .font("left", 400, 12)
    .firstFitting(content.ending, strip.x + strip.w - end - 4);
  if (ending) {
    brush.text(ending, end + 4, middle, muted);
  } else {
    drawEmptyCells(brush, row, content);
  }
  drawMarks(brush, row, content);
}

/** Outlines the places after the end of a log, which show where entries will go. */
function drawEmptyCells(brush: Brush, { columns, strip }: GridRow, content: OwnRow): void {
  const { last = Number.POSITIVE_INFINITY, isFolded } = content;
  const places = isFolded ? columns : [...columns, ...spareColumns(columns, strip)];
  brush.faded(EMPTY_OPACITY, () => {
    for (const { x, w } of places.filter(({ index }) => index > last)) {
      const corner = cornerOf({ w, h: strip.h });
      brush.box(x + 0.5, strip.y + 0.5, w - 1, strip.h - 1, corner).stroke(brush.theme.rim);
    }
  });
}

/** Draws the marks. They must stay inside the row's box, because only that box is cleared. */
function drawMarks(brush: Brush, row: GridRow, content: OwnRow): void {
  const { box, strip } = row;
  const mark = (cell: Rect | undefined, draw: (cell: Rect) => void) => cell && draw(cell);
  const below = Math.min(strip.y + strip.h + 1, box.y + box.h - MARK_HEIGHT);
  const above = Math.max(box.y + 1, strip.y - 2);
  mark(boxOf(row, content.replaced + 1, content.covered), ({ x, w }) =>
    drawCovered(brush, x, above, w - 1),
  );
  mark(boxOf(row, content.applied), ({ x, w }) => drawAppliedMark(brush, x + w / 2, below));
  mark(boxOf(row, content.progress?.match ?? 0), ({ x, w }) =>
    drawMatchMark(brush, x + w - 5, below),
  );
  // The next index has no column yet if the follower has every entry.
  const next = content.progress?.next ?? 0;
  const before = boxOf(row, next - 1);
  mark(
    boxOf(row, next) ??
      (before && { ...before, x: Math.min(before.x + before.w, strip.x + strip.w - 4) }),
    ({ x }) => drawNextMark(brush, x + 1, below),
  );
}

/** Returns the text that says where a log ends, if no visible entry does, in ever shorter forms. */
function endingOf({ log }: Replica, endsInFold: boolean): string[] {
  if (!log) {
    return [words.log_unknown, "?"];
  }
  return endsInFold ? [say(words.ends_at, { last: log.last }), `‹${log.last}`] : [];
}

/** Returns the pairs in a replica's snapshot. They are known only while its store has not moved on. */
function snapshotValues({ log, store }: Replica): string {
  const isKnown = store && store.applied === log?.snapshot && store.pairs.length === store.keys;
  return isKnown
    ? store.pairs
        .map((pair) => assignmentText(pair, "="))
        .sort()
        .join(", ")
    : "";
}
