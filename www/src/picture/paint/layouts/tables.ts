/** Lays out the rows of the logs, and the stores that have no room in discs. */

import {
  clamp,
  FOOTER,
  HEADER,
  type Layout,
  LINKED_MAX,
  type LogsPlan,
  MARGIN,
  type Rect,
  type StoresPlan,
} from "../layout.js";
import type { StageParts } from "../look.js";
import { DEFAULT_STYLE } from "../style.js";

/**
 * The tables' height on a stage of full size. A larger stage is scaled up, so cells that grew with any
 * further height would shrink again in a wider window.
 */
export const FULL_HEIGHT = DEFAULT_STYLE.fullSize.height - MARGIN;
const CELL_MAX = 41;
/** The height of the line with a row's name and role. It takes only room that the cells cannot use. */
const CAPTION = 18;
const TITLE = 20;
/** The room between two rows of cells. The larger one holds the marks of an inspected replica. */
const ROW_GAP = { small: 4, captioned: 7, large: 8, from: 32 };
const ROW = { least: 21, good: 27, roomy: 46, full: CELL_MAX + ROW_GAP.large, most: 78 };
const LABEL = { narrow: 42, wide: 56, from: 480, shared: 104 };
/** A large cluster's rows show its leader, the replicas that keep up, and some that do not. */
const SHARED = { least: 4, most: 8, rowMax: 36 };
const STORE_ROW_MAX = 32;
const STORE_COLUMN = { share: 0.17, least: 56, most: 112, gap: 4 };
/** The height that two lines of a store need. */
const STORE_HEIGHT = 26;

export function tablesHeight(
  count: number,
  wanted: StageParts,
  rows: "least" | "good" | "roomy" | "full",
): number {
  const isCrowd = count > LINKED_MAX;
  const logRows = isCrowd ? SHARED[rows === "least" ? "least" : "most"] : count;
  const logs = HEADER + logRows * Math.min(ROW[rows], isCrowd ? SHARED.rowMax : ROW.most) + FOOTER;
  const stores = HEADER + storeRows(count, wanted) * Math.min(ROW[rows], STORE_ROW_MAX);
  return (wanted.logs ? logs : 0) + (wanted.stores ? stores : 0);
}

/** Lays out the logs above the stores. If both do not fit, omits the stores. */
export function planTables(
  rect: Rect,
  count: number,
  wanted: StageParts,
): Pick<Layout, "logs" | "stores"> {
  if (count === 0 || rect.h < tablesHeight(count, wanted, "least")) {
    return wanted.logs && wanted.stores
      ? planTables(rect, count, { ...wanted, stores: false })
      : {};
  }
  if (!wanted.stores) {
    return { logs: wanted.logs ? planLogs(rect, count) : undefined };
  }
  const rows = storeRows(count, wanted);
  const spare =
    (rect.h - tablesHeight(count, wanted, "least")) /
    (rows + (wanted.logs ? Math.min(count, SHARED.most) : 0));
  const rowHeight = Math.floor(Math.min(STORE_ROW_MAX, ROW.least + spare));
  const h = HEADER + rows * rowHeight;
  const logs = wanted.logs ? planLogs({ ...rect, h: rect.h - h }, count) : undefined;
  const y = logs?.footer ? logs.footer.y + FOOTER : Math.round(rect.y + (rect.h - h) / 2);
  const stores: StoresPlan = { ...rect, y, h, rows, rowHeight, labelWidth: LABEL.wide };
  return { logs, stores };
}

/** Lays out the indices and the rows in the middle of a rectangle. */
export function planLogRows(rect: Rect, rows: number, rowMax: number): LogsPlan {
  const rowHeight = Math.min(rowMax, Math.floor((rect.h - HEADER) / rows));
  const h = HEADER + rows * rowHeight;
  return {
    area: { ...rect, y: Math.round(rect.y + (rect.h - h) / 2), h },
    rows,
    shared: false,
    rowHeight,
    cellTop: ROW_GAP.small / 2,
    cellHeight: cellIn(rowHeight),
    label: "name",
    labelWidth: rect.w >= LABEL.from ? LABEL.wide : LABEL.narrow,
    storeWidth: 0,
  };
}

/** Returns the layout with a box for the store at the end of each row. */
export function withStoreColumn(layout: Layout): Layout {
  if (!layout.logs) {
    return layout;
  }
  const { area, rows, rowHeight, cellTop, cellHeight } = layout.logs;
  const w = Math.round(clamp(STORE_COLUMN.least, STORE_COLUMN.share * area.w, STORE_COLUMN.most));
  const h = Math.max(cellHeight, Math.min(STORE_HEIGHT, rowHeight));
  const top = area.y + HEADER + Math.max(0, cellTop - (h - cellHeight) / 2);
  return {
    ...layout,
    logs: { ...layout.logs, storeWidth: w + STORE_COLUMN.gap },
    storeBoxes: Array.from({ length: rows }, (_, at) => ({
      x: area.x + area.w - w,
      y: top + (layout.order?.indexOf(at + 1) ?? at) * rowHeight,
      w,
      h,
    })),
  };
}

function planLogs(rect: Rect, count: number): LogsPlan {
  const body = { ...rect, h: rect.h - FOOTER };
  if (count > LINKED_MAX) {
    const rows = clamp(SHARED.least, Math.floor((body.h - HEADER) / ROW.good), SHARED.most);
    // Rows grow only once all are there, so that a further row does not shrink the others.
    const rowMax = rows < SHARED.most ? ROW.good : SHARED.rowMax;
    return withFooter({
      ...planLogRows(body, rows, rowMax),
      shared: true,
      labelWidth: LABEL.shared,
    });
  }
  const rowMax = Math.min(ROW.full, Math.floor((FULL_HEIGHT - HEADER - FOOTER) / count));
  const cellHeight = cellIn(rowMax);
  const spare = body.h - HEADER - count * (CAPTION + cellHeight + ROW_GAP.captioned);
  if (spare < 0) {
    return withFooter(planLogRows(body, count, rowMax));
  }
  const title = spare >= TITLE ? TITLE : 0;
  const logs = planLogRows({ ...body, y: body.y + title, h: body.h - title }, count, ROW.most);
  const air = logs.rowHeight - CAPTION - cellHeight - ROW_GAP.captioned;
  return withFooter({
    ...logs,
    cellTop: CAPTION + Math.ceil(air / 2),
    cellHeight,
    label: "above",
    labelWidth: 0,
    title: title > 0 ? { ...logs.area, y: logs.area.y - title, h: title } : undefined,
  });
}

/** Returns the height of the cells in a row without a caption. It never falls as the row grows. */
function cellIn(rowHeight: number): number {
  const { small, large, from } = ROW_GAP;
  return Math.max(rowHeight - large, Math.min(rowHeight, from) - small);
}

function withFooter(logs: LogsPlan): LogsPlan {
  return { ...logs, footer: { ...logs.area, y: logs.area.y + logs.area.h, h: FOOTER } };
}

/** A large cluster shows one store, unless the stores are all that it shows. */
function storeRows(count: number, { ring, logs }: StageParts): number {
  return count > LINKED_MAX && (ring || logs) ? 1 : count;
}
