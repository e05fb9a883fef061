/** The tracks on which messages travel. A track follows the line that is drawn for its link. */
import type { Point } from "../../canvas/hit.js";
import type { Link, Scene } from "../../scene/scene.js";
import {
  boxAround,
  clamp,
  type Disc,
  type Layout,
  LINKED_MAX,
  orderOf,
  seatOfClient,
} from "../layout.js";
import { gutterWidth } from "./gutter.js";

export interface Track {
  readonly from: Disc;
  readonly to: Disc;
  /**
   * The offset of the track's middle to the right of the straight line, seen in the direction of
   * travel.
   */
  readonly bend: number;
  /**
   * True if this direction of the link is cut. It is set only between replicas, in a cluster of at
   * most `LINKED_MAX`.
   */
  readonly isCut?: boolean;
  /** The corners of a track that runs in straight pieces instead of a curve. */
  readonly corners?: readonly Point[];
}

/** A point on a message's track, with the direction of travel there. */
export interface Spot extends Point {
  /** The direction of travel, in radians. */
  readonly angle: number;
  /** The distance from the sender's centre in pixels, measured as if the track were straight. */
  readonly along: number;
}

export type Network = Pick<Scene, "cuts" | "clogs">;

/**
 * The distances from the sender's and the receiver's rim at which a message starts and ends. It has
 * arrived when its tip touches the rim.
 */
const LEAVE = 2;
const ARRIVE = 9;
/**
 * The bends that are tried to route a client's track around the other replicas, as fractions of its
 * length.
 */
const DETOURS = [0, 0.06, 0.12, 0.2, 0.3, 0.42].flatMap((share) => [share, -share]);
/** The number of points at which a detour is checked for collisions with replicas. */
const PLACES = 16;

/** A detour stays this many radii away from the centres of other replicas. */
const DETOUR_CLEARANCE = 1.25;
/** The bend of a track beside its link, as a share of its length. */
const SIDE_BEND = { least: 7, share: 0.07, most: 24 };
/** The greatest share of a short track that lies inside its sender, or its receiver. */
const HIDDEN_MAX = 0.45;
/** The lanes beside rows, as shares of the gutter. Those of longer links, and upward ones, are further out. */
const GUTTER_LANES = { nearest: 0.72, spread: 0.4, upwards: 0.05 };
/** The distances of the client's two lanes from the left end of its card, in half heights of the card. */
const CLIENT_LANES = { request: 0.6, answer: 1.4 };
/** The lanes above replicas in a line, as shares of the room up to the client. */
const OVERHEAD_LANES = { client: 0.3, spread: 0.8 };
const UNDER_BAND = 4;
const CORNER_RADIUS = 22;

/** The cache of detours. Finding one among many replicas is too slow to repeat in each frame. */
const detours = new WeakMap<Disc, Map<Disc, number | undefined>>();

/** True if one end of the link is a client. */
export function isClientLink({ from, to }: Link): boolean {
  return from < 0 || to < 0;
}

/** True if two links have the same sender and the same receiver. */
export function isSameLink(a: Link, b: Link): boolean {
  return a.from === b.from && a.to === b.to;
}

/** Returns the track between two ends, or `undefined` if one of them is not on the stage. */
export function trackBetween(layout: Layout, network: Network, link: Link): Track | undefined {
  const seatOf = (end: number) => (end > 0 ? layout.replicas[end - 1] : seatOfClient(layout, -end));
  const [from, to] = [seatOf(link.from), seatOf(link.to)];
  if (!from || !to) {
    return undefined;
  }
  if (layout.kind === "rows" || layout.kind === "disk") {
    const isCut = network.cuts.some((cut) => cut.from === link.from && cut.to === link.to);
    return {
      ...(layout.kind === "rows" ? gutterTrack : overheadTrack)(layout, from, to, link),
      isCut,
    };
  }
  if (link.from < 0) {
    return { from, to, bend: detour(layout, from, to) ?? 0 };
  }
  if (link.to < 0) {
    return { from, to, bend: -(detour(layout, to, from) ?? 0) };
  }
  const has = (links: readonly Link[], sender: number, receiver: number) =>
    links.some((other) => other.from === sender && other.to === receiver);
  if (layout.count > LINKED_MAX) {
    return sideTrack(from, to);
  }
  // A direction that is clogged, or is cut while the other one works, has a line of its own.
  const isCut = has(network.cuts, link.from, link.to);
  const isAside =
    has(network.clogs ?? [], link.from, link.to) ||
    (isCut && !has(network.cuts, link.to, link.from));
  return { from, to, bend: isAside ? sideTrack(from, to).bend : 0, isCut };
}

