/** Draws the contents of the log table's rows: the entries and the marks on them. */

import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { ReplicaView } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { termPaint } from "../../../canvas/palette.js";
import { say } from "../../../text/say.js";
import type { Rect } from "../layout-tables.js";
import { SHEET } from "../marks/shapes.js";

/**
 * The minimum width of a cell that shows its term. In narrower cells, one number spans each run of
 * entries with the same term.
 */
export const NUMBERED = 16;
/**
 * The minimum width of a cell that shows its command. The term then becomes a small number in a
 * corner.
 */
export const WORDED = 38;
/**
 * The minimum width of a cell that shows its command in a lesson, where the commands matter most.
 */
export const WORDED_LESSON = 28;
/**
 * The minimum cell height at which the term is above the command instead of beside it. For a cell
 * narrower than `NARROW`, the minimum is `HIGH_ENOUGH`.
 */
const HIGH = 26;
const HIGH_ENOUGH = 20;
const NARROW = 48;
/** The minimum width at which a cell uses large text, and has room for a note beside its term. */
const WIDE = 60;

export function drawCommitBar(brush: Brush, x: number, y: number, height: number): void {
  brush.bar(x, y, 3, height, brush.theme.ink);
}

export interface Cell {
  readonly term: number;
  /** The entry's command, or `undefined` if there is no room for it. */
  readonly text: string | undefined;
  readonly committed: boolean;
  readonly durable: boolean;
  /** True if the entry holds a cluster configuration. */
  readonly configuration: boolean;
}

/** Draws one log entry. */
export function drawCell(brush: Brush, box: Rect, cell: Cell): void {
  const { theme } = brush;
  const { x, y, w, h } = box;
  const { term, committed, durable, configuration } = cell;
  const paint = termPaint(theme, term);
  brush.box(x + 0.75, y + 0.75, w - 1.5, h - 1.5, w < WORDED ? 3 : 5);

  brush.fill(committed ? paint.fill : paint.tint);
  brush.stroke(
    paint.edge,
    committed ? 1 : w >= WIDE ? 2 : 1.5,
    durable ? (committed ? [] : [4, 2.5]) : [1.5, 2.5],
  );
  // In a cell of little height, a joint configuration's two lines of text leave no room for the bar
  // on top.
  if (configuration && !(h < 30 && cell.text?.includes("→"))) {
    // A bar on top (the “lid”) shows that the entry changes the cluster, not the store.
    brush.bar(x + 3, y - 0.5, w - 6, 2.5, theme.ink);
  }
  const ink = committed ? paint.ink : theme.ink;
  // An external replica may not report the term of an entry.
  const number = term > 0 ? String(term) : "…";
  if (cell.text !== undefined) {
    brush
      .font("right")
      .squeezed(
        number,
        x + w - (w >= WIDE ? 6 : 4),
        y + (h >= 30 && w >= WIDE ? 8.5 : 7),
        ink,
        w / 3,
      );
    if (!durable && !configuration && w >= WIDE && h >= HIGH) {
      brush.font("left").squeezed(words.in_memory, x + 5, y + 7.5, ink, w - 26);
    }
    const write = configuration ? writeConfiguration : writeCommand;
    write(brush, box, cell, committed || durable ? ink : theme.muted);
  } else if (w >= NUMBERED) {
    writeTerm(brush, box, configuration ? `M${number}` : number, ink);
  }
}

/** Writes the term in the middle of a cell that has no room for more. */
export function writeTerm(brush: Brush, { x, y, w, h }: Rect, term: string, ink: string): void {
  brush.font("center", 600, h >= 24 ? 13 : TEXT_MIN);
  brush.squeezed(term, x + w / 2, y + h / 2, ink, w - 2);
}

function writeCommand(brush: Brush, { x, y, w, h }: Rect, { term, text = "" }: Cell, ink: string) {
  const empty = text === "no-op";
  // A narrow cell cannot fit the term and the command on one line, so stack them even at a lower
  // height.
  const isStacked = h >= HIGH || (w < NARROW && h >= HIGH_ENOUGH);
  const room = w - 6 - (isStacked ? 0 : brush.width(String(term)) + 1);
  // A text that is too long gets a smaller font, is then squeezed, and only then cut short.
  if (
    brush.font("center", empty ? 400 : 600, w >= WIDE && h >= 30 ? 15 : 12, empty).width(text) >
    room
  ) {
    brush.font("center");
  }
  const shown = brush.fitted(text, room * 1.25);
  brush.squeezed(shown, x + 3 + room / 2, y + h / 2 + (isStacked ? 3.8 : 0.3), ink, room);
}

