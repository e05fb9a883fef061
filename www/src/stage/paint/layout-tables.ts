/**
 * Lays out the tables of logs and stores: their positions, and the sizes of their rows and columns.
 */

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/** The layout of the log table, with a row for each replica and a column for each index. */
export interface LogsPlan {
  /** The number of rows that fit. */
  readonly rows: number;
  /** True if replicas share rows, because there are too many for one row each. */
  readonly shared: boolean;
  readonly rowHeight: number;
  readonly labelWidth: number;
  readonly cellWidth: number;
  /** If this is set, cells grow up to this width while the logs are short, and always show their commands. */
  readonly cellWidthMax?: number;
  /** The room between two cells, which is part of their width. */
  readonly cellGap: number;
  readonly cellHeight: number;
  readonly columns: number;
  /** The smallest rectangle around all rows, their header included. */
  readonly area: Rect;
  /**
   * The area of the map, an overview of the whole log. It is `undefined` if the layout has no map:
   * in a lesson, on a narrow stage, or for a small cluster's logs without the stores.
   */
  readonly map: Rect | undefined;
}

/**
 * The layout of the store table, with a column for each key and a row for each replica. If replicas
 * share the rows of the log table, the store table has only one row.
 */
export interface StoresPlan extends Rect {
  readonly rows: number;
  readonly rowHeight: number;
  /**
   * The width of the row labels. It is 0 if the rows continue those of the logs, and so need no
   * labels.
   */
  readonly labelWidth: number;
  readonly columns: number;
}

export interface TablesPlan {
  readonly logs: LogsPlan | undefined;
  readonly stores: StoresPlan | undefined;
}

/** The tables that should be shown. */
export interface Tables {
  readonly logs: boolean;
  readonly stores: boolean;
}

/**
 * The height of the header, which shows the indices above the logs and the keys above the stores.
 */
export const HEADER = 22;
const ROW_MIN = 17;
/** The minimum row height that is comfortable to read. */
const ROW_GOOD = 22;
const ROW_PLAIN = 24;
/** The minimum row height at which the tables are stacked when they could also be side by side. */
const STACKED_GOOD = 27;
/** The minimum width at which the stores fit beside logs that show their commands. */
const BESIDE_MIN = 475;
const LOG_ROW_MAX = 46;
const STORE_ROW_MAX = 34;
/** The gap below the logs, which holds their map and its buttons. */
const GAP = 30;
const MAP_HEIGHT = 10;
/** The width of the buttons beside the map. */
export const MAP_TOOLS = 88;
/** The width of the extra button that scrolls the rows of a large cluster. */
const ROWS_TOOL = 26;
const CELL_MIN = 20;
/** The minimum cell width that fits a command such as `x=1` and the term. */
const COMMAND_CELL_MIN = 45;
const CELL_MAX = 56;
/** Cells show their commands only if at least this many columns of width `COMMAND_CELL_MIN` fit. */
const COMMAND_COLUMNS_MIN = 6;
const COLUMNS_MIN = 4;
const COLUMNS_MAX = 40;
const KEY_WIDTH = 58;
const KEYS_MAX = 14;
/** The width of a row's label, including padding. */
const LABEL = 48;
/** The width of the label of a shared row, which gives the number and names of its replicas. */
const SHARED_LABEL = 104;

/** In a cluster of more replicas than this, replicas share the rows of the log table. */
const CROWD = 9;
/**
 * The maximum number of log rows for a large cluster. They show its leader, the replicas that keep
 * up, and some that do not.
 */
const SHARED_ROWS = 8;
const SHARED_ROWS_MIN = 4;
const SHARED_ROW_MAX = 36;

/** Returns the preferred height of the tables below the ring, up to `room`. */
export function tablesHeight(count: number, { logs, stores }: Tables, room: number): number {
  const crowd = logs && count > CROWD;
  const [rows, least] = crowd ? [SHARED_ROWS, SHARED_ROWS_MIN] : [count, count];
  const storeRows = crowd ? 1 : count;
  const fits = 2 * HEADER + GAP + least * ROW_MIN + storeRows * ROW_MIN <= room;
  // Include the stores only if they fit. The ring gets the remaining height.
  const both = logs && stores && fits;
  const height = both
    ? 2 * HEADER + GAP + (rows + storeRows) * ROW_PLAIN
    : HEADER + rows * ROW_PLAIN;
  return Math.min(room, crowd && !both ? height + GAP : height);
}

