/**
 * Detects a call into a replica's code that never returns and that the interpreter cannot
 * interrupt, such as a loop inside a built-in function. Only the page can end such a call, by
 * terminating the worker.
 *
 * Reporting every call would flood the page, so a worker normally reports only a few times a
 * second. If it falls silent, the run is repeated with tracing, which reports before and after each
 * call. Runs are deterministic, so this identifies the stuck call by its number. A final repetition
 * fails that call instead of making it, and the judge reports the failure.
 */

/** A worker that is not tracing reports at most this often. */
const REPORT_MS = 200;
/**
 * If a worker sends no report for this long, its run is repeated with a report for every call. This
 * can be a false alarm, since the judge's own work may take as long.
 */
const SILENCE_MS = 2000;
/**
 * During tracing, a call that takes longer than this is considered endless. The interpreter stops
 * ordinary loops earlier, and can report their line number.
 */
const CALL_MS_MAX = 11_000;

/** The watchdog's settings for one repetition of a run. */
export interface Watch {
  /** True if every call is reported. */
  readonly traces: boolean;
  /** The numbers of the calls that are known to be endless. */
  readonly endless: readonly number[];
}

/**
 * A progress report from the worker: the number of the call that is starting, or `undefined` when a
 * traced call has returned.
 */
export type Pulse = number | undefined;

/** The worker's side: counts the calls into replicas, and reports them. */
export class CallCounter {
  readonly #watch: Watch;
  readonly #report: (pulse: Pulse) => void;
  #calls = 0;
  #reportedMs = Number.NEGATIVE_INFINITY;

  constructor(watch: Watch, report: (pulse: Pulse) => void) {
    this.#watch = watch;
    this.#report = report;
  }

  /** Returns the result of `call`, or that of `instead` if this call is known to be endless. */
  count<Result>(call: () => Result, instead: () => Result): Result {
    const { traces, endless } = this.#watch;
    this.#calls += 1;
    if (traces || performance.now() - this.#reportedMs > REPORT_MS) {
      this.#reportedMs = performance.now();
      this.#report(this.#calls);
    }
    try {
      return endless.includes(this.#calls) ? instead() : call();
    } finally {
      if (traces) {
        this.#report(undefined);
      }
    }
  }
}

/**
 * Calls `run` under a watchdog, and returns its result. If the worker stalls, stops it and calls
 * `run` again, first with tracing and then with the endless calls marked. `stop` must terminate the
 * worker and make `run` reject.
 */
export async function watched<Result>(
  run: (watch: Watch, onPulse: (pulse: Pulse) => void) => Promise<Result>,
  stop: () => void,
  [silenceMs, callMsMax] = [SILENCE_MS, CALL_MS_MAX],
): Promise<Result> {
  let watch: Watch = { traces: false, endless: [] };
  for (;;) {
    const { traces, endless } = watch;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let stalled: Pulse;
    const onPulse = (pulse: Pulse) => {
      clearTimeout(timer);
      const giveUp = () => {
        stalled = pulse;
        stop();
      };
      timer = pulse === undefined ? undefined : setTimeout(giveUp, traces ? callMsMax : silenceMs);
    };
    try {
      return await run(watch, onPulse);
    } catch (error) {
      if (stalled === undefined) {
        throw error;
      }
      watch = { traces: true, endless: traces ? [...endless, stalled] : endless };
    } finally {
      clearTimeout(timer);
    }
  }
}
