/**
 * Writes a sketch as SVG. The picture needs no script, style or font file, and has no IDs, so any
 * number of pictures can be in one page, under any Content Security Policy.
 */

import { currentLanguage, ENGLISH } from "../../base/text/language.js";
import { HALO, MIDDLE } from "./brush.js";
import type { Group, Mark, Outline, Placement, Shape, Sketch, Text } from "./sketch.js";

const NAMESPACE = "http://www.w3.org/2000/svg";
const ANCHORS = { start: "start", left: "start", center: undefined, right: "end", end: "end" };
/** A text of up to this many characters fits its place in any font. */
const SHORT = 2;

/** An attribute that is `undefined` is omitted. */
type Attributes = Record<string, string | number | undefined>;

interface Tag {
  readonly name: string;
  readonly attributes: Attributes;
  readonly children?: readonly (Tag | string)[];
}

/** Returns the text of an SVG file, on one line. `title` names the picture for screen readers. */
export function svgText(sketch: Sketch, title: string): string {
  const root = rootOf(sketch, title);
  // Programs for SVG 1.1 know only `xml:lang`.
  return written({
    ...root,
    attributes: { xmlns: NAMESPACE, "xml:lang": root.attributes.lang, ...root.attributes },
  });
}

/** Returns the same picture as an element. It parses no markup, which Trusted Types would forbid. */
export function svgElement(sketch: Sketch, title: string): SVGElement {
  return built(rootOf(sketch, title));
}

function rootOf({ width, height, ground, font, marks }: Sketch, title: string): Tag {
  return {
    name: "svg",
    attributes: {
      viewBox: rounded(`0 0 ${width} ${height}`),
      width,
      role: "img",
      "aria-label": title,
      lang: currentLanguage() === ENGLISH ? undefined : currentLanguage().code,
      direction: "ltr",
      "font-family": font,
      "text-anchor": "middle",
      "stroke-linejoin": "round",
    },
    children: [
      { name: "title", attributes: {}, children: [title] },
      { name: "rect", attributes: { width, height, fill: hex(ground) } },
      ...marks.flatMap(tagsOf),
    ],
  };
}

function tagsOf(mark: Mark): Tag[] {
  switch (mark.kind) {
    case "shape":
      return [shapeTag(mark)];
    case "text":
      return mark.width > 0 ? [textTag(mark)] : [];
    case "group":
      return [groupTag(mark)];
  }
}

function shapeTag({ outline, fill, stroke }: Shape): Tag {
  const { name, attributes } = outlineTag(outline);
  // SVG scales a line's width with its figure, and a brush does not.
  const scale = Math.abs((outline.kind === "path" && outline.placed?.size) || 1);
  const line = stroke && {
    stroke: hex(stroke.colour),
    "stroke-width": stroke.width === scale ? undefined : stroke.width / scale,
    "stroke-linecap": stroke.cap === "butt" ? undefined : stroke.cap,
    "stroke-dasharray": rounded(stroke.dash.map((length) => length / scale).join(" ")) || undefined,
  };
  return { name, attributes: { ...attributes, fill: hex(fill ?? "none"), ...line } };
}

function outlineTag(outline: Outline): Tag {
  switch (outline.kind) {
    case "circle":
      return { name: "circle", attributes: { cx: outline.x, cy: outline.y, r: outline.r } };
    case "box": {
      const { x, y, w, h, corner } = outline;
      return { name: "rect", attributes: { x, y, width: w, height: h, rx: corner || undefined } };
    }
    case "path": {
      const { svg, placed } = outline;
      const attributes = placed ? { d: svg, transform: transform(placed) } : { d: rounded(svg) };
      return { name: "path", attributes };
    }
  }
}

function textTag(mark: Text): Tag {
  const { text, x, y, size, weight, width, halo } = mark;
  // The reader may have a wider font than the one that was measured.
  const keepsWidth = text.length > SHORT || width < mark.naturalWidth;
  return {
    name: "text",
    attributes: {
      x,
      y: y + size * MIDDLE,
      fill: hex(mark.colour),
      "font-size": size,
      "font-weight": weight === 400 ? undefined : weight,
      "font-style": mark.isItalic ? "italic" : undefined,
      "text-anchor": ANCHORS[mark.align],
      ...(keepsWidth && { textLength: width, lengthAdjust: "spacingAndGlyphs" }),
      ...(halo && { stroke: hex(halo), "stroke-width": HALO, "paint-order": "stroke" }),
    },
    // SVG drops repeated spaces and those at the ends, but they were measured.
    children: [text.replaceAll(/^\s|\s(?=\s|$)/g, "\u00a0")],
  };
}

function groupTag({ marks, opacity, placed }: Group): Tag {
  const children = marks.flatMap(tagsOf);
  // A canvas fades each mark by itself, whereas `opacity` would fade the finished group.
  const fading = { "fill-opacity": opacity, "stroke-opacity": opacity };
  return { name: "g", attributes: { ...fading, transform: placed && transform(placed) }, children };
}

function transform({ x, y, angle, size }: Placement): string {
  const rotation = angle === 0 ? "" : ` rotate(${(angle * 180) / Math.PI})`;
  return rounded(`translate(${x} ${y})${rotation}${size === 1 ? "" : ` scale(${size})`}`);
}

/** Rounds all long numbers in a text to two decimals. */
function rounded(numbers: string): string {
  return numbers.replaceAll(/\d+\.\d{3,}(e-\d+)?/g, (long) => `${Number(Number(long).toFixed(2))}`);
}

/** Writes an opaque colour of a theme as `#rrggbb`, because some editors cannot read `rgba()`. */
function hex(colour: string): string {
  const channels = /^rgba\((\d+), (\d+), (\d+), 1\)$/.exec(colour)?.slice(1);
  const digits = channels?.map((channel) => Number(channel).toString(16).padStart(2, "0"));
  return digits ? `#${digits.join("")}` : colour;
}

function pairsOf(attributes: Attributes): [name: string, value: string][] {
  return Object.entries(attributes).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, typeof value === "number" ? rounded(`${value}`) : value]],
  );
}

function built({ name, attributes, children = [] }: Tag): SVGElement {
  const element = document.createElementNS(NAMESPACE, name);
  for (const [attribute, value] of pairsOf(attributes)) {
    element.setAttribute(attribute, value);
  }
  for (const child of children) {
    element.append(typeof child === "string" ? child : built(child));
  }
  return element;
}

function written({ name, attributes, children }: Tag): string {
  const pairs = pairsOf(attributes).map(
    ([attribute, value]) => ` ${attribute}="${escaped(value)}"`,
  );
  const inner = children?.map((child) =>
    typeof child === "string" ? escaped(child) : written(child),
  );
  return `<${name}${pairs.join("")}${inner ? `>${inner.join("")}</${name}>` : "/>"}`;
}

/**
 * Escapes a text for the SVG. The picture may be embedded in Markdown or a template, where a blank
 * line, a fence or a pair of braces would end it or be interpreted. So white space is collapsed,
 * and special characters become numeric references. Characters that XML forbids are replaced.
 */
function escaped(said: string): string {
  return said
    .replaceAll(/[^\S\u00a0]+/g, " ")
    .replaceAll(/[\p{Control}\p{Surrogate}\ufffe\uffff]/gu, "\ufffd")
    .replaceAll(/[&<>"'`{}\\*_~[\]$]|\P{ASCII}/gu, (sign) => `&#${sign.codePointAt(0)};`);
}
