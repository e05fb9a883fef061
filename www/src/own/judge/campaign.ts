/**
 * Runs one replica's code through its stage's named tests, if it has a stage, and then with many
 * seeds, counting from 1. Provides the run to display.
 */
import words from "../../../../src/text/en/own.json" with { type: "json" };
import type { Run } from "../../report/run.js";
import { findingInOwnWords, withCrash } from "./advice.js";
import type { Checklist, Crash, Evidence, Settings, Summary } from "./protocol.js";
import { runReplicas, runTests, sumUp } from "./workers.js";

/**
 * A campaign (a series of runs with different seeds) stops after this many failures. More would add
 * nothing, and the user is waiting.
 */
const FAILURES_MAX = 5;
const WORKERS_MAX = 6;

export interface Result {
  readonly run: Run;
  readonly crash: Crash | undefined;
}

export class Campaign {
  readonly code: string;
  readonly settings: Settings;
  /**
   * The results of the finished seeds, from seed 1 up to the first that is still running. Later
   * results are held back, so that the outcome does not depend on which worker is faster.
   */
  readonly tried: { seed: number; failure?: string }[] = [];
  /**
   * The number of runs that neither passed nor failed, for example because they had too many
   * answers to check.
   */
  undecided = 0;
  /** The judge's reason for the first undecided run that has one. */
  whyUndecided: string | undefined;
  /** The results of the named tests, as soon as the first has finished. */
  checklist: Checklist | undefined;
  readonly failedTests: Result[] = [];

  readonly #name: string;
  readonly #results = new Map<number, Result | undefined>();
  readonly #shrunk = new Set<number>();
  readonly #evidence = new Map<number, Evidence>();
  /** The findings and the costs. They are empty unless all runs in `tried` passed. */
  #summary: Summary = { findings: [], costs: [] };

  constructor(name: string, code: string, settings: Settings) {
    this.#name = name;
    this.code = code;
    this.settings = settings;
  }

  get failed(): number[] {
    return this.tried.filter(({ failure }) => failure !== undefined).map(({ seed }) => seed);
  }

  /** True if all of the requested runs have finished and passed. */
  get hasPassed(): boolean {
    const { tried, failed, undecided, settings } = this;
    return tried.length === settings.runs && failed.length === 0 && undecided === 0;
  }

  /** Runs the named tests, and then the seeds unless a test has failed. */
  async run(signal: AbortSignal, progress: () => void): Promise<void> {
    const { stage } = this.settings;
    if (stage) {
      const tests = runTests({ code: this.code, stage }, signal, ({ checklist, run, crash }) => {
        this.checklist = checklist;
        if (run !== undefined) {
          this.failedTests.push(this.#resultOf(JSON.parse(run), crash));
        }
        progress();
      });
      await unlessStopped(tests, signal);
    }
    if (this.failedTests.length === 0) {
      await this.#runSeeds(signal, progress);
    }
  }

  /**
   * Runs until all seeds are tried, `FAILURES_MAX` runs have failed, one run crashes or fails at
   * startup, or `signal` aborts. Then computes the findings and the costs if all finished runs
   * passed.
   */
  async #runSeeds(signal: AbortSignal, progress: () => void): Promise<void> {
    let next = 1;
    let isOver = false;
    const work = async () => {
      while (next <= this.settings.runs && !isOver) {
        const seed = next++;
        this.#results.set(seed, await this.#request(seed, seed === 1 ? "run" : "verdict", signal));
        isOver ||= this.#count();
        progress();
      }
    };
    const length = Math.min(navigator.hardwareConcurrency || 1, WORKERS_MAX);
    await unlessStopped(Promise.all(Array.from({ length }, work)), signal);
    const evidence = this.tried.flatMap(({ seed }) => this.#evidence.get(seed) ?? []);
    if (evidence.length > 0 && this.failed.length === 0 && this.undecided === 0) {
      const { findings, costs } = await sumUp(evidence);
      const reworded = findings.map((row) => findingInOwnWords(row, this.settings, evidence));
      this.#summary = { findings: reworded, costs };
    }
  }

  /**
   * Returns the run of a seed, with the campaign's results added. A failing run is shrunk first,
   * unless the failure is a crash or occurs at startup, or `signal` aborts.
   */
  async show(seed: number, signal: AbortSignal): Promise<Result | undefined> {
    let result =
      this.#results.get(seed) ?? (await unlessStopped(this.#request(seed, "run", signal), signal));
    if (result?.run.failure && !isPlain(result) && !this.#shrunk.has(seed)) {
      const shrunk = await unlessStopped(this.#request(seed, "shrunk", signal), signal);
      if (shrunk) {
        result = shrunk;
        this.#results.set(seed, shrunk);
        this.#shrunk.add(seed);
      }
    }
    const ofAll = { campaign: [...this.tried], ...this.#summary };
    return result && { ...result, run: { ...result.run, ...ofAll } };
  }

  /**
   * Adds the results of the next consecutive seeds to `tried`. Returns true if the campaign can
   * stop early.
   */
  #count(): boolean {
    for (let seed = this.tried.length + 1; this.#results.has(seed); seed++) {
      const result = this.#results.get(seed);
      const failure = result?.run.failure;
      this.tried.push(failure ? { seed, failure: failure.title } : { seed });
      this.undecided += Number(!failure && result?.run.undecided === true);
      this.whyUndecided ??= result?.run.why_undecided;
      if (failure && (isPlain(result) || this.failed.length === FAILURES_MAX)) {
        return true;
      }
    }
    return false;
  }

  async #request(seed: number, wanted: "verdict" | "run" | "shrunk", signal: AbortSignal) {
    const { code, settings } = this;
    const done = await runReplicas({ code, seed, settings, wanted }, signal);
    if (done.evidence) {
      this.#evidence.set(seed, done.evidence);
    }
    if (done.run === undefined) {
      return undefined;
    }
    const judged: Run = JSON.parse(done.run);
    const notes = [...judged.notes];
    if (judged.failure && wanted === "shrunk") {
      notes.push(words.shrunk);
    }
    return this.#resultOf({ ...judged, notes }, done.crash);
  }

  #resultOf(judged: Run, lastCrash: Crash | undefined): Result {
    const run = { ...judged, source: this.#name };
    const crash = run.failure?.kind === "ended" ? lastCrash : undefined;
    return { run: crash ? withCrash(run, crash) : run, crash };
  }
}

/**
 * True if a failure can be understood without more runs or shrinking: it is a crash, or occurs at
 * startup.
 */
function isPlain({ run, crash }: Result): boolean {
  return crash !== undefined || run.failure?.is_at_start === true;
}

function unlessStopped<T>(work: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  return work.catch((error: unknown) => (signal.aborted ? undefined : Promise.reject(error)));
}
