/** The layout `rows`: each replica before its log, and the messages in a gutter at the left. */

import {
  clamp,
  FOOTER,
  HEADER,
  type Layout,
  type LogsPlan,
  orderOf,
  PHONE_WIDTH,
  type Size,
} from "../layout.js";
import type { StageParts } from "../look.js";
import { DEFAULT_STYLE } from "../style.js";
import { planBand } from "./clients.js";
import type { Needs } from "./needs.js";
import { STORE_RADIUS_MIN } from "./polygon.js";
import { withStoreColumn } from "./tables.js";

/**
 * The measures on a phone and elsewhere. `gutter` is a share of the width. `requests` is the room below the
 * client's card for the labels of its messages.
 */
const PHONE = {
  rowGood: 52,
  rowMax: 110,
  radiusMax: 24,
  cellMax: 50,
  gutter: 0.17,
  afterDisc: 11,
  end: 2,
  bottom: 0,
  chipInset: 0,
  board: 104,
  requests: 54,
};
const WIDE = {
  // In a higher row, the store would move into the disc, and displace the role.
  rowGood: 83,
  rowMax: 168,
  radiusMax: 44,
  cellMax: 72,
  gutter: 0.19,
  afterDisc: 20,
  end: 12,
  bottom: 4,
  chipInset: 12,
  board: 200,
  requests: 0,
};
const ROW_MIN = 36;
/** Rows give up room for the client's messages only while they stay this high. */
const ROW_AIRY = 74;
/** The least height of everything but the rows. */
const SURROUNDINGS = 92;
const HEIGHT_MIN = 270;
const BOARD = { least: 92, share: 0.3, bottom: 6 };
/** The least disc that holds its name and its term. */
const RADIUS_MIN = 15.5;
/** The room for a timer around each disc. */
const TIMER = 6;
const AXIS_RADIUS = 30;
const GUTTER_MAX = 170;
const MENUS = { width: 208, from: 1050 };
/** From this width on, the role and the term stand between a disc and its log. */
const ROLE = { from: 900, width: 104 };
/** The room for each character of an alias and after it, and the greatest share of a row that it takes. */
const ALIAS = { character: 13, gap: 8, share: 0.22 };
const CHIP = { least: 40, most: 60, width: 112 };
/** The gutter of a phone whose chips touch, and the room at its left for the sign between them. */
const CROWDED = { gutter: 0.27, chipInset: 16, rowBelow: CHIP.least + 6 };

export function rowsHeights(width: number, count: number, style = DEFAULT_STYLE) {
  const { rowGood, bottom } = width < PHONE_WIDTH ? PHONE : WIDE;
  const { top } = planBand({ width }, style);
  const around = Math.max(SURROUNDINGS, top + HEADER + FOOTER + bottom);
  return {
    least: Math.max(HEIGHT_MIN, around + ROW_MIN * count),
    good: around + rowGood * count,
  };
}

