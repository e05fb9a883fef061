/**
 * Divides the width of the logs among their indices. When space is short, commands go before
 * columns do: older entries shrink to their terms, and only then are entries folded away.
 */

import { clamp, type LogsPlan, type Rect } from "../layout.js";
import type { LogWindow } from "../look.js";
import { STACKED_HEIGHT, TERM_PADDING } from "./cells.js";
import type { Pane } from "./window.js";

export interface Column {
  readonly index: number;
  readonly x: number;
  readonly w: number;
  /** True if the column's cells show their commands. */
  readonly isWorded: boolean;
}

/** The mark that stands for the omitted indices from `first` to `last`. */
export interface Fold {
  readonly first: number;
  readonly last: number;
  readonly x: number;
  readonly w: number;
}

export interface Columns {
  readonly columns: readonly Column[];
  readonly folds: readonly Fold[];
  readonly panes: readonly Pane[];
}

export interface ColumnNeeds {
  readonly last: number;
  /** The indices that keep their commands longest, before the newest ones. */
  readonly named: readonly number[];
  /** The first index at which the logs conflict. It keeps its commands after the named ones, if no entry is folded away. */
  readonly conflict?: number | undefined;
  /** The widths of the widest term and command. The latter is 0 if no command can be shown. */
  readonly termWidth: number;
  readonly commandWidth: number;
  /** The room after the columns, for the tags of replicas that lack a majority. */
  readonly tagWidth?: number;
  readonly window: LogWindow;
}

/** Cells become narrower than is comfortable until this many fit. The paper's Figure 7 has twelve. */
const COLUMNS_WANTED = 12;
/** The table is laid out for at least this many entries, so that the first ones do not move it. */
const COLUMNS_MIN = 3;
/** A column with only a term: its least room around the digits, and its usual width as a share of its height. */
const NARROW = { padding: 5, share: 0.6, least: 23, most: 36, widest: 1.3 };
const WORDED = { padding: 6, widest: 2.7 };
/** While entries compete for room, a command gets at most this width, or this share of the table if that is more. */
const LONG_COMMAND = { width: 78, share: 0.25 };
const GAP = { share: 0.08, least: 2, most: 10 };
/** The width of a fold at either end of the table. */
const END_FOLD = 14;
/** The most named entries that keep their commands in a folded log. */
const NAMED_MAX = 2;

/** `choose` picks the indices for a given number of columns, if not all can be shown. */
export function planColumns(
  plan: LogsPlan,
  needs: ColumnNeeds,
  choose: (count: number) => Pane[],
): Columns {
  const { last, termWidth, commandWidth, tagWidth = 0, window } = needs;
  const left = plan.area.x + plan.labelWidth;
  const room = plan.area.w - plan.labelWidth - plan.storeWidth - tagWidth;
  const least = termWidth + NARROW.padding;
  const usual = clamp(NARROW.least, NARROW.share * plan.cellHeight, NARROW.most);
  const narrow = Math.max(least, Math.min(usual, Math.floor(room / COLUMNS_WANTED)));
  const beside = plan.cellHeight < STACKED_HEIGHT ? termWidth + TERM_PADDING : 0;
  const around = WORDED.padding + beside;
  const longest = Math.max(
    LONG_COMMAND.width,
    LONG_COMMAND.share * room,
    Math.floor(room / Math.max(1, last)) - around,
  );
  const wide =
    commandWidth > 0
      ? Math.max(usual + 1, Math.floor(Math.min(commandWidth, longest)) + around)
      : undefined;
  if (window.zoom === 1 && (window.first ?? 1) === 1 && last * narrow <= room) {
    // The other columns give up their comfort before a named entry loses its command.
    const named = Math.min(NAMED_MAX, new Set(needs.named).size);
    const spare = Math.floor((room - named * (wide ?? 0)) / Math.max(1, last - named));
    const bare = named > 0 ? clamp(narrow, spare, Math.max(least, usual)) : Math.max(least, usual);
    const columns = fill(left, room, plan.cellHeight, bare, wide, needs);
    return { columns, folds: [], panes: [{ first: 1, count: last, at: 0 }] };
  }
  // Only the reader can make commands matter more than columns: by zooming in, or by choosing an entry.
  const isZoomed = window.zoom > 1 && wide !== undefined;
  const wanted = Math.max(least, window.zoom * (isZoomed ? wide : narrow));
  const worded = wide === undefined ? [] : [...new Set(needs.named)].slice(0, NAMED_MAX);
  const extra = Math.ceil(Math.max(0, (wide ?? 0) - wanted));
  const free = room - 2 * END_FOLD - worded.length * extra;
  const count = Math.max(1, Math.floor(free / wanted));
  return fold(
    left,
    Math.floor(free / count),
    extra,
    choose(count),
    last,
    (index) => isZoomed || worded.includes(index),
  );
}

