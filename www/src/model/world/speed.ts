/** Speeds are ratios of virtual time to wall time. */

export const SPEED_MIN = 1 / 100;
export const SPEED_MAX = 100;
export const FIRST_SPEED = 1 / 10;

/** The wall time that a message takes on screen, if the reader should follow it. */
export const FLIGHT_MS = 1000;
/** The latency that is assumed if no message was observed. */
export const USUAL_LATENCY_US = 10_000;

/**
 * The speeds that the slider offers: round numbers that are evenly spaced on a logarithmic scale.
 */
export const STOPS = [
  1 / 100,
  1 / 50,
  1 / 20,
  1 / 10,
  1 / 5,
  1 / 2,
  1,
  2,
  5,
  10,
  20,
  50,
  100,
] as const;

/**
 * True if virtual time runs slower than wall time, so that the user can follow individual events.
 */
export function isSlowMotion(speed: number): boolean {
  return speed < 1;
}

/** Returns the factor by which a speed shortens the time for reading. A slower speed leaves that time as it is. */
export function readingSpeedup(speed: number): number {
  return Math.max(1, speed / FIRST_SPEED);
}

/** True if messages stay in flight for more than a few frames at this speed. */
export function isFollowable(speed: number): boolean {
  return speed <= 1 / 4;
}

/** Returns the index of the value in `STOPS` that is nearest to `speed`. */
export function stopOf(speed: number): number {
  const distances = STOPS.map((stop) => Math.abs(Math.log(stop / speed)));
  return distances.indexOf(Math.min(...distances));
}

/** Returns the next faster (+1) or slower (−1) speed in `STOPS`. */
export function nextSpeed(speed: number, by: 1 | -1): number {
  const next = STOPS[stopOf(speed) + by];
  return next ?? (by > 0 ? SPEED_MAX : SPEED_MIN);
}
