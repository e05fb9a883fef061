/** The groups of replicas that can still reach one another, and the outline around a group. */
import type { Link } from "../../scene/scene.js";
import { type Disc, orderOf } from "../layout.js";

/** Returns a function that tests whether one direction of a link is cut. */
export function cutsIn(cuts: readonly Link[]): (from: number, to: number) => boolean {
  const cut = new Set(cuts.map(({ from, to }) => `${from} ${to}`));
  return (from, to) => cut.has(`${from} ${to}`);
}

/**
 * Returns the sides of a partition. Two replicas are on one side if a chain of links connects them, and
 * each of those links works in at least one direction.
 */
export function islandsOf(count: number, cuts: readonly Link[]): number[][] {
  const isCut = cutsIn(cuts);
  return groupsOf(orderOf({ count }), (a, b) => !isCut(a, b) || !isCut(b, a));
}

/** Returns the groups of replicas that are connected, directly or through other replicas. */
export function groupsOf(ids: readonly number[], joined: (a: number, b: number) => boolean) {
  const left = new Set(ids);
  const groups: number[][] = [];
  for (const first of left) {
    left.delete(first);
    const group = [first];
    // The loop also visits the members that it appends.
    for (const member of group) {
      for (const other of left) {
        if (joined(member, other)) {
          left.delete(other);
          group.push(other);
        }
      }
    }
    groups.push(group);
  }
  return groups;
}

/**
 * Returns the smallest convex polygon around the discs' centres, by Andrew's monotone chain
 * algorithm.
 */
export function convexHull(discs: readonly Disc[]): Disc[] {
  const sorted = [...discs].sort((a, b) => a.x - b.x || a.y - b.y);
  if (sorted.length < 3) {
    return sorted;
  }
  return [...chain(sorted), ...chain(sorted.reverse())];
}

/**
 * Returns one half of the convex hull. Its last corner is omitted, because the other half starts
 * there.
 */
function chain(discs: readonly Disc[]): Disc[] {
  const hull: Disc[] = [];
  for (const disc of discs) {
    for (;;) {
      const [a, b] = hull.slice(-2);
      if (!a || !b || (b.x - a.x) * (disc.y - a.y) - (b.y - a.y) * (disc.x - a.x) > 0) {
        break;
      }
      hull.pop();
    }
    hull.push(disc);
  }
  return hull.slice(0, -1);
}
