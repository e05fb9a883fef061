/** Draws a harm over a stage of any layout. It needs only the positions of the replicas and their entries. */

import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Point } from "../../canvas/hit.js";
import { type Evidence, evidenceOf, type Harm } from "../../scene/harm.js";
import type { Replica } from "../../scene/scene.js";
import {
  clamp,
  type Disc,
  discIn,
  gapBetween,
  type Layout,
  MARGIN,
  NAMED_INSIDE,
  PHONE_WIDTH,
} from "../layout.js";
import type { LogGrid } from "../logs/grid.js";
import { drawBadges } from "../marks/badges.js";
import { elbowTrack, spotAt, type Track } from "../world/tracks.js";
import { drawChip, drawJoin, drawSign, drawStamp, stampSize } from "./signs.js";

const SIGN_RADIUS = { least: 7, phone: 11, wide: 18 };
/** Covering a text is this many times as bad as covering anything else. */
const TEXT_WEIGHT = 50;
/** The sizes of a stamp's letters, and its heights in a ring as shares of the ring, best first. */
const STAMP_SIZES = [28, 24, 20, 17, 14, 12] as const;
const STAMP_LEVELS = [0.5, 0.56, 0.44, 0.62, 0.68, 0.38, 0.78, 0.92];
/** The size of the letters as a share of a banner, and the room that a stamp likes around it. */
const STAMP = { ofBanner: 0.42, clearance: 6 };
/** A chip on a disc: half its least height and width, and its measures as shares of the disc's radius. */
const CHIP = { leastR: 16, leastHalfWidth: 42, r: 0.45, halfWidth: 1.08, top: -0.2 };
/** The lane of a join: its distance from two entries and the room that it needs below them, or at the left edge of rows. */
const JOIN_LANE = { entries: 22, gapBelow: 2 * SIGN_RADIUS.phone, left: 18, phoneLeft: 10 };

/** The positions of a harm's signs. */
export interface PlacedHarm {
  readonly harm: Harm;
  readonly stamp: Disc;
  readonly chips: ReadonlyMap<Evidence, Disc>;
  readonly join: Track | undefined;
  readonly sign: Disc | undefined;
  /** The replicas on whose discs a chip takes the place of their own texts. */
  readonly covered: readonly number[];
}

/** Places a harm's signs. The stamp keeps clear of the discs and `cards`, and of `avoided` as far as there is room. */
export function placeHarm(
  brush: Brush,
  layout: Layout,
  grid: LogGrid | undefined,
  harm: Harm,
  cards: readonly Disc[],
  avoided: readonly Disc[],
): PlacedHarm {
  const { wrong, against } = harm;
  const isInOneLog = wrong?.replica === against?.replica;
  const chips = new Map<Evidence, Disc>();
  for (const fact of evidenceOf(harm)) {
    const cell =
      isInOneLog && layout.style.harm.coversEntries && fact.index
        ? grid?.cell(fact.replica, fact.index)
        : undefined;
    const place = cell
      ? { ...discIn(cell), r: Math.max(17, cell.h / 2 + 2), halfWidth: cell.w / 2 + 2 }
      : chipOf(layout, fact.replica);
    if (place && (cell || !isInOneLog || fact !== against)) {
      chips.set(fact, place);
    }
  }
  const [from, to] = [wrong && chips.get(wrong), against && chips.get(against)];
  const join = from && to && joinOf(layout, from, to, isInOneLog, [...chips.values()]);
  const sign = join && signOn(layout, join);
  const line = join
    ? [0.3, 0.4, 0.6, 0.7].map((part) => ({ ...spotAt(join, part), r: SIGN_RADIUS.wide }))
    : [];
  const texts = [...layout.replicas, ...cards, ...chips.values(), ...(sign ? [sign] : [])];
  const stamp = placeStamp(brush, layout, harm, texts, [...avoided, ...line]);
  const coversDiscs = !layout.evidence && !(isInOneLog && join);
  return {
    harm,
    stamp,
    chips,
    join,
    sign,
    covered: coversDiscs ? evidenceOf(harm).map(({ replica }) => replica) : [],
  };
}

/** Returns the places that a harm's signs take. */
export function signsOf({ stamp, chips, sign }: PlacedHarm): Disc[] {
  return [stamp, ...chips.values(), ...(sign ? [sign] : [])];
}

/** Returns the sign in the middle of a join. It is small if the chips are close together. */
function signOn({ width }: Layout, join: Track): Disc {
  const roomAt = (spot: Point) =>
    Math.min(...[join.from, join.to].map((chip) => gapBetween(chip, { ...spot, r: 0 })));
  // Between chips that touch, the sign moves aside.
  const spots = [0, 1, 2, 3, 4].map((step) => spotAt(join, 0.5, step * SIGN_RADIUS.least));
  const { x, y } = spots.find((spot) => roomAt(spot) >= SIGN_RADIUS.least / 2) ?? spotAt(join, 0.5);
  const room = roomAt({ x, y });
  const r = clamp(
    SIGN_RADIUS.least,
    // Near the left edge, the sign has only the room between that edge and the chips.
    Math.min(room, (x + room) / 2 - 1),
    width < PHONE_WIDTH ? SIGN_RADIUS.phone : SIGN_RADIUS.wide,
  );
  return { x: Math.max(x, r + 1), y, r };
}

