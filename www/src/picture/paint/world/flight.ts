/** Puts the messages on their tracks, and groups equal ones. */

import type { Message } from "../../scene/scene.js";
import type { Picture } from "../drawing.js";
import { type Disc, gapBetween } from "../layout.js";
import type { Look } from "../look.js";
import { type Spot, sideTrack, spotOnTrack, type Track, trackBetween } from "./tracks.js";

/** With more messages than this, equal ones that have just left one sender are grouped too. */
const CROWD = 60;
/** Equal messages on a link are grouped if they are closer together than this. */
const REACH = { dots: 35, labels: 90 };
/** Dots that would hide one another travel side by side, in this many lanes. */
const LANES = { count: 4, width: 12 };

/** The shares of its track at which an arrow may end, best first. */
const TIP_SHARES = Array.from({ length: 26 }, (_, step) => 1 - step / 50);
/** The radius of the room for an arrowhead. */
export const ARROWHEAD = 7;

export interface PlacedMessage {
  readonly message: Message;
  readonly track: Track;
  readonly spot: Spot;
  /** The end of its arrow, if it has one. */
  readonly tip?: Spot;
  /** The sideways offset of `spot` from the track. */
  readonly aside: number;
  /** The IDs of the equal messages for which this one stands, with its own first. */
  readonly ids: number[];
}

export function placeMessages({ scene, layout, look }: Picture): PlacedMessage[] {
  const flight: PlacedMessage[] = [];
  const { spotlight } = look;
  const followed = scene.messages.filter((it) => !spotlight?.about.length && spotlight?.lights(it));
  const lastOn = new Map<string, PlacedMessage>();
  for (const message of scene.messages) {
    const usual = trackBetween(layout, scene, message);
    if (!usual) {
      continue;
    }
    // On one line, two opposite arrows would not show which of them says what.
    const isOpposed =
      followed.includes(message) &&
      followed.some(({ from, to }) => from === message.to && to === message.from);
    const isStraight = usual.bend === 0 && !usual.corners && !usual.isCut;
    const track = isOpposed && isStraight ? sideTrack(usual.from, usual.to) : usual;
    const spot = spotOnTrack(track, message.share);
    const link = `${message.from} ${message.to}`;
    const reach = message.label?.length ? REACH.labels : REACH.dots;
    const stretch =
      scene.messages.length > CROWD && spot.along - track.from.r < reach ? message.from : link;
    const likeness = `${stretch} ${message.kind} ${message.term} ${message.isHeld} ${message.isLost} ${message.label}`;
    const group = lastOn.get(likeness);
    if (group && Math.abs(spot.along - group.spot.along) < reach) {
      group.ids.push(message.id);
      continue;
    }
    const aside = giveWay(spot, lastOn.get(link));
    const placed = {
      message,
      track,
      aside,
      ids: [message.id],
      spot: aside > 0 ? spotOnTrack(track, message.share, aside) : spot,
    };
    lastOn.set(link, placed).set(likeness, placed);
    flight.push(placed);
  }
  return flight;
}

/** Gives a message an arrow if a text is about it, and it will arrive. The arrow ends before any of `covers` would hide its head. */
export function withArrow(
  placed: PlacedMessage,
  { spotlight, hasCaption }: Look,
  covers: readonly Disc[],
): PlacedMessage {
  const { message, track } = placed;
  // A figure stops under each caption, and a still label among rows may point at another replica.
  const isUnclear = hasCaption && track.corners && message.label?.length;
  const needsArrow = spotlight?.lights(message) || message.isWaiting || isUnclear;
  if (!needsArrow || track.isCut || message.isLost || message.isDoomed) {
    return placed;
  }
  const isFree = (share: number) => {
    const head = arrowheadAt(spotOnTrack(track, share));
    return covers.every((cover) => gapBetween(head, cover) >= 0);
  };
  // Among rows, only the last short piece of a track points at the receiver.
  const share = track.corners ? 1 : (TIP_SHARES.find(isFree) ?? 1);
  return { ...placed, tip: spotOnTrack(track, share) };
}

/** Returns the room for an arrowhead, which lies behind its tip. */
export function arrowheadAt({ x, y, angle }: Spot): Disc {
  const back = ARROWHEAD / 2;
  return { x: x - back * Math.cos(angle), y: y - back * Math.sin(angle), r: ARROWHEAD };
}

/**
 * Returns a message's sideways offset, which keeps it from hiding the previous message on its link.
 * The offset grows as the two get closer, so an overtaking message glides around the other.
 */
function giveWay({ along }: Spot, before: PlacedMessage | undefined): number {
  const overlap = before ? LANES.width - Math.abs(along - before.spot.along) : 0;
  return before && overlap > 0 ? (before.aside + overlap) % (LANES.count * LANES.width) : 0;
}
