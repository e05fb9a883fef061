/** Draws the sides of a partition around their discs, and chooses the colours of a side in every layout. */
import type { Brush } from "../../canvas/brush.js";
import { gapToLine, type Point } from "../../canvas/hit.js";
import type { Paint, Theme } from "../../canvas/palette.js";
import type { Scene } from "../../scene/scene.js";
import { groundsOf, type Picture } from "../drawing.js";
import { clamp, type Disc } from "../layout.js";

export const OUTLINE_WIDTH = 2;
/** The distance from a disc's rim to the outside of its side. A lone disc leaves room for the narrator's mark. */
const MARGIN = { least: 6, shared: 10, lone: 13 };
/** The room between the outlines of two sides. */
const GAP = 2;
/** The width of a bridge, as a share of the width of a side around one disc. */
const BRIDGE_SHARE = 0.3;
/** The places at which a side may bend, as shares of the way from a straight edge to the ring's centre. */
const BENDS = [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.8, 1];

/** Returns the colours that mark the lack of a majority. Beside a harm, only the harm is red. */
export function shortfallPaint(theme: Theme, isHarmed: boolean): Paint {
  return isHarmed ? theme.plain : theme.danger;
}

/** Returns the colours of a side whose members are cut off, and `undefined` for any other side. */
export function cutOffPaint(theme: Theme, scene: Scene, ids: readonly number[]): Paint | undefined {
  const isCutOff = ids.some((id) => scene.replicas[id - 1]?.shortfall === "cut_off");
  return isCutOff ? shortfallPaint(theme, scene.harm !== undefined) : undefined;
}

/** Draws each side as a very broad line through its discs. A single side has no outline. */
export function drawSides(brush: Brush, { scene, layout }: Picture, sides: number[][]): void {
  const { replicas } = layout;
  const { ground, group } = groundsOf(brush.theme, layout);
  const r = replicas[0]?.r ?? 0;
  const nearest = Math.min(
    ...replicas.flatMap((a, at) =>
      replicas.slice(at + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
    ),
  );
  const reachOf = (margin: number) => clamp(r + MARGIN.least, nearest / 2 - GAP, r + margin);
  for (const [place, ids] of sides.toSorted((a, b) => b.length - a.length).entries()) {
    const own = replicas.filter((_, at) => ids.includes(at + 1));
    const others = replicas.filter((seat) => !own.includes(seat));
    const reach = reachOf(ids.length > 1 ? MARGIN.shared : MARGIN.lone);
    // A side that must cross a larger one does so on narrow bridges, which leave that one in sight.
    const runs = ids.filter((id) => !ids.includes((id % replicas.length) + 1)).length;
    const isBridged = !layout.kind && place > 0 && runs > 1;
    const lineReach = isBridged ? BRIDGE_SHARE * reach : reach;
    const room = Math.min(lineReach + reachOf(MARGIN.lone) + GAP, nearest - 1);
    const isClear = (a: Point, b: Point) =>
      others.every(({ x, y }) => gapToLine(a, b, x, y) >= room);
    const lines = layout.kind ? linesBetween(own, isClear) : [loopThrough(own, replicas, isClear)];
    const paintTo = (colour: string, beyond: number) => {
      brush.path(svgOf(own.map((seat) => [seat])), "round").stroke(colour, 2 * (reach + beyond));
      brush.path(svgOf(lines), "round").stroke(colour, 2 * (lineReach + beyond));
    };
    const paint = cutOffPaint(brush.theme, scene, ids);
    if (sides.length > 1) {
      paintTo(ground, GAP);
      paintTo(paint?.edge ?? brush.theme.muted, 0);
    }
    paintTo(paint?.tint ?? group, -OUTLINE_WIDTH);
    if (!isBridged) {
      brush.fill(paint?.tint ?? group);
    }
  }
}

/** Returns closed lines as a path. Each ends with a tiny segment, because a line of no length would draw nothing. */
function svgOf(lines: readonly (readonly Point[])[]): string {
  return lines.map((line) => `M${line.map(({ x, y }) => `${x},${y}`).join(" ")} h.1 z`).join(" ");
}

type IsClear = (a: Point, b: Point) => boolean;

/** Returns the corners of a side on a ring. An edge that would touch another side's disc bends inwards. */
function loopThrough(own: readonly Disc[], ring: readonly Disc[], isClear: IsClear): Point[] {
  const mean = (axis: "x" | "y") => ring.reduce((sum, seat) => sum + seat[axis], 0) / ring.length;
  const centre = { x: mean("x"), y: mean("y") };
  return own.flatMap((from, at) => {
    const to = own[(at + 1) % own.length] ?? from;
    const middle = between(from, to, 0.5);
    const bend = BENDS.map((share) => between(middle, centre, share)).find(
      (corner) => isClear(from, corner) && isClear(corner, to),
    );
    return [from, bend ?? middle];
  });
}

/** Joins the discs of a side that is not on a ring, wherever no other disc is in the way. */
function linesBetween(own: readonly Disc[], isClear: IsClear): Point[][] {
  return own.flatMap((from, at) =>
    own.slice(at).flatMap((to) => (isClear(from, to) ? [[from, to]] : [])),
  );
}

function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
}