/**
 * Lays out the tables in `rect`. If the logs and the stores do not both fit, omits the stores.
 * Returns `undefined` if even a single table does not fit.
 */
export function planTables(rect: Rect, count: number, wanted: Tables): TablesPlan | undefined {
  if (!wanted.logs) {
    return storesAlone(rect, count);
  }
  if (count > CROWD) {
    return crowded(rect, wanted.stores);
  }
  if (!wanted.stores) {
    return logsAlone(rect, count);
  }
  const stackedRow = (rect.h - 2 * HEADER - GAP) / (2 * count);
  // If the width allows, prefer side-by-side tables to stacked tables with short rows, because only
  // taller rows can show their commands.
  if (stackedRow >= (rect.w < BESIDE_MIN ? ROW_MIN : STACKED_GOOD)) {
    return stacked(rect, count);
  }
  const row = Math.floor((rect.h - HEADER - GAP) / count);
  if (row < ROW_MIN || rect.w < 400) {
    return narrowTables(rect, count) ?? logsAlone(rect, count);
  }
  const logsW = Math.round(rect.w * 0.7);
  const place = { ...rect, w: logsW, h: rect.h - GAP };
  const logs = withMap(planLogs(place, count, Math.min(row, LOG_ROW_MAX)));
  const x = rect.x + logsW + GAP / 2;
  const w = rect.w - logsW - GAP / 2;
  const { rowHeight } = logs;
  const stores = { ...logs.area, x, w, rows: count, rowHeight, labelWidth: 0, columns: keys(w) };
  return { logs, stores };
}

function logsAlone(rect: Rect, count: number): TablesPlan | undefined {
  const row = Math.floor((rect.h - HEADER) / count);
  const logs = planLogs(rect, count, Math.min(row, LOG_ROW_MAX));
  return row >= ROW_MIN && logs.columns >= COLUMNS_MIN ? { logs, stores: undefined } : undefined;
}

function storesAlone(rect: Rect, count: number): TablesPlan | undefined {
  const rowHeight = Math.min(STORE_ROW_MAX, Math.floor((rect.h - HEADER) / count));
  if (rowHeight < ROW_MIN) {
    return undefined;
  }
  const h = HEADER + count * rowHeight;
  const y = Math.round(rect.y + (rect.h - h) / 2);
  const columns = keys(rect.w - LABEL);
  const size = { y, h, rows: count, rowHeight, labelWidth: LABEL, columns };
  return { logs: undefined, stores: { ...rect, ...size } };
}

/** Lays out the stores below the logs, both at full width. */
function stacked(rect: Rect, count: number): TablesPlan {
  const rows = rect.h - 2 * HEADER - GAP;
  const even = rows / (2 * count);
  const storeRow = Math.floor(
    Math.min(STORE_ROW_MAX, Math.max(Math.min(even, ROW_GOOD), even * 0.9)),
  );
  const logRow = Math.floor(Math.min(LOG_ROW_MAX, rows / count - storeRow));
  const height = 2 * HEADER + GAP + count * (logRow + storeRow);
  const y = Math.round(rect.y + (rect.h - height) / 2);
  const logs = withMap(planLogs({ ...rect, y, h: HEADER + count * logRow }, count, logRow));
  const labelWidth = logs.labelWidth;
  return {
    logs,
    stores: {
      x: rect.x,
      y: y + HEADER + count * logRow + GAP,
      w: rect.w,
      h: HEADER + count * storeRow,
      rows: count,
      rowHeight: storeRow,
      labelWidth,
      columns: keys(rect.w - labelWidth),
    },
  };
}

