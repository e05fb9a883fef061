/**
 * Chooses the keys that the list has room for, and places their texts. Each version of a key is a value
 * and its holders. They form columns where the list is wide, and wrap where it is narrow.
 */
import stage from "../../../../../src/text/en/stage.json" with { type: "json" };
import words from "../../../../../src/text/en/store.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { hasItalics } from "../../canvas/canvas-text.js";
import type { KeyRow, StoresSummary, Version } from "../../scene/stores.js";
import type { Rect } from "../layout.js";
import { KEY_ORDER } from "../world/store-box.js";
import { downTexts, holderTexts, newKeyText, omittedTexts, valueText } from "./phrases.js";

const SMALL = { size: 12, pitch: 17, heading: 22, padding: 7, gap: 8 };
const LARGE = { size: 14, pitch: 20, heading: 25, padding: 12, gap: 20 };
const PITCH_MAX = 26;
/** A list of this width gets a second column before it omits keys. */
export const TWO_COLUMNS_FROM = 520;
const LARGE_FROM = { w: 480, h: 200 };
/** A key or value that is no wider than this many Chinese characters wraps before it is cut short. */
const WHOLE = { key: 12, value: 16 };
/** The shares of the width for the column of keys, and the least ones for a long key and a long value. */
const SHARES = { keys: 0.42, key: 0.3, value: 0.45 };
/** The share for a long key or value in a tight row, which also merges old values and shortens their holders. */
const TIGHT_SHARE = 0.3;
/** A key with more versions gets one line for each state. */
const VERSIONS_MAX = 4;

export interface ListText {
  readonly kind: "title" | "key" | "value" | "absence" | "holders" | "more" | "down" | "note";
  readonly text: string;
  /** The text's line. A wider text is cut short. */
  readonly box: Rect;
}

export interface ListRow {
  readonly key: string;
  /** The versions for which the row stands. It shows the state of the first. */
  readonly versions: readonly [Version, ...Version[]];
  readonly box: Rect;
  readonly texts: readonly ListText[];
}

export interface StoreList {
  readonly summary: StoresSummary;
  readonly area: Rect;
  readonly size: number;
  readonly rows: readonly ListRow[];
  /** The heading, and the notes below the rows. */
  readonly texts: readonly ListText[];
  /** The full wording of the count of omitted keys. */
  readonly omitted: string | undefined;
}

/** A text before it has a place. */
interface Piece {
  readonly kind: ListText["kind"];
  readonly text: string;
  readonly w: number;
}

interface Draft extends Pick<ListRow, "key" | "versions"> {
  readonly pieces: readonly Piece[];
}

export function listFont(brush: Brush, kind: ListText["kind"], size: number): Brush {
  const isBold = kind === "title" || kind === "key";
  return brush.font("left", isBold ? 700 : 400, size, kind === "absence" && hasItalics());
}

/** Returns the width in which each key has one line, while the replicas agree. */
export function listWidthFor(brush: Brush, { rows, total, compared }: StoresSummary): number {
  const { size, padding, gap } = SMALL;
  const widest = (kind: ListText["kind"], texts: string[]) => {
    listFont(brush, kind, size);
    return Math.ceil(Math.max(0, ...texts.map((text) => brush.width(text))));
  };
  const keys = rows.map(({ key }) => valueText(key));
  const values = rows.flatMap(({ versions }) => versions.flatMap(({ value }) => value ?? []));
  const holders = [say(words.some, { count: total, total })];
  const texts =
    widest("key", keys) + widest("value", values.map(valueText)) + widest("holders", holders);
  const note = widest("note", compared ? [say(words.partly_compared, { count: compared })] : []);
  return Math.max(texts + 2 * gap, note) + 2 * padding;
}

export function arrangeList(brush: Brush, area: Rect, summary: StoresSummary): StoreList {
  const measures = area.w >= LARGE_FROM.w && area.h >= LARGE_FROM.h ? LARGE : SMALL;
  // A few keys get higher rows. Each keeps room for a second value, so that a write does not change the height.
  const pitch = Math.min(PITCH_MAX, Math.floor((area.h - measures.heading) / (2 * summary.keys)));
  const airy =
    pitch > measures.pitch && new Arranger(brush, area, summary, { ...measures, pitch }).arrange();
  if (airy && !airy.omitted) {
    return airy;
  }
  const single = new Arranger(brush, area, summary, measures).arrange();
  if (!single.omitted || area.w < TWO_COLUMNS_FROM) {
    return single;
  }
  const double = new Arranger(brush, area, summary, { ...measures, gap: SMALL.gap }, 2).arrange();
  const isWhole = ({ kind, text, box }: ListText) =>
    listFont(brush, kind, measures.size).width(text) <= box.w;
  const isBetter =
    keysIn(double.rows).length > keysIn(single.rows).length &&
    double.rows.every(({ texts }) => texts.every(isWhole));
  return isBetter ? double : single;
}

