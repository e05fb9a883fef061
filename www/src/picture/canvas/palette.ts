/**
 * Reads the colours of the stage from CSS custom properties on its canvas:
 *
 * `--raft-ground`, `--raft-surface`, `--raft-ink`, `--raft-muted`, `--raft-line`, `--raft-accent`,
 * `--raft-danger`, `--raft-success`, `--raft-term-1` … `--raft-term-7` and `--raft-font`.
 *
 * Each property has a light and a dark default, and the computed `color-scheme` chooses between
 * them. Text and outline colours are adjusted until they contrast with their background.
 */
import {
  BLACK,
  contrast,
  fromHex,
  inkOn,
  mix,
  parseColour,
  type Rgb,
  SHAPE_CONTRAST,
  standOut,
  TEXT_CONTRAST,
  toCss,
} from "./colour.js";

/** The variants of one colour for areas, outlines and text. */
export interface Paint {
  /** The colour itself, for areas. */
  readonly fill: string;
  /** An outline colour that contrasts with the background. */
  readonly edge: string;
  /** A line colour that contrasts with the background as much as `muted` does. */
  readonly strong: string;
  /** An outline colour that also contrasts with the fill, for overlapping areas. */
  readonly rim: string;
  /** The colour of text and symbols drawn on the fill. */
  readonly ink: string;
  /** The surface colour, slightly tinted with this colour. */
  readonly tint: string;
}

export interface Theme {
  readonly ground: string;
  /** The background colour of nodes, badges and cards. */
  readonly surface: string;
  readonly ink: string;
  readonly muted: string;
  /** The colour of clearly visible outlines. */
  readonly rim: string;
  /** The colour of faint lines. */
  readonly line: string;
  /** A colour close to the background, for table stripes and the tracks of timers. */
  readonly faint: string;
  /**
   * The background colours for the sides of a network partition. Successive sides cycle through
   * them.
   */
  readonly islands: readonly string[];
  /** The background colour of every group of a partition in a lesson. */
  readonly shade: string;
  /** The background of the stage outside lessons. It is a soft grey, unless the host or the user chose the ground. */
  readonly panel: string;
  readonly accent: Paint;
  readonly danger: Paint;
  readonly success: Paint;
  /** The colours of the labels on messages from and to clients. */
  readonly client: Paint;
  /**
   * The neutral colours, for things that are drawn without a term's colour, such as the shapes of
   * clients' messages, and replicas before the first election.
   */
  readonly plain: Paint;
  /** The colours that successive terms cycle through. */
  readonly terms: readonly Paint[];
  readonly font: string;
}

/**
 * The colours of successive terms: the colour-blind-safe palette of Okabe and Ito, without its
 * black. Its green and vermilion are darkened for white text, because small text of any colour is
 * hard to read on the original middle tones.
 */
const TERMS = ["#0072b2", "#e69f00", "#007d5b", "#cc79a7", "#56b4e9", "#b84f00", "#f0e442"];

const LIGHT = {
  ground: "#ffffff",
  surface: "#ffffff",
  ink: "#161b22",
  muted: "#57606a",
  line: "#d5dae1",
  accent: "#5b3fd6",
  danger: "#c4162a",
  success: "#15803d",
};

const DARK: typeof LIGHT = {
  ground: "#0f141a",
  surface: "#19212b",
  ink: "#e9eef4",
  muted: "#9aa7b4",
  line: "#2c3743",
  accent: "#a594ff",
  danger: "#ff6b73",
  success: "#4cc974",
};

/** The CSS system colours that are used in forced-colours mode. */
const FORCED: typeof LIGHT = {
  ground: "Canvas",
  surface: "Canvas",
  ink: "CanvasText",
  muted: "CanvasText",
  line: "CanvasText",
  accent: "Highlight",
  danger: "CanvasText",
  success: "CanvasText",
};
/**
 * The term colours in forced-colours mode. They only alternate, so the term numbers distinguish the
 * terms.
 */
const FORCED_TERMS = ["Highlight", "LinkText"];

const FONT = 'system-ui, -apple-system, "Segoe UI", Roboto, sans-serif';