/**
 * Writes the voters of a configuration entry into its cell. A joint configuration takes two lines
 * if there is room. A text that is too long loses the “R” of its names and is squeezed, but is
 * never truncated.
 */
function writeConfiguration(
  brush: Brush,
  { x, y, w, h }: Rect,
  { term, text = "" }: Cell,
  ink: string,
) {
  brush.font("center", 600, w >= 70 && h >= 30 ? 12 : TEXT_MIN);
  const halves = h >= 2 * TEXT_MIN - 2 ? text.split(/(?=→)/) : [text];
  const isStacked = halves.length > 1;
  const besideTerm = w - 6 - brush.width(String(term));
  const roomOf = (line: number) => (line === 0 && (isStacked || h < HIGH) ? besideTerm : w - 4);
  const fits = halves.every((half, line) => brush.width(half) <= roomOf(line));
  const pitch = Math.min(14, h / 2 - 1);
  for (const [line, half] of halves.entries()) {
    const middle = y + h / 2 + (isStacked ? (line - 0.45) * pitch : h >= HIGH ? 3.8 : 0.3);
    brush.squeezed(
      fits ? half : half.replaceAll("R", ""),
      x + 2 + roomOf(line) / 2,
      middle,
      ink,
      roomOf(line),
    );
  }
}

/**
 * Draws the entries that a snapshot has replaced as one block, labelled with the snapshot's last
 * index.
 */
export function drawFolded(brush: Brush, { x, y, w, h }: Rect, index: number, values = ""): void {
  const { theme } = brush;
  brush.box(x + 0.5, y + 0.5, w - 1, h - 1, 3);
  brush.fill(theme.faint).stroke(theme.muted, 1.5);
  brush.font("right", 600, h >= 30 ? 13 : TEXT_MIN);
  const text = brush.firstFitting(
    [
      ...(values ? [say(words.snapshot_of, { values })] : []),
      say(words.snapshot_up_to, { index }),
      String(index),
    ],
    w - 20,
  );
  const width = text === undefined ? 0 : brush.width(text);
  brush.shape(SHEET, text ? x + w - width - 13 : x + w / 2, y + h / 2).stroke(theme.ink, 1.25);
  if (text) {
    brush.text(text, x + w - 5, y + h / 2, theme.ink);
  }
}

/** Draws a bracket over entries that are in the snapshot but still in the log. */
export function drawCovered(brush: Brush, x: number, y: number, w: number): void {
  brush.bar(x, y - 1, w, 2, brush.theme.muted);
  brush.bar(x + w - 1, y - 1, 2, 6, brush.theme.muted);
}

/** Draws an ellipsis for the entries that are omitted between two runs of columns. */
export function drawFold(brush: Brush, { x, y, w, h }: Rect): void {
  const { theme } = brush;
  for (const part of [0.3, 0.5, 0.7]) {
    brush.circle(x + (w + 2) * part, y + h / 2, 1.5).fill(theme.muted);
  }
}

/**
 * Draws a dot at a follower's match index. `drawNextMark` draws the arrow before its next index.
 */
export function drawMatchMark(brush: Brush, x: number, y: number): void {
  brush.circle(x, y + 3, 2.75).fill(brush.theme.ink);
}

export function drawNextMark(brush: Brush, x: number, y: number): void {
  brush.shape("M0,3 L5,0 V6 z", x, y).stroke(brush.theme.ink, 1.25);
}

/** Draws a triangle at the last entry that the store has applied. */
export function drawAppliedMark(brush: Brush, x: number, y: number, below = true): void {
  const { theme } = brush;
  brush.shape("M0,0 L4,5 H-4 z", x, y).fill(below ? theme.muted : theme.ink);
  if (!below) {
    // Within the cell the mark has to stand out from any colour.
    brush.stroke(theme.surface);
  }
}

/** Decodes an entry of a log window. A code is twice the term, plus one for a configuration. */
export function cellOf(
  { commit_index, durable_index }: Pick<ReplicaView, "commit_index" | "durable_index">,
  index: number,
  code: number,
  text: string | undefined,
): Cell {
  return {
    term: Math.floor(code / 2),
    text,
    committed: index <= commit_index,
    durable: index <= durable_index,
    configuration: code % 2 === 1,
  };
}
