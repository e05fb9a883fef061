/** The core does long work in slices, so that the page is drawn and can be used meanwhile. */

/**
 * Shorter slices would wait longer for frames than they work; longer ones would be felt by a hand
 * that drags the timeline.
 */
const SLICE_MS = 40;
/** The world keeps the notices of its newest 1,000 events: fetched this often, none is missed. */
export const EVENTS_BETWEEN_NOTICES = 500;

/** Calls `goOn` with a number of events to play, until the work is done or the slice is over. */
export function forASlice<Progress extends { done: boolean }>(
  goOn: (events: number) => Progress,
): Progress {
  const endMs = performance.now() + SLICE_MS;
  for (;;) {
    const progress = goOn(EVENTS_BETWEEN_NOTICES);
    if (progress.done || performance.now() >= endMs) {
      return progress;
    }
  }
}
