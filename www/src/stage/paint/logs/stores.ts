/**
 * Draws the table of key-value stores, with a row for each replica and a column for each key. A
 * value has a dashed box if it differs from the value in the store that has applied most.
 *
 * A row is redrawn only when its content has changed.
 */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { MemberKind, PairView, ReplicaView } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import { HEADER, type Rect, type StoresPlan } from "../layout-tables.js";
import { drawRowLabel } from "./row-label.js";
import { CALM_MS } from "./window.js";

const KEY_ORDER = new Intl.Collator("en", { numeric: true }).compare;
const COLUMN_MAX = 130;

/** The content of a row. */
export interface StoreRow {
  readonly replica: ReplicaView;
  readonly standing: MemberKind;
  /** The store's key-value pairs. The array is the same object until the store changes. */
  readonly pairs: readonly PairView[];
  /** True if the row's replica is selected or has the focus. */
  readonly lit: boolean;
}

export class StorePainter {
  #keys = new KeyColumns();
  #jumps = 0;
  #columns: KeyChoice | undefined;
  /** The content that each row on the canvas currently shows, by row index. */
  #rows: string[] = [];
  /** The wall time at which each row was last drawn. `#chosenMs` is the same for the header. */
  #drawnMs: number[] = [];
  #chosenMs = 0;

