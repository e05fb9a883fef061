/**
 * Runs one replica's code through its stage's named tests and the user's kept tests, and then with
 * many seeds, counting from 1. It keeps only the verdicts: a run is made again when it is shown.
 */
import words from "../../../../../src/text/en/own.json" with { type: "json" };
import type { Run, TestResult } from "../../report/run.js";
import { findingInOwnWords, withCrash } from "./advice.js";
import type { Plan, Replay } from "./plan.js";
import {
  type Checklist,
  type Evidence,
  FAULTS,
  type RunResult,
  type Settings,
  type Summary,
} from "./protocol.js";
import { replayRun, runReplicas, runTests, sumUp } from "./workers.js";

/**
 * A campaign (a series of runs with different seeds) stops after this many failures. More would add
 * nothing, and the user is waiting.
 */
const FAILURES_MAX = 5;
const WORKERS_MAX = 6;

/** The verdicts of a campaign so far, as data that survives a reload. */
export interface Results {
  /** The results of the named tests, as soon as the first has finished. */
  checklist?: Checklist;
  /** The results of the kept tests, by their IDs. */
  readonly kept: Record<string, TestResult["status"]>;
  /**
   * The results of the finished seeds, from seed 1 up to the first that is still running. Later
   * results are held back, so that the outcome does not depend on which worker is faster. A plain
   * failure needs neither more runs nor shrinking: it is a crash or a flood, or occurs at startup.
   */
  readonly tried: { seed: number; failure?: string; isPlain?: boolean; shrunk?: unknown }[];
  /** The number of runs that neither passed nor failed, such as those with too many answers to check. */
  undecided: number;
  /** The judge's reason for the first undecided run that has one. */
  whyUndecided?: string | undefined;
  /** The findings and the costs, if all runs in `tried` passed. */
  summary?: Summary;
}

export class Campaign {
  readonly code: string;
  readonly settings: Settings;
  readonly results: Results;

  readonly #finished = new Map<number, RunResult>();
  readonly #evidence: Evidence[] = [];

  constructor(
    code: string,
    settings: Settings,
    results: Results = { kept: {}, tried: [], undecided: 0 },
  ) {
    this.code = code;
    this.settings = settings;
    this.results = results;
  }

  get failedSeeds(): number[] {
    return this.results.tried
      .filter(({ failure }) => failure !== undefined)
      .map(({ seed }) => seed);
  }

  get failedTest(): TestResult | undefined {
    return this.results.checklist?.rows.find(({ status }) => status === "failed");
  }

  /** True if all of the requested runs have finished and passed. */
  get hasPassed(): boolean {
    const { tried, undecided } = this.results;
    return tried.length === this.settings.runs && this.failedSeeds.length === 0 && undecided === 0;
  }

  /**
   * Runs the named and the kept tests, and then the seeds unless a named test has failed. The seeds
   * follow a failed kept test too, since the user may remove that test.
   */
  async run(
    kept: readonly { id: string; plan: Plan }[],
    signal: AbortSignal,
    progress: () => void,
  ): Promise<void> {
    const { code, results } = this;
    const { stage } = this.settings;
    let hangs = false;
    if (stage) {
      const tests = runTests({ code, stage }, signal, ({ checklist, crash }) => {
        results.checklist = checklist;
        hangs ||= crash?.kind === "endless";
        progress();
      });
      await unlessStopped(tests, signal);
    }
    for (const { id, plan } of kept) {
      // Each further test would wait for the same endless loop.
      const replay: Replay | undefined = hangs
        ? undefined
        : await unlessStopped(replayRun(code, plan, signal), signal);
      if (replay) {
        results.kept[id] = statusOf(replay);
        hangs = replay.crash?.kind === "endless";
        progress();
      }
    }
    if (!this.failedTest) {
      await this.#runSeeds(signal, progress);
    }
  }

