/** Colour arithmetic that keeps drawings legible whatever colours the host page chooses. */

/** Red, green and blue, 0 to 255 each. */
export interface Rgb {
  readonly red: number;
  readonly green: number;
  readonly blue: number;
}

/** The contrast ratio that WCAG 2 requires for text. */
export const TEXT_CONTRAST = 4.5;
/** The contrast ratio that WCAG 2 requires for shapes that convey meaning. */
export const SHAPE_CONTRAST = 3;

const WHITE: Rgb = { red: 255, green: 255, blue: 255 };
export const BLACK: Rgb = { red: 0, green: 0, blue: 0 };

/**
 * Parses a colour in any CSS notation, using `ctx` to let the browser read it. Returns `fallback`
 * if the text is not a colour.
 */
export function parseColour(ctx: CanvasRenderingContext2D, css: string, fallback: Rgb): Rgb {
  ctx.fillStyle = toCss(fallback);
  ctx.fillStyle = css;
  const read = String(ctx.fillStyle);
  if (read.startsWith("#")) {
    return fromHex(read);
  }
  // A translucent colour reads back as rgba(…). A modern notation such as oklch(…) is mixed with
  // itself, which reads back as color(srgb …) with fractions instead of bytes.
  ctx.fillStyle = `color-mix(in srgb, ${read}, ${read})`;
  const mixed = String(ctx.fillStyle);
  const numbers = (mixed.match(/[\d.]+/g) ?? []).map(Number);
  const scale = mixed.startsWith("color(") ? 255 : 1;
  return numbers.length < 3 ? fallback : rgbOf(numbers.map((number) => number * scale));
}

/** Parses a colour of the form `#rrggbb`. */
export function fromHex(hex: string): Rgb {
  return rgbOf((hex.match(/\w\w/g) ?? []).map((digits) => Number.parseInt(digits, 16)));
}

export function toCss({ red, green, blue }: Rgb, alpha = 1): string {
  return `rgba(${Math.round(red)}, ${Math.round(green)}, ${Math.round(blue)}, ${alpha})`;
}

/** Blends two colours. A `share` of 0 returns `a`, and 1 returns `b`. */
export function mix(a: Rgb, b: Rgb, share: number): Rgb {
  const blend = (from: number, to: number) => from + (to - from) * share;
  return { red: blend(a.red, b.red), green: blend(a.green, b.green), blue: blend(a.blue, b.blue) };
}

/** Returns the WCAG 2 contrast ratio: 1 for equal colours, 21 for black on white. */
export function contrast(a: Rgb, b: Rgb): number {
  const [light, dark] = [luminance(a), luminance(b)].sort((x, y) => y - x) as [number, number];
  return (light + 0.05) / (dark + 0.05);
}

/** Returns black or white, whichever has more contrast with `ground`. */
export function inkOn(ground: Rgb): Rgb {
  return contrast(BLACK, ground) >= contrast(WHITE, ground) ? BLACK : WHITE;
}

/** Blends `colour` with `towards` just enough to reach the contrast `ratio` against `ground`. */
export function standOut(colour: Rgb, ground: Rgb, towards: Rgb, ratio: number): Rgb {
  for (let share = 0; share < 1; share += 0.05) {
    const moved = mix(colour, towards, share);
    if (contrast(moved, ground) >= ratio) {
      return moved;
    }
  }
  return towards;
}

/** The relative luminance of WCAG 2: 0 for black, 1 for white. */
export function luminance({ red, green, blue }: Rgb): number {
  return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
}

function linear(channel: number): number {
  const share = channel / 255;
  return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
}

function rgbOf(numbers: number[]): Rgb {
  const [red = 0, green = 0, blue = 0] = numbers;
  return { red, green, blue };
}
