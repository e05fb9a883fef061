/** Where in the diagram things are: a lane for each replica and client, time from left to right. */
import { HappeningField, HappeningKind } from "../../pkg/raftarium.js";
import type { Axis } from "../canvas/axis.js";
import { OUTSIDE, type Trace } from "../core/time/trace.js";

/** Room for the names of the lanes, for what is done from outside above them, and for the time below. */
export const LABELS = 46;
export const HEAD = 26;
export const FOOT = 20;
const LANE_MIN = 26;
const LANE_MAX = 72;

export interface Lanes {
  readonly width: number;
  readonly height: number;
  /** Places of lanes: replicas' numbers, then minus those of clients. */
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

/** As high as the lanes need. */
export function heightOf({ places, laneHeight }: Lanes): number {
  return HEAD + FOOT + Math.ceil(places.length * laneHeight);
}

/** The middle of a lane; the head for what is done from outside; `undefined` without a lane. */
export function laneY(lanes: Lanes, place: number): number | undefined {
  if (place === OUTSIDE) {
    return HEAD / 2;
  }
  const at = lanes.places.indexOf(place);
  return at < 0 ? undefined : HEAD + (at + 0.5) * lanes.laneHeight;
}

/**
 * The line of the message that a row is about, from its sender to its receiver. It ends at the moment
 * when the message arrived or was lost, or else with the trace. `undefined` if there is no such line.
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

/** Where a happening is; `undefined` if its place has no lane. */
export function spotOf(trace: Trace, lanes: Lanes, axis: Axis, row: number) {
  const us = trace.at(row, HappeningField.AtUs);
  return pointOf(lanes, axis, us, trace.at(row, HappeningField.Place));
}

function pointOf(lanes: Lanes, axis: Axis, us: number, place: number) {
  const y = laneY(lanes, place);
  return y === undefined ? undefined : { x: axis.x(us), y };
}
