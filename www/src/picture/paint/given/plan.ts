/**
 * Lays out a table of given logs. The stage has a fixed size and folds entries away, but an author
 * means every entry. So this table grows downwards: its notes move below their rows, and long logs
 * continue in further bands.
 */

import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import type { Brush } from "../../canvas/brush.js";
import { wrapped } from "../../canvas/lines.js";
import type { Scene } from "../../scene/scene.js";
import { clamp, type Rect } from "../layout.js";
import {
  flowLegend,
  flowNote,
  LEGEND,
  lineCount,
  PHRASE,
  type PlacedPhrase,
  widthOf,
} from "./phrases.js";

export const NAME = { size: 14, padding: 10, share: 0.3 };
export const HEADING = { size: 12, height: 26 };
/** The margin and the room after a name. A table is narrow below `NARROW.below`. */
const WIDE = { margin: 20, gap: 14, disc: 34 };
const NARROW = { margin: 12, gap: 6, disc: 28, below: 480 };
/** The distance between columns. Notes stay beside the rows while it is at least `beside`. */
const PITCH = { least: 19, beside: 27, good: 38, padding: 5, worded: 14, most: 150 };
const CELL = { worded: 42, gapShare: 0.1, gapMost: 4, rowGap: 10 };
const EDGE = 10;
/** The room of the words that stand for an empty or unknown log. */
const STRIP_MIN = 110;
/** The notes beside a table of several bands take at most this share of its width. */
const NOTES_SHARE = 0.3;

/** The contents of a table. */
export interface Sheet {
  readonly scene: Scene;
  /** The indices of the first and the last column. */
  readonly first: number;
  readonly last: number;
  /** The title of the rows' notes. */
  readonly heading?: string | undefined;
  /** Short texts in the legend. */
  readonly remarks: readonly string[];
  /** Sentences below the legend, for a picture that stands alone. */
  readonly sentences?: readonly string[] | undefined;
}

/** All rows, for a range of indices. */
export interface Band {
  readonly first: number;
  readonly last: number;
  readonly y: number;
  readonly rows: readonly { readonly box: Rect; readonly name: Rect }[];
}

export interface SheetPlan {
  /** The width that the contents need, which is at most the given one. */
  readonly width: number;
  readonly height: number;
  readonly margin: number;
  readonly bands: readonly Band[];
  readonly cells: {
    readonly x: number;
    readonly w: number;
    readonly h: number;
    readonly pitch: number;
  };
  /** The notes belong to the last band. */
  readonly notes: { readonly x: number; readonly w: number; readonly isBeside: boolean };
  readonly legend: {
    readonly x: number;
    readonly y: number;
    readonly phrases: readonly PlacedPhrase[];
  };
  readonly sentences: { readonly y: number; readonly lines: readonly string[] };
}