/** Returns the theme that an element's computed style specifies. `ctx` parses its colours. */
export function readTheme(element: Element, ctx: CanvasRenderingContext2D): Theme {
  const style = getComputedStyle(element);
  const forced = matchMedia("(forced-colors: active)").matches;
  const defaults = forced ? FORCED : isDark(style) ? DARK : LIGHT;
  const own = (name: string) =>
    forced && name !== "font" ? "" : style.getPropertyValue(`--raft-${name}`).trim();
  const read = (name: string, fallback: string) => {
    const css = own(name);
    const solid = parseColour(ctx, fallback, BLACK);
    return css === "" ? solid : parseColour(ctx, css, solid);
  };
  ctx.save();
  const theme = themeOf(defaults, forced ? FORCED_TERMS : TERMS, own("font") || FONT, read);
  ctx.restore();
  return forced || own("ground") !== "" ? { ...theme, panel: theme.ground } : theme;
}

/** Returns the theme of a page that sets no custom property. It needs no browser. */
export function defaultTheme(scheme: "light" | "dark"): Theme {
  return themeOf(scheme === "dark" ? DARK : LIGHT, TERMS, FONT, (_, hex) => fromHex(hex));
}

/** Derives a theme from its basic colours. `read` returns the host's colour, or else the default. */
function themeOf(
  defaults: typeof LIGHT,
  terms: readonly string[],
  font: string,
  read: (name: string, fallback: string) => Rgb,
): Theme {
  // The host may choose any colours, so adjust text and outlines until they are legible.
  const ground = read("ground", defaults.ground);
  const surface = read("surface", defaults.surface);
  const ink = standOut(read("ink", defaults.ink), ground, inkOn(ground), TEXT_CONTRAST);
  const muted = standOut(read("muted", defaults.muted), ground, ink, TEXT_CONTRAST);
  const line = read("line", defaults.line);
  // Each colour is needed for areas, outlines and the text on it.
  const paint = (colour: Rgb): Paint => {
    const edge = legibleOn(colour, ground, surface, ink);
    const visible = contrast(colour, ground) >= SHAPE_CONTRAST;
    return {
      fill: toCss(colour),
      edge: toCss(edge),
      strong: toCss(standOut(colour, ground, ink, contrast(muted, ground))),
      rim: toCss(visible ? mix(colour, inkOn(colour), 0.5) : edge),
      ink: toCss(inkOn(colour)),
      tint: toCss(mix(surface, colour, 0.16)),
    };
  };
  const faint = mix(ground, line, 0.55);
  const shade = toCss(mix(ground, line, 0.32));
  const accent = read("accent", defaults.accent);
  const success = read("success", defaults.success);
  return {
    ground: toCss(ground),
    surface: toCss(surface),
    ink: toCss(ink),
    muted: toCss(muted),
    rim: toCss(standOut(line, ground, ink, SHAPE_CONTRAST)),
    line: toCss(line),
    faint: toCss(faint),
    islands: [faint, mix(ground, accent, 0.15), mix(ground, success, 0.15)].map((shade) =>
      toCss(shade),
    ),
    shade,
    panel: shade,
    accent: paint(accent),
    danger: paint(read("danger", defaults.danger)),
    success: paint(success),
    client: paint(mix(ink, ground, 0.08)),
    plain: paint(mix(muted, ground, 0.1)),
    terms: terms.map((term, place) => paint(read(`term-${place + 1}`, term))),
    font,
  };
}

/** Returns the colours of a term. Term 0 gets the neutral colours. */
export function termPaint(theme: Theme, term: number): Paint {
  return theme.terms[(term - 1) % theme.terms.length] ?? theme.plain;
}

/** Returns the colour of a term as a CSS value, for text beside the stage. */
export function termColour(term: number): string {
  const place = (term - 1) % TERMS.length;
  return `var(--raft-term-${place + 1}, ${TERMS[place]})`;
}

/**
 * Returns the colour, adjusted to contrast with both the background and the surface, because
 * outlines are drawn on both.
 */
function legibleOn(colour: Rgb, ground: Rgb, surface: Rgb, ink: Rgb): Rgb {
  const harder = contrast(colour, ground) < contrast(colour, surface) ? ground : surface;
  return standOut(colour, harder, ink, SHAPE_CONTRAST);
}

function isDark(style: CSSStyleDeclaration): boolean {
  const scheme = style.colorScheme.split(" ");
  if (scheme.includes("dark") !== scheme.includes("light")) {
    return scheme.includes("dark");
  }
  return matchMedia("(prefers-color-scheme: dark)").matches;
}

/**
 * Returns the colours of a band that represents a period in the given term. The band has the term's
 * full colour if `leads` is true, and a pale tint otherwise.
 */
export function bandPaint(theme: Theme, term: number, leads: boolean) {
  const { fill, tint, edge, ink } = termPaint(theme, term);
  return leads ? { fill, edge, ink } : { fill: tint, edge, ink: theme.ink };
}
