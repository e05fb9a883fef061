/** Sizes a canvas, and converts pointer positions to canvas coordinates. */
import { currentLanguage } from "../../base/text/language.js";

/**
 * Returns the number of device pixels per CSS pixel, capped at `most`. A higher ratio costs time
 * without visible gain.
 */
export function pixelRatio(most = 3): number {
  return Math.min(most, Math.max(1, devicePixelRatio));
}

/** Returns the factor, from 1 to 4, by which a host's transforms enlarge an element, as on a slide. */
export function magnification(element: HTMLElement): number {
  const { width } = element.getBoundingClientRect();
  // `offsetWidth` is rounded.
  return width > element.offsetWidth + 1 ? Math.min(4, width / element.offsetWidth) : 1;
}

/** Sizes the canvas for a drawing of `w` by `h` units, with `scale` device pixels per unit. */
export function sizeCanvas(ctx: CanvasRenderingContext2D, w: number, h: number, scale: number) {
  const [width, height] = [Math.round(w * scale), Math.round(h * scale)];
  // Setting a size wipes the canvas, even if the size is the same.
  if (ctx.canvas.width !== width || ctx.canvas.height !== height) {
    Object.assign(ctx.canvas, { width, height });
  }
  ctx.setTransform(scale, 0, 0, scale, 0, 0);
  stateLanguage(ctx);
}

/** Without a language, the system may draw Chinese with Japanese or Traditional glyphs. */
export function stateLanguage(ctx: CanvasRenderingContext2D): void {
  const lang = currentLanguage().code;
  if (ctx.canvas.lang !== lang) {
    // Older browsers read only the element's language.
    ctx.canvas.lang = lang;
    Object.assign(ctx, { lang });
  }
}

/** Returns the position of a mouse event on a canvas, in units of `zoom` CSS pixels. */
export function pointOn(canvas: HTMLElement, event: MouseEvent, zoom = 1) {
  const box = canvas.getBoundingClientRect();
  // A host may show the element scaled, as slides do.
  return {
    x: ((event.clientX - box.left) * canvas.clientWidth) / (box.width || 1) / zoom,
    y: ((event.clientY - box.top) * canvas.clientHeight) / (box.height || 1) / zoom,
  };
}

/**
 * The custom property that holds the element's own `rem`, which the outermost element derives from
 * its font size.
 */
export const OWN_REM = "--_rem";

/**
 * Returns the factor by which canvases should grow for a font larger than 16 px. The result is at
 * least 1.
 */
export function fontScale(element: Element): number {
  const rem = Number.parseFloat(getComputedStyle(element).getPropertyValue(OWN_REM));
  return Math.max(1, rem / 16 || 1);
}

/** Frees a canvas's pixels. At a phone's resolution, those of one stage take over 10 MB. */
export function releaseCanvas(canvas: HTMLCanvasElement): void {
  Object.assign(canvas, { width: 0, height: 0 });
}

/** Reduces a canvas to one pixel for each CSS pixel. This suits a picture that has no other way to be printed. */
export function shrinkCanvas(canvas: HTMLCanvasElement): void {
  const { clientWidth: width, clientHeight: height } = canvas;
  if (width * height === 0) {
    releaseCanvas(canvas);
  } else if (width * height < canvas.width * canvas.height) {
    const copy = new OffscreenCanvas(width, height);
    copy.getContext("2d")?.drawImage(canvas, 0, 0, width, height);
    Object.assign(canvas, { width, height }).getContext("2d")?.drawImage(copy, 0, 0);
  }
}