export function planSheet(brush: Brush, width: number, sheet: Sheet): SheetPlan {
  const { scene, first, last, heading, remarks } = sheet;
  const { margin, gap, disc } = width < NARROW.below ? NARROW : WIDE;
  brush.font("center", 700, NAME.size);
  const longest = Math.max(...scene.replicas.map(({ name }) => brush.width(name)));
  const nameWidth =
    longest + NAME.padding / 2 <= disc
      ? disc
      : Math.ceil(Math.min(longest + 2 * NAME.padding, NAME.share * width));
  const x = margin + nameWidth + gap;
  const { perBand, cells, notes } = planAcross(brush, sheet, x, width - margin - x, { gap, disc });

  const bands: Band[] = [];
  let y = EDGE;
  for (let from = first; from <= last; from += perBand) {
    const [top, to] = [y, Math.min(last, from + perBand - 1)];
    y += HEADING.height;
    const rows = scene.replicas.map(({ note }) => {
      const lines = to === last && !notes.isBeside ? lineCount(flowNote(brush, note, notes.w)) : 0;
      const box = { x: margin, y, w: notes.x + notes.w - margin, h: cells.h + lines * PHRASE.line };
      y += box.h + CELL.rowGap;
      return { box, name: { x: margin, y: box.y + (cells.h - disc) / 2, w: nameWidth, h: disc } };
    });
    bands.push({ first: from, last: to, y: top, rows });
  }

  // Notes below their rows have no column for their title.
  const texts = heading && !notes.isBeside ? [...remarks, words.votes_below] : remarks;
  const isIndented = lineCount(flowLegend(brush, scene, texts, width - margin - x)) === 1;
  const left = isIndented ? x : margin;
  const legend = {
    x: left,
    y: y + EDGE / 2,
    phrases: flowLegend(brush, scene, texts, width - margin - left),
  };
  const right = Math.max(notes.x + notes.w, left + widthOf(legend.phrases));
  brush.font("left", 400, PHRASE.size);
  const lines = (sheet.sentences ?? []).flatMap((text) => wrapped(brush, text, right - margin));
  const sentences = { y: legend.y + lineCount(legend.phrases) * LEGEND.line, lines };
  const height = sentences.y + lines.length * LEGEND.line + EDGE;
  return {
    width: Math.min(width, right + margin),
    height,
    margin,
    bands,
    cells,
    notes,
    legend,
    sentences,
  };
}

/** Returns the place of an index in a row. Rows count from 0. */
export function cellBox({ bands, cells }: SheetPlan, row: number, index: number): Rect | undefined {
  const band = bands.find(({ first, last }) => index >= first && index <= last);
  const y = band?.rows[row]?.box.y ?? 0;
  return band && { x: cells.x + (index - band.first) * cells.pitch, y, w: cells.w, h: cells.h };
}

/** Divides the room after the names between the columns and the notes. */
function planAcross(
  brush: Brush,
  sheet: Sheet,
  x: number,
  room: number,
  { gap, disc }: Omit<typeof WIDE, "margin">,
) {
  const { scene, first, last, heading = "" } = sheet;
  const count = last - first + 1;
  const entries = scene.replicas.flatMap(({ log }) => log?.entries ?? []);
  const widest = (texts: readonly unknown[]) =>
    Math.ceil(Math.max(0, ...texts.map((text) => brush.width(String(text ?? "")))));
  brush.font("center", 700);
  const terms = widest(entries.map(({ term }) => term));
  brush.font("center");
  const commands = widest(entries.map(({ command }) => command));
  const needed = Math.max(
    terms + 2 * PITCH.padding,
    widest([last]) + PITCH.padding,
    commands && commands + PITCH.worded,
  );
  const least = clamp(PITCH.least, needed, PITCH.most);

  const noteWidth = Math.max(
    Math.ceil(brush.font("left", 400, HEADING.size).width(heading)),
    ...scene.replicas.map(({ note }) => widthOf(flowNote(brush, note, Number.POSITIVE_INFINITY))),
  );
  const aside = noteWidth && noteWidth + gap;
  const isBeside =
    count * least > room
      ? aside <= NOTES_SHARE * room
      : Math.max(STRIP_MIN, count * Math.max(least, PITCH.beside)) + aside <= room;
  const free = isBeside ? room - aside : room;
  // The bands are equally long, so that the last one is never a stub.
  const perBand = Math.ceil(count / Math.ceil(count / Math.max(1, Math.floor(free / least))));
  const pitch = Math.min(
    Math.floor(free / perBand),
    Math.max(PITCH.good, least + 2 * PITCH.padding),
  );
  const w = pitch - Math.min(CELL.gapMost, Math.round(CELL.gapShare * pitch));
  const end = x + Math.max(STRIP_MIN, perBand * pitch) + aside;
  return {
    perBand,
    cells: { x, w, h: commands > 0 ? CELL.worded : disc, pitch },
    notes: isBeside ? { x: end - noteWidth, w: noteWidth, isBeside } : { x, w: room, isBeside },
  };
}
