/**
 * Draws a counter for the old voters and one for the new voters, in the colours of their outlines. A
 * lesson's rows keep a board for them. Elsewhere they are labels in free room, so that no replica moves.
 */
import words from "../../../../../src/text/en/majorities.json" with { type: "json" };
import { replicaName } from "../../../base/text/names.js";
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Point } from "../../canvas/hit.js";
import {
  type CounterName,
  consequenceOf,
  counterOf,
  HALVES,
  type HalfName,
  outlineNames,
  questionOf,
} from "../../scene/majorities.js";
import type { Majorities } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import {
  boxAround,
  type Disc,
  discIn,
  gapBetween,
  orderOf,
  PHONE_WIDTH,
  type Rect,
  sized,
} from "../layout.js";
import { drawVerdictBadge } from "../marks/badges.js";
import { inGutter } from "../world/gutter.js";
import { measured } from "../world/labels.js";
import { drawPlate } from "../world/messages.js";
import type { Label } from "../world/plates.js";
import { paintOfHalf } from "./outlines.js";

/** The heights of the board's parts and the sizes of its letters, as shares of the board's height. */
const BOARD = { question: 0.15, card: 0.53, gap: 0.05, large: 0.14, small: 0.078, voter: 0.08 };
/** A lower board omits its question and its reason. */
const FULL_FROM = 140;
/** The distance between the places that are tried for a label, and the room that it needs around it. */
const SEARCH = { step: 8, clearance: 3 };

export interface VoterLabel extends Label, Required<Disc> {
  readonly half: HalfName;
}

/** Places the counters, or the names of the outlines if a lesson shows its board or a harm. */
export function placeVoterLabels(
  brush: Brush,
  picture: Picture,
  taken: readonly Disc[],
): VoterLabel[] {
  const {
    scene: { majorities, harm },
    layout,
    look,
  } = picture;
  const labels: VoterLabel[] = [];
  if (!majorities || layout.replicas.length === 0) {
    return labels;
  }
  const isFree = (label: Disc) =>
    [...taken, ...labels].every((other) => gapBetween(label, other) >= SEARCH.clearance);
  const namesOnly = layout.board || (harm && layout.style.rows.roomFor.includes("board"));
  for (const half of HALVES) {
    const { tally, isEnough } = counterOf(majorities, half);
    // With the rule off, neither half decides.
    const judged =
      look.explains === false || isEnough === undefined || majorities.isRuleOff
        ? tally
        : `${tally} ${isEnough ? "✓" : "✕"}`;
    const isRoomy = !layout.kind && layout.width >= PHONE_WIDTH;
    const long = isRoomy ? [[judged, say(words.has_entry, { index: majorities.index })]] : [];
    const forms = namesOnly
      ? outlineNames(majorities, half).map((name) => [name])
      : [...long, [judged], [tally]];
    for (const lines of forms) {
      const label = { ...measured(brush, lines, layout.labelSize), half };
      const near = namesOnly ? besideOutline(picture, majorities, label) : [];
      const place = [...near, ...aroundMiddle(picture, label)].find((place) =>
        isFree({ ...label, ...place }),
      );
      if (place) {
        labels.push({ ...label, ...place });
        break;
      }
    }
  }
  return labels;
}

export function drawCounters(brush: Brush, picture: Picture, labels: readonly VoterLabel[]): void {
  const { scene, layout, look } = picture;
  for (const label of labels) {
    drawPlate(brush, label, paintOfHalf(brush.theme, label.half), {}, layout.labelSize);
  }
  if (scene.majorities && layout.board) {
    drawBoard(brush, layout.board, scene.majorities, look.explains !== false);
  }
}

/** Returns the places that touch an outline in rows. A phone needs its whole gutter for messages. */
function besideOutline(
  { layout }: Picture,
  majorities: Majorities,
  label: Omit<VoterLabel, "x" | "y">,
): Point[] {
  const order = layout.kind === "rows" && layout.width >= PHONE_WIDTH ? orderOf(layout) : [];
  // The fewest messages pass the first and last rows. A voter in only one outline is the clearer choice.
  const cost = (id: number) =>
    HALVES.filter((half) => majorities[half].voters.includes(id)).length -
    2 * Math.abs(order.indexOf(id) - (order.length - 1) / 2);
  return order
    .filter((id) => majorities[label.half].voters.includes(id))
    .sort((a, b) => cost(a) - cost(b))
    .flatMap((id) => layout.replicas[id - 1] ?? [])
    .flatMap((seat) => inGutter(layout, { ...seat, x: seat.x - SEARCH.step }, label));
}