/** Lays out the tables of a large cluster: a few shared log rows, and one store row. */
function crowded(rect: Rect, withStore: boolean): TablesPlan | undefined {
  const storeH = withStore ? HEADER + ROW_GOOD : 0;
  const room = rect.h - HEADER - GAP - storeH;
  const rowHeight = Math.min(SHARED_ROW_MAX, Math.max(ROW_GOOD, Math.floor(room / SHARED_ROWS)));
  const rows = Math.min(SHARED_ROWS, Math.floor(room / rowHeight));
  if (rows < SHARED_ROWS_MIN) {
    return withStore ? crowded(rect, false) : undefined;
  }
  const height = HEADER + rows * rowHeight + GAP + storeH;
  const y = Math.round(rect.y + (rect.h - height) / 2);
  const logs = withMap(
    planLogs({ ...rect, y, h: HEADER + rows * rowHeight }, rows, rowHeight, true),
  );
  if (logs.columns < COLUMNS_MIN) {
    return undefined;
  }
  const { labelWidth } = logs;
  const columns = keys(rect.w - labelWidth);
  const store = { x: rect.x, y: y + height - storeH, w: rect.w, h: storeH };
  return {
    logs,
    stores: withStore ? { ...store, rows: 1, rowHeight: ROW_GOOD, labelWidth, columns } : undefined,
  };
}

function planLogs(rect: Rect, rows: number, rowHeight: number, shared = false): LogsPlan {
  const large = rowHeight >= 30;
  const own = large && rect.w >= 320 ? 62 : rowHeight > ROW_MIN ? LABEL : 46;
  const labelWidth = shared ? SHARED_LABEL : own;
  const room = rect.w - labelWidth;
  // Show commands only if the rows are tall and enough columns still fit. Otherwise show only
  // terms. In a short row, the command would have to share its line with the term.
  const showsCommands = large && !shared && room >= COMMAND_COLUMNS_MIN * COMMAND_CELL_MIN;
  const ideal = showsCommands
    ? Math.max(COMMAND_CELL_MIN, Math.min(52, room / 8))
    : Math.max(CELL_MIN, Math.min(large ? 30 : 22, room / 12));
  const columns = Math.max(0, Math.min(COLUMNS_MAX, Math.floor(room / ideal)));
  const most = showsCommands ? CELL_MAX : large ? 40 : 26;
  const cellWidth = Math.min(Math.floor(room / Math.max(1, columns)), most);
  const height = HEADER + rows * rowHeight;
  const y = Math.round(rect.y + Math.max(0, rect.h - height) / 2);
  return {
    rows,
    shared,
    rowHeight,
    labelWidth,
    cellWidth,
    cellGap: 2,
    cellHeight: Math.min(rowHeight >= 32 ? rowHeight - 9 : rowHeight - 3, 34),
    columns,
    area: { x: rect.x, y, w: rect.w, h: height },
    map: undefined,
  };
}

/** Returns the layout of the logs with a map in the gap below, if the map fits. */
function withMap(logs: LogsPlan): LogsPlan {
  const { area, labelWidth } = logs;
  const w = area.w - labelWidth - MAP_TOOLS - (logs.shared ? ROWS_TOOL : 0);
  const y = area.y + area.h + (GAP - MAP_HEIGHT) / 2;
  return w < 60 ? logs : { ...logs, map: { x: area.x + labelWidth, y, w, h: MAP_HEIGHT } };
}

function keys(width: number): number {
  return Math.max(1, Math.min(KEYS_MAX, Math.floor(width / KEY_WIDTH)));
}

/** Puts the stores beside logs without a map, as on a phone. The cells are wide while the logs are short. */
function narrowTables(rect: Rect, count: number): TablesPlan | undefined {
  const w = Math.round(rect.w * 0.34);
  const logs = logsAlone({ ...rect, w: rect.w - w - 6 }, count)?.logs;
  return (
    logs && {
      logs: { ...logs, cellWidthMax: CELL_MAX },
      stores: {
        ...logs.area,
        x: rect.x + rect.w - w,
        w,
        rows: count,
        rowHeight: logs.rowHeight,
        labelWidth: 0,
        columns: keys(w),
      },
    }
  );
}
