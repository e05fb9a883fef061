/** Draws an outline around the old voters and one around the new voters, in any layout. */
import type { Brush } from "../../canvas/brush.js";
import type { Paint, Theme } from "../../canvas/palette.js";
import { HALVES, type HalfName } from "../../scene/majorities.js";
import type { Picture } from "../drawing.js";
import { clamp, type Disc, type Layout, LINKED_MAX, orderOf } from "../layout.js";
import { convexHull } from "../world/partitions.js";

/** An outline's distance from its discs: the least, a share of their radius, and the most. */
const REACH = {
  inner: { least: 5, share: 0.24, most: 8 },
  outer: { least: 9, share: 0.42, most: 13 },
};
const LINE_WIDTH = 2.5;

export function paintOfHalf({ client, accent }: Theme, name: HalfName): Paint {
  return name === "old" ? client : accent;
}

export function drawVoterOutlines(brush: Brush, { scene: { majorities }, layout }: Picture): void {
  const [seat] = layout.replicas;
  if (!majorities || !seat) {
    return;
  }
  const larger = majorities.old.voters.length > majorities.new.voters.length ? "old" : "new";
  for (const name of HALVES) {
    const { least, share, most } = REACH[name === larger ? "outer" : "inner"];
    const isCrowd = layout.count > LINKED_MAX;
    const r = seat.r + (isCrowd ? least / 2 : clamp(least, share * seat.r, most));
    for (const group of enclosed(layout, majorities[name].voters, r)) {
      brush
        .path(pathAround(group, r))
        .stroke(paintOfHalf(brush.theme, name).fill, isCrowd ? 1 : LINE_WIDTH);
    }
  }
}

/** Returns the column that the outlines take in rows, so that no label of a message lies across them. */
export function voterColumn({ scene, layout }: Picture): Disc[] {
  return scene.majorities && layout.kind === "rows"
    ? layout.replicas.map((seat) => ({ ...seat, r: layout.spacing / 2, halfWidth: seat.r }))
    : [];
}

/** Divides the voters into groups whose outlines leave every other replica outside. */
function enclosed(layout: Layout, voters: readonly number[], r: number): Disc[][] {
  const seats = orderOf(layout).flatMap(
    (id) => (voters.includes(id) && layout.replicas[id - 1]) || [],
  );
  const others = layout.replicas.filter((seat) => !seats.includes(seat));
  const isClear = (a: Disc, b: Disc) =>
    others.every(
      (other) => distanceToLine(other, a, b) > Math.min(r + other.r, layout.spacing - 1),
    );
  const groups: Disc[][] = [];
  for (const seat of seats) {
    // A crowd has replicas inside its ring, which a common outline would take in.
    const group =
      layout.count > LINKED_MAX
        ? undefined
        : groups.find((members) => members.every((member) => isClear(member, seat)));
    if (group) {
      group.push(seat);
    } else {
      groups.push([seat]);
    }
  }
  return groups;
}

function distanceToLine({ x, y }: Disc, a: Disc, b: Disc): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const part = clamp(0, ((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy), 1);
  return Math.hypot(a.x + part * dx - x, a.y + part * dy - y);
}

/** Returns the path that keeps the distance `r` from the convex hull of the discs' centres. */
function pathAround(discs: readonly Disc[], r: number): string {
  // A single disc counts as two that almost coincide, so that its hull has sides.
  const hull = convexHull(
    discs.length > 1 ? discs : discs.flatMap((disc) => [disc, { ...disc, x: disc.x + 0.1 }]),
  );
  const sides = hull.map((from, at) => {
    const to = hull[(at + 1) % hull.length] ?? from;
    const scale = r / Math.hypot(to.x - from.x, to.y - from.y);
    const [dx, dy] = [(to.y - from.y) * scale, (from.x - to.x) * scale];
    return { start: `${from.x + dx},${from.y + dy}`, end: `${to.x + dx},${to.y + dy}` };
  });
  return `M${sides.at(-1)?.end} ${sides.map(({ start, end }) => `A${r},${r} 0 0 1 ${start} L${end}`).join(" ")} z`;
}
