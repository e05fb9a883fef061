/** Finds the place for one label, on or beside the track of its message. */
import type { Point } from "../../canvas/hit.js";
import { boxAround, clamp, contains, type Disc, gapBetween, type Size } from "../layout.js";
import type { PlacedMessage } from "./flight.js";
import { lengthOf, piecesIn, type Spot, spotAt, type Track } from "./tracks.js";

export interface Surroundings {
  readonly obstacles: readonly Disc[];
  /** A label covers these only if it has no other place nearby. */
  readonly arrowheads: readonly Disc[];
  readonly room: Size;
}

export interface Place extends Point {
  /** The point on the track to which the label is attached. */
  readonly spot: Spot;
  /** The place that the label would have if nothing were in its way. */
  readonly home: Point;
  readonly covers: boolean;
  readonly cost: number;
}

type Box = Pick<Required<Disc>, "r" | "halfWidth">;

/** The distance that a plate keeps from its sender and receiver, for their timers and an arrowhead. */
const CLEARANCE = 12;
/** The distance that a plate tries to keep from anything else. */
const GAP = 6;
/** The number of steps along a message's track at which a position for its label is tried. */
const STEPS = 12;
/** The length of a step along a lane. It is short, because a label may barely fit between two rows. */
const LANE_STEP = 3;
/**
 * The sideways offsets that are tried, in units of the offset at which a plate just touches its track.
 * Lanes run side by side, so a plate beside its own would seem to belong to the next.
 */
const ASIDES = {
  lane: [0, 0.4, -0.4, 0.8, -0.8],
  near: [0, 0.5, -0.5, 1, -1, 1.6, -1.6],
  far: [1, 1.6, 2.2, 2.8, 3.4, 4].flatMap((aside) => [aside, -aside]),
};
/** The distances from its message at which a label is tried last, and the number of directions. */
const AROUND = { distances: [40, 55, 70, 85, 100, 115, 130], directions: 24 };
/**
 * The weights in the cost of a label's position, where moving the label by one pixel costs 1.
 * `crowding` is charged for each pixel that is missing from a gap, and the others once.
 */
const COSTS = { crowding: 14, aside: 50, arrowhead: 300, covering: 1000 };

/** Returns the place with the least cost. If the label `isFar`, it may be well away from its track. */
export function bestPlace(
  { message, track }: PlacedMessage,
  label: Box,
  surroundings: Surroundings,
  isFar: boolean,
): Place {
  const { start, end } = freeStretch(track, label);
  // A label beyond the mark of a cut would seem to have got through.
  const limit = track.isCut ? 0.5 : 1;
  const home = spotAt(track, Math.min(limit, start + (end - start) * message.share));
  let best = tryPlace(home, 0, home, label, surroundings);
  if (best.cost === 0) {
    return best;
  }
  const spots = spotsAlong(track, limit);
  for (const aside of isFar ? ASIDES.far : track.corners ? ASIDES.lane : ASIDES.near) {
    for (const spot of aside === 0 || best.cost > COSTS.aside ? spots : []) {
      // Most spots on a long lane are too far from home to be cheaper.
      if (Math.hypot(spot.x - home.x, spot.y - home.y) - 2 * label.halfWidth < best.cost) {
        const next = tryPlace(spot, aside, home, label, surroundings);
        best = next.cost < best.cost ? next : best;
      }
    }
  }
  // A plate that has come to lie on another part of its track is attached there.
  const box = boxAround({ ...label, x: best.x, y: best.y });
  const spot = [best.spot, ...spots].find(({ x, y }) => contains(box, x, y));
  return { ...best, spot: spot ?? best.spot };
}

/** Returns the best place in any direction from the middle of a track that has no room along it. */
export function placeAround(
  { track }: PlacedMessage,
  label: Box,
  surroundings: Surroundings,
): Place {
  const { start, end } = freeStretch(track, { r: 0, halfWidth: 0 });
  const spot = spotAt(track, Math.min(track.isCut ? 0.5 : 1, (start + end) / 2));
  const places = AROUND.distances.flatMap((distance) =>
    Array.from({ length: AROUND.directions }, (_, turn) => {
      const angle = (2 * Math.PI * turn) / AROUND.directions;
      const wanted = {
        x: spot.x + distance * Math.cos(angle),
        y: spot.y + distance * Math.sin(angle),
      };
      return placeAt(wanted, spot, spot, label, surroundings);
    }),
  );
  return places.reduce((best, place) => (place.cost < best.cost ? place : best));
}

