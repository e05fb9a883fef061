/** The inside of a `LabWorker`. */
import init from "../../pkg/workers.js";
import { errorText } from "../wasm/errors.js";
import { JOBS } from "./jobs.js";

interface Call {
  readonly name: keyof typeof JOBS;
  readonly order: never;
  /** It comes with the first call. */
  readonly module: ArrayBuffer | undefined;
}

self.onmessage = async ({ data: { name, order, module } }: MessageEvent<Call>) => {
  try {
    if (module) {
      await init({ module_or_path: module });
    }
    const job: (order: never, tell: (progress: unknown) => void) => unknown = JOBS[name];
    self.postMessage({ result: await job(order, (progress) => self.postMessage({ progress })) });
  } catch (error) {
    self.postMessage({ error: errorText(error) });
  }
};