function keysIn(rows: readonly ListRow[]): string[] {
  return [...new Set(rows.map(({ key }) => key))];
}

class Arranger {
  readonly #brush: Brush;
  readonly #area: Rect;
  readonly #summary: StoresSummary;
  readonly #measures: typeof SMALL;
  readonly #columns: 1 | 2;
  /** The width of a line. */
  readonly #room: number;

  constructor(
    brush: Brush,
    area: Rect,
    summary: StoresSummary,
    measures: typeof SMALL,
    columns: 1 | 2 = 1,
  ) {
    this.#brush = brush;
    this.#area = area;
    this.#summary = summary;
    this.#measures = measures;
    this.#columns = columns;
    this.#room = area.w / columns - 2 * this.#measures.padding;
  }

  arrange(): StoreList {
    const { size, pitch, heading, padding, gap } = this.#measures;
    const summary = this.#summary;
    const area = this.#area;
    const notes = this.#notes();
    const bottom = area.y + area.h - 2 - notes.length * pitch;
    const rows = this.#rowsAbove(bottom);
    const title = this.#piece("title", [stage.store]);
    const texts = [
      this.#placed(title, 0, area.y, heading),
      ...notes.map((note, at) => this.#placed(note, 0, bottom + at * pitch, pitch)),
    ];
    const shown = summary.rows.filter(({ key }) => rows.some((row) => row.key === key));
    const differing = summary.differing - shown.filter((row) => row.versions.length > 1).length;
    const omitted =
      summary.keys > shown.length ? omittedTexts(summary.keys - shown.length, differing) : [];
    if (omitted.length > 0) {
      const more = this.#piece("more", omitted, this.#room - title.w - gap);
      texts.push(this.#placed(more, area.w - 2 * padding - more.w, area.y, heading));
    }
    return { summary, area, size, rows, texts, omitted: omitted[0] };
  }

  #notes(): Piece[] {
    const { down, compared } = this.#summary;
    const crossed = downTexts(this.#summary).map((text) => `✕ ${text}`);
    return [
      ...(down.length > 0 ? [this.#piece("down", crossed)] : []),
      ...(compared ? [this.#piece("note", [say(words.partly_compared, { count: compared })])] : []),
    ];
  }

  /** Adds keys in the order of their importance, until one does not fit even in its tight form. */
  #rowsAbove(bottom: number): ListRow[] {
    let chosen: Draft[] = [];
    for (const row of this.#summary.rows) {
      // A tight row is hard to read, so only the first key and the first that differs get one.
      const mustStay =
        chosen.length === 0 ||
        (row.versions.length > 1 && chosen.every(({ key }) => key === chosen[0]?.key));
      const fitting = (mustStay ? [false, true] : [false])
        .map((isTight) => [...chosen, ...this.#drafts(row, isTight)])
        .find((drafts) =>
          this.#inColumns(this.#flow(drafts), bottom).every(({ box }) => box.y + box.h <= bottom),
        );
      if (fitting) {
        chosen = fitting;
      } else if (chosen.length > 0) {
        break;
      }
    }
    return this.#inColumns(this.#flow(chosen), bottom);
  }

  /** Moves the keys that end below `bottom` to the second column, if there is one. */
  #inColumns(rows: ListRow[], bottom: number): ListRow[] {
    const overflowing = rows.find(({ box }) => box.y + box.h > bottom);
    const first = rows.find(({ key }) => key === overflowing?.key)?.box;
    if (!first || this.#columns === 1) {
      return rows;
    }
    const rise = first.y - this.#area.y - this.#measures.heading;
    const moved = <Item extends { box: Rect }>(item: Item): Item => ({
      ...item,
      box: { ...item.box, x: item.box.x + first.w, y: item.box.y - rise },
    });
    return rows.map((row) =>
      row.box.y < first.y ? row : { ...moved(row), texts: row.texts.map(moved) },
    );
  }

  #drafts({ key, versions }: KeyRow, isTight: boolean): Draft[] {
    const { size, gap } = this.#measures;
    const room = this.#room;
    const widest = (kind: Piece["kind"], formsOf: (version: Version) => string[]) =>
      Math.max(...versions.map((version) => this.#piece(kind, formsOf(version)).w));
    const shared =
      room - 2 * gap - widest("holders", (version) => holderTexts(version, this.#summary));
    // A long key or value takes all the room that the other one leaves.
    const free = {
      key:
        shared -
        Math.min(
          SHARES.value * room,
          widest("value", ({ value }) => [valueText(value)]),
        ),
      value: shared - this.#piece("key", [valueText(key)]).w,
    };
    const stored = (kind: "key" | "value", text: string | undefined) => {
      const whole = this.#piece(kind, [valueText(text)]);
      const most = isTight
        ? TIGHT_SHARE * room
        : Math.max(WHOLE[kind] * size, SHARES[kind] * room, free[kind]);
      const isLong = whole.w >= Math.min(Math.floor(room), WHOLE[kind] * size + 1);
      return isLong ? this.#piece(kind, [whole.text], most) : whole;
    };
    const name = stored("key", key);
    const [newest, ...older] = versions;
    const phrase = newKeyText(versions, this.#summary.total);
    if (newest && phrase) {
      const value = stored("value", newest.value);
      const holders = this.#piece("holders", [phrase]);
      if (name.w + value.w + holders.w + 2 * gap <= room) {
        return [{ key, versions: [newest, ...older], pieces: [name, value, holders] }];
      }
    }
    return grouped(versions, isTight || versions.length > VERSIONS_MAX).map((group, at) => {
      const [first, second] = group;
      const value =
        second || first.value === undefined
          ? this.#piece("absence", [second ? words.several_values : words.no_value])
          : stored("value", first.value);
      const together = { ...first, holders: group.flatMap(({ holders }) => holders) };
      const forms = holderTexts(together, this.#summary);
      const rest = room - value.w - gap - (at === 0 ? name.w + gap : 0);
      const brief = isTight && listFont(this.#brush, "holders", size).firstFitting(forms, rest);
      const holders = this.#piece("holders", brief ? [brief] : forms);
      return { key, versions: group, pieces: at === 0 ? [name, value, holders] : [value, holders] };
    });
  }

  /** Places the rows in the order of their keys, so that no use of a key reorders them. */
  #flow(drafts: readonly Draft[]): ListRow[] {
    const { pitch, heading, gap } = this.#measures;
    const room = this.#room;
    const all = drafts.flatMap(({ pieces }) => pieces);
    const widest = (...kinds: Piece["kind"][]) =>
      Math.max(0, ...all.filter(({ kind }) => kinds.includes(kind)).map(({ w }) => w));
    const valuesAt = Math.min(widest("key") + gap, SHARES.keys * room);
    const afterValues = valuesAt + widest("value", "absence") + gap;
    // Holders that have no room for a column end at the right edge.
    const spare = room - afterValues - widest("holders");
    const holdersAt = spare >= 0 ? afterValues + Math.min(spare, gap) : room;
    let y = this.#area.y + heading;
    return drafts
      .toSorted((a, b) => KEY_ORDER(a.key, b.key) || Number(a.key > b.key) - Number(a.key < b.key))
      .map(({ key, versions, pieces }) => {
        const top = y;
        let free = 0;
        const texts = pieces.map((piece, at) => {
          if (free + piece.w > room) {
            free = 0;
            y += pitch;
          }
          // A text leaves its column if the rest of its row then fits on the line.
          const rest = pieces.slice(at).reduce((sum, { w }) => sum + gap + w, -gap);
          const last = room - (free + rest <= room ? rest : piece.w);
          const column = piece.kind === "key" ? 0 : piece.kind === "holders" ? holdersAt : valuesAt;
          const x = Math.max(free, Math.min(column, last));
          free = x + piece.w + gap;
          return this.#placed(piece, x, y, pitch);
        });
        y += pitch;
        return {
          key,
          versions,
          texts,
          box: { ...this.#area, y: top, w: this.#area.w / this.#columns, h: y - top },
        };
      });
  }

  /** Measures the first form of a text that fits, or else the last. */
  #piece(kind: Piece["kind"], forms: readonly string[], most = this.#room): Piece {
    const brush = listFont(this.#brush, kind, this.#measures.size);
    const room = Math.floor(Math.min(most, this.#room));
    const text = brush.firstFitting(forms, room) ?? forms.at(-1) ?? "";
    return { kind, text, w: Math.min(room, Math.ceil(brush.width(text))) };
  }

  #placed({ kind, text, w }: Piece, x: number, y: number, h: number): ListText {
    return { kind, text, box: { x: this.#area.x + this.#measures.padding + x, y, w, h } };
  }
}

function grouped(versions: readonly Version[], byState: boolean): ListRow["versions"][] {
  const groups: [Version, ...Version[]][] = [];
  for (const version of versions) {
    const same = byState && groups.find(([{ state }]) => state === version.state);
    if (same) {
      same.push(version);
    } else {
      groups.push([version]);
    }
  }
  return groups;
}
