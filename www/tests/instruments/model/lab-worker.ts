/** Replaces the instruments' worker, so that the jobs run in the test's thread. */
import { JobWorker } from "../../../src/base/jobs/job-worker.js";
import { JOBS } from "../../../src/features/lab/jobs.js";

export function labWorker() {
  // The test's cluster has loaded the core already.
  const jobs = { ...JOBS, load: () => undefined };
  return new JobWorker<typeof jobs>({
    file: undefined,
    blob: () => Promise.reject(),
    modules: async () => undefined,
    inPage: async () => ({ jobs, close() {} }),
  });
}
