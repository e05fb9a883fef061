/** The signs of a harm: the stamp, a chip for each fact, the line that joins two facts, and a torn “saved”. */
import words from "../../../../../src/text/en/harm.json" with { type: "json" };
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Point } from "../../canvas/hit.js";
import { halves, lettersIn } from "../../canvas/lines.js";
import type { Evidence, HarmKind } from "../../scene/harm.js";
import type { Disc } from "../layout.js";
import { boxAround } from "../layout.js";
import type { Track } from "../world/tracks.js";
import { pathOf } from "../world/tracks.js";

/** A narrower chip has its caption in lighter, narrower letters, which need the contrast of plain ink. */
const NARROW_CHIP = 90;
const TILT = -0.04;
const NOT_EQUAL = "M-.55,-.22 H.55 M-.55,.22 H.55 M.28,-.6 L-.28,.6";

/** Returns the size of a stamp whose letters are at most `size` high, and that is at most `room` wide. */
export function stampSize(brush: Brush, kind: HarmKind, size: number, room: number) {
  const width = brush.font("center", 700, size).width(stampText(kind)) + 1.6 * size;
  const scale = Math.min(1, room / width);
  return { halfWidth: (width * scale) / 2, r: size * scale };
}

export function drawStamp(brush: Brush, kind: HarmKind, { x, y, r, halfWidth = r }: Disc): void {
  const { theme } = brush;
  const inset = r / 7;
  brush.turned(x, y, TILT, () => {
    brush
      .box(-halfWidth, -r, 2 * halfWidth, 2 * r, r / 3)
      .stroke(theme.ground, 4)
      .fill(theme.danger.fill);
    brush
      .box(inset - halfWidth, inset - r, 2 * (halfWidth - inset), 2 * (r - inset), r / 4)
      .stroke(theme.danger.ink, 1.5);
    brush
      .font("center", 700, Math.max(TEXT_MIN, Math.floor(r)))
      .squeezed(stampText(kind), 0, 0, theme.danger.ink, 2 * halfWidth - r);
  });
}

function stampText(kind: HarmKind): string {
  return words.titles[kind].toUpperCase();
}

/** Draws a fact with its caption above it. The wrong fact is filled, and any other is outlined. */
export function drawChip(
  brush: Brush,
  place: Disc,
  { caption, text }: Evidence,
  isWrong: boolean,
): void {
  const { danger, surface, ink } = brush.theme;
  const { x, y, w, h } = boxAround(place);
  brush
    .box(x, y, w, h, h / 5)
    .fill(isWrong ? danger.fill : surface)
    .stroke(danger.edge, h > 40 ? 3 : 2);
  brush.font(
    "center",
    w < NARROW_CHIP ? 400 : 600,
    Math.max(TEXT_MIN, Math.round(Math.min(0.23 * h, 0.12 * w))),
  );
  const lines = brush.width(caption) > 1.1 * w && h >= 38 ? halves(caption) : [caption];
  for (const [at, line] of lines.entries()) {
    brush.squeezed(
      line,
      place.x,
      y + (lines.length > 1 ? 0.2 + 0.26 * at : 0.26) * h,
      isWrong ? danger.ink : w < NARROW_CHIP ? ink : danger.edge,
      w - 5,
    );
  }
  brush.font(
    "center",
    700,
    Math.max(12, Math.round((lettersIn(text) > 7 ? 0.34 : 0.42) * Math.min(h, 0.65 * w))),
  );
  brush.squeezed(
    brush.fitted(text, 1.5 * w),
    place.x,
    y + (lines.length > 1 ? 0.77 : 0.67) * h,
    isWrong ? danger.ink : ink,
    w - 10,
  );
}

/** Draws the line between two facts. Their chips are drawn over it, and the sign over them. */
export function drawJoin(brush: Brush, track: Track): void {
  brush
    .path(pathOf(track), "round")
    .stroke(brush.theme.ground, 8)
    .stroke(brush.theme.danger.edge, 4);
}

/** Draws the sign between two facts: ≠ if they differ, and “2×” if the harm is that they are alike. */
export function drawSign(brush: Brush, kind: HarmKind, { x, y }: Point, r: number): void {
  const { danger, ground } = brush.theme;
  brush.circle(x, y, r).stroke(ground, 3).fill(danger.fill);
  if (kind === "two_leaders" || kind === "applied_twice") {
    brush.font("center", 700, Math.max(TEXT_MIN, Math.round(r))).text("2×", x, y, danger.ink);
  } else {
    brush.shape(NOT_EQUAL, x, y, r).stroke(danger.ink, r / 7);
  }
}

/** Draws “x = 1 saved” as a ticket that is torn in two. */
export function drawTorn(brush: Brush, { x, y, r, halfWidth = r }: Disc, command: string): void {
  const { theme } = brush;
  const tooth = r / 6;
  const tear = [-1, -0.5, 0, 0.5, 1].map(
    (down, at) => `${at % 2 === 0 ? tooth : -tooth},${down * r}`,
  );
  const width = halfWidth - tooth;
  for (const [side, text] of [
    [-1, command],
    [1, words.saved],
  ] as const) {
    const [edge, corner] = [side * width, side * (width - r / 3)];
    const half = `M${tear.join(" ")} H${corner} Q${edge},${r} ${edge},${r - r / 3} V${r / 3 - r} Q${edge},${-r} ${corner},${-r} z`;
    brush.turned(x + side * tooth, y - 2, side * 0.08, () => {
      brush.path(half).fill(theme.danger.tint).stroke(theme.danger.edge, 2);
      brush.font("center", 700, Math.max(TEXT_MIN, Math.round(0.72 * r)));
      brush.squeezed(
        brush.fitted(text, 1.4 * width),
        (side * width) / 2,
        0,
        theme.danger.edge,
        width - 3 * tooth,
      );
      if (side > 0) {
        brush
          .line(0.16 * width, 0.12 * r, 0.86 * width, -0.02 * r, "round")
          .stroke(theme.danger.edge, r / 12);
      }
    });
  }
}