/**
 * Returns a track that curves beside the straight line. It is used for a cut or clogged direction
 * of a link, and for all messages between the replicas of a large cluster.
 */
export function sideTrack(from: Disc, to: Disc): Track {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return { from, to, bend: clamp(SIDE_BEND.least, SIDE_BEND.share * length, SIDE_BEND.most) };
}

/**
 * Returns the smallest sideways bend with which the track from a client to a replica avoids the
 * other replicas, or `undefined` if no bend does.
 */
export function detour({ replicas, field }: Layout, from: Disc, to: Disc): number | undefined {
  const known = detours.get(from) ?? new Map<Disc, number | undefined>();
  detours.set(from, known);
  if (!known.has(to)) {
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    const others = replicas.filter((seat) => seat !== to);
    const isFree = (bend: number) =>
      Array.from({ length: PLACES }, (_, place) => (place + 1) / PLACES)
        .map((part) => spotAt({ from, to, bend }, part))
        .every(
          ({ x, y }) =>
            x > 0 &&
            x < field.width &&
            y < field.height &&
            others.every((seat) => Math.hypot(seat.x - x, seat.y - y) > DETOUR_CLEARANCE * seat.r),
        );
    known.set(to, DETOURS.map((share) => share * length).find(isFree));
  }
  return known.get(to);
}

/**
 * Returns the point at `share` (0 to 1) of the way from the sender's rim to the receiver's rim,
 * moved `aside` pixels to the right of the track.
 */
export function spotOnTrack(track: Track, share: number, aside = 0): Spot {
  const { from, to } = track;
  if (track.corners) {
    const whole = lengthOf(track);
    const [start, end] = [(from.r + LEAVE) / whole, 1 - (to.r + ARRIVE) / whole];
    return spotAt(track, start + (end - start) * share, aside);
  }
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.max(1, Math.hypot(dx, dy));
  const rim = ({ r, halfWidth }: Disc) =>
    halfWidth === undefined ? r : length * Math.min(halfWidth / Math.abs(dx), r / Math.abs(dy));
  const start = Math.min(HIDDEN_MAX, (rim(from) + LEAVE) / length);
  const end = 1 - Math.min(HIDDEN_MAX, (rim(to) + ARRIVE) / length);
  return spotAt(track, start + (end - start) * share, aside);
}

/**
 * Returns the point on a track at `part` (0 to 1) of the way from the sender's centre to the
 * receiver's centre.
 */
export function spotAt(track: Track, part: number, aside = 0): Spot {
  const { from, to, bend } = track;
  if (track.corners) {
    const along = part * lengthOf(track);
    const pieces = piecesIn(track);
    const { start, length, piece } = pieces.findLast(({ start }) => start <= along) ?? {
      start: 0,
      length: 1,
      piece: { from, to, bend },
    };
    return { ...spotAt(piece, (along - start) / Math.max(1, length), aside), along };
  }
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.max(1, Math.hypot(dx, dy));
  const lateral = 4 * part * (1 - part) * bend + aside;
  const slope = (4 * (1 - 2 * part) * bend) / length;
  return {
    x: from.x + dx * part - (dy / length) * lateral,
    y: from.y + dy * part + (dx / length) * lateral,
    angle: Math.atan2(dy, dx) + Math.atan(slope),
    along: part * length,
  };
}

/** Returns the track as a curve, from the sender's centre up to a spot on it, or to the receiver's centre. */
export function pathOf(track: Track, until?: Spot): string {
  if (track.corners) {
    return corneredPath(track, until);
  }
  const { from, to } = track;
  const part = until ? until.along / Math.max(1, Math.hypot(to.x - from.x, to.y - from.y)) : 1;
  // The middle of a quadratic curve lies halfway to its control point, so double the bend.
  const control = spotAt(track, 0.5, track.bend);
  const end = spotAt(track, part);
  const [x, y] = [from.x + (control.x - from.x) * part, from.y + (control.y - from.y) * part];
  return `M${from.x},${from.y} Q${x},${y} ${end.x},${end.y}`;
}

/** Returns a track that runs out to a vertical or horizontal lane, along it, and back in. */
export function elbowTrack(from: Disc, to: Disc, lane: { x: number } | { y: number }): Track {
  return { from, to, bend: 0, corners: [from, to].map(({ x, y }) => ({ x, y, ...lane })) };
}

