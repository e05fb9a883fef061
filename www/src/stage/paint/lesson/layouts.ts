/** Lays out the stage for a subject: a ring, rows of logs, memory above disk, or regions. */

import type { Layout, Seat, StageParts } from "../layout.js";
import { NAMED_INSIDE, PHONE_WIDTH } from "../layout.js";
import { HEADER, type LogsPlan, type Rect } from "../layout-tables.js";
import { LINKED_MAX } from "../world/tracks.js";
import { cardSize, planLesson, seatReplicas } from "./layout.js";
import type { Regions } from "./regions.js";

/** A disc with a smaller radius leaves its store to the table of logs, if there is one. */
const STORE_RADIUS_MIN = 38;
/** The least width of a replica's memory and disk. */
const MACHINE_WIDTH_MIN = 64;
const REGIONS_MAX = 4;
/** The room under the rows for their legend. */
export const LEGEND_HEIGHT = 26;

interface Size {
  readonly width: number;
  readonly height: number;
  readonly count: number;
}

/** Returns the least height at which a layout shows everything. */
export function subjectHeight(count: number, { layout, logs }: StageParts): number {
  if (layout === "disk") {
    return 330;
  }
  return logs && count <= LINKED_MAX ? Math.max(270, 90 + 36 * count) : 200;
}

/** Returns the wanted layout, or the nearest one that has room. Logs that are wanted are never left out. */
export function planSubject(
  size: Size,
  clients: number,
  shown: StageParts,
  regions: Regions | undefined,
): Layout {
  const { width, height, count } = size;
  const ring = planLesson(width, height, count, clients, shown);
  if (!ring.isLesson || shown.external) {
    return ring;
  }
  if (shown.layout === "regions" && regions && regions.groups.length <= REGIONS_MAX) {
    return planRegions(size, regions);
  }
  if (shown.layout === "disk" && width / count >= MACHINE_WIDTH_MIN) {
    return planDisk(size);
  }
  const radius = ring.replicas[0]?.r ?? 0;
  if (shown.layout === "rows" || (shown.logs && (!ring.logs || radius < NAMED_INSIDE + 4))) {
    return planRows(size);
  }
  return ring.logs && radius < STORE_RADIUS_MIN
    ? { ...ring, storeBoxes: storeColumn(ring.logs, width) }
    : ring;
}

/** Returns the fields that the layouts share. The client is at the upper left, with room for a stamp beside it. */
function common(size: Size) {
  const card = cardSize(size.width);
  const margin = size.width < PHONE_WIDTH ? 6 : 24;
  const top = size.width < PHONE_WIDTH ? 4 : 12;
  const x = 2 * (margin + card.halfWidth);
  const layout = {
    ...size,
    isLesson: true,
    clients: [{ ...card, x: margin + card.halfWidth, y: top + card.r }],
    banner: { x, y: top, w: size.width - x - margin, h: 2 * card.r },
    messageRadius: size.width < PHONE_WIDTH ? 8 : 10.5,
    logs: undefined,
    stores: undefined,
  };
  return { layout, margin, top: top + 2 * card.r };
}

function planRows(size: Size): Layout {
  const { width, height, count } = size;
  const { layout, margin, top } = common(size);
  const isPhone = width < PHONE_WIDTH;
  const room = height - top - HEADER - LEGEND_HEIGHT - (isPhone ? 0 : 12);
  const rowHeight = Math.floor(Math.min(isPhone ? 110 : 168, room / count));
  const r = Math.max(12, Math.min(isPhone ? 24 : 44, 0.36 * rowHeight));
  const gutter = Math.min(170, (isPhone ? 0.17 : 0.19) * width);
  const x = Math.round(margin + gutter + 2 * r + (isPhone ? 9 : 22));
  const y = Math.round(top + (room - count * rowHeight) / 3 + (isPhone ? 0 : 4));
  const area = { x, y, w: width - x - margin - (isPhone ? 4 : 16), h: HEADER + count * rowHeight };
  const logs = tablePlan(
    area,
    count,
    rowHeight,
    Math.round(Math.min(isPhone ? 50 : 72, 0.62 * rowHeight)),
  );
  const storeBoxes = storeColumn(logs, width);
  const replicas = storeBoxes.map((box) => seatAt(margin + gutter + r, box.y + box.h / 2, r));
  // The evidence is in the gutter, so that it neither hides a store nor looks like one.
  const evidence = storeBoxes.map((box) => {
    const h = Math.max(32, Math.min(60, box.h));
    return {
      x: margin + (isPhone ? -2 : 12),
      y: box.y + (box.h - h) / 2,
      w: Math.min(112, gutter - (isPhone ? 2 : 20)),
      h,
    };
  });
  return { ...layout, kind: "rows", replicas, spacing: rowHeight, logs, storeBoxes, evidence };
}

