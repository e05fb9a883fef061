/** Measures and shortens text for the canvas, and caches the results. */
import { currentLanguage, ENGLISH } from "../../base/text/language.js";

/** No text on the stage is smaller than this. */
export const TEXT_MIN = 11;

/** The number of characters beyond which `fit` truncates a text, even if the text would fit. */
const SHOWN_MAX = 200;
/** The maximum number of texts in a font's cache. A full cache is cleared. */
const REMEMBERED_MAX = 4000;

export type Weight = 400 | 600 | 700;

/** The part of a canvas's context that measures text. Without a browser, a font's file can do it. */
export interface Ruler {
  /** The value of the CSS `font` property. */
  font: string;
  measureText(text: string): { readonly width: number };
}

/** Measures and shortens texts in one font, and caches the results. */
class Face {
  /** The value of the CSS `font` property. */
  readonly css: string;
  readonly #widths = new Map<string, number>();
  readonly #shortened = new Map<number, Map<string, string>>();

  constructor(css: string) {
    this.css = css;
  }

  width(ruler: Ruler, text: string): number {
    const known = this.#widths.get(text);
    if (known !== undefined) {
      return known;
    }
    const { width } = ruler.measureText(text);
    remember(this.#widths, text, width);
    return width;
  }

  shorten(ruler: Ruler, head: string, room: number): string {
    const place = Math.floor(room);
    const texts = this.#shortened.get(place) ?? new Map<string, string>();
    const known = texts.get(head);
    if (known !== undefined) {
      return known;
    }
    // Whole code points, so that no emoji in a value is cut in two.
    const points = Array.from(head);
    while (points.length > 0 && ruler.measureText(`${points.join("")}…`).width > room) {
      points.pop();
    }
    const short = points.length > 0 ? `${points.join("")}…` : "";
    remember(texts, head, short);
    remember(this.#shortened, place, texts);
    return short;
  }
}

/**
 * The fonts by family, then by size and weight. They are cached because building a font's CSS costs
 * more than drawing a text.
 */
const faces = new Map<string, Map<number, Face>>();
/** The font that was set last, on any canvas. Callers measure text right after setting the font. */
let face = new Face("");

/** Sets the font that texts are measured, shortened and written in. */
export function setFont(
  ruler: Ruler,
  family: string,
  size: number,
  weight: Weight = 400,
  isItalic = false,
): void {
  // The language chooses among the system's fonts, which differ even in the width of an ellipsis.
  const language = currentLanguage();
  const name = language === ENGLISH ? family : language.code + family;
  let ofFamily = faces.get(name);
  if (!ofFamily) {
    ofFamily = new Map();
    faces.set(name, ofFamily);
  }
  const key = (size * 1024 + weight) * (isItalic ? -1 : 1);
  let found = ofFamily.get(key);
  if (!found) {
    found = new Face(`${isItalic ? "italic " : ""}${weight} ${size}px ${family}`);
    ofFamily.set(key, found);
  }
  face = found;
  ruler.font = found.css;
}

/** Chinese has no italics, and a slanted imitation is hard to read. */
export function hasItalics(): boolean {
  return !currentLanguage().code.startsWith("zh");
}

/** Returns the width of `text` in the current font. */
export function textWidth(ruler: Ruler, text: string): number {
  return face.width(ruler, text);
}

/** Returns `text`, truncated with an ellipsis if it is wider than `room`. */
export function fit(ruler: Ruler, text: string, room: number): string {
  const head = text.slice(0, SHOWN_MAX);
  return head === text && face.width(ruler, text) <= room ? text : face.shorten(ruler, head, room);
}

/**
 * Returns `text`, with an ellipsis in its middle if it is wider than `room`. The ends are kept
 * because values usually differ there.
 */
export function fitEnds(ruler: Ruler, text: string, room: number): string {
  if (face.width(ruler, text) <= room) {
    return text;
  }
  const points = Array.from(text.slice(0, SHOWN_MAX));
  const ends = Array.from(text.slice(-SHOWN_MAX));
  // The estimate saves measuring every length.
  const estimate = Math.ceil((points.length * room) / face.width(ruler, points.join("")));
  for (let kept = Math.min(estimate, points.length - 1); kept > 1; kept -= 1) {
    const head = points.slice(0, Math.floor(kept / 3));
    const short = `${head.join("")}…${ends.slice(head.length - kept).join("")}`;
    if (face.width(ruler, short) <= room) {
      return short;
    }
  }
  return fit(ruler, text, room);
}

/** Clears the cached text measurements. Call this when the fonts have changed. */
export function forgetTexts(): void {
  faces.clear();
}

function remember<Key, T>(memory: Map<Key, T>, key: Key, value: T): void {
  if (memory.size >= REMEMBERED_MAX) {
    memory.clear();
  }
  memory.set(key, value);
}
