/** Places the clients: as cards in the corners of a ring, on a shelf below it, or in a band at the top. */
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { clamp, type Disc, gapBetween, PHONE_WIDTH, type Rect, type Size } from "../layout.js";
import { DEFAULT_STYLE, type Style } from "../style.js";
import type { Cast } from "./needs.js";

const CARD = DEFAULT_STYLE.card;
const CARD_WIDTH_MIN = 104;
const CARD_GROWS_FROM = 42;
const CARD_SCALE_MAX = 1.25;
const GAP = 5;
/** A card keeps this distance from a disc, for the disc's timer and badges. */
const CLEARANCE = 12;
/** On a wide stage, the cards are at most this far outside the ring. */
const CORNER_REACH = 50;
const SQUARE = { least: 6, most: 28, inRows: 15 };
const SQUARES_IN_ROW = 14;
/** A square with this pitch has room for a ✓ or a ✕. */
const MARKED_PITCH = 19;
const SHELF_ROWS_MAX = 4;
const PHONE_BAND = { margin: 6, top: 4, labelSize: TEXT_MIN };

export function cardSize(width: number, style: Style) {
  return width < PHONE_WIDTH ? CARD : style.card;
}

/** Returns the places for cards beside the top of a ring. The second has its own corner, or the first's arrows would seem to be its own. */
export function seatInCorners(area: Rect, replicas: readonly Disc[]): Disc[] {
  // Beside large discs the cards grow too, unless that costs a corner.
  const scale = clamp(1, (replicas[0]?.r ?? 0) / CARD_GROWS_FROM, CARD_SCALE_MAX);
  const usual = freeCorners(area, replicas, 1);
  const grown = freeCorners(area, replicas, scale);
  return grown.length < usual.length ? usual : grown;
}

function freeCorners(area: Rect, replicas: readonly Disc[], scale: number): Disc[] {
  const middle = area.x + area.w / 2;
  const { r = 0 } = replicas[0] ?? {};
  const outermost = Math.max(2 * CARD.halfWidth, ...replicas.map(({ x }) => x - middle)) + r;
  const reach = Math.min(area.w / 2 - GAP, outermost + CORNER_REACH);
  const [halfHeight, widest] = [scale * CARD.r, scale * CARD.halfWidth];
  const halfWidth = clamp(CARD_WIDTH_MIN / 2, (reach - r - CLEARANCE - GAP) / 2, widest);
  const card = (side: number, row: number) => ({
    x: middle + side * (reach - halfWidth),
    y: area.y + GAP + halfHeight + row * (2 * halfHeight + GAP),
    r: halfHeight,
    halfWidth,
  });
  return [card(1, 0), card(-1, 0), card(1, 1), card(-1, 1)].filter((place) =>
    replicas.every((seat) => gapBetween(place, seat) >= CLEARANCE),
  );
}

/** Places a ring's clients along the bottom of an area. If cards don't fit, the first and the newest keep theirs. */
export function ringShelf(area: Rect, count: number, cast: Cast | undefined) {
  const carded = cast ? [0, cast.drawn.indexOf(cast.newest)] : [0];
  const { height, seatsAt } = planShelf(area.w, count, carded, cast !== undefined);
  return { height, clients: seatsAt(area.x, area.y + area.h - height / 2) };
}

/** Plans the places of the used clients, for a layout that keeps the first client apart. */
export function usedShelf(width: number, { used, newest }: Cast) {
  return planShelf(width, used.length, [used.indexOf(newest)], true);
}

/** If cards don't fit, only the clients at the positions `carded` get one, and the others get a square. */
function planShelf(width: number, count: number, carded: readonly number[], hasMarks: boolean) {
  const cards = width >= count * (CARD_WIDTH_MIN + GAP) ? count : carded.length;
  const cardPitch =
    clamp(CARD_WIDTH_MIN, width / Math.min(count, cards + 2) - GAP, 2 * CARD.halfWidth) + GAP;
  const rest = width - cards * cardPitch;
  const inRow = hasMarks ? Math.max(1, Math.floor(rest / MARKED_PITCH)) : SQUARES_IN_ROW;
  const rows = clamp(1, Math.ceil((count - cards) / inRow), SHELF_ROWS_MAX);
  const columns = Math.ceil((count - cards) / rows);
  // Many clients must not crowd out the replicas.
  const side = clamp(
    SQUARE.least,
    rest / Math.max(1, columns) - GAP,
    rows > 1 ? SQUARE.inRows : SQUARE.most,
  );
  const height = Math.max(2 * CARD.r + GAP, rows * (side + GAP)) + GAP;
  const pitch = side + GAP;
  /** Returns the places, from the shelf's left end and its middle height. */
  const seatsAt = (x: number, y: number): Disc[] => {
    const left = x + (rest - columns * pitch) / 2;
    return Array.from({ length: count }, (_, place) => {
      const card = cards === count ? place : carded.indexOf(place);
      const square = place - carded.filter((other) => other < place).length;
      return card >= 0
        ? { x: left + (card + 0.5) * cardPitch, y, r: CARD.r, halfWidth: (cardPitch - GAP) / 2 }
        : {
            x: left + cards * cardPitch + ((square % columns) + 0.5) * pitch,
            y: y + (Math.floor(square / columns) - (rows - 1) / 2) * pitch,
            r: side / 2,
          };
    });
  };
  return { height, seatsAt };
}

/**
 * Lays out a band at the top, with the user's card, and room for a harm's stamp beside it. The used clients take that
 * room while it is free, and otherwise go below it.
 */
export function planBand({ width }: Pick<Size, "width">, style: Style, cast?: Cast) {
  const { r, halfWidth: usual } = cardSize(width, style);
  const { margin, top, labelSize } = width < PHONE_WIDTH ? PHONE_BAND : style.band;
  const halfWidth =
    width < PHONE_WIDTH && (cast?.used.length ?? 0) > 1 ? CARD_WIDTH_MIN / 2 : usual;
  const x = 2 * (margin + halfWidth);
  const own = { r, halfWidth, x: margin + halfWidth, y: top + r };
  const banner = { x, y: top, w: width - x - margin, h: 2 * r };
  if (!cast) {
    return { band: { style, labelSize, clients: [own], banner }, margin, top: top + 2 * r };
  }
  const roomy = cast.used.length * (2 * CARD.halfWidth + GAP);
  const { height, seatsAt } = usedShelf(Math.min(banner.w, roomy), cast);
  const h = Math.max(cast.needsBanner ? 0 : 2 * r, height - 2 * GAP);
  const y = cast.needsBanner ? top + 2 * r + GAP : top;
  const band = {
    style,
    labelSize,
    clients: [own, ...seatsAt(x, y + h / 2)],
    clientIds: [1, ...cast.used],
    banner: cast.needsBanner ? banner : undefined,
  };
  return { band, margin, top: y + h };
}
