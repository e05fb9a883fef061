/** A worker of the laboratory, as the page sees it. */
import { answerOf, moduleOf, start } from "../workers.js";
import { JobsWorker } from "../workers-source.js";
import type { JOBS } from "./jobs.js";

type Jobs = typeof JOBS;
type Result<Name extends keyof Jobs> = Awaited<ReturnType<Jobs[Name]>>;

export class LabWorker {
  #worker: Worker | undefined;
  #life = new AbortController();
  #last: Promise<unknown> = Promise.resolve();

  /** Runs a job, after those asked for before. If one fails, the next gets a fresh worker. */
  run<Name extends keyof Jobs>(
    name: Name,
    order: Parameters<Jobs[Name]>[0],
    onProgress?: Parameters<Jobs[Name]>[1],
  ): Promise<Result<Name>> {
    const { signal } = this.#life;
    const done = this.#last.then(async () => {
      const module = this.#worker ? undefined : await moduleUnless(signal);
      signal.throwIfAborted();
      this.#worker ??= start(JobsWorker);
      const call = { name, order, module };
      return answerOf<{ result: Result<Name> }>(this.#worker, call, signal, onProgress);
    });
    // After a trap the module's memory may be torn.
    this.#last = done.catch(() => this.#end());
    return done.then(({ result }) => result);
  }

  /** Ends the worker at once. Jobs that are not done reject with an `AbortError`. */
  stop(): void {
    this.#life.abort();
    this.#life = new AbortController();
    this.#end();
  }

  #end(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}

/** On a slow line the module takes long, and Stop must not wait for it. */
function moduleUnless(signal: AbortSignal): Promise<ArrayBuffer> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    signal.addEventListener("abort", () => reject(signal.reason));
    moduleOf("workers").then(resolve, reject);
  });
}
