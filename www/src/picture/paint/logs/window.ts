/**
 * Chooses the log entries that get a column. By default the columns follow the ends of the logs,
 * and also keep the important entries visible: where the logs begin to differ, the commit index,
 * and the inspected entry. The entries in between are folded away. The user can also pin the
 * columns.
 */
import { clamp } from "../layout.js";
import type { LogWindow } from "../look.js";

/** The log indices that the log table tries to keep visible. */
export interface Heads {
  /** The highest last index among all logs. */
  readonly last: number;
  readonly commit: number;
  /** The range of indices at which the logs differ. */
  readonly differ: { readonly first: number; readonly last: number } | undefined;
  /** The index at which a log was just truncated. The logs differed there until now. */
  readonly cut?: number | undefined;
  /** The index of the entry that the user is inspecting. */
  readonly selected: number | undefined;
  /** The indices that a lesson's step is about. They take priority over all others. */
  readonly named: readonly number[];
  /** The last log index of each running replica that is a member of the cluster. */
  readonly ends: readonly number[];
}

/**
 * A run of `count` adjacent columns. It starts at column `at`, which shows the log index `first`.
 */
export interface Pane {
  readonly first: number;
  readonly count: number;
  readonly at: number;
}

/**
 * The minimum number of columns reserved for the newest entries. A table with fewer than eight
 * columns reserves half of them. Entries that a lesson step names may take all but one of these
 * columns.
 */
const TAIL_MIN = 4;

interface Range {
  readonly from: number;
  readonly to: number;
}

export function choosePanes(heads: Heads, columns: number, window: LogWindow): Pane[] {
  const { last } = heads;
  if (columns <= 0) {
    return [];
  }
  if (window.first !== undefined) {
    const most = Math.max(1, last - Math.floor(columns / 2));
    return [{ first: Math.max(1, Math.min(window.first, most)), count: columns, at: 0 }];
  }
  if (last <= columns) {
    return [{ first: 1, count: columns, at: 0 }];
  }
  const named: Range[] = [...new Set(heads.named)]
    .filter((index) => index <= last)
    .map((index) => ({ from: index, to: index }));
  const wanted = [...named, ...interests(heads, columns)];
  let parts: Range[] = [];
  let tail = tailOf(last, columns);
  for (let turns = wanted.length; turns >= 0; turns -= 1) {
    const missing = wanted.find((range) => ![...parts, tail].some((part) => holds(part, range)));
    if (!missing) {
      break;
    }
    const more = merged([...parts, missing]);
    const taken = more.reduce((sum, { from, to }) => sum + to - from + 2, 0);
    const least = named.includes(missing) ? 1 : Math.min(TAIL_MIN, Math.floor(columns / 2));
    // Giving this range its own columns shortens the tail (the newest entries). That must not hide
    // an entry that the lesson step names.
    const keepsNamed =
      named.includes(missing) ||
      named.every((range) =>
        [...more, tailOf(last, columns - taken)].some((part) => holds(part, range)),
      );
    if (columns - taken < least || !keepsNamed) {
      wanted.splice(wanted.indexOf(missing), 1);
      continue;
    }
    parts = more;
    tail = tailOf(last, columns - taken);
  }
  return panesOf(merged([...parts, tail]), columns);
}

/**
 * The minimum time between two moves of the log columns while the world runs. With thousands of
 * entries per second, the columns would otherwise flicker.
 */
export const CALM_MS = 500;

export class CalmPanes {
  #held: { panes: Pane[]; heads: Heads; columns: number; window: LogWindow } | undefined;
  #movedMs = 0;

  /** `columns` is the wanted number, which may change with each entry. Held panes stay while they have at most `fitting`. */
  choose(
    heads: Heads,
    columns: number,
    window: LogWindow,
    playing: boolean,
    fitting = columns,
  ): Pane[] {
    const held = this.#held;
    const nowMs = performance.now();
    const asked =
      !held ||
      held.columns > fitting ||
      held.window !== window ||
      held.heads.selected !== heads.selected ||
      held.heads.last > heads.last;
    if (playing && !asked && nowMs - this.#movedMs < CALM_MS) {
      return held.panes;
    }
    // Leave room for the entries that will arrive before the columns move again, so that they
    // appear in view.
    const grown = playing && !asked ? heads.last - held.heads.last : 0;
    const ahead = grown < TAIL_MIN ? 0 : clamp(0, columns - TAIL_MIN, grown);
    const panes = choosePanes({ ...heads, last: heads.last + ahead }, columns, window);
    if (JSON.stringify(panes) !== JSON.stringify(held?.panes)) {
      this.#movedMs = nowMs;
    }
    this.#held = { panes, heads, columns, window };
    return panes;
  }
}

/** Returns the ranges of indices that should be visible, most important first. */
function interests({ last, commit, differ, cut, selected, ends }: Heads, columns: number): Range[] {
  const range = (from: number, to: number) => ({ from: Math.max(1, from), to: Math.min(last, to) });
  const wanted: Range[] = [];
  if (selected !== undefined && selected <= last) {
    wanted.push(range(selected - 1, selected + 1));
    // If its neighbours do not fit, show at least the entry itself.
    wanted.push(range(selected, selected));
  }
  if (differ) {
    const most = Math.max(3, Math.floor(columns * 0.4));
    wanted.push(range(differ.first - 1, Math.min(differ.last, differ.first - 2 + most)));
    // If the whole range does not fit, show at least the index where the logs diverge.
    wanted.push(range(differ.first - 1, differ.first));
  }
  if (cut !== undefined && cut <= last) {
    wanted.push(range(cut - 1, cut + 1));
  }
  wanted.push(range(commit, commit + 1));
  // Show the end of the shortest log among the running members. The range moves in steps of three,
  // so that it stays readable.
  const least = Math.min(...ends);
  if (Number.isFinite(least) && least > 0) {
    const start = Math.floor((least - 1) / 3) * 3;
    wanted.push(range(start, start + 4));
  }
  return wanted;
}

/**
 * Returns the range of indices at the end of the logs that fills `columns` columns. The range
 * advances several columns at a time, because cells that moved with each new entry would be
 * unreadable.
 */
function tailOf(last: number, columns: number): Range {
  const leap = Math.max(1, Math.ceil(columns / 5));
  const from = last <= columns ? 1 : Math.ceil((last - columns) / leap) * leap + 1;
  return { from, to: from + columns - 1 };
}

function holds(part: Range, range: Range): boolean {
  return range.from >= part.from && range.to <= part.to;
}

/** Sorts the ranges, and merges those that overlap, touch or are only one entry apart. */
function merged(ranges: readonly Range[]): Range[] {
  const all: Range[] = [];
  for (const range of [...ranges].sort((a, b) => a.from - b.from)) {
    const before = all.at(-1);
    if (before && range.from <= before.to + 2) {
      all[all.length - 1] = { from: before.from, to: Math.max(before.to, range.to) };
    } else {
      all.push(range);
    }
  }
  return all;
}

/**
 * Assigns columns to the ranges of indices, from left to right. One column between two ranges
 * stands for the omitted entries. The last range gets all remaining columns.
 */
function panesOf(ranges: readonly Range[], columns: number): Pane[] {
  const panes: Pane[] = [];
  let at = 0;
  for (const [place, { from, to }] of ranges.entries()) {
    const isLast = place === ranges.length - 1;
    const count = isLast ? columns - at : to - from + 1;
    // After merging, the last range may have more entries than there are columns left.
    const first = isLast && to - from + 1 > count ? to - count + 1 : from;
    panes.push({ first, count, at });
    at += count + 1;
  }
  return panes;
}
