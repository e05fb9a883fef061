/** The worker's side of the job protocol in `protocol.ts`. */
import { errorText, isSimulationError, isTrap } from "../wasm/errors.js";
import { type FromWorker, type Jobs, runJob, type ToWorker } from "./protocol.js";

/** Answers the page's requests with these jobs. A worker's script calls this function once. */
export function serve(jobs: Jobs): void {
  const send = (message: FromWorker) => self.postMessage(message);
  const fail = (error: unknown) =>
    send({
      kind: "error",
      message: errorText(error),
      isTrap: isTrap(error),
      fields: isSimulationError(error) ? { ...error } : {},
    });
  self.onmessage = ({ data }: MessageEvent<ToWorker>) => {
    runJob(jobs, data, (progress) => send({ kind: "progress", progress }))
      .then((result) => send({ kind: "result", result }))
      .catch(fail);
  };
  self.onmessageerror = () => fail("The browser could not pass the request to the worker.");
  send({ kind: "started" });
}
