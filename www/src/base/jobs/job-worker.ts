/** The page's side of the job protocol in `protocol.ts`. */
import type { Jobs, OnProgress, RequestOf, ResultOf, ToWorker } from "./protocol.js";
import { type Place, type Runner, startRunner, type WorkerScript } from "./start.js";

/** Runs the jobs of one script. The worker starts with the first job, and lives until `stop`. */
export class JobWorker<Served extends Jobs> {
  readonly #script: WorkerScript<Served>;
  #runner: Runner | undefined;
  /** Aborts the jobs that were requested since the last `stop`. */
  #abort = new AbortController();
  #queue: Promise<unknown> = Promise.resolve();

  constructor(script: WorkerScript<Served>) {
    this.#script = script;
  }

  /**
   * The place in which the jobs run (a worker from a file, a worker from a blob, or the page's
   * thread). It is `undefined` until the worker has started.
   */
  get place(): Place | undefined {
    return this.#runner?.place;
  }

  /** Runs a job after all earlier ones. If it fails, the next job gets a fresh worker. */
  run<Name extends keyof Served & string>(
    name: Name,
    request: RequestOf<Served[Name]>,
    onProgress?: OnProgress<Served[Name]>,
  ): Promise<ResultOf<Served[Name]>> {
    const { signal } = this.#abort;
    const report = (progress: unknown) => {
      if (!signal.aborted) {
        onProgress?.(progress);
      }
    };
    const done = this.#queue.then(() => {
      signal.throwIfAborted();
      return unlessAborted(this.#execute({ name, request }, report, signal), signal);
    });
    // Close the worker after a failed job, because a WebAssembly trap may leave the module's memory
    // inconsistent.
    this.#queue = done.catch(() => this.#close());
    return done as Promise<ResultOf<Served[Name]>>;
  }

  /** Ends the worker at once, which frees its memory. Unfinished jobs reject with an `AbortError`. */
  stop(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
    this.#close();
  }

  async #execute(message: ToWorker, report: (progress: unknown) => void, signal: AbortSignal) {
    const runner = this.#runner ?? (await this.#start(signal));
    signal.throwIfAborted();
    return runner.run(message, report);
  }

  async #start(signal: AbortSignal): Promise<Runner> {
    const modules = await this.#script.modules();
    signal.throwIfAborted();
    const runner = await startRunner(this.#script);
    if (signal.aborted) {
      runner.close();
      throw signal.reason;
    }
    this.#runner = runner;
    await runner.run({ name: "load", request: modules }, () => undefined);
    return runner;
  }

  #close(): void {
    this.#runner?.close();
    this.#runner = undefined;
  }
}

/** True if a job was rejected because its worker was stopped. */
export function isAbort(error: unknown): boolean {
  return error instanceof DOMException && error.name === "AbortError";
}

/** Rejects as soon as the signal aborts, so that Stop never waits for a slow download. */
function unlessAborted<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    signal.addEventListener("abort", abort);
    work.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}
