/** Draws the cluster of an ending in a line: the causes above the replicas, and their entries below. */
import words from "../../../../../src/text/en/harm.json" with { type: "json" };
import stage from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say, translated } from "../../../base/text/say.js";
import type { Brush } from "../../../picture/canvas/brush.js";
import { HAN, wrapped } from "../../../picture/canvas/lines.js";
import { termPaint } from "../../../picture/canvas/palette.js";
import { drawSign } from "../../../picture/paint/harm/signs.js";
import { type Disc, type Rect, type Seat, sized } from "../../../picture/paint/layout.js";
import { drawCell } from "../../../picture/paint/logs/cells.js";
import { CROSS } from "../../../picture/paint/marks/shapes.js";
import { DEFAULT_STYLE } from "../../../picture/paint/style.js";
import { drawCutOneWay } from "../../../picture/paint/world/links.js";
import { islandsOf } from "../../../picture/paint/world/partitions.js";
import { drawReplicas } from "../../../picture/paint/world/replicas.js";
import { elbowTrack } from "../../../picture/paint/world/tracks.js";
import type { Cause } from "../chapters/course.js";
import type { Ending, ShownEntry } from "./ending.js";

/** Heights in the cluster's area, as shares of it. */
const LEVELS = {
  head: 0.085,
  text: 0.18,
  discs: 0.52,
  loneDiscs: 0.58,
  cells: 0.765,
  captions: 0.95,
  cut: 0.84,
};
const CELL = { height: 0.135, widthMax: 116, ofPitch: 0.9, gap: 3 };
/** A disc's radius as a share of the area's height, and of the room for one replica. */
const RADIUS = { ofHeight: 0.165, ofPitch: 0.43, withArrows: 0.28 };
/** The gap between the sides of a split, as a share of the area's width. */
const SPLIT_GAP = 0.055;
const ARROWHEAD = "M0,0 L-1.4,.8 V-.8 z";

/** The measures that all parts of the picture share. `unit` scales the letters. */
interface Line {
  readonly area: Rect;
  readonly pitch: number;
  readonly unit: number;
  seatOf(id: number): Seat;
}

export function drawCluster(brush: Brush, area: Rect, ending: Ending, unit: number): void {
  const { scene, order, entries, causes, harm, hasTerms } = ending;
  const sides = sidesOf(ending);
  const gap = SPLIT_GAP * area.w;
  const pitch = (area.w - (sides.length - 1) * gap) / order.length;
  const r = Math.min(
    RADIUS.ofHeight * area.h,
    (order.length > 3 ? RADIUS.ofPitch : RADIUS.withArrows) * pitch,
  );
  const seatOf = (id: number) => ({
    x:
      area.x + (order.indexOf(id) + 0.5) * pitch + sides.findIndex((ids) => ids.includes(id)) * gap,
    y: area.y + LEVELS[entries ? "discs" : "loneDiscs"] * area.h,
    r,
    labelX: 0,
    labelY: 0,
  });
  const line = { area, pitch, unit, seatOf };
  const splits = drawNetwork(brush, line, ending, sides);
  for (const cause of causes) {
    drawCause(brush, line, cause);
  }
  for (const [at, own] of (entries ?? []).entries()) {
    drawEntries(brush, line, seatOf(at + 1), own, ending.isOn);
  }
  const seats = scene.replicas.map(({ id }) => seatOf(id));
  const field = { width: area.w, height: area.h };
  const layout = {
    ...field,
    field,
    style: DEFAULT_STYLE,
    count: seats.length,
    replicas: seats,
    clients: [],
    spacing: pitch,
    labelSize: 0,
    hasStoresInDiscs: entries !== undefined,
  };
  drawReplicas(brush, { scene, layout, look: { hidesTerms: !hasTerms } }, []);
  if (harm && splits[0] !== undefined) {
    drawSign(brush, harm.kind, { ...seatOf(1), x: splits[0] }, gap / 2);
  }
}

/** Returns the runs of neighbours that can talk to one another. */
function sidesOf({ scene, order }: Ending): number[][] {
  const islands = islandsOf(order.length, scene.cuts);
  const islandAt = (place: number) => islands.find((ids) => ids.includes(order[place] ?? 0));
  const starts = [...order.keys()].filter((place) => islandAt(place) !== islandAt(place - 1));
  return starts.map((start, at) => order.slice(start, starts[at + 1]));
}

function spanOf({ seatOf, pitch }: Line, ids: readonly number[]) {
  const middles = ids.map((id) => seatOf(id).x);
  const x = Math.min(...middles) - pitch / 2;
  return { x, w: Math.max(...middles) + pitch / 2 - x };
}

