/**
 * Computes the time span that the scrubber (the timeline's slider) shows, and the position of a
 * moment in that span.
 */

/** A part of a run, in microseconds of virtual time. */
export interface Span {
  readonly from_us: number;
  readonly to_us: number;
}

/** The shortest span. Zooming in further would reveal nothing more. */
const SPAN_MIN_US = 1000;
/** The factor by which one step zooms. */
export const ZOOM_STEP = 1.5;
/** The minimum length of the timeline, for a run that has only just started. */
const WHOLE_MIN_US = 1_000_000;

/** Returns the span of a whole run that has reached `endUs`, with some room for future events. */
export function wholeRun(endUs: number): Span {
  return { from_us: 0, to_us: Math.max(WHOLE_MIN_US, roundUp(endUs)) };
}

/**
 * Returns the position of a moment in the span as a fraction. Values outside 0 to 1 lie outside the
 * span.
 */
export function shareOf(span: Span, us: number): number {
  return (us - span.from_us) / (span.to_us - span.from_us);
}

/** Returns the time at the given fraction of the span. */
export function momentAt(span: Span, share: number): number {
  return Math.round(span.from_us + share * (span.to_us - span.from_us));
}

/**
 * Returns the span zoomed in by the factor `by`, with the moment `us` kept in place. Returns
 * `undefined` if the result would cover the whole run.
 */
export function zoomed(span: Span, whole: Span, us: number, by: number): Span | undefined {
  const length = (span.to_us - span.from_us) / by;
  if (length >= whole.to_us - whole.from_us) {
    return undefined;
  }
  const shorter = Math.max(SPAN_MIN_US, length);
  const share = Math.min(1, Math.max(0, shareOf(span, us)));
  return within({ from_us: us - share * shorter, to_us: us + (1 - share) * shorter }, whole);
}

/** Returns the span shifted by a fraction of its length, and kept within the run. */
export function moved(span: Span, whole: Span, share: number): Span {
  const by = share * (span.to_us - span.from_us);
  return within({ from_us: span.from_us + by, to_us: span.to_us + by }, whole);
}

/** Returns the span, shifted if necessary so that it contains the moment `us`. */
export function showing(span: Span, whole: Span, us: number): Span {
  const share = shareOf(span, us);
  return share >= 0 && share <= 1 ? span : moved(span, whole, share - (share < 0 ? 0.1 : 0.9));
}

/** A span that is divided into buckets of equal length. */
export interface Buckets extends Span {
  readonly count: number;
}

/**
 * Divides a span into at most `most` buckets, plus one at its edge. A run's statistics are counted
 * in slots of `slotUs`. Each bucket covers the same whole number of slots, so that rounding leaves
 * no bucket empty or larger than its neighbours.
 */
export function bucketsOf({ from_us, to_us }: Span, most: number, slotUs: number): Buckets {
  const widthUs = slotUs * Math.max(1, Math.ceil((to_us - from_us) / (most * slotUs)));
  const first = Math.floor(from_us / widthUs);
  const count = Math.max(1, Math.ceil(to_us / widthUs) - first);
  return { from_us: first * widthUs, to_us: (first + count) * widthUs, count };
}

function within(span: Span, whole: Span): Span {
  const length = span.to_us - span.from_us;
  const from = Math.round(Math.min(Math.max(span.from_us, whole.from_us), whole.to_us - length));
  return { from_us: from, to_us: Math.round(from + length) };
}

/**
 * Rounds a time up in coarse steps, so that the end of the timeline does not creep while the world
 * runs.
 */
function roundUp(us: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, us)));
  const leap = [1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10].find((by) => by * power > us * 1.02);
  return Math.round((leap ?? 12) * power);
}
