/** The requests and results of the judge's jobs. */

import type { Stage } from "../../../base/text/stage-names.js";
import type { NamedFile } from "../../../cluster/ui/files/drops.js";
import type { Cost, Finding, TestResult } from "../../report/run.js";

/**
 * The faults for a link or a draft that was saved without a list of faults, so that it reproduces
 * its original runs.
 */
export const BASIC_FAULTS = ["delay", "loss", "duplicate", "partition", "pause", "kill"] as const;
export const FAULTS = [...BASIC_FAULTS, "hold", "stale-leader", "figure-8"] as const;

/** The user's settings for the runs of a replica. */
export interface Settings {
  readonly nodes: number;
  readonly runs: number;
  readonly faults: readonly (typeof FAULTS)[number][];
  /**
   * The stage of the programming exercise to test against, if any. It overrides `nodes` and
   * `faults`.
   */
  readonly stage?: Stage | undefined;
}

/**
 * Returns the known kinds of faults in a list that was saved or linked, or `BASIC_FAULTS` if
 * `saved` is not a list.
 */
export function faultsIn(saved: unknown): Settings["faults"] {
  return Array.isArray(saved) ? FAULTS.filter((fault) => saved.includes(fault)) : BASIC_FAULTS;
}

/**
 * Statistics about a passing run, from which the findings are computed. Only the field that the
 * page reads is declared here. See `src/extras/judge/data/evidence.rs` for the rest.
 */
export interface Evidence {
  readonly counts: { readonly uses_services: boolean };
}

/** The findings and the costs, computed from the statistics of all passing runs. */
export interface Summary {
  readonly findings: Finding[];
  readonly costs: Cost[];
}

/** A summary, with the reason to doubt that the cluster can do without any one replica. */
export interface Totals extends Summary {
  readonly doubt: string | null;
}

/** The reason why a replica's code crashed. */
export interface Crash {
  readonly kind: "syntax" | "thrown" | "endless" | "memory";
  /** The interpreter's error message. */
  readonly message: string;
  /**
   * The stack trace as up to five distinct line numbers in the user's code: the line of the error
   * first, then its callers.
   */
  readonly lines: readonly number[];
  /** True if the line is that of a brace which seems to lack its partner. */
  readonly isUnclosed?: boolean;
}

export interface RunRequest {
  readonly code: string;
  readonly seed: number;
  readonly settings: Settings;
  /**
   * The result to return. `verdict` returns the full run if it fails, and otherwise its statistics.
   * `shrunk` minimises a failing run.
   */
  readonly wanted: "verdict" | "shrunk";
}

export interface TestRequest {
  readonly code: string;
  readonly stage: Stage;
}

export interface NamedTest extends Pick<TestResult, "name" | "claim" | "rule"> {
  readonly stage: Stage;
}

/** The results of a stage's named tests so far. */
export interface Checklist {
  readonly rows: readonly TestResult[];
  /** The number of tests that have no result yet. */
  readonly remaining: number;
}

/** The worker's report after each named test. */
export interface TestProgress {
  readonly checklist: Checklist;
  readonly crash: Crash | undefined;
}

export interface ReadRequest {
  readonly files: readonly NamedFile[];
  /**
   * The initial value of keys, as JSON or plain text. If this is empty, the files or the importer
   * determine the value.
   */
  readonly initial: string;
}

export interface RunResult {
  /** The run, as JSON. */
  readonly run: string | undefined;
  readonly evidence: Evidence | undefined;
  /** The reduced settings of a run that was shrunk. */
  readonly shrunk: unknown;
  readonly crash: Crash | undefined;
}