export function planRows(
  size: Size,
  count: number,
  { style = DEFAULT_STYLE, stores, requests }: StageParts,
  { order, hasBoard, hasAxis, hasEvidence, aliasLength = 0, cast, gainedWidth = 0 }: Needs,
): Layout {
  const { width, height } = size;
  const { band, margin, top } = planBand(size, style, cast);
  const measures = width < PHONE_WIDTH ? PHONE : WIDE;
  const { shares, roomFor } = style.rows;
  const whole = height - top - HEADER - FOOTER - measures.bottom;
  const spare = Math.min(measures.board, BOARD.share * height, whole - count * ROW_MIN);
  // The evidence of a harm needs high rows, and the board's counts would compete with it.
  const wantsBoard = roomFor.includes("board") && hasBoard && !hasEvidence;
  const boardHeight = wantsBoard && spare >= BOARD.least ? Math.floor(spare) : 0;
  const room = whole - boardHeight;
  const lead = requests ? clamp(0, room - count * ROW_AIRY, measures.requests) : 0;
  const rowHeight = Math.floor(Math.min(measures.rowMax, (room - lead) / count));
  const r = clamp(
    RADIUS_MIN,
    Math.min(shares.radius * rowHeight, rowHeight / 2 - TIMER),
    // Beside a time axis, the discs hold the stores.
    hasAxis ? Math.max(measures.radiusMax, AXIS_RADIUS) : measures.radiusMax,
  );
  const usualWidth = width - gainedWidth;
  // Menus open over the messages' gutter, so a large stage makes it wide enough for them.
  const hasMenus = roomFor.includes("menus") && usualWidth >= MENUS.from;
  const isCrowded =
    roomFor.includes("evidence") &&
    hasEvidence &&
    measures === PHONE &&
    rowHeight < CROWDED.rowBelow;
  const { gutter: share, chipInset } = isCrowded ? CROWDED : measures;
  const gutter = hasMenus ? MENUS.width : Math.min(GUTTER_MAX, share * usualWidth);
  const x = Math.round(margin + gutter + 2 * r + measures.afterDisc);
  const y = Math.round(top + Math.max(lead, (room - count * rowHeight) / 2));
  // A stage beyond its full size is scaled up, so cells that grew further would shrink again in a wider window.
  const fullRow = Math.floor((Math.min(height, style.fullSize.height) - SURROUNDINGS) / count);
  const cellHeight = Math.round(
    Math.min(measures.cellMax, shares.cell * Math.min(rowHeight, fullRow)),
  );
  const hasRoles = roomFor.includes("roles") && usualWidth >= ROLE.from;
  const area = { x, y, w: width - x - margin - measures.end, h: HEADER + count * rowHeight };
  const footerX = width < ROLE.from ? 2 * margin : x;
  const logs: LogsPlan = {
    area,
    rows: count,
    shared: false,
    rowHeight,
    cellTop: Math.round((rowHeight - cellHeight) / 2),
    cellHeight,
    label: hasRoles ? "role" : "none",
    labelWidth: hasRoles ? ROLE.width : 0,
    ...(aliasLength > 0 && {
      label: "alias",
      labelWidth: Math.round(
        Math.min(ALIAS.character * aliasLength + ALIAS.gap, ALIAS.share * area.w),
      ),
    }),
    storeWidth: 0,
    footer: { x: footerX, y: y + area.h, w: x + area.w - footerX, h: FOOTER },
  };
  const middles = orderOf({ count }).map(
    (id) => y + HEADER + (orderOf({ order, count }).indexOf(id) + 0.5) * rowHeight,
  );
  const chip = {
    x: margin + chipInset,
    w: Math.min(CHIP.width, gutter - chipInset - TIMER),
    h: Math.min(rowHeight - 2, clamp(CHIP.least, cellHeight, CHIP.most)),
  };
  const layout: Layout = {
    ...size,
    ...band,
    kind: "rows",
    count,
    replicas: middles.map((y) => ({ x: margin + gutter + r, y, r, labelX: 0, labelY: 0 })),
    spacing: rowHeight,
    field: { width: x - TIMER, height: y + area.h },
    logs,
    order,
    board:
      boardHeight > 0
        ? {
            x: margin,
            y: y + area.h + FOOTER,
            w: width - 2 * margin,
            h: boardHeight - BOARD.bottom,
          }
        : undefined,
    // The evidence is in the gutter, so that it neither hides a store nor looks like one.
    evidence: middles.map((y) => ({ ...chip, y: y - chip.h / 2 })),
  };
  if (hasAxis) {
    return { ...layout, logs: undefined, axis: area, hasStoresInDiscs: true };
  }
  if (!stores) {
    return layout;
  }
  return roomFor.includes("stores in discs") && r >= STORE_RADIUS_MIN
    ? { ...layout, hasStoresInDiscs: true }
    : withStoreColumn(layout);
}
