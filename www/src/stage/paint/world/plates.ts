/**
 * Positions each message's plate (its text label). A plate goes on the message's track if there is
 * room, and otherwise close beside it. If it would still cover something, the message is a dot.
 */
import type { Point } from "../../../canvas/hit.js";
import { clamp, type Disc, gapBetween, type Size } from "../layout.js";
import type { PlacedMessage } from "./flight.js";
import { spotAt, type Track } from "./tracks.js";

/** The text of a message, and the size of its plate. `r` is half the plate's height. */
export interface Label {
  /** The lines of text. A dot has none. */
  readonly lines: readonly string[];
  readonly halfWidth: number;
  readonly r: number;
  /** The index of the entry that the message asks about or rejects. */
  readonly asks?: number | undefined;
}

export interface PlateRequest {
  readonly placed: PlacedMessage;
  /** The labels to try, best first. */
  readonly labels: readonly Label[];
  /** The radius of the dot that is drawn if no label fits. */
  readonly dot: number;
  /** True if a text relies on the first label. It is then shown at least once, wherever it covers least. */
  readonly isNeeded: boolean;
}

/** A message as it is drawn. Its `spot` is the point on the track to which the plate is attached. */
export interface Plate extends Label, Point, PlacedMessage {}

/** The distance that a plate keeps from its sender and receiver, for their timers and an arrowhead. */
const CLEARANCE = 12;
/** The distance that a plate tries to keep from anything else. */
const GAP = 6;
/** The number of steps along a message's track at which a position for its label is tried. */
const STEPS = 12;
/** The sideways offsets that are tried, in units of the offset at which a plate just touches its track. */
const ASIDES = [0, 0.5, -0.5, 1, -1, 1.6, -1.6];
const FAR_ASIDES = [...ASIDES, 2.4, -2.4, 3.4, -3.4];
/**
 * The weights in the cost of a label's position, where moving the label by one pixel costs 1.
 * `crowding` is charged for each pixel that is missing from a gap, and the others once.
 */
const COSTS = { crowding: 14, aside: 50, covering: 1000 };
/** The part of the way to its new position that a label moves in a frame, so that it never jumps. */
const GLIDE = 0.3;

export class PlateArranger {
  /** The offset of each plate from its default position in the last frame. */
  #offsets = new Map<number, Point | "dot">();

  /**
   * Positions the labels, clear of `taken` and of one another. Earlier labels get the better
   * positions. With `glides`, each label moves gradually, and a dot stays a dot.
   */
  arrange(
    requests: readonly PlateRequest[],
    taken: readonly Disc[],
    room: Size,
    glides: boolean,
  ): Plate[] {
    const before = glides ? this.#offsets : undefined;
    const obstacles = [...taken];
    const shown = new Set<string>();
    this.#offsets = new Map();
    return requests.map(({ placed, labels, dot, isNeeded }) => {
      const { message, track, spot, aside, ids } = placed;
      const last = before?.get(message.id);
      for (const label of last === "dot" && !isNeeded ? [] : labels) {
        const mustShow = isNeeded && label === labels[0] && !shown.has(label.lines.join());
        const best = bestPlace(placed, label, obstacles, room, mustShow ? FAR_ASIDES : ASIDES);
        if (!best.covers || mustShow) {
          const wanted = { x: best.x - best.home.x, y: best.y - best.home.y };
          const { x, y } = typeof last === "object" ? last : wanted;
          const offset = { x: x + (wanted.x - x) * GLIDE, y: y + (wanted.y - y) * GLIDE };
          const plate = {
            ...placed,
            ...label,
            spot: spotAt(track, best.part),
            x: best.home.x + offset.x,
            y: best.home.y + offset.y,
          };
          this.#offsets.set(message.id, offset);
          obstacles.push(plate);
          shown.add(label.lines.join());
          return plate;
        }
      }
      if (labels.length > 0) {
        this.#offsets.set(message.id, "dot");
      }
      return {
        message,
        track,
        spot,
        aside,
        ids,
        x: spot.x,
        y: spot.y,
        r: dot,
        halfWidth: dot,
        lines: [],
      };
    });
  }
}

function bestPlace(
  { message, track }: PlacedMessage,
  { r, halfWidth }: Label,
  obstacles: readonly Disc[],
  room: Size,
  asides: readonly number[],
) {
  const { start, end } = freeStretch(track, r, halfWidth);
  // A label beyond the mark of a cut would seem to have got through.
  const limit = track.isCut ? 0.5 : 1;
  const usual = Math.min(limit, start + (end - start) * message.share);
  const home = spotAt(track, usual);
  const trial = (part: number, aside: number) => {
    const place = spotAt(track, part, aside);
    const x = clamp(halfWidth + 2, place.x, room.width - halfWidth - 2);
    const y = clamp(r + 2, place.y, room.height - r - 2);
    const box = { x, y, r, halfWidth };
    let [crowding, covers] = [0, x + halfWidth > room.width];
    for (const obstacle of obstacles) {
      const gap = gapBetween(box, obstacle);
      crowding += Math.max(0, GAP - gap);
      covers ||= gap < 1;
    }
    const moved =
      Math.hypot(x - home.x, y - home.y) + (aside === 0 ? 0 : COSTS.aside + Math.abs(aside));
    return {
      x,
      y,
      part,
      home,
      covers,
      cost: COSTS.crowding * crowding + moved + (covers ? COSTS.covering : 0),
    };
  };

  let best = trial(usual, 0);
  if (best.cost > 0) {
    const across = halfWidth * Math.abs(Math.sin(home.angle)) + r * Math.abs(Math.cos(home.angle));
    const { start: first, end: last } = freeStretch(track, 0, 0);
    for (const aside of asides) {
      for (let step = 0; step <= STEPS && (aside === 0 || best.cost > COSTS.aside); step += 1) {
        const next = trial(
          first + ((Math.min(limit, last) - first) * step) / STEPS,
          aside * across,
        );
        best = next.cost < best.cost ? next : best;
      }
    }
  }
  return best;
}

/**
 * Returns the first and last positions on a track, as fractions of its length, at which a label
 * overlaps neither the sender nor the receiver. If no position is clear of both, returns the same
 * middle position twice.
 */
function freeStretch(track: Track, r: number, halfWidth: number): { start: number; end: number } {
  const parts = Array.from({ length: 3 * STEPS + 1 }, (_, step) => step / (3 * STEPS));
  const isClearOf = (seat: Disc) => (part: number) => {
    const { x, y } = spotAt(track, part);
    return gapBetween({ x, y, r, halfWidth }, seat) >= CLEARANCE;
  };
  const start = parts.find(isClearOf(track.from)) ?? 1;
  const end = parts.findLast(isClearOf(track.to)) ?? 0;
  const middle = (start + end) / 2;
  return start <= end ? { start, end } : { start: middle, end: middle };
}
