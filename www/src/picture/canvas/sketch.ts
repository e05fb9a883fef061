/** A sketch: a finished drawing as plain data. `SketchBrush` records one, and `svg.ts` writes it. */
import type { Weight } from "./canvas-text.js";

export interface Sketch {
  readonly width: number;
  readonly height: number;
  readonly ground: string;
  /** The family of all texts. */
  readonly font: string;
  /** The marks in the order of drawing, so later ones cover earlier ones. */
  readonly marks: readonly Mark[];
}

export type Mark = Shape | Text | Group;

export interface Shape {
  readonly kind: "shape";
  readonly outline: Outline;
  readonly fill?: string;
  readonly stroke?: Stroke;
}

export type Outline =
  | (Point & { readonly kind: "circle"; readonly r: number })
  | (Box & { readonly kind: "box"; readonly corner: number })
  | { readonly kind: "path"; readonly svg: string; readonly placed?: Placement };

export interface Stroke {
  readonly colour: string;
  readonly width: number;
  readonly cap: CanvasLineCap;
  readonly dash: readonly number[];
}

/** A line of text, with its capitals centred on `y`. */
export interface Text extends Point, Font {
  readonly kind: "text";
  readonly text: string;
  readonly colour: string;
  /** The width as drawn. */
  readonly width: number;
  /** The width that the text has if its letters are not narrowed. */
  readonly naturalWidth: number;
  /** The complete text, if this one was cut short. */
  readonly whole?: string | undefined;
  /** The colour of an outline around the letters. */
  readonly halo?: string | undefined;
}

export interface Font {
  readonly align: CanvasTextAlign;
  readonly weight: Weight;
  readonly size: number;
  readonly isItalic: boolean;
}

export interface Group {
  readonly kind: "group";
  readonly marks: readonly Mark[];
  /** The opacity of each mark, including the fading of the enclosing groups. */
  readonly opacity?: number;
  readonly placed?: Placement;
}

/** Moves the origin to (x, y), rotates by `angle` radians, and scales by `size`. */
export interface Placement extends Point {
  readonly angle: number;
  readonly size: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly w: number;
  readonly h: number;
}