/** Returns places by their distance from the middle of the ring, or of the banner in other layouts. */
function aroundMiddle(
  { layout }: Picture,
  { half, halfWidth, r }: Omit<VoterLabel, "x" | "y">,
): Point[] {
  const { replicas, field, count } = layout;
  const banner = layout.kind && layout.banner;
  const area = banner
    ? { ...banner, y: 0, h: banner.h + 2 * banner.y }
    : { x: 0, y: 0, w: field.width, h: field.height };
  const side = half === "old" ? -1 : 1;
  const middle = banner
    ? { ...discIn(banner), x: discIn(banner).x + side * (halfWidth + SEARCH.step) }
    : {
        x: replicas.reduce((sum, { x }) => sum + x, 0) / count,
        y: replicas.reduce((sum, { y }) => sum + y, 0) / count + side * (r + SEARCH.clearance),
      };
  const line = (least: number, best: number, most: number) =>
    Array.from(
      { length: (most - least) / SEARCH.step + 1 },
      (_, at) => least + at * SEARCH.step,
    ).concat(best >= least && best <= most ? best : []);
  return line(area.x + halfWidth, middle.x, area.x + area.w - halfWidth)
    .flatMap((x) =>
      line(area.y + r, middle.y, area.y + area.h - r).map((y) => ({
        x,
        y,
        away: Math.hypot(x - middle.x, y - middle.y),
      })),
    )
    .sort((a, b) => a.away - b.away);
}

/** While a question is open, the board gives only the counts, and `judges` is false. */
function drawBoard(
  brush: Brush,
  { x, y, w, h }: Rect,
  majorities: Majorities,
  judges: boolean,
): void {
  const { ink, muted, rim } = brush.theme;
  const isFull = h >= FULL_FROM;
  const [gap, small] = [BOARD.gap * h, sized(BOARD.small, h)];
  const top = y + (isFull ? BOARD.question * h : 0);
  const bottom = y + (BOARD.question + BOARD.card + (isFull ? 0 : BOARD.gap)) * h;
  const question = questionOf(majorities);
  if (isFull) {
    brush.font("left", 400, small).squeezed(question, x, top - 0.8 * small, muted, w);
  }
  const names: readonly CounterName[] = majorities.isRuleOff ? ["all"] : HALVES;
  const pitch = (w + gap) / names.length;
  for (const [at, name] of names.entries()) {
    const card = { x: x + at * pitch, y: top, w: pitch - gap, h: bottom - top };
    if (judges) {
      brush.bar(card.x + card.w / 2 - 1, bottom, 2, gap, rim);
    }
    drawCard(brush, card, h, majorities, name, judges);
  }
  const result = discIn({ x, y: bottom + gap, w, h: y + h - bottom - gap });
  if (judges) {
    const { tone, title, reason } = consequenceOf(majorities);
    const shift = isFull && reason ? 0.42 * result.r : 0;
    brush.box(x, boxAround(result).y, w, 2 * result.r, result.r / 2).fill(brush.theme[tone].tint);
    brush
      .font("center", 700, Math.round(1.2 * small))
      .squeezed(title, result.x, result.y - shift, ink, w - 2 * gap);
    if (shift > 0) {
      brush
        .font("center", 400, small)
        .squeezed(reason, result.x, result.y + shift, ink, w - 2 * gap);
    }
  } else if (!isFull) {
    brush.font("center", 400, small).squeezed(question, result.x, result.y, muted, w);
  }
}

function drawCard(
  brush: Brush,
  { x, y, w, h }: Rect,
  boardHeight: number,
  majorities: Majorities,
  name: CounterName,
  judges: boolean,
): void {
  const { surface, muted, rim, plain, success, danger } = brush.theme;
  const paint = name === "all" ? plain : paintOfHalf(brush.theme, name);
  const { voters, holders } = majorities[name];
  const { tally, verdict, isEnough } = counterOf(majorities, name);
  const large = sized(BOARD.large, boardHeight);
  const [left, room] = [x + 0.6 * large, w - 1.2 * large];
  brush
    .box(x, y, w, h, h / 6)
    .fill(surface)
    .stroke(paint.fill, 2.5);
  brush
    .font("left", 700, large)
    .squeezed(tally, left, y + 0.21 * h, paint.fill, room - 1.4 * large);
  if (judges) {
    brush
      .font("left", 700, sized(BOARD.small, boardHeight))
      .squeezed(
        verdict,
        left,
        y + 0.47 * h,
        isEnough === undefined ? muted : (isEnough ? success : danger).edge,
        room,
      );
  }
  if (judges && isEnough !== undefined) {
    drawVerdictBadge(brush, { x: x + w - large, y: y + large, r: 0.6 * large }, isEnough);
  }
  const r = Math.max(TEXT_MIN - 1, BOARD.voter * boardHeight);
  const pitch = Math.min(2.4 * r, room / voters.length);
  for (const [at, id] of [...new Set([...holders, ...voters])].entries()) {
    const [middle, level, holds] = [left + (at + 0.42) * pitch, y + 0.77 * h, holders.includes(id)];
    brush
      .circle(middle, level, Math.min(r, pitch / 2))
      .fill(holds ? paint.fill : surface)
      .stroke(holds ? paint.fill : rim, 1.5, holds ? [] : [2, 3]);
    brush
      .font("center", 700, sized(0.8, r))
      .squeezed(replicaName(id), middle, level, holds ? paint.ink : muted, pitch - 2);
  }
}
