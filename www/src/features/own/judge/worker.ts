/** The script of the judge's workers, which read logs and run users' replicas. */
import variant from "@jitl/quickjs-wasmfile-release-sync";
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSWASMModule,
} from "quickjs-emscripten-core";
import init, {
  allTests,
  Logs,
  NamedTests,
  replay,
  judge as runJudged,
  summary,
} from "../../../../pkg/judge.js";
import { serve } from "../../../base/jobs/serve.js";
import type { Trace, TraceRequest } from "../trace/protocol.js";
import { retrace } from "../trace/retrace.js";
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
import { Replicas } from "./replica.js";
import { CallCounter, type Pulse, type Watch } from "./watchdog.js";

/**
 * The initial and the maximum memory for all replicas of a run together, in pages of 64 KiB: 16 MiB
 * and 256 MiB.
 */
const MEMORY = { initial: 256, maximum: 4096 };

interface Modules {
  readonly judge: WebAssembly.Module;
  /** Only the jobs that run code need the interpreter. */
  readonly interpreter?: WebAssembly.Module;
}

let interpreter: WebAssembly.Module | undefined;
let quickJs: QuickJSWASMModule | undefined;

const JOBS = {
  load,
  read,
  run: runReplicas,
  test: runTests,
  replay: replayRun,
  trace,
  listTests,
  sumUp,
};
export type JudgeJobs = typeof JOBS;
serve(JOBS);

async function load(modules: Modules): Promise<void> {
  await init({ module_or_path: modules.judge });
  interpreter = modules.interpreter;
}

async function runReplicas(
  { code, seed, settings, wanted, watch }: RunRequest & { watch: Watch },
  report: (pulse: Pulse) => void,
): Promise<RunResult> {
  const { nodes, faults, stage = "" } = settings;
  const { result, crash } = await withReplicas(code, new CallCounter(watch, report), (replicas) =>
    runJudged(replicas, seed, nodes, faults.join(), stage, wanted),
  );
  const { run, evidence, shrunk } = result ?? {};
  result?.free();
  return {
    run,
    crash,
    evidence: evidence && JSON.parse(evidence),
    shrunk: shrunk && JSON.parse(shrunk),
  };
}

async function runTests(
  { code, stage, watch }: TestRequest & { watch: Watch },
  report: (progress: Pulse | TestProgress) => void,
): Promise<void> {
  const calls = new CallCounter(watch, report);
  const tests = new NamedTests(stage);
  while (tests.remaining() > 0) {
    const { crash } = await withReplicas(code, calls, (replicas) => tests.runNext(replicas));
    const checklist = { rows: JSON.parse(tests.rows()), remaining: tests.remaining() };
    report({ checklist, crash });
  }
  tests.free();
}

function listTests(): NamedTest[] {
  return JSON.parse(allTests());
}

async function replayRun(
  { code, plan, watch }: { code: string; plan: Plan; watch: Watch },
  report: (pulse: Pulse) => void,
): Promise<Replay> {
  const { result, crash } = await withReplicas(code, new CallCounter(watch, report), (replicas) => {
    replicas.exchanges = [];
    return { ...JSON.parse(replay(replicas, JSON.stringify(plan))), exchanges: replicas.exchanges };
  });
  return { ...result, crash: result.run.failure?.kind === "ended" ? crash : undefined };
}

async function trace(
  request: TraceRequest & { watch: Watch },
  report: (pulse: Pulse) => void,
): Promise<Trace[]> {
  const { code, exchanges, skipped, watch } = request;
  const calls = new CallCounter(watch, report);
  const attempt = async (watchesState: boolean) =>
    (await withReplicas(code, calls, (replicas) => retrace(replicas, request, watchesState)))
      .result;
  const traces = await attempt(true);
  // An `onShow` with side effects can't be called between statements. The lines are found without it.
  return traces.length < exchanges.length - skipped ? attempt(false) : traces;
}

/** Calls `judge` with replicas that run the code. Returns its result, and their crash if any. */
async function withReplicas<Result>(
  code: string,
  calls: CallCounter,
  judge: (replicas: Replicas) => Result,
) {
  if (!interpreter) {
    throw new Error("This worker was started without the interpreter.");
  }
  quickJs ??= await newQuickJSWASMModuleFromVariant(
    newVariant(variant, { wasmModule: interpreter, wasmMemory: new WebAssembly.Memory(MEMORY) }),
  );
  const replicas = new Replicas(quickJs, code, calls);
  const result = judge(replicas);
  const { crash, isTorn } = replicas;
  replicas.clear();
  if (isTorn) {
    quickJs = undefined;
  }
  return { result, crash };
}

function sumUp(evidence: readonly Evidence[]): Totals {
  return JSON.parse(summary(JSON.stringify(evidence)));
}

async function read({ files, initial }: ReadRequest): Promise<string> {
  const names = files.map(({ name }) => name);
  const sizes = BigUint64Array.from(files, ({ file }) => BigInt(file.size));
  const wanted = Logs.wanted(names, sizes);
  const logs = new Logs();
  if (initial) {
    logs.initial(initial);
  }
  for (const [place, { name, file }] of files.entries()) {
    // The importer counts the skipped runs by their files' names.
    logs.add(name, wanted[place] ? new Uint8Array(await file.arrayBuffer()) : new Uint8Array());
  }
  return logs.read();
}
