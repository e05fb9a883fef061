/** The worker jobs that run a comparison. */
import { type CompareOrder, type CompareReport, Experiment } from "../../../../pkg/raftarium.js";

const REPORT_MS = 250;

export interface Progress {
  readonly report: CompareReport;
  readonly tookMs: number;
}

/**
 * Runs both sides with each seed. Every progress message has a complete report, so the results
 * survive if the worker is stopped.
 */
export function compare(
  { request, seeds }: { request: CompareOrder; seeds: number },
  onProgress: (progress: Progress) => void,
): Progress {
  const beganMs = performance.now();
  const experiment = new Experiment(request);
  const progress = () => ({ report: experiment.report(), tookMs: performance.now() - beganMs });
  let reportedMs = beganMs;
  for (let seed = 1; seed <= seeds; seed += 1) {
    experiment.runPair();
    if (performance.now() - reportedMs >= REPORT_MS) {
      onProgress(progress());
      reportedMs = performance.now();
    }
  }
  return progress();
}

/** Returns the recordings of one seed's runs with the settings A and B. */
export function comparedRuns({ request, seed }: { request: CompareOrder; seed: number }) {
  return new Experiment(request).recordings(seed);
}
