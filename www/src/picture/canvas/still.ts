/** Turns a drawing into SVG or PNG. */
import type { Brush } from "./brush.js";
import { CanvasBrush } from "./canvas-brush.js";
import { readTheme, type Theme } from "./palette.js";
import { sizeCanvas, stateLanguage } from "./pixels.js";
import type { Sketch } from "./sketch.js";
import { SketchBrush } from "./sketch-brush.js";
import { svgElement, svgText } from "./svg.js";

/** The pixels of a PNG for each unit of the drawing. Two are sharp on a slide. */
export const PNG_SCALE = 2;

/** A picture that can be painted with any brush. Use it at once, because `paint` may read a running world. */
export interface Still {
  readonly title: string;
  readonly width: number;
  readonly height: number;
  readonly theme: Theme;
  paint(brush: Brush): void;
}

/** Returns the theme in which an element is shown. */
export function themeAt(element: Element): Theme {
  return readTheme(element, newContext());
}

export function asSvgText(still: Still): string {
  return svgText(sketchOf(still), still.title);
}

export function asSvgElement(still: Still): SVGElement {
  return svgElement(sketchOf(still), still.title);
}

/** Resolves to `null` if the picture is too large for the browser. */
export function asPng({ width, height, theme, paint }: Still): Promise<Blob | null> {
  const ctx = newContext();
  sizeCanvas(ctx, width, height, PNG_SCALE);
  const brush = new CanvasBrush(ctx, theme);
  brush.bar(0, 0, width + 1, height + 1, theme.ground);
  paint(brush);
  return new Promise((resolve) => ctx.canvas.toBlob(resolve));
}

function sketchOf({ width, height, theme, paint }: Still): Sketch {
  const brush = new SketchBrush(newContext(), theme);
  paint(brush);
  return brush.sketch(width, height);
}

export function newContext(): CanvasRenderingContext2D {
  const ctx = document.createElement("canvas").getContext("2d");
  if (!ctx) {
    throw new Error("This browser cannot draw on a canvas.");
  }
  stateLanguage(ctx);
  return ctx;
}
