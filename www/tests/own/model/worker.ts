/** Replaces the judge's worker, `serve` and `fetchModule`, so that the jobs run in the test's thread. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import {
  type FromWorker,
  type Jobs,
  runJob,
  type ToWorker,
} from "../../../src/base/jobs/protocol.js";

const MODULES = {
  judge: "../../../pkg/judge_bg.wasm",
  interpreter: "@jitl/quickjs-wasmfile-release-sync/wasm",
};
let served: Jobs;

export function serve(jobs: Jobs): void {
  // All workers share the script's variables, so one without the interpreter must not unload it.
  const all = {};
  served = { ...jobs, load: (modules, report) => jobs.load(Object.assign(all, modules), report) };
}

export async function fetchModule(name: keyof typeof MODULES): Promise<Response> {
  return new Response(readFileSync(createRequire(import.meta.url).resolve(MODULES[name])));
}

export default class {
  onmessage?: (event: { data: FromWorker }) => void;
  readonly #send = (data: FromWorker) => this.onmessage?.({ data });

  constructor() {
    void import("../../../src/features/own/judge/worker.js").then(() =>
      this.#send({ kind: "started" }),
    );
  }

  async postMessage(message: ToWorker): Promise<void> {
    // The watchdog gets no pulses, because it can't end a job in its own thread.
    const report = (progress: unknown) =>
      typeof progress === "object" && this.#send({ kind: "progress", progress });
    this.#send({ kind: "result", result: await runJob(served, message, report) });
  }

  terminate(): void {
    delete this.onmessage;
  }
}
