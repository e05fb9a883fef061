/** The layout `disk`: the replicas in a line, each above its memory and its disk. */
import { clamp, type Layout, PHONE_WIDTH, type Size } from "../layout.js";
import type { Style } from "../style.js";
import { planBand } from "./clients.js";
import type { Cast } from "./needs.js";

export const DISK_HEIGHTS = { least: 330, good: 520 };
const COLUMN = { least: 64, pitchMax: 290, widthMax: 224, heightMax: 680, gap: 18, phoneGap: 8 };
/** The levels in a column, as shares of its height. */
const LEVELS = {
  disc: 0.255,
  memory: [0.29, 0.57],
  store: [0.35, 0.41],
  write: 0.635,
  disk: [0.7, 1],
} as const;
const RADIUS = { least: 19, most: 40, ofHeight: 0.065, ofPitch: 0.28 };
const CHIP = { widthMax: 140, ofWidth: 0.9, least: 32, most: 58, ofHeight: 0.1 };

export function fitsDisks(width: number, count: number): boolean {
  return width / count >= COLUMN.least;
}

export function planDisks(size: Size, count: number, style: Style, cast?: Cast): Layout {
  const { width, height } = size;
  const { band, margin, top } = planBand(size, style, cast);
  const pitch = Math.min(COLUMN.pitchMax, (width - 2 * margin) / count);
  const w = Math.min(COLUMN.widthMax, pitch - (width < PHONE_WIDTH ? COLUMN.phoneGap : COLUMN.gap));
  const room = Math.min(COLUMN.heightMax, height - top - margin);
  const r = clamp(
    RADIUS.least,
    Math.min(RADIUS.ofHeight * room, RADIUS.ofPitch * pitch),
    RADIUS.most,
  );
  const middles = Array.from(
    { length: count },
    (_, at) => width / 2 + (at - (count - 1) / 2) * pitch,
  );
  const box = (x: number, [from, to]: readonly [number, number]) => ({
    x: x - w / 2,
    y: top + from * room,
    w,
    h: (to - from) * room,
  });
  const chip = {
    w: Math.min(CHIP.widthMax, CHIP.ofWidth * w),
    h: clamp(CHIP.least, CHIP.ofHeight * room, CHIP.most),
  };
  return {
    ...size,
    ...band,
    kind: "disk",
    count,
    replicas: middles.map((x) => ({
      x,
      y: top + LEVELS.disc * room - r,
      r,
      labelX: -1,
      labelY: 0,
    })),
    spacing: pitch,
    field: { width, height: box(0, LEVELS.memory).y },
    machines: middles.map((x) => ({ memory: box(x, LEVELS.memory), disk: box(x, LEVELS.disk) })),
    storeBoxes: middles.map((x) => box(x, LEVELS.store)),
    evidence: middles.map((x) => ({
      ...chip,
      x: x - chip.w / 2,
      y: top + LEVELS.write * room - chip.h / 2,
    })),
  };
}
