/** Splits long work in the core into time slices, so that the page stays responsive. */
import type { Clock } from "./platform.js";

/**
 * The length of a time slice. Shorter slices would spend more time waiting for frames than working.
 * Longer slices would make dragging the timeline feel sluggish.
 */
const SLICE_MS = 40;
/**
 * The number of events between two fetches of the notices. The world keeps the notices of its
 * newest 1,000 events, so none is missed.
 */
export const EVENTS_BETWEEN_NOTICES = 500;

/**
 * Calls `goOn` repeatedly with a number of events to play, until it reports that it is done or
 * `SLICE_MS` have passed. Returns the last progress.
 */
export function forASlice<Progress extends { done: boolean }>(
  clock: Clock,
  goOn: (events: number) => Progress,
): Progress {
  const endMs = clock.nowMs() + SLICE_MS;
  for (;;) {
    const progress = goOn(EVENTS_BETWEEN_NOTICES);
    if (progress.done || clock.nowMs() >= endMs) {
      return progress;
    }
  }
}