function planDisk(size: Size): Layout {
  const { width, height, count } = size;
  const { layout, margin, top } = common(size);
  const pitch = Math.min(290, (width - 2 * margin) / count);
  const w = Math.min(224, pitch - (width < PHONE_WIDTH ? 8 : 18));
  const room = Math.min(680, height - top - margin);
  const r = Math.max(19, Math.min(40, 0.065 * room, 0.28 * pitch));
  const middles = Array.from(
    { length: count },
    (_, at) => width / 2 + (at - (count - 1) / 2) * pitch,
  );
  const band = (x: number, from: number, to: number) => ({
    x: x - w / 2,
    y: top + from * room,
    w,
    h: (to - from) * room,
  });
  const machines = middles.map((x) => ({ memory: band(x, 0.29, 0.57), disk: band(x, 0.7, 1) }));
  const [chipWidth, chipHeight] = [Math.min(140, 0.8 * w), Math.max(32, Math.min(58, 0.1 * room))];
  return {
    ...layout,
    kind: "disk",
    replicas: middles.map((x) => seatAt(x, top + 0.26 * room - r - 2, r)),
    spacing: pitch,
    machines,
    storeBoxes: machines.map(({ memory }) => ({
      ...memory,
      y: memory.y + 0.22 * memory.h,
      h: 0.2 * memory.h,
    })),
    evidence: middles.map((x) => ({
      x: x - chipWidth / 2,
      y: top + 0.635 * room - chipHeight / 2,
      w: chipWidth,
      h: chipHeight,
    })),
    logs: tablePlan(
      { x: margin, y: top + 0.29 * room, w: width - 2 * margin, h: 0.28 * room },
      count,
      0,
      0,
    ),
  };
}

/** Puts the regions side by side. In a region, the replicas zigzag downwards, and the client is at the bottom. */
function planRegions(size: Size, { groups, client }: Regions): Layout {
  const { width, height } = size;
  const {
    layout: { banner: _, ...layout },
    margin,
  } = common(size);
  const gap = groups.length > 1 ? (0.22 * width) / (groups.length - 1) : 0;
  const w = (width - 2 * margin - gap * (groups.length - 1)) / groups.length;
  const regions = groups.map((_, at) => ({
    x: margin + at * (w + gap),
    y: margin,
    w,
    h: height - 2 * margin,
  }));
  const card = { ...cardSize(width), halfWidth: Math.min(cardSize(width).halfWidth, w / 2 - 4) };
  const [top, bottom] = [margin + 0.1 * height, height - margin - 3 * card.r];
  const most =
    groups.length === 1 ? Math.min(3.4, size.count) : Math.max(...groups.map((ids) => ids.length));
  const r = Math.min(54, 0.3 * w, (0.36 * (bottom - top)) / most);
  const replicas: Seat[] = [];
  for (const [at, ids] of groups.entries()) {
    const area = { x: margin + at * (w + gap), y: top, w, h: bottom - top };
    const ring = groups.length === 1 ? seatReplicas(area, ids.length, 1.5, r) : [];
    for (const [place, id] of ids.entries()) {
      const aside = ids.length > 2 ? (place % 2 === 0 ? -1 : 1) * (w / 2 - r - 0.08 * w) : 0;
      // Single replicas alternate in height, so that no message passes through one.
      const share = most === 1 ? (at % 2 === 0 ? 0.75 : 0.2) : (place + 0.5) / ids.length;
      replicas[id - 1] = ring[place] ?? seatAt(area.x + w / 2 + aside, top + share * area.h, r);
    }
  }
  const clients = [
    { ...card, x: margin + client * (w + gap) + w / 2, y: height - margin - 1.4 * card.r },
  ];
  return { ...layout, kind: "regions", replicas, clients, regions, spacing: w + gap };
}

function seatAt(x: number, y: number, r: number): Seat {
  return { x, y, r, labelX: -1, labelY: 0 };
}

function tablePlan(area: Rect, rows: number, rowHeight: number, cellHeight: number): LogsPlan {
  return {
    area,
    rows,
    rowHeight,
    cellHeight,
    shared: false,
    labelWidth: 0,
    cellWidth: area.w,
    columns: 1,
    cellGap: 0,
    map: undefined,
  };
}

/** Returns a box at the end of each row. */
function storeColumn({ area, rows, rowHeight, cellHeight: h }: LogsPlan, width: number): Rect[] {
  const w = width < PHONE_WIDTH ? 54 : 104;
  return Array.from({ length: rows }, (_, row) => ({
    x: area.x + area.w - w,
    y: area.y + HEADER + (row + 0.5) * rowHeight - h / 2,
    w,
    h,
  }));
}
