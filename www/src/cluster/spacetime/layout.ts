/**
 * Lays out the space-time diagram: one lane for each replica and client, with time running from
 * left to right.
 */
import { HappeningField, HappeningKind } from "../../../pkg/raftarium.js";
import { OUTSIDE, type Trace } from "../../model/world/trace.js";
import type { Axis } from "../../picture/canvas/axis.js";

/**
 * The margins for the lane names (left), for outside actions (top) and for the time axis (bottom).
 */
export const LABELS = 46;
export const HEAD = 26;
export const FOOT = 20;
const LANE_MIN = 26;
const LANE_MAX = 72;

export interface Lanes {
  readonly width: number;
  readonly height: number;
  /** The owner of each lane: first the replica IDs, then the negated client IDs. */
  readonly places: readonly number[];
  readonly laneHeight: number;
}

export function layOut(width: number, height: number, trace: Trace | undefined): Lanes {
  const replicas = trace ? [...trace.stretches.keys()].sort((a, b) => a - b) : [];
  const clients = trace ? [...trace.clients].sort((a, b) => a - b).map((id) => -id) : [];
  const places = [...replicas, ...clients];
  const room = (height - HEAD - FOOT) / Math.max(1, places.length);
  return { width, height, places, laneHeight: Math.min(LANE_MAX, Math.max(LANE_MIN, room)) };
}

/** Returns the height that the lanes and their margins need. */
export function heightOf({ places, laneHeight }: Lanes): number {
  return HEAD + FOOT + Math.ceil(places.length * laneHeight);
}

/**
 * Returns the y coordinate of the middle of the lane of `place`, which is a replica ID or a negated
 * client ID. Returns `undefined` if there is no such lane. For `OUTSIDE`, returns the middle of the
 * top margin.
 */
export function laneY(lanes: Lanes, place: number): number | undefined {
  if (place === OUTSIDE) {
    return HEAD / 2;
  }
  const at = lanes.places.indexOf(place);
  return at < 0 ? undefined : HEAD + (at + 0.5) * lanes.laneHeight;
}

/**
 * Returns the line from sender to receiver for the message in a row, or `undefined` if there is
 * none. The line ends when the message arrived or was lost, or else at the end of the trace.
 */
export function lineOf(trace: Trace, lanes: Lanes, axis: Axis, row: number) {
  const partner = trace.partner(row);
  const [sent, ended] = trace.kind(row) === HappeningKind.Sent ? [row, partner] : [partner, row];
  if (trace.at(row, HappeningField.Message) < 0 || sent < 0) {
    return undefined;
  }
  const fromUs = trace.at(sent, HappeningField.AtUs);
  const toUs = ended < 0 ? trace.uptoUs : trace.at(ended, HappeningField.AtUs);
  const from = pointOf(lanes, axis, fromUs, trace.at(sent, HappeningField.Place));
  const to = pointOf(lanes, axis, toUs, trace.at(sent, HappeningField.Other));
  return from && to && { from, to, us: toUs - fromUs };
}

/**
 * Returns the position of an event in the diagram, or `undefined` if its replica or client has no
 * lane.
 */
export function spotOf(trace: Trace, lanes: Lanes, axis: Axis, row: number) {
  const us = trace.at(row, HappeningField.AtUs);
  return pointOf(lanes, axis, us, trace.at(row, HappeningField.Place));
}

function pointOf(lanes: Lanes, axis: Axis, us: number, place: number) {
  const y = laneY(lanes, place);
  return y === undefined ? undefined : { x: axis.x(us), y };
}
