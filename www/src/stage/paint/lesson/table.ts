/** Draws a lesson's logs: large cells in as many columns as the longest log needs, and each store beside its log. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import type { ReplicaView } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../canvas/brush.js";
import { TEXT_MIN } from "../../../canvas/canvas-text.js";
import type { Held } from "../../../core/world/details.js";
import { spaced } from "../../../text/message-words.js";
import { say } from "../../../text/say.js";
import { configurationOf, standingIn } from "../../../wasm/membership.js";
import { evidenceOf } from "../../harm/harm.js";
import type { Layout } from "../layout.js";
import { PHONE_WIDTH } from "../layout.js";
import type { LogsPlan, Rect } from "../layout-tables.js";
import { HEADER } from "../layout-tables.js";
import { drawFolded } from "../logs/cells.js";
import { headsOf } from "../logs/logs.js";
import { drawLogLabel } from "../logs/row-label.js";
import type { CalmPanes } from "../logs/window.js";
import type { Picture } from "../stage.js";
import { membershipShown } from "../world/replicas.js";
import { drawBigCell } from "./big-cell.js";
import type { Plain } from "./disc-texts.js";
import { entryAt, PlacedGrid } from "./placed-grid.js";

const CELL_MAX = 208;
/** The table is laid out for at least this many entries, so that the first ones do not move it. */
const COLUMNS_MIN = 3;

export function placeTable(
  layout: Layout,
  plan: LogsPlan,
  picture: Picture,
  calm: CalmPanes,
): PlacedGrid {
  const { view, logs, spotlight, harm, playing } = picture;
  const { area, labelWidth, rowHeight, cellHeight: h } = plan;
  const isPhone = layout.width < PHONE_WIDTH;
  const left = area.x + labelWidth;
  const store = layout.storeBoxes?.[0];
  const room = (store ? store.x - (isPhone ? 3 : 10) : area.x + area.w) - left;
  const named = [
    ...spotlight.cells(),
    ...(harm ? evidenceOf(harm).flatMap(({ index }) => index ?? []) : []),
  ];
  const last = Math.max(logs.overview.last_index, ...named);
  const rows = view.replicas.map((replica) => ({ replica, standing: replica.standing }));
  const columns = Math.max(COLUMNS_MIN, Math.min(last, Math.floor(room / (isPhone ? 22 : 48))));
  const panes = calm.choose({ ...headsOf(rows, logs), last, named }, columns, logs.view, playing);
  const gap = isPhone ? (columns > 5 ? 2 : 5) : room / columns > 90 ? 14 : 8;
  // Entry 1 is always the first leader's no-op, and gets a narrow column.
  const narrow = Math.min(room / columns, panes[0]?.first === 1 ? (isPhone ? 36 : 62) + gap : room);
  const pitch = Math.min(CELL_MAX, 3.6 * h, (room - narrow) / (columns - 1));
  const boxes = view.replicas.flatMap(({ id }) =>
    panes.flatMap(({ first, count, at }) =>
      Array.from({ length: Math.max(0, Math.min(count, last - first + 1)) }, (_, place) => ({
        replica: id,
        index: first + place,
        x: at + place === 0 ? left : left + narrow + (at + place - 1) * pitch,
        y: area.y + HEADER + (id - 0.5) * rowHeight - h / 2,
        w: (at + place === 0 ? narrow : pitch) - gap,
        h,
      })),
    ),
  );
  return new PlacedGrid(plan, panes, last, boxes);
}

