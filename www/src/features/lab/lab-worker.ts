/** The page's side of the laboratory's workers. */
import { JobWorker } from "../../base/jobs/job-worker.js";
import { TOOLS_MODULE } from "../../base/wasm/modules.js";
import type { JOBS } from "./jobs.js";
import LabFile from "./worker.js?worker";

/** Returns a worker for the instruments' jobs. They take seconds, so they cannot run in the page. */
export function labWorker(): JobWorker<typeof JOBS> {
  return new JobWorker({
    file: LabFile,
    blob: () => import("./worker.js?worker&inline"),
    modules: () => TOOLS_MODULE.load(),
  });
}
