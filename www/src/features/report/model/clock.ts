/** Formats the times of a run: as seconds, as event numbers, or as the times of day of its log. */
import words from "../../../../../src/text/en/report.json" with { type: "json" };
import { seconds } from "../../../base/text/names.js";
import { count, say } from "../../../base/text/say.js";
import type { Span } from "../../../picture/canvas/time-scale.js";
import type { Run } from "../run.js";

const SECOND_US = 1e6;
const DAY_US = 86_400 * SECOND_US;
/** The round distances between the ticks of a clock, from a tenth of a millisecond to half a day. */
const STEPS_US = [
  [100, 200, 500],
  [1, 2, 5, 10, 20, 50, 100, 200, 500].map((ms) => ms * 1000),
  [1, 2, 5, 10, 15, 30].map((seconds) => seconds * SECOND_US),
  [1, 2, 5, 10, 15, 30].map((minutes) => minutes * 60 * SECOND_US),
  [1, 2, 3, 6, 12].map((hours) => hours * 3600 * SECOND_US),
].flat();

/** A labelled time on an axis. */
export interface Tick {
  readonly us: number;
  readonly text: string;
}

/**
 * Formats a time, rounded down as in the judge's sentences. Those count seconds, so a run that the
 * judge has failed gets the seconds after a time of day.
 */
export function timeText(run: Run, us: number): string {
  if (run.clock === "order") {
    return say(words.event, { number: count(Math.floor(us / 1000)) });
  }
  const elapsed = seconds(us);
  if (run.time_of_day_us === undefined) {
    return elapsed;
  }
  const time = timeOfDay(run.time_of_day_us + us, 3);
  return run.failure && run.failure.kind !== "test" ? `${time} (${elapsed})` : time;
}

/** Returns up to about `most` round times of day in a span of a run that begins at `startUs`. */
export function ticksOfDay(startUs: number, { from_us, to_us }: Span, most: number): Tick[] {
  const rough = (to_us - from_us) / most;
  const step = STEPS_US.find((us) => us >= rough) ?? Math.ceil(rough / DAY_US) * DAY_US;
  const decimals = Math.max(0, 6 - Math.floor(Math.log10(step)));
  const first = Math.ceil((startUs + Math.max(0, from_us)) / step);
  const length = Math.floor((startUs + to_us) / step) - first + 1;
  return Array.from({ length }, (_, at) => {
    const us = (first + at) * step;
    return { us: us - startUs, text: timeOfDay(us, decimals) };
  });
}

function timeOfDay(us: number, decimals: number): string {
  const whole = new Date((us % DAY_US) / 1000).toISOString().slice(11, 19);
  const fraction = String(Math.floor(us % SECOND_US)).padStart(6, "0");
  const time = decimals > 0 ? `${whole}.${fraction.slice(0, decimals)}` : whole;
  return us < DAY_US ? time : say(words.on_day, { time, day: Math.floor(us / DAY_US) + 1 });
}