export function drawHarm(
  brush: Brush,
  layout: Layout,
  grid: LogGrid | undefined,
  placed: PlacedHarm,
  replicas: readonly Replica[],
): void {
  const { harm, stamp, chips, join, sign } = placed;
  const { danger, ink } = brush.theme;
  if (join) {
    drawJoin(brush, join);
  }
  for (const { replica, index } of evidenceOf(harm)) {
    const seat = layout.replicas[replica - 1];
    const cell = index === undefined ? undefined : grid?.cell(replica, index);
    if (seat && seat.r >= NAMED_INSIDE && placed.covered.includes(replica)) {
      brush.circle(seat.x, seat.y, seat.r - 2).fill(danger.tint);
      brush
        .font("center", 700, Math.max(TEXT_MIN, Math.round(0.34 * seat.r)))
        .text(replicas[replica - 1]?.name ?? "", seat.x, seat.y - 0.5 * seat.r, ink);
    }
    if (seat) {
      brush.circle(seat.x, seat.y, seat.r + 1.5).stroke(danger.edge, 4);
    }
    const view = replicas[replica - 1];
    if (seat && view) {
      drawBadges(brush, seat, view, danger);
    }
    if (cell) {
      brush
        .box(cell.x - 1, cell.y - 1, cell.w + 2, cell.h + 2, cell.h / 6 + 1)
        .stroke(danger.edge, 3);
    }
  }

  for (const [fact, place] of chips) {
    drawChip(brush, place, fact, fact === harm.wrong);
  }
  if (sign) {
    drawSign(brush, harm.kind, sign, sign.r);
  }
  drawStamp(brush, harm.kind, stamp);
}

function chipOf({ replicas, evidence, width }: Layout, id: number): Disc | undefined {
  const [seat, reserved] = [replicas[id - 1], evidence?.[id - 1]];
  if (reserved || !seat) {
    return reserved && discIn(reserved);
  }
  const [r, halfWidth] = [
    Math.max(CHIP.leastR, CHIP.r * seat.r),
    Math.max(CHIP.leastHalfWidth, CHIP.halfWidth * seat.r),
  ];
  // The chip leaves the replica's name free.
  const y = seat.y + r + (seat.r < NAMED_INSIDE ? seat.r : CHIP.top * seat.r);
  return { x: Math.max(halfWidth + 2, Math.min(width - halfWidth - 2, seat.x)), y, r, halfWidth };
}

function joinOf(
  layout: Layout,
  from: Disc,
  to: Disc,
  isInOneLog: boolean,
  chips: readonly Disc[],
): Track {
  if (isInOneLog) {
    // A phone has its indices close above the first row, so the join runs below it if there is room.
    const { rowHeight = 0, cellHeight = 0 } = layout.logs ?? {};
    const isBelow =
      layout.kind === "rows" &&
      layout.width < PHONE_WIDTH &&
      from.y - rowHeight < (layout.logs?.area.y ?? 0) &&
      rowHeight - cellHeight >= JOIN_LANE.gapBelow;
    const y = isBelow ? from.y + rowHeight / 2 : from.y - from.r - JOIN_LANE.entries;
    return elbowTrack(from, to, { y });
  }
  const isBlocked = chips.some(({ y }) => Math.min(from.y, to.y) < y && y < Math.max(from.y, to.y));
  return layout.kind === "rows" && (isBlocked || gapBetween(from, to) < 2 * SIGN_RADIUS.least)
    ? elbowTrack(from, to, { x: layout.width < PHONE_WIDTH ? JOIN_LANE.phoneLeft : JOIN_LANE.left })
    : { from, to, bend: 0 };
}

/** Returns the largest stamp that covers nothing, or else the one that covers least. */
function placeStamp(
  brush: Brush,
  layout: Layout,
  { kind }: Harm,
  texts: readonly Disc[],
  others: readonly Disc[],
): Disc {
  if (layout.banner) {
    const { w, h } = layout.banner;
    return {
      ...discIn(layout.banner),
      ...stampSize(brush, kind, Math.min(STAMP_SIZES[0], Math.round(STAMP.ofBanner * h)), w),
    };
  }
  const { width, height } = layout.field;
  const trials = STAMP_SIZES.flatMap((size) => {
    const stamp = stampSize(brush, kind, size, width - 2 * MARGIN);
    const [x, y] = [stamp.halfWidth + MARGIN, stamp.r + MARGIN + 4];
    const middles = STAMP_LEVELS.map((share) => ({ x: width / 2, y: share * height }));
    return [...middles, { x: width - x, y }, { x, y }, { x: width / 2, y: height - y }].map(
      (at) => ({ ...stamp, ...at }),
    );
  });
  const overlap = (stamp: Disc, taken: readonly Disc[]) =>
    taken.reduce((sum, other) => sum + Math.max(0, STAMP.clearance - gapBetween(stamp, other)), 0);
  const covered = (stamp: Disc) => TEXT_WEIGHT * overlap(stamp, texts) + overlap(stamp, others);
  return trials.reduce((best, next) => (covered(next) < covered(best) ? next : best));
}