export function drawTable(
  brush: Brush,
  layout: Layout,
  grid: PlacedGrid,
  picture: Picture,
  plain: Plain,
): void {
  const { view, logs } = picture;
  drawHeadings(brush, layout, grid, picture.spotlight.cells());
  for (const replica of view.replicas) {
    const row = grid.rowOf(replica.id);
    if (row && grid.plan.labelWidth > 0) {
      const standing = standingIn(
        membershipShown(layout, replica, configurationOf(view)),
        replica.id,
      );
      drawLogLabel(brush, replica, standing, { ...row, w: grid.plan.labelWidth });
    }
    let replaced = 0;
    for (const box of grid.boxes.filter((box) => box.replica === replica.id)) {
      const cell = entryAt(logs, replica, box.index);
      if (cell === "snapshot") {
        replaced = box.index;
      } else if (cell && !replica.corrupt) {
        drawBigCell(brush, box, cell, { terms: plain.terms });
      }
    }
    const [snapshot, whole] = [
      grid.cells(replica.id, 1, replaced),
      grid.cells(replica.id, 1, grid.last),
    ];
    if (replica.corrupt && whole) {
      const { danger } = brush.theme;
      brush
        .box(whole.x, whole.y, whole.w, whole.h, 8)
        .fill(danger.tint)
        .stroke(danger.edge, 1.5, [2, 4]);
      brush
        .font("center", 700, 14)
        .squeezed(
          words.unreadable,
          whole.x + whole.w / 2,
          whole.y + whole.h / 2,
          danger.edge,
          whole.w - 6,
        );
    } else if (snapshot) {
      drawFolded(brush, snapshot, replica.snapshot_index, snapshotValues(replica, picture.store));
    }
    const store = layout.storeBoxes?.[replica.id - 1];
    if (store) {
      drawStore(brush, store, replica, plain.held(replica));
    }
  }
}

function drawHeadings(
  brush: Brush,
  { storeBoxes, width }: Layout,
  grid: PlacedGrid,
  named: readonly number[],
): void {
  const { ink, muted } = brush.theme;
  const y = grid.plan.area.y + HEADER / 2;
  const size = width < PHONE_WIDTH ? TEXT_MIN : 14;
  const columns = grid.boxes.filter(({ replica }) => replica === 1);
  const worded = (index: number) => say(words.entry_number, { index });
  const fits = columns.every(
    ({ index, w }) =>
      brush.font("center", named.includes(index) ? 700 : 400, size).width(worded(index)) <= w + 4,
  );
  for (const { index, x, w } of columns) {
    const isNamed = named.includes(index);
    brush
      .font("center", isNamed ? 700 : 400, size)
      .squeezed(fits ? worded(index) : String(index), x + w / 2, y, isNamed ? ink : muted, w + 4);
  }
  const [store] = storeBoxes ?? [];
  if (store) {
    brush.font("center", 400, size).text(words.store_word, store.x + store.w / 2, y, muted);
  }
}

/** Draws a replica's applied values. A crashed replica has none. */
function drawStore(
  brush: Brush,
  { x, y, w, h }: Rect,
  { status, keys }: ReplicaView,
  { applied }: Held,
): void {
  const { surface, line, ink, muted } = brush.theme;
  if (applied.length === 0) {
    brush
      .font("center", 400, w > 60 ? 14 : TEXT_MIN)
      .text(status === "crashed" ? words.wiped : words.empty, x + w / 2, y + h / 2, muted);
    return;
  }
  const more =
    keys > applied.length && h >= 36
      ? [say(words.more_keys, { count: keys - applied.length })]
      : [];
  const lines = [...applied.map(spaced), ...more];
  const longest = Math.max(...applied.map((text) => text.length + 2));
  const size = Math.max(
    TEXT_MIN,
    Math.round(Math.min(20, (1.3 * w) / longest, (0.68 * h) / lines.length)),
  );
  const pitch = Math.min(1.25 * size, h / lines.length);
  const height = Math.min(h, lines.length * pitch + 16);
  brush
    .box(x, y + (h - height) / 2, w, height, 8)
    .fill(surface)
    .stroke(line, 1.5);
  for (const [at, text] of lines.entries()) {
    const isValue = at < applied.length;
    brush.font("center", isValue ? 700 : 400, isValue ? size : TEXT_MIN);
    brush.squeezed(
      brush.fitted(text, 1.15 * w),
      x + w / 2,
      y + h / 2 + (at - (lines.length - 1) / 2) * pitch,
      isValue ? ink : muted,
      w - 6,
    );
  }
}

/**
 * Returns the key-value pairs in a replica's snapshot as text. They are read from the replica's
 * store, so the result is empty if the replica has applied entries after the snapshot, or if the
 * stage lacks some of its keys.
 */
function snapshotValues(replica: ReplicaView, store: Picture["store"]): string {
  const isKnown = replica.snapshot_index > 0 && replica.last_applied === replica.snapshot_index;
  const pairs = isKnown ? store(replica) : [];
  return pairs.length === replica.keys
    ? pairs.map(({ key, value }) => `${key}=${value}`).join(", ")
    : "";
}