/** Returns the track to the left of the rows. The further a message goes, the further out it runs. */
function gutterTrack(layout: Layout, from: Disc, to: Disc, link: Link): Track {
  if (isClientLink(link)) {
    const [card, lane] = link.from < 0 ? [from, CLIENT_LANES.request] : [to, CLIENT_LANES.answer];
    const [own = card] = layout.clients;
    const x = boxAround(own).x + lane * own.r;
    if (card !== own) {
      // The other clients are above the logs, so their messages first run along the band to the gutter.
      const y = bandBottom(layout) + UNDER_BAND;
      const corners = [
        { x: card.x, y },
        { x, y },
        { x, y: Math.max(from.y, to.y) },
      ];
      return { from, to, bend: 0, corners: link.from < 0 ? corners : corners.reverse() };
    }
    const corners = [{ x, y: Math.max(from.y, to.y) }];
    return link.from < 0
      ? { from: { ...from, x }, to, bend: 0, corners }
      : { from, to: { ...to, x }, bend: 0, corners };
  }
  const rowOf = (id: number) => orderOf(layout).indexOf(id) + 1;
  const reach =
    (laneOf({ from: rowOf(link.from), to: rowOf(link.to) }) - 1) / Math.max(2, layout.count - 2);
  return elbowTrack(from, to, {
    x:
      gutterWidth(layout) *
      (GUTTER_LANES.nearest -
        GUTTER_LANES.spread * reach -
        (from.y > to.y ? GUTTER_LANES.upwards : 0)),
  });
}

/** Returns the track between replicas in a line. It passes over those in between. */
function overheadTrack(layout: Layout, from: Disc, to: Disc, link: Link): Track {
  const [card, seat] = link.from < 0 ? [from, to] : [to, from];
  const [top, bottom] = [bandBottom(layout), seat.y - seat.r];
  if (isClientLink(link)) {
    const isBelow = Math.abs(seat.x - card.x) < (card.halfWidth ?? 0);
    return isBelow
      ? { from: { ...from, x: seat.x }, to: { ...to, x: seat.x }, bend: 0 }
      : elbowTrack(from, to, { y: top + OVERHEAD_LANES.client * (bottom - top) });
  }
  const reach = laneOf(link);
  return reach === 1
    ? { from, to, bend: 0 }
    : elbowTrack(from, to, {
        y: bottom - ((OVERHEAD_LANES.spread * reach) / layout.count) * (bottom - top),
      });
}

function bandBottom({ clients }: Layout): number {
  return Math.max(0, ...clients.map(({ y, r }) => y + r));
}

/** Returns how far a link reaches, plus a fraction that gives overlapping links of one reach their own lanes. */
function laneOf({ from, to }: Link): number {
  const reach = Math.abs(from - to);
  return reach + ((Math.min(from, to) - 1) % reach) / reach;
}

/** Returns the straight pieces of a track, each with the distance at which it starts. */
export function piecesIn({ from, to, corners = [] }: Track) {
  const points = [from, ...corners.map((corner) => ({ ...corner, r: 0 })), to];
  let end = 0;
  return points.slice(1).map((point, at) => {
    const before = points[at] ?? point;
    const length = Math.hypot(point.x - before.x, point.y - before.y);
    end += length;
    return { piece: { from: before, to: point, bend: 0 }, start: end - length, length };
  });
}

export function lengthOf(track: Track): number {
  return Math.max(
    1,
    piecesIn(track).reduce((sum, { length }) => sum + length, 0),
  );
}

function corneredPath(track: Track, until = spotAt(track, 1)): string {
  const pieces = piecesIn(track).filter(({ start }) => start < until.along);
  const whole = lengthOf(track);
  const bends = pieces.slice(1).map(({ piece: { from: corner }, start, length }, at) => {
    const radius = Math.min(
      CORNER_RADIUS,
      length / 2,
      (pieces[at]?.length ?? 0) / 2,
      until.along - start,
    );
    const before = spotAt(track, (start - radius) / whole);
    const after = spotAt(track, (start + radius) / whole);
    return `L${before.x},${before.y} Q${corner.x},${corner.y} ${after.x},${after.y}`;
  });
  return `M${track.from.x},${track.from.y} ${bends.join(" ")} L${until.x},${until.y}`;
}

/** Returns the line of a link that works. */
export function linkTrack(layout: Layout, link: Link): Track | undefined {
  const track = trackBetween(layout, { cuts: [], clogs: [] }, link);
  return track && { ...track, bend: 0 };
}
