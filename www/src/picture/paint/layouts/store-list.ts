/** Finds room for the list of keys. The stage keeps its size, and the logs give way before the ring. */
import { clamp, FOOTER, type Layout, LINKED_MAX, MARGIN, type Rect, type Size } from "../layout.js";
import type { StageParts } from "../look.js";
import { TWO_COLUMNS_FROM } from "../store/arrange.js";
import { FULL_HEIGHT, planTables, tablesHeight } from "./tables.js";

/** These heights hold the heading and three, five, ten and fourteen lines. Ten leave five rows of logs their stacked cells. */
const LIST_HEIGHT = { least: 78, fair: 112, good: 227, most: 312 };
const LIST_HEADING = 30;
const LIST_LINE = 20;
const GAP = 6;
/** Beside the list, the logs keep their names and their last two commands. */
const BESIDE_LOGS = { from: 310, logsMin: 148, listMin: 164, listGood: 180, share: 0.5 };
/** The list beside or below a layout that is not a ring. Its least width holds the names of replicas that are behind. */
const APART = { besideFrom: 960, least: 190, width: 350, heightShare: 0.28 };

/** Divides the tables' area between the logs and the list. Returns `undefined` if it cannot hold both. */
export function planLogsAndList(
  area: Rect,
  count: number,
  parts: StageParts,
  lines = Infinity,
  contentWidth = Infinity,
): Pick<Layout, "logs" | "storeList"> | undefined {
  const wanted = { ...parts, stores: false };
  const spare = area.h - GAP - tablesHeight(count, wanted, "least");
  if (parts.logs && spare < LIST_HEIGHT.fair && area.w >= BESIDE_LOGS.from && count <= LINKED_MAX) {
    return sideBySide(area, count, wanted, contentWidth);
  }
  if (spare < LIST_HEIGHT.least) {
    return undefined;
  }
  // Any height beyond the full one goes to the list, and then stays free.
  const usual = Math.min(Math.round(area.h), FULL_HEIGHT);
  const columns = area.w >= Math.max(TWO_COLUMNS_FROM, 2 * contentWidth) ? 2 : 1;
  const needed = Math.max(LIST_HEIGHT.fair, LIST_HEADING + Math.ceil(lines / columns) * LIST_LINE);
  const share = Math.min(listHeight(usual, count, wanted), needed);
  const above = parts.logs ? usual - GAP - share : 0;
  const h = Math.floor(Math.min(LIST_HEIGHT.most, area.h - GAP - above));
  const y = Math.round(area.y + (area.h - above - GAP - h) / 2);
  return {
    logs: planTables({ ...area, y, h: above }, count, wanted).logs,
    storeList: { ...area, y: Math.round(y + above), h },
  };
}

/** Returns the list's greatest share of a height that it divides with the logs. */
function listHeight(height: number, count: number, wanted: StageParts): number {
  const spareAfter = (rows: "least" | "good" | "roomy") =>
    height - GAP - tablesHeight(count, wanted, rows);
  const spare = spareAfter("least");
  const wantedHeight = clamp(LIST_HEIGHT.good, spareAfter("roomy"), LIST_HEIGHT.most);
  const room = Math.max(spareAfter("good"), (spare + LIST_HEIGHT.fair) / 2);
  return Math.floor(Math.min(wantedHeight, room, spare));
}

/** Folds the logs to make room beside them. Their legend or map keeps the full width. */
function sideBySide(area: Rect, count: number, wanted: StageParts, contentWidth: number) {
  const { logsMin, listMin, listGood, share } = BESIDE_LOGS;
  const most = Math.min(Math.max(listGood, share * area.w), area.w - logsMin - GAP);
  const w = Math.floor(Math.min(most, Math.max(listMin, contentWidth)));
  const { logs } = planTables({ ...area, w: area.w - w - GAP }, count, wanted);
  return (
    logs && {
      logs: {
        ...logs,
        isNarrow: true,
        footer: { ...area, y: logs.area.y + logs.area.h, h: FOOTER },
      },
      storeList: { x: area.x + area.w - w, y: area.y, w, h: logs.area.y + logs.area.h - area.y },
    }
  );
}

/** Takes the list's room from the side or the bottom of a stage, and returns the rest too. */
export function planListApart(
  { width, height }: Size,
  leastHeight: number,
  contentWidth = Infinity,
): { rest: Size; storeList: Rect; gainedWidth: number } | undefined {
  if (width >= APART.besideFrom) {
    const w = clamp(APART.least, contentWidth, APART.width);
    const x = Math.round(width - w - MARGIN);
    const h = Math.min(LIST_HEIGHT.most, height - 2 * MARGIN);
    const storeList = { x, y: Math.round((height - h) / 2), w, h };
    return { rest: { width: x - GAP, height }, storeList, gainedWidth: APART.width - w };
  }
  const h = Math.floor(Math.min(APART.heightShare * height, height - leastHeight - GAP));
  const y = Math.floor(height - h - GAP);
  return h < LIST_HEIGHT.least
    ? undefined
    : {
        rest: { width, height: y },
        storeList: { x: MARGIN, y, w: width - 2 * MARGIN, h },
        gainedWidth: 0,
      };
}