function tryPlace(
  spot: Spot,
  aside: number,
  home: Point,
  label: Box,
  surroundings: Surroundings,
): Place {
  const [cos, sin] = [Math.cos(spot.angle), Math.sin(spot.angle)];
  const offset = aside * (label.halfWidth * Math.abs(sin) + label.r * Math.abs(cos));
  const wanted = { x: spot.x - sin * offset, y: spot.y + cos * offset };
  const place = placeAt(wanted, spot, home, label, surroundings);
  return aside === 0 ? place : { ...place, cost: place.cost + COSTS.aside + Math.abs(offset) };
}

/** Moves a label into the room, and weighs its distance from home and the things that it crowds. */
function placeAt(
  wanted: Point,
  spot: Spot,
  home: Point,
  { r, halfWidth }: Box,
  { obstacles, arrowheads, room }: Surroundings,
): Place {
  const x = clamp(halfWidth + 1, wanted.x, room.width - halfWidth - 1);
  const y = clamp(r + 2, wanted.y, room.height - r - 2);
  const box = { x, y, r, halfWidth };
  const tie = { x: spot.x, y: spot.y, r: 0, halfWidth: 0 };
  const isTied = gapBetween(box, tie) > 0;
  let [crowding, covers] = [0, x + halfWidth > room.width];
  for (const obstacle of obstacles) {
    const gap = gapBetween(box, obstacle);
    crowding += Math.max(0, GAP - gap);
    covers ||=
      gap < 1 || (isTied && obstacle.halfWidth !== undefined && gapBetween(tie, obstacle) < 0);
  }
  const cost =
    Math.hypot(x - home.x, y - home.y) +
    COSTS.crowding * crowding +
    (arrowheads.some((head) => gapBetween(box, head) < 0) ? COSTS.arrowhead : 0) +
    (covers ? COSTS.covering : 0);
  return { x, y, spot, home, covers, cost };
}

/** Returns the spots to which a label may be attached, up to the share `limit` of the track. */
function spotsAlong(track: Track, limit: number): Spot[] {
  const { start, end } = freeStretch(track, { r: 0, halfWidth: 0 });
  const stretch = Math.min(limit, end) - start;
  const steps = Math.max(
    STEPS,
    track.corners ? Math.ceil((stretch * lengthOf(track)) / LANE_STEP) : 0,
  );
  return Array.from({ length: steps + 1 }, (_, step) =>
    spotAt(track, start + (stretch * step) / steps),
  );
}

/**
 * Returns the first and last positions on a track, as fractions of its length, at which a label
 * overlaps neither the sender nor the receiver. If no position is clear of both, returns the same
 * middle position twice.
 */
function freeStretch(track: Track, { r, halfWidth }: Box): { start: number; end: number } {
  const [first, last] = laneIn(track);
  const parts = Array.from(
    { length: 3 * STEPS + 1 },
    (_, step) => first + ((last - first) * step) / (3 * STEPS),
  );
  const isClearOf = (seat: Disc) => (part: number) => {
    const { x, y } = spotAt(track, part);
    return gapBetween({ x, y, r, halfWidth }, seat) >= CLEARANCE;
  };
  const start = parts.find(isClearOf(track.from)) ?? last;
  const end = parts.findLast(isClearOf(track.to)) ?? first;
  const middle = (start + end) / 2;
  return start <= end ? { start, end } : { start: middle, end: middle };
}

/** Returns the stretch of a track that may have a label. All lanes of a replica share the pieces that touch it. */
function laneIn(track: Track): [first: number, last: number] {
  const [, lane, back] = piecesIn(track);
  if (!lane || !back) {
    return [0, 1];
  }
  const whole = lengthOf(track);
  return [(lane.start + 1) / whole, (back.start - 1) / whole];
}
