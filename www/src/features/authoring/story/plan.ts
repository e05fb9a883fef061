/** Lays out a story in the stage's rows. The plan has room for every moment, so nothing moves between steps. */
import type { StoryPerformance } from "../../../../pkg/raftarium.js";
import type { Brush } from "../../../picture/canvas/brush.js";
import {
  clamp,
  FOOTER,
  HEADER,
  type Layout,
  type LogsPlan,
  PHONE_WIDTH,
  type Rect,
} from "../../../picture/paint/layout.js";
import { LogGrid } from "../../../picture/paint/logs/grid.js";
import { DEFAULT_STYLE } from "../../../picture/paint/style.js";

const WIDE = { margin: 20, gutter: 124, r: 21, gap: 12, cell: 40, store: 80, labelSize: 13 };
/** Many rows must still fit on a screen. */
const CROWDED = { ...WIDE, r: 18, cell: 32, from: 7 };
const PHONE = { margin: 8, gutter: 62, r: 15, gap: 8, cell: 30, store: 54, labelSize: 11 };
/** The room for a replica's role, beside its log or above it. */
export const ROLE = { width: 112, height: 18 };
/** The room between rows. A split needs more, for its text. */
const ROW_GAP = { beside: 13, above: 6, split: 22 };
const PITCH = { least: 19, padding: 8, bare: 46, worded: 106, commandMax: 56, gapShare: 0.07 };
const CLIENT = { r: 13, halfWidth: 34, left: 8 };
const FOLD_WIDTH = 19;
const STAMP_HEIGHT = 46;
const TOP = 12;
/** A name is in its disc if it fits there at this size. */
const NAME_SIZE_MIN = 12;

export interface StoryPlan {
  readonly layout: Layout;
  readonly logs: LogsPlan;
  readonly footer: Rect;
  readonly hasLongNames: boolean;
  /** The indices that the story uses, and the number of them that fit. */
  readonly first: number;
  readonly last: number;
  readonly count: number;
  readonly pitch: number;
  readonly isWorded: boolean;
}

export function planStory(brush: Brush, width: number, story: StoryPerformance): StoryPlan {
  const { names } = story;
  const events = story.steps.flatMap((step) => step.events);
  const changes = [...story.opening, ...events.flatMap((event) => event.changes)];
  const measures = width < PHONE_WIDTH ? PHONE : names.length < CROWDED.from ? WIDE : CROWDED;
  const { margin, gutter, r, gap, cell, store, labelSize } = measures;
  brush.font("center", 700, NAME_SIZE_MIN);
  const hasLongNames = names.some((name) => brush.width(name) > 2 * r - 4);
  const hasClient = events.some(({ messages }) => messages.some(({ from, to }) => !from || !to));
  // Roles move above the logs where they would take too much of the width.
  const above = hasLongNames || measures === PHONE ? ROLE.height : 0;
  const isSplit = changes.some(({ side }) => side !== 1);
  const rowGap = ROW_GAP[isSplit ? "split" : above ? "above" : "beside"];
  const rowHeight = above + cell + rowGap;
  const x = gutter + 2 * r + gap;
  const area = { x, y: TOP, w: width - margin - x, h: HEADER + names.length * rowHeight };
  const logs: LogsPlan = {
    area,
    rows: names.length,
    shared: false,
    rowHeight,
    cellTop: above + rowGap / 2,
    cellHeight: cell,
    label: "none",
    labelWidth: above ? 0 : ROLE.width,
    storeWidth: story.has_commands ? store : 0,
  };
  const tops = names.map((_, row) => TOP + HEADER + row * rowHeight);
  // The stamp of a harm takes the legend's place. Its room stays while the reader has the rule on.
  const h = story.rules.some((rule) => rule.is_bug) ? STAMP_HEIGHT : FOOTER;
  const footer = { x: margin, y: TOP + area.h, w: width - 2 * margin, h };
  const layout: Layout = {
    width,
    height: footer.y + h + 4,
    style: DEFAULT_STYLE,
    kind: "rows",
    count: names.length,
    replicas: tops.map((y) => ({ x: gutter + r, y: y + rowHeight / 2, r, labelX: 0, labelY: 0 })),
    clients: hasClient
      ? [{ ...CLIENT, x: CLIENT.left + CLIENT.halfWidth, y: CLIENT.left + CLIENT.r }]
      : [],
    spacing: rowHeight,
    field: { width: x, height: footer.y },
    labelSize,
    logs,
    storeBoxes: story.has_commands
      ? tops.map((y) => ({ x: width - margin - store, y: y + logs.cellTop, w: store, h: cell }))
      : undefined,
  };
  return { layout, logs, footer, hasLongNames, ...planAcross(brush, logs, story, changes) };
}

/** Returns the places of the entries. If not all fit, those around `focus` are shown. */
export function gridOf(plan: StoryPlan, focus: number): LogGrid {
  const { logs, first, last, count, pitch, isWorded } = plan;
  const { area, labelWidth, rowHeight } = logs;
  // The columns move several at a time, so that the eye can follow them.
  const leap = Math.ceil(count / 3);
  const end = clamp(first + count - 1, Math.ceil((focus + 1) / leap) * leap, last);
  const start = end - count + 1;
  const left = area.x + labelWidth;
  const x = left + (count <= last - first ? FOLD_WIDTH : 0);
  const w = pitch - Math.max(2, Math.round(PITCH.gapShare * pitch));
  const columns = Array.from({ length: count }, (_, at) => ({
    index: start + at,
    x: x + at * pitch,
    w,
    isWorded,
  }));
  const folds = [
    { first, last: start - 1, x: left, w: FOLD_WIDTH },
    { first: end + 1, last, x: x + count * pitch, w: FOLD_WIDTH },
  ].filter((fold) => fold.first <= fold.last);
  const rows = plan.layout.replicas.map((seat, row) => {
    const box = { ...area, y: seat.y - rowHeight / 2, h: rowHeight };
    const strip = { x: left, y: box.y + logs.cellTop, w: roomIn(logs), h: logs.cellHeight };
    return { sharing: "alone" as const, ids: [row + 1], head: row + 1, box, strip, columns };
  });
  return new LogGrid(rows, [{ first: start, count, at: 0 }], last, { folds });
}

/** Chooses the columns. When space is short, commands go before entries do. */
function planAcross(
  brush: Brush,
  logs: LogsPlan,
  { first_index: first, has_commands: hasCommands }: StoryPerformance,
  changes: StoryPerformance["opening"],
) {
  let [last, term, command] = [first, 0, 0];
  brush.font("center");
  for (const { kept, appended } of changes) {
    last = Math.max(last, kept + appended.length);
    for (const entry of appended.slice(Math.max(0, first - 1 - kept))) {
      term = Math.max(term, entry.term);
      command = Math.max(command, brush.width(entry.command));
    }
  }
  const least = Math.max(PITCH.least, brush.width(String(term)) + PITCH.padding);
  const all = last - first + 1;
  const room = roomIn(logs) - (all * least > roomIn(logs) ? 2 * FOLD_WIDTH : 0);
  const count = clamp(1, Math.floor(room / least), all);
  const isWorded =
    hasCommands && room / count >= Math.min(command, PITCH.commandMax) + PITCH.padding;
  const most = isWorded ? Math.max(PITCH.worded, 2 * command) : PITCH.bare;
  return { first, last, count, pitch: Math.floor(Math.min(most, room / count)), isWorded };
}

function roomIn({ area, labelWidth, storeWidth }: LogsPlan): number {
  return area.w - labelWidth - storeWidth;
}
