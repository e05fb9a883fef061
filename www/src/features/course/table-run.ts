/**
 * The page's side of a table of test files. The table runs in a worker, so a failure there leaves
 * the cluster on the stage alone. If no worker may start, it runs in the page.
 */
import words from "../../../../src/text/en/course.json" with { type: "json" };
import type { Scenario } from "../../../pkg/raftarium.js";
import { JobWorker } from "../../base/jobs/job-worker.js";
import type { Place, WorkerScript } from "../../base/jobs/start.js";
import { say } from "../../base/text/say.js";
import { CoreError, errorText, isTrap } from "../../base/wasm/errors.js";
import { TOOLS_MODULE } from "../../base/wasm/modules.js";
import { jobsInPage } from "./in-page.js";
import type { TableJobs } from "./jobs.js";
import type { TableRequest, TableResult, TableState } from "./protocol.js";
import TableFile from "./worker.js?worker";

/**
 * The duration of one slice of work when the table runs in the page instead of a worker. It is
 * shorter than a frame, so that the animation continues.
 */
const PAGE_SLICE_MS = 8;

const SCRIPT: WorkerScript<TableJobs> = {
  file: TableFile,
  blob: () => import("./worker.js?worker&inline"),
  modules: () => TOOLS_MODULE.load(),
  inPage: () => jobsInPage(PAGE_SLICE_MS),
};

/** One run of a table. Its worker lives until `close`, so that a row can be watched afterwards. */
export class TableRun {
  readonly #worker = new JobWorker(SCRIPT);
  #isStopped = false;

  get place(): Place | undefined {
    return this.#worker.place;
  }

  /** Runs the files until all are done or `stop` is called. */
  async run(
    request: TableRequest,
    onProgress: (state: TableState) => void,
  ): Promise<TableResult & { isStopped: boolean }> {
    let state = await this.#worker.run("begin", request);
    while (state.hasMore && !this.#isStopped) {
      onProgress(state);
      state = await this.#worker.run("advance", undefined);
    }
    return { ...(await this.#worker.run("result", undefined)), isStopped: state.hasMore };
  }

  /** Returns the scenario of a row's graded run, if that row has run. */
  watch(row: number): Promise<Scenario | undefined> {
    return this.#worker.run("scenarioOf", row);
  }

  /** Ends the run after the current slice. The finished rows are kept. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Discards the table. Unfinished calls reject with an `AbortError`. */
  close(): void {
    this.#worker.stop();
  }
}

/** Returns the message for a failed call. A failure of the core is marked as a bug of this program. */
export function tableErrorText(error: unknown): string {
  const message = errorText(error);
  if (isTrap(error)) {
    return say(words.fault_of_program, { failure: say(words.the_core_failed, { message }) });
  }
  return error instanceof CoreError ? say(words.fault_of_program, { failure: message }) : message;
}
