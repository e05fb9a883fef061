/** Finds the event under the pointer, or the event next to another event. */
import { HappeningField, HappeningKind } from "../../../pkg/raftarium.js";
import { OUTSIDE, type Trace } from "../../model/world/trace.js";
import type { Axis } from "../../picture/canvas/axis.js";
import { gapToLine, nearest } from "../../picture/canvas/hit.js";
import { type Lanes, lineOf, spotOf } from "./layout.js";

/** The maximum distance between the pointer and an event that it hits. */
const NEAR_PX = 9;
/** The maximum number of events that a hit test examines. */
const SEARCHED_MAX = 6000;

/**
 * Returns the row of the event nearest to a point, or `undefined` if none is within `NEAR_PX`. A
 * mark wins over a message that is about equally near.
 */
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

/**
 * Returns the previous or next event in the same lane if `along` is -1 or 1. Otherwise returns the
 * event in the lane above or below (`across`) whose row in the trace is nearest to `here`.
 */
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
