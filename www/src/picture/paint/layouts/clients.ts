/** Places the clients: as cards in the corners of a ring, on a shelf below it, or in a band at the top. */
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { clamp, type Disc, gapBetween, PHONE_WIDTH, type Rect, type Size } from "../layout.js";
import { DEFAULT_STYLE, type Style } from "../style.js";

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

export function shelfHeight(width: number, count: number): number {
  return planShelf(width, count).height;
}

/** Places the clients along the bottom of an area. If cards don't fit, all but the first get a square. */
export function seatOnShelf(area: Rect, count: number): Disc[] {
  const { cards, cardPitch, rows, columns, pitch, height } = planShelf(area.w, count);
  const left = area.x + (area.w - cards * cardPitch - columns * pitch) / 2;
  const y = area.y + area.h - height / 2;
  return Array.from({ length: count }, (_, place) => {
    const square = place - cards;
    return square < 0
      ? { x: left + (place + 0.5) * cardPitch, y, r: CARD.r, halfWidth: (cardPitch - GAP) / 2 }
      : {
          x: left + cards * cardPitch + ((square % columns) + 0.5) * pitch,
          y: y + (Math.floor(square / columns) - (rows - 1) / 2) * pitch,
          r: (pitch - GAP) / 2,
        };
  });
}

function planShelf(width: number, count: number) {
  const cards = width >= count * (CARD_WIDTH_MIN + GAP) ? count : 1;
  const cardPitch =
    clamp(CARD_WIDTH_MIN, width / Math.min(count, cards + 2) - GAP, 2 * CARD.halfWidth) + GAP;
  const rows = clamp(1, Math.ceil((count - cards) / SQUARES_IN_ROW), SHELF_ROWS_MAX);
  const columns = Math.ceil((count - cards) / rows);
  // Many clients must not crowd out the replicas.
  const side = clamp(
    SQUARE.least,
    (width - cardPitch) / Math.max(1, columns) - GAP,
    rows > 1 ? SQUARE.inRows : SQUARE.most,
  );
  const height = Math.max(2 * CARD.r + GAP, rows * (side + GAP)) + GAP;
  return { cards, cardPitch, rows, columns, pitch: side + GAP, height };
}

/** Lays out a band at the top, with the user's card, and room for a harm's stamp beside it. */
export function planBand({ width }: Pick<Size, "width">, style: Style) {
  const card = cardSize(width, style);
  const { margin, top, labelSize } = width < PHONE_WIDTH ? PHONE_BAND : style.band;
  const x = 2 * (margin + card.halfWidth);
  const band = {
    style,
    labelSize,
    clients: [{ ...card, x: margin + card.halfWidth, y: top + card.r }],
    banner: { x, y: top, w: width - x - margin, h: 2 * card.r },
  };
  return { band, margin, top: top + 2 * card.r };
}