/** Returns the columns for later entries, as many as fit into the rest of a row's strip. */
export function spareColumns(columns: readonly Column[], strip: Rect): Column[] {
  const last = columns.at(-1);
  const firstPitch = Math.floor(Math.min(strip.w / COLUMNS_MIN, WORDED.widest * strip.h));
  const w = last?.w ?? firstPitch - gapOf(firstPitch);
  const gap = gapOf(w + gapOf(w));
  const left = last ? last.x + w + gap : strip.x;
  const count = w > 0 ? Math.floor((strip.x + strip.w + gap - left) / (w + gap)) : 0;
  return Array.from({ length: count }, (_, at) => ({
    index: (last?.index ?? 0) + at + 1,
    x: left + at * (w + gap),
    w,
    isWorded: false,
  }));
}

/** Gives every index a column, and as many as possible their commands. */
function fill(
  left: number,
  room: number,
  height: number,
  narrow: number,
  wide: number | undefined,
  { last, named, conflict }: ColumnNeeds,
): Column[] {
  const indices = Array.from({ length: last }, (_, at) => at + 1);
  const count =
    wide === undefined
      ? 0
      : clamp(0, Math.floor((room - last * narrow) / Math.max(1, wide - narrow)), last);
  const urgent = named.concat(conflict ?? []).filter((index) => index <= last);
  const worded = [...new Set([...urgent, ...indices.toReversed()])].slice(0, count);
  const even = Math.min(room / Math.max(COLUMNS_MIN, last), WORDED.widest * height);
  const wordedPitch = Math.max(wide ?? 0, count === last ? even : 0);
  const barePitch =
    count === last
      ? wordedPitch
      : Math.min(
          (room - count * wordedPitch) / (last - count),
          Math.max(narrow, NARROW.widest * height),
        );
  let x = left;
  return indices.map((index) => {
    const isWorded = worded.includes(index);
    const pitch = Math.floor(isWorded ? wordedPitch : barePitch);
    x += pitch;
    return { index, x: x - pitch, w: pitch - gapOf(barePitch), isWorded };
  });
}

/** Gives the panes their columns, `extra` wider if worded, with a fold wherever indices are omitted. */
function fold(
  left: number,
  pitch: number,
  extra: number,
  panes: readonly Pane[],
  last: number,
  hasWords: (index: number) => boolean,
): Columns {
  const columns: Column[] = [];
  const folds: Fold[] = [];
  const w = pitch - gapOf(pitch);
  let [x, index] = [left, 1];
  const omitUntil = (next: number, room: number) => {
    if (index < next && index <= last) {
      folds.push({ first: index, last: Math.min(last, next - 1), x, w: room - GAP.least });
      x += room;
    }
  };
  for (const { first, count, at } of panes) {
    omitUntil(first, at === 0 ? END_FOLD : pitch);
    for (index = first; index < first + count; index += 1) {
      const isWorded = hasWords(index);
      columns.push({ index, x, w: isWorded ? w + extra : w, isWorded });
      x += isWorded ? pitch + extra : pitch;
    }
  }
  omitUntil(last + 1, END_FOLD);
  return { columns, folds, panes };
}

function gapOf(pitch: number): number {
  return Math.round(clamp(GAP.least, GAP.share * pitch, GAP.most));
}
