/** Draws a replica's store as a few lines in a box, in its disc or after its log. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { datum } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Replica } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import { clamp, type Rect } from "../layout.js";

export const KEY_ORDER = new Intl.Collator("en", { numeric: true }).compare;
export const LINE_HEIGHT_MIN = 12;
const LINES_MAX = 3;
const TEXT_MAX = 20;
const PADDING = 3;
/** The width of a box in a disc, as a share of the radius. */
const WIDTH_IN_DISC = 1.56;
/** A line is narrowed by up to this factor before it is cut short. */
const SQUEEZE = 1.25;

/** A key, and its value if the store has one. */
interface Pair {
  readonly key: string;
  readonly value: string | undefined;
}

export interface StoreLines {
  readonly pairs: readonly Pair[];
  /** The last line, which counts the omitted keys or says why there are none. */
  readonly note: string | undefined;
  readonly isEmpty?: boolean;
  /** True if each value is on a line below its key. */
  readonly isStacked?: boolean;
}

/** Chooses the lines for a box of the given height. */
export function storeLines({ store, status }: Replica, height: number): StoreLines {
  if (status === "crashed" || !store) {
    return { pairs: [], note: status === "crashed" ? words.off : undefined };
  }
  if (store.keys === 0) {
    return { pairs: [], note: words.empty, isEmpty: true };
  }
  const room = clamp(1, Math.floor(height / LINE_HEIGHT_MIN), LINES_MAX);
  const pairs = store.pairs
    .slice(0, store.keys <= room ? room : room - 1)
    .sort((a, b) => KEY_ORDER(a.key, b.key));
  const count = store.keys - pairs.length;
  const note = pairs.length > 0 ? say(words.more_keys, { count }) : say(words.key_count, { count });
  return {
    pairs,
    note: count > 0 ? note : undefined,
  };
}

/** Returns only the key last used and a count of the others, if the picture has a list of them. */
export function lastUsedLines(
  { id, store }: Replica,
  { scene, layout }: Picture,
  height = Infinity,
): StoreLines | undefined {
  const row = layout.storeList && store?.keys ? scene.stores?.rows[0] : undefined;
  if (!row || !store) {
    return undefined;
  }
  const own = row.versions.find(({ holders }) => holders.includes(id));
  const count = store.keys - (own?.value === undefined ? 0 : 1);
  // Without the note, the store would seem to have lost its other keys.
  const note =
    count > 0 && height >= 2 * LINE_HEIGHT_MIN ? say(words.more_keys, { count }) : undefined;
  return { pairs: [{ key: row.key, value: own?.value }], note };
}

export function storeWidthInDisc(r: number): number {
  return Math.max(4 * TEXT_MIN, WIDTH_IN_DISC * r);
}

/** Returns the least width of a box in which none of the pairs is cut short. */
export function boxWidthFor(brush: Brush, pairs: readonly Pair[]): number {
  const widths = pairs.map((pair) => brush.font("center", 700).width(pairText(pair, "=")));
  return Math.ceil(Math.max(0, ...widths) / SQUEEZE) + 2 * PADDING;
}

/** Stacks the lines if they would be cut short in a box of this width. The value then takes the note's line. */
export function stackedIfLong(brush: Brush, lines: StoreLines, w: number): StoreLines {
  return boxWidthFor(brush, lines.pairs) > w
    ? { ...lines, note: undefined, isStacked: true }
    : lines;
}

function emptyText(brush: Brush, room: number): string {
  const fits = brush.font("center", 400).width(words.empty_store) <= SQUEEZE * room;
  return fits ? words.empty_store : words.empty_store_short;
}

export function pairText({ key, value }: Pair, sign: string): string {
  return datum(key) + sign + heldText(value);
}

/** The logs also write an absent value as a dash. */
function heldText(value: string | undefined): string {
  return value === undefined ? "–" : datum(value);
}

export function lineCount({ pairs, note, isStacked }: StoreLines): number {
  return pairs.length * (isStacked ? 2 : 1) + (note ? 1 : 0);
}

/** Draws the lines. In a column all boxes are equally wide; elsewhere a box fits its text. */
export function drawStoreBox(
  brush: Brush,
  { x, y, w, h }: Rect,
  lines: StoreLines,
  isInColumn = false,
): void {
  const { surface, line, ink, muted } = brush.theme;
  const { pairs } = lines;
  const count = lineCount(lines);
  const pitch = clamp(LINE_HEIGHT_MIN, (h - PADDING) / count, TEXT_MAX + 2 * PADDING);
  const room = w - 2 * PADDING;
  const textsWith = (sign: string) => pairs.map((pair) => pairText(pair, sign));
  const widest = (texts: string[]) => Math.max(1, ...texts.map((text) => brush.width(text)));
  // A long value first makes the letters smaller, then loses its spaces, and only then its end.
  brush.font("center", 700);
  const texts = lines.isStacked
    ? pairs.flatMap(({ key, value }) => [`${datum(key)}=`, heldText(value)])
    : textsWith(widest(textsWith(" = ")) <= room ? " = " : "=");
  const size = Math.floor(
    clamp(
      TEXT_MIN,
      (TEXT_MIN * (room - PADDING)) / widest(texts),
      Math.min(TEXT_MAX, 0.84 * pitch),
    ),
  );
  // A column has the heading “store”. Elsewhere, a bare “empty” would seem to deny the log's entries.
  const namesItself = lines.isEmpty && !isInColumn;
  const note = namesItself ? emptyText(brush, w - PADDING) : lines.note;
  const noteSize = pairs.length > 0 || namesItself ? TEXT_MIN : Math.min(13, size);
  const wanted = Math.max(
    (widest(texts) * size) / TEXT_MIN,
    brush.font("center", 400, noteSize).width(note ?? ""),
  );
  const [width, height] = [
    isInColumn ? w - 2 : Math.min(w, wanted + 5 * PADDING),
    Math.min(h - 1, count * pitch + 3 * PADDING),
  ];
  if (pairs.length > 0 || !isInColumn) {
    brush
      .box(x + (w - width) / 2, y + (h - height) / 2, width, height, Math.min(9, height / 3))
      .fill(surface);
    if (isInColumn) {
      brush.stroke(line);
    }
  }
  const lineAt = (at: number) => y + h / 2 + (at - (count - 1) / 2) * pitch;
  if (note) {
    brush.squeezed(note, x + w / 2, lineAt(count - 1), muted, w - PADDING);
  }
  brush.font("center", 700, size);
  for (const [at, text] of texts.entries()) {
    brush.squeezed(brush.fittedPair(text, SQUEEZE * room), x + w / 2, lineAt(at), ink, room);
  }
}