/** Shades each side, and draws the splits and the cut links. Returns the places of the splits. */
function drawNetwork(
  brush: Brush,
  line: Line,
  { scene, entries }: Ending,
  sides: readonly number[][],
): number[] {
  const { area, unit, seatOf } = line;
  const { shade, danger } = brush.theme;
  const spans = sides.map((ids) => spanOf(line, ids));
  for (const { x, w } of spans) {
    brush.box(x, area.y, w, area.h, 18 * unit).fill(shade);
  }
  const splits = spans.slice(1).map(({ x }) => x - (SPLIT_GAP * area.w) / 2);
  for (const x of splits) {
    brush.line(x, area.y, x, area.y + area.h).stroke(danger.edge, 2.5, [7, 6]);
  }
  brush.font("center", 700, sized(15, unit));
  const [cut] = scene.cuts;
  if (splits[0] !== undefined) {
    brush.text(stage.network_split, splits[0], area.y - 14 * unit, danger.edge);
  } else if (cut) {
    // Entries leave no room for the link below the discs.
    const [from, to, y] = [seatOf(cut.from), seatOf(cut.to), area.y + LEVELS.cut * area.h];
    const text = say(words.link_cut, {
      first: scene.replicas[cut.from - 1]?.name ?? "",
      second: scene.replicas[cut.to - 1]?.name ?? "",
    });
    brush.text(
      text,
      area.x + area.w / 2,
      entries ? area.y - 14 * unit : y + 28 * unit,
      danger.edge,
    );
    if (!entries) {
      drawCutOneWay(brush, from, to, elbowTrack(from, to, { y }), false);
    }
  }
  return splits;
}

function drawCause(
  brush: Brush,
  line: Line,
  { over, head, say: text, wrong, messages = [] }: Cause,
): void {
  const { area, unit, seatOf } = line;
  const { ink, danger } = brush.theme;
  const { x, w } = spanOf(line, over);
  const [middle, room, size] = [x + w / 2, w - 12 * unit, sized(15, unit)];
  brush
    .font("center", 700, sized(over.length > 1 ? 25 : 20, unit))
    .squeezed(
      translated(head),
      middle,
      area.y + LEVELS.head * area.h,
      wrong ? danger.edge : ink,
      room,
    );
  brush.font("center", 400, size);
  const leading = HAN.test(translated(text)) ? 1.3 : 1.15;
  for (const [at, part] of wrapped(brush, translated(text), room).entries()) {
    brush.text(
      part,
      middle,
      area.y + LEVELS.text * area.h + at * leading * size,
      wrong ? danger.edge : ink,
    );
  }
  for (const message of messages) {
    const [from, to] = [seatOf(message.from), seatOf(message.to)];
    const reach = Math.sign(to.x - from.x) * (from.r + 6);
    const colour = message.wrong ? danger.edge : ink;
    drawArrow(brush, { ...from, x: from.x + reach }, { ...to, x: to.x - reach }, colour, unit);
    brush
      .font("center", 700, sized(14, unit))
      .squeezed(
        translated(message.say),
        (from.x + to.x) / 2,
        from.y - 18 * unit,
        colour,
        Math.abs(to.x - from.x - 2 * reach),
      );
  }
}

/** Draws a replica's entries side by side. Only the one that wrote its value gets an arrow. */
function drawEntries(
  brush: Brush,
  { area, pitch, unit }: Line,
  seat: Disc,
  entries: readonly ShownEntry[],
  isHarmless: boolean,
): void {
  const { muted, danger, ground } = brush.theme;
  const lossColour = isHarmless ? muted : danger.edge;
  const step = Math.min(CELL.widthMax * unit, (CELL.ofPitch * pitch) / entries.length);
  const [y, h, w] = [area.y + LEVELS.cells * area.h, CELL.height * area.h, step - CELL.gap];
  for (const [at, { index, cell, isWriter, isSkipped }] of entries.entries()) {
    const x = seat.x + (at - (entries.length - 1) / 2) * step;
    const isLost = cell.state === "struck";
    if (isWriter) {
      const part = (seat.r + 3) / Math.hypot(x - seat.x, y - seat.y);
      const tip = { x: seat.x + part * (x - seat.x), y: seat.y + part * (y - seat.y), r: 0 };
      drawArrow(brush, { x, y, r: 0 }, tip, termPaint(brush.theme, cell.term ?? 0).edge, unit);
    }
    drawCell(
      brush,
      { x: x - w / 2, y, w, h },
      isSkipped ? { ...cell, state: "struck" } : cell,
      "hidden",
    );
    if (isLost && !isHarmless) {
      brush
        .circle(x + w / 2 - 4, y, 7)
        .stroke(ground, 2)
        .fill(danger.fill);
      brush.shape(CROSS, x + w / 2 - 4, y, 2.5).stroke(danger.ink, 1.5);
    }
    const name = isSkipped ? stage.skipped : say(words.entry, { index });
    const longer = isWriter
      ? [say(words.written_by, { index })]
      : cell.state === "committed"
        ? []
        : [words.not_committed];
    brush.font("center", isLost ? 700 : 400, sized(13, unit));
    const caption = isLost
      ? words.erased
      : brush.firstFitting([...longer, name], entries.length > 1 ? w : pitch - CELL.gap);
    brush.text(
      caption ?? String(index),
      x,
      area.y + LEVELS.captions * area.h,
      isLost ? lossColour : muted,
    );
  }
}

function drawArrow(brush: Brush, from: Disc, to: Disc, colour: string, unit: number): void {
  const [angle, size] = [Math.atan2(to.y - from.y, to.x - from.x), 8 * unit];
  brush
    .line(from.x, from.y, to.x - size * Math.cos(angle), to.y - size * Math.sin(angle))
    .stroke(colour, 3 * unit);
  brush.shape(ARROWHEAD, to.x, to.y, size, angle).fill(colour);
}