  /** Returns the plan for a seed. A failing run is shrunk first, unless it is plain or `signal` aborts. */
  async planOf(seed: number, signal: AbortSignal): Promise<Plan> {
    const { code, settings } = this;
    const tried = this.results.tried[seed - 1];
    if (tried?.failure !== undefined && !tried.isPlain && !tried.shrunk) {
      const shrinking = runReplicas({ code, seed, settings, wanted: "shrunk" }, signal);
      const { run, crash, shrunk } = (await unlessStopped(shrinking, signal)) ?? {};
      if (run !== undefined) {
        // The smaller run may fail at another replica.
        tried.failure = withCrash(JSON.parse(run), crash).failure?.title ?? tried.failure;
        tried.shrunk = shrunk;
      }
    }
    return { ...seedPlan(settings, seed), shrunk: tried?.shrunk };
  }

  /** Returns the run of one of the seeds with the results of all, for the report. */
  reportOf(run: Run, plan: Plan): Run {
    const { tried, summary, undecided, whyUndecided } = this.results;
    const campaign = tried.map(({ seed, failure }) => (failure ? { seed, failure } : { seed }));
    const notes = plan.shrunk ? [...run.notes, words.shrunk] : run.notes;
    // If no run has a verdict, the reason may lie in all runs together, which a single run can't know.
    const doubt =
      undecided === tried.length && whyUndecided && !run.failure && !run.undecided
        ? { undecided: true, why_undecided: whyUndecided }
        : {};
    return { ...run, notes, campaign, findings: [], ...summary, ...doubt };
  }

  /**
   * Runs until all seeds are tried, `FAILURES_MAX` runs have failed, one failure is plain, or
   * `signal` aborts. Then computes the findings and the costs if all finished runs passed.
   */
  async #runSeeds(signal: AbortSignal, progress: () => void): Promise<void> {
    const { code, settings, results } = this;
    let next = 1;
    let isOver = false;
    const work = async () => {
      while (next <= settings.runs && !isOver) {
        const seed = next++;
        this.#finished.set(
          seed,
          await runReplicas({ code, seed, settings, wanted: "verdict" }, signal),
        );
        isOver ||= this.#count();
        progress();
      }
    };
    const length = Math.min(navigator.hardwareConcurrency || 1, WORKERS_MAX);
    await unlessStopped(Promise.all(Array.from({ length }, work)), signal);
    this.#finished.clear();
    const evidence = this.#evidence;
    if (evidence.length > 0 && this.failedSeeds.length === 0 && results.undecided === 0) {
      const { findings, costs, doubt } = await sumUp(evidence);
      // As on the command line, a stage and the user's own choice of faults keep their verdicts.
      if (doubt && !settings.stage && settings.faults.length === FAULTS.length) {
        results.undecided = results.tried.length;
        results.whyUndecided = `${doubt}. ${words.failover_missing}`;
        return;
      }
      results.summary = {
        findings: findings.map((row) => findingInOwnWords(row, settings, evidence)),
        costs,
      };
    }
  }

  /**
   * Adds the results of the next consecutive seeds to `tried`. Returns true if the campaign can
   * stop early.
   */
  #count(): boolean {
    const { results } = this;
    for (let seed = results.tried.length + 1; this.#finished.has(seed); seed++) {
      const { run: json, crash, evidence } = this.#finished.get(seed) as RunResult;
      const run = json === undefined ? undefined : withCrash(JSON.parse(json), crash);
      const failure = run?.failure;
      const isFlood = failure?.causes?.includes("Flood") === true;
      const isPlain = isFlood || failure?.kind === "ended" || failure?.is_at_start === true;
      this.#evidence.push(...(evidence ? [evidence] : []));
      results.tried.push(failure ? { seed, failure: failure.title, isPlain } : { seed });
      results.undecided += Number(!failure && run?.undecided === true);
      results.whyUndecided ??= run?.why_undecided;
      if (isPlain || this.failedSeeds.length === FAILURES_MAX) {
        return true;
      }
    }
    return false;
  }
}

export function seedPlan({ stage, nodes, faults }: Settings, seed: number): Plan {
  return stage ? { stage, seed } : { seed, nodes, faults };
}

/** Returns the result of a kept test. It is not reached if one of its actions was impossible. */
export function statusOf({ run, missed }: Replay): TestResult["status"] {
  return run.failure ? "failed" : missed > 0 || run.undecided ? "not_reached" : "passed";
}

function unlessStopped<T>(work: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  return work.catch((error: unknown) => (signal.aborted ? undefined : Promise.reject(error)));
}
