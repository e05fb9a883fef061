/** The page's side of the judge's workers, which read logs and run users' replicas. */
import words from "../../../../../src/text/en/own.json" with { type: "json" };
import { JobWorker } from "../../../base/jobs/job-worker.js";
import type { WorkerScript } from "../../../base/jobs/start.js";
import { say } from "../../../base/text/say.js";
import { compile } from "../../../base/wasm/compile.js";
import { errorText } from "../../../base/wasm/errors.js";
import { fetchModule, type ModuleName } from "../../../base/wasm/module-source.js";
import type { Trace, TraceRequest } from "../trace/protocol.js";
import { withCrash } from "./advice.js";
import type { Plan, Replay } from "./plan.js";
import type {
  Evidence,
  NamedTest,
  ReadRequest,
  RunRequest,
  RunResult,
  TestProgress,
  TestRequest,
  Totals,
} from "./protocol.js";
import { type Pulse, type Watch, watched } from "./watchdog.js";
import type { JudgeJobs } from "./worker.js";
import JudgeFile from "./worker.js?worker";

/**
 * The worker script that reads logs. It has no `inPage`, because a user's code must never run on
 * the page's thread.
 */
const READER: WorkerScript<JudgeJobs> = {
  file: JudgeFile,
  blob: () => import("./worker.js?worker&inline"),
  modules: async () => ({ judge: await moduleOf("judge") }),
};

/** The worker script that runs replicas: `READER` plus the interpreter. */
const RUNNER: WorkerScript<JudgeJobs> = {
  ...READER,
  async modules() {
    const [judge, interpreter] = await Promise.all([moduleOf("judge"), moduleOf("interpreter")]);
    return { judge, interpreter };
  },
};

const modules = new Map<ModuleName, Promise<WebAssembly.Module>>();
/** The workers that have finished a run, and wait for the next one. */
const idle: JobWorker<JudgeJobs>[] = [];

/** Reads logs, and returns their run as JSON. The signal ends the worker at once. */
export async function readLogs(request: ReadRequest, signal: AbortSignal): Promise<string> {
  const worker = new JobWorker(READER);
  try {
    return await stoppedBy(signal, worker, () => worker.run("read", request));
  } finally {
    // Stop the worker, because a wasm module never frees the memory that a long log took.
    worker.stop();
  }
}

/** Runs a replica's code with one seed, in an idle worker or a new one. The signal ends that worker. */
export function runReplicas(request: RunRequest, signal: AbortSignal): Promise<RunResult> {
  return inWatchedWorker(signal, (worker, watch, onPulse) =>
    worker.run("run", { ...request, watch }, onPulse),
  );
}

/** Runs a stage's named tests, and calls `onTest` once after each. The signal ends the worker. */
export function runTests(
  request: TestRequest,
  signal: AbortSignal,
  onTest: (progress: TestProgress) => void,
): Promise<void> {
  // The watchdog may repeat the job, which then reports its first tests again.
  let reported = 0;
  return inWatchedWorker(signal, (worker, watch, onPulse) =>
    worker.run("test", { ...request, watch }, (progress) => {
      if (typeof progress !== "object") {
        onPulse(progress);
      } else if (progress.checklist.rows.length > reported) {
        reported = progress.checklist.rows.length;
        onTest(progress);
      }
    }),
  );
}

/** Returns the named tests of all stages. No code runs for this. */
export function listTests(): Promise<NamedTest[]> {
  const worker = new JobWorker(READER);
  return worker.run("listTests", undefined).finally(() => worker.stop());
}

/** Makes the run of a plan, and returns it with all inputs and outputs. The signal ends the worker. */
export async function replayRun(code: string, plan: Plan, signal: AbortSignal): Promise<Replay> {
  const replay = await inWatchedWorker(signal, (worker, watch, onPulse) =>
    worker.run("replay", { code, plan, watch }, onPulse),
  );
  return { ...replay, run: withCrash(replay.run, replay.crash) };
}

/** Returns the traces of some of a replica's steps. The signal ends the worker. */
export function traceSteps(request: TraceRequest, signal: AbortSignal): Promise<Trace[]> {
  return inWatchedWorker(signal, (worker, watch, onPulse) =>
    worker.run("trace", { ...request, watch }, onPulse),
  );
}

async function inWatchedWorker<Result>(
  signal: AbortSignal,
  job: (
    worker: JobWorker<JudgeJobs>,
    watch: Watch,
    onPulse: (pulse: Pulse) => void,
  ) => Promise<Result>,
): Promise<Result> {
  const worker = idle.pop() ?? new JobWorker(RUNNER);
  try {
    return await watched(
      (watch, onPulse) => stoppedBy(signal, worker, () => job(worker, watch, onPulse)),
      () => worker.stop(),
    );
  } finally {
    idle.push(worker);
  }
}

/** Returns the findings and the costs of the runs with this evidence. */
export async function sumUp(evidence: readonly Evidence[]): Promise<Totals> {
  const worker = idle.pop() ?? new JobWorker(RUNNER);
  try {
    return await worker.run("sumUp", evidence);
  } finally {
    idle.push(worker);
  }
}

async function stoppedBy<Result>(
  signal: AbortSignal,
  worker: JobWorker<JudgeJobs>,
  run: () => Promise<Result>,
): Promise<Result> {
  signal.throwIfAborted();
  const stop = () => worker.stop();
  signal.addEventListener("abort", stop);
  return run().finally(() => signal.removeEventListener("abort", stop));
}

/** Fetches and compiles a module once. After a failure, the next call tries again. */
function moduleOf(name: ModuleName): Promise<WebAssembly.Module> {
  const module =
    modules.get(name) ??
    fetchModule(name)
      .then(compile)
      .catch((error: unknown) => {
        modules.delete(name);
        throw new Error(say(words.judge_not_loaded, { reason: errorText(error) }));
      });
  modules.set(name, module);
  return module;
}
