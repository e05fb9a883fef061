/**
 * The one protocol between the page and its workers.
 *
 * A worker's script serves a table of named jobs (`serve.ts`). The page sends a job's name and its
 * request. It then receives any number of progress reports, and one result or one error. A worker
 * runs one job at a time. A job may keep its thread busy for seconds, so the page aborts a job by
 * ending the worker (`job-worker.ts`).
 */

/** A job takes a request, may report its progress, and returns its result or a promise of it. */
export type Job = (request: never, report: (progress: unknown) => void) => unknown;

/** The jobs of one script, by name. The job `load` runs first, and receives the compiled modules. */
export type Jobs = Readonly<Record<string, Job> & { load: Job }>;

export type RequestOf<Run extends Job> = Parameters<Run>[0];
export type OnProgress<Run extends Job> = Parameters<Run>[1];
export type ResultOf<Run extends Job> = Awaited<ReturnType<Run>>;

export interface ToWorker {
  readonly name: string;
  readonly request: unknown;
}

export type FromWorker =
  | { readonly kind: "started" }
  | { readonly kind: "progress"; readonly progress: unknown }
  | { readonly kind: "result"; readonly result: unknown }
  | {
      readonly kind: "error";
      readonly message: string;
      readonly isTrap: boolean;
      /** The fields of a `SimulationError`, which the browser drops from an error that it passes on. */
      readonly fields: object;
    };

/** Runs the job of that name. The types of the request are checked where the page sends it. */
export async function runJob(
  jobs: Jobs,
  { name, request }: ToWorker,
  report: (progress: unknown) => void,
): Promise<unknown> {
  const job = jobs[name];
  if (!job) {
    throw new Error(`There is no job named ${name}.`);
  }
  return job(request as never, report);
}
