/**
 * Chooses the indices that get a column, and the columns that show their commands. When space is
 * short, values are shortened, then older entries shrink to their terms, and then they are folded away.
 */

import { clamp, type LogsPlan, type Rect } from "../layout.js";
import type { LogWindow } from "../look.js";
import { type CommandPitches, sharedPitches, sum } from "./pitches.js";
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
  /** The first index at which the logs conflict, or just did. It keeps its commands after the named ones. */
  readonly conflict?: number | undefined;
  /** The number of the latest entries whose commands matter more than the columns of older ones. */
  readonly latest: number;
  /** True if entries that all fit as terms are not folded away for the latest commands. */
  readonly keepsAll: boolean;
  /** The width of the widest term. */
  readonly termWidth: number;
  /** Measures the commands at an index. It is `undefined` if no command can be shown. */
  readonly measure: ((index: number) => CommandPitches) | undefined;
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
/** Beside commands, such a column shrinks to this room around the digits, or this share of its height. */
const TIGHT = { padding: 8, share: 0.4 };
/** Spare room widens a column with commands up to this multiple of its height. */
const WORDED_WIDEST = 2.7;
const GAP = { share: 0.08, least: 2, most: 10 };
/** The width of a fold at either end of the table. */
const END_FOLD = 14;
/** The most named entries that keep their commands in a folded log. */
const NAMED_MAX = 2;
/** A folded log keeps room for a chosen entry and the one after it. */
const PANE_MIN = 2;
/** A conflict shows in the terms around it, so commands leave a longer log at least this many columns. */
const CONFLICT_COLUMNS = 8;

/** The columns before they have their widths. */
interface Choice {
  readonly panes: readonly Pane[];
  /** The width for those columns, without the folds at the ends. */
  readonly room: number;
  /** The least pitch of a column. */
  readonly bare: number;
  /** The indices that get their commands while there is room, the most important first. */
  readonly wanted: readonly number[];
}

/** Picks the indices for `count` columns, if not all can be shown. Without their commands, `fitting` columns have room. */
type ChoosePanes = (count: number, fitting?: number) => Pane[];

export function planColumns(plan: LogsPlan, needs: ColumnNeeds, choose: ChoosePanes): Columns {
  const { last, named, measure } = needs;
  const { panes, room, bare, wanted } = chooseColumns(plan, needs, choose);
  // A fold between two panes takes the place of a column.
  const places = panes.flatMap((pane) => [...(pane.at > 0 ? [undefined] : []), ...indicesIn(pane)]);
  const inSight = [...new Set(wanted)].filter((index) => places.includes(index));
  const worded = affordable(inSight, room - places.length * bare, bare, measure);
  const claims = places.map((index = 0) => ({
    pitches: worded.get(index),
    isNamed: named.includes(index),
  }));
  const pitches = sharedPitches(claims, room, {
    bare,
    bareMost: Math.max(NARROW.least, NARROW.widest * plan.cellHeight),
    even: Math.min(room / Math.max(COLUMNS_MIN, places.length), WORDED_WIDEST * plan.cellHeight),
  });
  const gap = gapOf(Math.min(...pitches));
  const columns: Column[] = [];
  const folds: Fold[] = [];
  let x = plan.area.x + plan.labelWidth;
  const omitUntil = (next: number, width: number) => {
    const first = (columns.at(-1)?.index ?? 0) + 1;
    if (first < next && first <= last) {
      folds.push({ first, last: Math.min(last, next - 1), x, w: width - GAP.least });
      x += width;
    }
  };
  for (const pane of panes) {
    omitUntil(pane.first, pitches[pane.at - 1] ?? END_FOLD);
    for (const [at, index] of indicesIn(pane).entries()) {
      const pitch = pitches[pane.at + at] ?? bare;
      columns.push({ index, x, w: pitch - gap, isWorded: worded.has(index) });
      x += pitch;
    }
  }
  omitUntil(last + 1, END_FOLD);
  return { columns, folds, panes };
}

