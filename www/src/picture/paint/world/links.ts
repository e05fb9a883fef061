/** Draws the links between the replicas, cut and clogged ones too, over the sides of a partition. */

import { type Brush, DOT } from "../../canvas/brush.js";
import type { Link } from "../../scene/scene.js";
import { groundsOf, type Picture } from "../drawing.js";
import { type Disc, LINKED_MAX } from "../layout.js";
import { cutsIn, islandsOf } from "./partitions.js";
import { drawRowGroups } from "./row-groups.js";
import { drawSides } from "./sides.js";
import { linkTrack, pathOf, sideTrack, spotOnTrack, trackBetween } from "./tracks.js";

/**
 * The maximum number of cut links that are drawn, and likewise of clogged links. Further links are
 * omitted, because the shaded groups (islands) show the partition well enough.
 */
const CUTS_MAX = 120;

/** The opacity of the cut links between two sides, whose split is already obvious. */
const QUIET_OPACITY = 0.3;

const CUT_MARK = 9;
/** The place of the mark on a link that is cut in one direction. */
const ONE_WAY_AT = 0.55;

/** A bar across the direction of travel. */
const BAR = "M0,-1 V1";

export function drawNetwork(brush: Brush, picture: Picture): void {
  const { scene, look, layout } = picture;
  const { cuts, clogs = [] } = scene;
  const lit = look.focus?.kind === "link" ? look.focus : undefined;
  const showsIdle = !look.hidesIdleLinks;
  const { theme } = brush;
  const seats = layout.replicas;
  const ids = seats.map((_, at) => at + 1);
  const crowded = ids.length > LINKED_MAX;
  const isCut = cutsIn(cuts);
  const islands = islandsOf(ids.length, cuts);
  const isApart = ({ from, to }: Link) =>
    !islands.some((island) => island.includes(from) && island.includes(to));
  const each = (links: readonly Link[], draw: (a: Disc, b: Disc, link: Link) => void) => {
    for (const link of links.slice(0, CUTS_MAX)) {
      const [a, b] = [seats[link.from - 1], seats[link.to - 1]];
      if (a && b) {
        draw(a, b, link);
      }
    }
  };

  const line = (link: Link) => {
    const track = linkTrack(layout, link);
    return brush.path(track ? pathOf(track) : "");
  };
  for (const { x, y, w, h } of layout.regions ?? []) {
    brush.box(x, y, w, h, 24).fill(groundsOf(theme, layout).group);
  }
  if (layout.kind === "rows") {
    drawRowGroups(brush, picture, islands);
  } else if (islands.length > 1 || (!layout.kind && !showsIdle && layout.style.shadesWholeRing)) {
    drawSides(brush, picture, islands);
  }
  if (lit) {
    line(lit).stroke(theme.accent.edge, 16).stroke(theme.accent.tint, 12);
  }
  // A link that works in at least one direction is a line. A single cut direction is a curve beside it.
  each(crowded || !showsIdle ? [] : pairsOf(ids.length), (_a, _b, { from, to }) => {
    if (!isCut(from, to) || !isCut(to, from)) {
      brush.faded(layout.style.idleLinkOpacity, () => line({ from, to }).stroke(theme.rim));
    }
  });
  const once = cuts.filter(({ from, to }) => from < to || !isCut(to, from));
  // Rows say in words where the network is split.
  const hidesApart = crowded || (layout.kind === "rows" && !showsIdle);
  each(hidesApart ? once.filter((link) => !isApart(link)) : once, (a, b, link) => {
    const track = linkTrack(layout, link);
    if (track?.corners) {
      // The lanes of a split are many, and lie close together.
      brush.faded(layout.kind === "rows" && isApart(link) ? QUIET_OPACITY : 1, () =>
        drawCutOneWay(brush, a, b, track, !isCut(link.to, link.from)),
      );
    } else if (isCut(link.to, link.from)) {
      drawCutBothWays(brush, a, b, isApart(link));
    } else {
      drawCutOneWay(brush, a, b);
    }
  });
  each(clogs, (a, b, link) => drawClog(brush, a, b, layout.kind && linkTrack(layout, link)));
}

/** Returns the places of the marks on cut links, which nothing should hide. Rows and crowds have too many. */
export function cutMarks({ scene, layout }: Picture): Disc[] {
  return (layout.kind || layout.count > LINKED_MAX ? [] : scene.cuts).flatMap((link) => {
    const track = trackBetween(layout, scene, link);
    return track
      ? [{ ...spotOnTrack(track, track.bend === 0 ? 0.5 : ONE_WAY_AT), r: CUT_MARK }]
      : [];
  });
}

/** Returns each link among `count` replicas once, from the lower ID to the higher. */
export function pairsOf(count: number): Link[] {
  const ids = Array.from({ length: count }, (_, at) => at + 1);
  return ids.flatMap((from) => ids.slice(from).map((to) => ({ from, to })));
}

/**
 * Draws a link that is cut both ways: a dashed line with a gap in the middle, and a bar on each
 * side of the gap. It `isQuiet` between islands, where cuts are many and already obvious.
 */
export function drawCutBothWays(brush: Brush, a: Disc, b: Disc, isQuiet = false): void {
  const { edge } = brush.theme.danger;
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const gap = Math.min(7 / Math.hypot(dx, dy), 0.06);
  for (const end of [a, b]) {
    const share = end === a ? 0.5 - gap : 0.5 + gap;
    const [x, y] = [a.x + dx * share, a.y + dy * share];
    brush.faded(isQuiet ? QUIET_OPACITY : 1, () =>
      brush.line(end.x, end.y, x, y, "round").stroke(edge, 1.5, [5, 5]),
    );
    brush.shape(BAR, x, y, isQuiet ? 4 : 6, Math.atan2(dy, dx)).stroke(edge, isQuiet ? 1.5 : 2.5);
  }
}

/** Draws the cut direction of a link: a dashed track with an arrow that runs into a bar. */
export function drawCutOneWay(
  brush: Brush,
  from: Disc,
  to: Disc,
  track = sideTrack(from, to),
  hasArrow = true,
): void {
  const { edge } = brush.theme.danger;
  const { x, y, angle } = spotOnTrack(track, ONE_WAY_AT);
  brush.path(pathOf(track), "round").stroke(edge, 1.5, [5, 5]);
  if (hasArrow) {
    brush.shape("M-3.5,0 l-12,6 v-12 z", x, y, 1, angle).fill(edge);
  }
  brush.shape(BAR, x, y, 8, angle).stroke(edge, 3);
}

/**
 * Draws a clogged direction of a link, in which messages are held up: a curve with dots that queue
 * before a bar.
 */
export function drawClog(brush: Brush, from: Disc, to: Disc, track = sideTrack(from, to)): void {
  const { theme } = brush;
  const { x, y, angle } = spotOnTrack(track, 0.75);
  brush.path(pathOf(track)).stroke(theme.ink);
  brush.shape(BAR, x, y, 8, angle).stroke(theme.ink, 3);
  brush.shape("M-7,0 h-15", x, y, 1, angle).stroke(theme.ink, 5, [DOT, 7]);
}
