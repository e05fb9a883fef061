/** Draws the sides of a split network around the rows of logs. */
import words from "../../../../../src/text/en/stage.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Brush } from "../../canvas/brush.js";
import { TEXT_MIN } from "../../canvas/canvas-text.js";
import { groundsOf, type Picture } from "../drawing.js";
import { orderOf, PHONE_WIDTH } from "../layout.js";
import { cutOffPaint, OUTLINE_WIDTH } from "./sides.js";

/** The middle of the text between two sides, as a share of the width. */
const SPLIT_AT = 0.64;
/** With less room between its rows of cells, a phone has a brief text, about as wide as the stores. */
const BRIEF = { gapBelow: 22, storeWidths: 1.4 };

/** The distance of a fence from its discs, which leaves room for their timers. */
const FENCE_GAP = 12;

/**
 * Outlines each run of rows that can reach one another, and says between the runs that the network is split.
 * If other rows lie between those of one side, a line across the stage would divide that side. It then
 * gets the whole ground, on which the other rows are fenced in.
 */
export function drawRowGroups(
  brush: Brush,
  { scene, layout }: Picture,
  islands: readonly number[][],
): void {
  const nameOf = (id: number) => scene.replicas[id - 1]?.name ?? "";
  const { replicas, spacing, logs, storeList } = layout;
  const width = logs && storeList && storeList.x > logs.area.x ? storeList.x : layout.width;
  const { danger } = brush.theme;
  const isPhone = width < PHONE_WIDTH;
  const margin = isPhone ? 4 : 24;
  const order = orderOf(layout);
  const islandOf = (row: number) => islands.find((ids) => ids.includes(order[row] ?? 0));
  const starts = [...order.keys()].filter((row) => islandOf(row) !== islandOf(row - 1));
  const inset = Math.min(14, 0.1 * spacing);
  const isTight = isPhone && logs !== undefined && spacing - logs.cellHeight < BRIEF.gapBelow;
  const [surrounding] = islands
    .filter((ids) => starts.filter((row) => islandOf(row) === ids).length > 1)
    .sort((a, b) => b.length - a.length);
  const shade = brush.theme[layout.style.grounds.rows];
  const ground = surrounding ? shade : groundsOf(brush.theme, layout).ground;
  const band = (ids: readonly number[], x: number, y: number, h: number) => {
    const paint = cutOffPaint(brush.theme, scene, ids);
    brush.box(x, y, width - margin / 2 - x, h, isPhone ? 12 : 20).fill(paint?.tint ?? shade);
    if (islands.length > 1) {
      brush.stroke(paint?.edge ?? brush.theme.muted, OUTLINE_WIDTH);
    }
  };
  const { x = 0, y = 0, r = 0 } = replicas[(order[0] ?? 0) - 1] ?? {};
  if (surrounding) {
    band(surrounding, margin, y - spacing / 2 - 1, replicas.length * spacing + 2);
  }
  // A replica that is cut off lies between two lines, and only the first one names it.
  let lastAlone: number | undefined;
  for (const [at, row] of starts.entries()) {
    const top = (replicas[(order[row] ?? 0) - 1]?.y ?? 0) - spacing / 2;
    const rows = (starts[at + 1] ?? replicas.length) - row;
    const [above, below] = [at > 0 ? inset : 2, at + 1 < starts.length ? inset : 2];
    const side = islandOf(row) ?? [];
    if (!surrounding) {
      band(side, margin, top + above, rows * spacing - above - below);
    } else if (side !== surrounding) {
      band(side, x - r - FENCE_GAP, top + 2, rows * spacing - 4);
    }
    if (at > 0) {
      const [alone] = [islandOf(row), islandOf(row - 1)].find((ids) => ids?.length === 1) ?? [];
      const sides = islands.map((ids) => ids.map(nameOf).join(" ")).join(" | ");
      brush.font("center", 700, isPhone ? TEXT_MIN : 14);
      const named = surrounding
        ? [say(words.network_sides, { sides }), say(words.split_sides, { sides })]
        : [];
      // On a phone, the left half has the pills of the discs.
      const room = isPhone ? width / 2 - 5 * margin : 2 * (1 - SPLIT_AT) * width - 4 * margin;
      const split = brush.firstFitting(named, room);
      const whole = alone
        ? say(words.is_cut_off, { replica: nameOf(alone) })
        : (split ?? words.network_split);
      // The sides' names cannot be left out, since the rows don't show them.
      const isBrief = isTight && !split;
      const text = isBrief
        ? (brush.firstFitting([whole], BRIEF.storeWidths * logs.storeWidth) ?? words.split_brief)
        : whole;
      const half = brush.width(text) / 2 + 10;
      if (!surrounding) {
        brush.line(2 * margin, top, width - 2 * margin, top).stroke(danger.edge, 2, [7, 5]);
      }
      // A replica that is marked as cut off needs no sentence.
      if (alone ? alone !== lastAlone && !scene.replicas[alone - 1]?.shortfall : at === 1) {
        // The margin of a lease runs through the middle of its axis.
        const usual = layout.axis ? layout.axis.x + half - 10 : SPLIT_AT * width;
        // On a phone, the middle has the tags of the entries.
        const middle = isPhone && logs ? width - margin - half : usual;
        brush.box(middle - half, top - 8, 2 * half, 16, 8).fill(ground);
        brush.text(text, middle, top, danger.edge);
      }
      lastAlone = alone;
    }
  }
}
