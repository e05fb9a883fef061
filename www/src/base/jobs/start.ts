/**
 * Starts a worker. If the browser refuses, falls back to the next `Place` in which jobs can run.
 */
import words from "../../../../src/text/en/jobs.json" with { type: "json" };
import { type FromWorker, type Jobs, type RequestOf, runJob, type ToWorker } from "./protocol.js";

/**
 * The places in which jobs can run, in the order in which they are tried: a worker from a file, a
 * worker from a blob, and the page's own thread.
 */
export type Place = "worker" | "blob" | "page";

type WorkerClass = new () => Worker;

/** Describes a worker's script, which serves the jobs `Served`. */
export interface WorkerScript<Served extends Jobs> {
  /**
   * The script as a file, imported with `?worker`. A policy of `worker-src 'self'` allows only this
   * form. It is `undefined` in the builds that are one file.
   */
  readonly file: WorkerClass | undefined;
  /** Loads the script as text, imported with `?worker&inline`. */
  blob(): Promise<{ default: WorkerClass }>;
  /**
   * Returns the compiled WebAssembly modules, which are passed to the worker's first job, `load`.
   */
  modules(): Promise<RequestOf<Served["load"]>>;
  /**
   * Returns the same jobs for the page's thread. A script may offer this only if each of its jobs
   * is shorter than a frame, and none runs a user's code.
   */
  inPage?(): Promise<{ jobs: Served; close(): void }>;
}

/** A started worker, or its substitute in the page. */
export interface Runner {
  readonly place: Place;
  /** Runs one job. The promise may never settle if the runner is closed meanwhile. */
  run(message: ToWorker, report: (progress: unknown) => void): Promise<unknown>;
  close(): void;
}

/**
 * Starts the script as a worker from a file, as a worker from a blob, or on the page's thread,
 * whichever works first. If none works, throws an error that explains the content security policy.
 */
export async function startRunner<Served extends Jobs>(
  script: WorkerScript<Served>,
): Promise<Runner> {
  const fromFile = script.file && (await startWorker(script.file));
  if (fromFile) {
    return workerRunner(fromFile, "worker");
  }
  const fromBlob = await script.blob().then(
    (loaded) => startWorker(loaded.default),
    () => undefined,
  );
  if (fromBlob) {
    return workerRunner(fromBlob, "blob");
  }
  if (script.inPage) {
    return pageRunner(await script.inPage());
  }
  throw new Error(words.no_worker);
}

/**
 * Starts a worker, and resolves to it once it has sent its first message. Resolves to `undefined`
 * if the worker cannot start, which some browsers report by an exception and others by an event.
 */
function startWorker(Script: WorkerClass): Promise<Worker | undefined> {
  return new Promise((resolve) => {
    try {
      const worker = new Script();
      worker.onmessage = () => resolve(worker);
      worker.onerror = (event) => {
        event.preventDefault();
        worker.terminate();
        resolve(undefined);
      };
    } catch {
      resolve(undefined);
    }
  });
}

function workerRunner(worker: Worker, place: Place): Runner {
  return {
    place,
    run: (message, report) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
          if (data.kind === "progress") {
            report(data.progress);
          } else if (data.kind === "result") {
            resolve(data.result);
          } else if (data.kind === "error") {
            const error = new (data.isTrap ? WebAssembly.RuntimeError : Error)(data.message);
            reject(Object.assign(error, data.fields));
          }
        };
        worker.onmessageerror = () => reject(new Error(words.worker_failed));
        worker.onerror = (event) => {
          event.preventDefault();
          reject(new Error(event.message || words.worker_failed));
        };
        worker.postMessage(message);
      }),
    close: () => worker.terminate(),
  };
}

function pageRunner({ jobs, close }: { jobs: Jobs; close(): void }): Runner {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return {
    place: "page",
    // Each job is a task of its own, so that the page can draw and take input between two jobs.
    run: (message, report) =>
      new Promise((resolve) => {
        timer = setTimeout(() => resolve(runJob(jobs, message, report)));
      }),
    close() {
      clearTimeout(timer);
      close();
    },
  };
}