  /**
   * Draws the rows that have changed. While time runs, each row is drawn at most twice a second, to
   * avoid flicker. `fresh` is true if the canvas is empty, and `jumps` counts the moves to other
   * moments.
   */
  draw(
    brush: Brush,
    plan: StoresPlan,
    rows: readonly StoreRow[],
    { fresh, playing, jumps }: { fresh: boolean; playing: boolean; jumps: number },
  ): void {
    const nowMs = performance.now();
    const rests = (sinceMs: number) => playing && !fresh && nowMs - sinceMs < CALM_MS;
    if (jumps !== this.#jumps) {
      // Forget the keys seen before the jump, so that the same moment always shows the same keys.
      this.#jumps = jumps;
      this.#keys = new KeyColumns();
    }
    const choose = () =>
      this.#keys.choose(
        rows.map(({ pairs }) => pairs),
        plan.columns,
        Math.max(0, ...rows.map(({ replica }) => replica.keys)),
      );
    const columns = (rests(this.#chosenMs) && this.#columns) || choose();
    const room = plan.w - plan.labelWidth - (columns.left > 0 ? 34 : 0);
    const pitch = Math.min(COLUMN_MAX, room / Math.max(1, columns.shown.length));
    if (fresh || JSON.stringify(columns) !== JSON.stringify(this.#columns)) {
      this.#columns = columns;
      this.#chosenMs = nowMs;
      this.#rows = [];
      drawHeader(brush, plan, columns, pitch);
    }
    // Mark a value as `odd` if it differs from the value in the store that has applied the most
    // entries.
    const newest = newestStore(rows);
    for (const [place, row] of rows.entries()) {
      const values = columns.shown.map((key) => {
        const value = heldAt(row.pairs, key);
        return { value, odd: value !== heldAt(newest, key) };
      });
      const { id, status, role, term } = row.replica;
      const looks = JSON.stringify([id, status, role, term, row.standing, row.lit, values]);
      const known = this.#rows[place];
      if (known !== looks && (known === undefined || !rests(this.#drawnMs[place] ?? 0))) {
        this.#rows[place] = looks;
        this.#drawnMs[place] = nowMs;
        drawRow(brush, plan, place, row, values, pitch, room);
      }
    }
  }
}

/** A store's value for one key. */
interface Held {
  readonly value: string | undefined;
  readonly odd: boolean;
}

/** Draws the header with the visible keys and the number of omitted keys. */
function drawHeader(
  brush: Brush,
  plan: StoresPlan,
  { shown, left }: KeyChoice,
  pitch: number,
): void {
  const { theme } = brush;
  const x = plan.x + plan.labelWidth;
  const middle = plan.y + HEADER / 2 - 1;
  brush.bar(plan.x, plan.y, plan.w, HEADER, theme.ground);
  if (plan.labelWidth > 0 || shown.length === 0) {
    brush.font("left", 600, 12).text(words.store, plan.x + 2, middle, theme.ink);
  }
  for (const [column, key] of shown.entries()) {
    brush.font("left", 600).text(key, x + column * pitch + 5, middle, theme.muted, pitch - 10);
  }
  if (left > 0) {
    brush.font("right", 600).text(`+${left}`, plan.x + plan.w, middle, theme.muted);
  }
}

function drawRow(
  brush: Brush,
  plan: StoresPlan,
  place: number,
  { replica, standing, lit }: StoreRow,
  values: readonly Held[],
  pitch: number,
  room: number,
): void {
  const { theme } = brush;
  const x = plan.x + plan.labelWidth;
  const y = plan.y + HEADER + place * plan.rowHeight;
  const centre = y + plan.rowHeight / 2;
  brush.bar(plan.x - 2, y, plan.w + 2, plan.rowHeight, lit ? theme.accent.tint : theme.ground);
  brush.bar(plan.x, y, plan.w, 1, theme.faint);
  if (plan.labelWidth > 0) {
    drawRowLabel(brush, replica, standing, { x: plan.x, y, w: plan.labelWidth, h: plan.rowHeight });
  }
  if (replica.status === "crashed" || values.length === 0) {
    const note = replica.status === "crashed" ? words.gone : words.empty;
    brush.font("left").text(note, x + 5, centre, theme.muted, room);
    return;
  }
  for (const [column, held] of values.entries()) {
    drawValue(brush, held, { x: x + column * pitch, y, w: pitch, h: plan.rowHeight });
  }
}

function drawValue(brush: Brush, { value, odd }: Held, { x, y, w, h }: Rect): void {
  const { theme } = brush;
  if (odd) {
    brush.box(x + 1, y + 2.5, w - 4, h - 4, 3).stroke(theme.accent.edge, 1.25, [3, 2]);
  }
  brush.font("left", odd ? 600 : 400, h >= 26 ? 13 : TEXT_MIN);
  const text = value === undefined ? "–" : value === "" ? "“”" : value;
  const shown = odd ? brush.fittedEnds(text, w - 10) : text;
  brush.text(shown, x + 5, y + h / 2, value === undefined ? theme.muted : theme.ink, w - 10);
}

function heldAt(pairs: readonly PairView[] | undefined, key: string): string | undefined {
  return pairs?.find((pair) => pair.key === key)?.value;
}

/**
 * Returns the key-value pairs of the replica that has applied the most entries, ignoring crashed
 * replicas. The other stores are compared with these pairs.
 */
function newestStore(rows: readonly StoreRow[]): readonly PairView[] | undefined {
  let newest: StoreRow | undefined;
  for (const row of rows) {
    const { status, last_applied: applied } = row.replica;
    if (status !== "crashed" && applied > (newest?.replica.last_applied ?? -1)) {
      newest = row;
    }
  }
  return newest?.pairs;
}

/** The keys that have a column, and the number of other keys. */
interface KeyChoice {
  readonly shown: readonly string[];
  readonly left: number;
}

/**
 * Chooses the keys to show if not all fit. It picks the keys that changed most recently in any
 * store, and sorts them.
 */
class KeyColumns {
  #stores: readonly (readonly PairView[])[] = [];
  #columns = 0;
  #held = 0;
  #clock = 0;
  /** For each key, its values in all stores, and the value of `#clock` when they last changed. */
  #known = new Map<string, { values: string; changed: number }>();
  #chosen: KeyChoice = { shown: [], left: 0 };

  /**
   * Returns the keys to show. `held` is the number of keys in the largest store, which may be more
   * than `stores` contains.
   */
  choose(stores: readonly (readonly PairView[])[], columns: number, held: number): KeyChoice {
    const same =
      columns === this.#columns &&
      held === this.#held &&
      stores.length === this.#stores.length &&
      stores.every((pairs, at) => pairs === this.#stores[at]);
    if (!same) {
      this.#stores = stores;
      this.#columns = columns;
      this.#held = held;
      this.#note();
      const recent = [...this.#known].sort(
        ([a, x], [b, y]) => y.changed - x.changed || KEY_ORDER(a, b),
      );
      this.#chosen = {
        shown: recent
          .slice(0, columns)
          .map(([key]) => key)
          .sort(KEY_ORDER),
        left: Math.max(0, Math.max(held, recent.length) - columns),
      };
    }
    return this.#chosen;
  }

  #note(): void {
    this.#clock += 1;
    const values = new Map<string, string>();
    for (const [at, pairs] of this.#stores.entries()) {
      for (const { key, value } of pairs) {
        values.set(key, `${values.get(key) ?? ""}\n${at} ${value}`);
      }
    }
    const known = new Map<string, { values: string; changed: number }>();
    for (const [key, now] of values) {
      const before = this.#known.get(key);
      known.set(key, before?.values === now ? before : { values: now, changed: this.#clock });
    }
    this.#known = known;
  }
}
