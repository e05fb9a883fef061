/** Draws the named regions of a cluster, and the time that a message takes between them. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import type { Picture } from "../drawing.js";
import { type Disc, discIn, type Layout, PHONE_WIDTH } from "../layout.js";

const ARROW = "M0,0 L-1.2,.7 V-.7 z";

/** The texts about a distance reach this far below the line of the regions' names. */
const BELOW_NAMES = 30;

/** Returns the band of the regions' names and distances, which labels keep clear of. */
export function regionHeadings({ regions = [], field: { width, height } }: Layout): Disc[] {
  return regions
    .slice(0, 1)
    .map(({ y }) => discIn({ x: 0, y: 0, w: width, h: nameLine(y, height) + BELOW_NAMES }));
}

function nameLine(top: number, height: number): number {
  return top + Math.max(18, 0.055 * height);
}

export function drawRegions(
  brush: Brush,
  {
    scene,
    layout: {
      regions = [],
      field: { width, height },
    },
  }: Picture,
): void {
  const { names = [], distances = [] } = scene.regions ?? {};
  const { ink, muted } = brush.theme;
  const isPhone = width < PHONE_WIDTH;
  for (const [at, { x, y, w }] of regions.entries()) {
    const line = nameLine(y, height);
    const next = regions[at + 1];
    brush
      .font("center", 700, isPhone ? 15 : 26)
      .text(names[at] ?? say(words.region, { number: at + 1 }), x + w / 2, line, ink, w - 8);
    if (next) {
      const [from, to] = [x + w + 3, next.x - 3];
      brush.line(from + 4, line + 8, to - 4, line + 8).stroke(muted, 2, [4, 4]);
      brush.shape(ARROW, from, line + 8, 8, Math.PI).fill(muted);
      brush.shape(ARROW, to, line + 8, 8).fill(muted);
      brush
        .font("center", 700, isPhone ? 12 : 20)
        .squeezed(
          distances[at] ?? "",
          (from + to) / 2,
          line - (isPhone ? 5 : 12),
          ink,
          to - from + 6,
        );
      brush
        .font("center", 400, isPhone ? TEXT_MIN : 14)
        .squeezed(words.each_way, (from + to) / 2, line + 24, muted, to - from + 6);
    }
  }
}