/** Returns the columns for later entries, as many as fit into the rest of a row's strip. */
export function spareColumns(columns: readonly Column[], strip: Rect): Column[] {
  const last = columns.at(-1);
  const firstPitch = Math.floor(Math.min(strip.w / COLUMNS_MIN, WORDED_WIDEST * strip.h));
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

function chooseColumns(plan: LogsPlan, needs: ColumnNeeds, choose: ChoosePanes): Choice {
  const { last, conflict, termWidth, measure, tagWidth = 0, window } = needs;
  const room = plan.area.w - plan.labelWidth - plan.storeWidth - tagWidth;
  const least = termWidth + NARROW.padding;
  const usual = clamp(NARROW.least, NARROW.share * plan.cellHeight, NARROW.most);
  const narrow = Math.floor(Math.max(least, Math.min(usual, room / COLUMNS_WANTED)));
  const tight = Math.floor(
    Math.min(narrow, Math.max(termWidth + TIGHT.padding, TIGHT.share * plan.cellHeight)),
  );
  const named = [...new Set(needs.named)].slice(0, NAMED_MAX);
  const newest = (count: number) =>
    indicesIn({ first: last - count + 1, count })
      .filter((index) => index > 0)
      .reverse();
  const conflicts = conflict === undefined ? [] : [conflict];
  const aroundConflict = last <= COLUMNS_WANTED ? last : CONFLICT_COLUMNS;
  const staysWhole = needs.keepsAll && last * narrow <= room;
  // These commands take the room that they need. The other entries share the rest.
  const urgent =
    window.zoom === 1 && needs.latest > 0 && !staysWhole
      ? [...new Set([...named, ...conflicts, ...newest(needs.latest)])]
      : [];
  const kept = conflict
    ? affordable(urgent, room - END_FOLD - aroundConflict * tight, tight, measure)
    : affordable(urgent, room - END_FOLD, 0, measure);
  const extra = (form: keyof CommandPitches) =>
    sum([...kept.values()].map((pitches) => Math.max(0, pitches[form] - tight)));
  const fitsAll = last * (kept.size > 0 ? tight : narrow) + extra("least") <= room;
  if (window.zoom === 1 && (window.first ?? 1) === 1 && fitsAll) {
    const wanted = [...needs.named, ...conflicts, ...newest(last)];
    return { panes: [{ first: 1, count: last, at: 0 }], room, bare: tight, wanted };
  }
  if (kept.size > 0) {
    // Since a fold is needed anyway, it also makes room for the values.
    const beside = Math.floor((room - END_FOLD - extra("whole")) / tight);
    const count = Math.max(conflict ? aroundConflict : PANE_MIN, kept.size, beside);
    const panes = choose(count, Math.max(count, Math.floor((room - END_FOLD) / tight)));
    const shown = panes.flatMap(indicesIn).filter((index) => index <= last);
    const ends = Number(shown[0] !== 1) + Number(shown.at(-1) !== last);
    const wanted = [...named, ...conflicts, ...shown.reverse()];
    return { panes, room: room - ends * END_FOLD, bare: tight, wanted };
  }
  // The reader can give all columns their commands by zooming in, or one by choosing its entry.
  const widest = (indices: readonly number[]) =>
    Math.max(0, ...indices.map((index) => measure?.(index).good ?? 0));
  const isZoomed = window.zoom > 1 && measure !== undefined;
  const base = isZoomed ? Math.max(narrow, widest(newest(COLUMNS_WANTED))) : narrow;
  const pitch = Math.floor(Math.max(least, window.zoom * base));
  const inner = room - 2 * END_FOLD;
  const forNamed = named.length * Math.max(0, widest(named) - pitch);
  const count = Math.max(1, Math.floor((inner - forNamed) / pitch));
  const panes = choose(count);
  const wanted = isZoomed ? panes.flatMap(indicesIn) : named;
  return { panes, room: inner, bare: Math.min(pitch, Math.floor(inner / count)), wanted };
}

/** Measures the first of some indices, as long as `spare` can widen their columns from `bare` to hold their commands. */
function affordable(
  indices: readonly number[],
  spare: number,
  bare: number,
  measure: ColumnNeeds["measure"],
): Map<number, CommandPitches> {
  const worded = new Map<number, CommandPitches>();
  let rest = spare;
  for (const index of indices) {
    const pitches = measure?.(index);
    rest -= Math.max(0, (pitches?.least ?? 0) - bare);
    if (!pitches || rest < 0) {
      break;
    }
    worded.set(index, pitches);
  }
  return worded;
}

function indicesIn({ first, count }: Pick<Pane, "first" | "count">): number[] {
  return Array.from({ length: count }, (_, at) => first + at);
}

function gapOf(pitch: number): number {
  return Math.round(clamp(GAP.least, GAP.share * pitch, GAP.most));
}
