/** Finds a happening: under the pointer, or next to another one. */
import { HappeningField, HappeningKind } from "../../pkg/raftarium.js";
import type { Axis } from "../canvas/axis.js";
import { gapToLine, nearest } from "../canvas/hit.js";
import { OUTSIDE, type Trace } from "../core/time/trace.js";
import { type Lanes, lineOf, spotOf } from "./layout.js";

/** As near as this the pointer must be. */
const NEAR_PX = 9;
/** At most so many happenings are looked at for the one under the pointer. */
const SEARCHED_MAX = 6000;

/** The happening under a place: a mark before a message. */
export function happeningAt(
  trace: Trace,
  lanes: Lanes,
  axis: Axis,
  x: number,
  y: number,
): number | undefined {
  const first = trace.firstFrom(axis.us(x - NEAR_PX));
  const last = trace.firstFrom(axis.us(x + NEAR_PX) + trace.longestUs);
  const rows = Array.from({ length: Math.min(last - first, SEARCHED_MAX) }, (_, at) => first + at);
  return nearest(rows, NEAR_PX, (row) => {
    const kind = trace.kind(row);
    const isMessage = kind <= HappeningKind.Lost;
    const spot = spotOf(trace, lanes, axis, row);
    const line = isMessage && kind !== HappeningKind.Sent && lineOf(trace, lanes, axis, row);
    return Math.min(
      spot ? Math.hypot(spot.x - x, spot.y - y) + (isMessage ? 1 : 0) : Number.POSITIVE_INFINITY,
      line ? gapToLine(line.from, line.to, x, y) + 2 : Number.POSITIVE_INFINITY,
    );
  });
}

/** The happening before or after one at the same place, or the nearest in time at another. */
export function nextOf(
  trace: Trace,
  lanes: Lanes,
  here: number,
  along: number,
  across: number,
): number | undefined {
  const place = trace.at(here, HappeningField.Place);
  if (along !== 0) {
    for (let row = here + along; row >= 0 && row < trace.count; row += along) {
      if (trace.at(row, HappeningField.Place) === place) {
        return row;
      }
    }
    return undefined;
  }
  const places = [OUTSIDE, ...lanes.places];
  const to = places[Math.max(0, places.indexOf(place)) + across];
  for (let far = 1; to !== undefined && far < trace.count; far += 1) {
    for (const row of [here - far, here + far]) {
      if (row >= 0 && row < trace.count && trace.at(row, HappeningField.Place) === to) {
        return row;
      }
    }
  }
  return undefined;
}
