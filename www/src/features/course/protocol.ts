/** The requests and results of the jobs that run test files. */
import type { Choice, GradedRun, Progress, Row, Scenario } from "../../../pkg/raftarium.js";

/** A file's name, with its text or with the reason why it could not be read. */
export type CourseInput = { name: string; text: string } | { name: string; problem: string };

export interface TableRequest {
  files: readonly CourseInput[];
  choices: readonly Choice[];
  /** The number of seeds for each file. If it is `undefined`, each file runs once, with its own seed. */
  seeds: number | undefined;
}

/** A scenario whose test is run once. */
export interface TestRequest {
  scenario: Scenario;
  seed: number;
}

/** The state of that run after a slice of work. */
export interface TestState {
  percent: number;
  /** The result, or `undefined` if the run needs another slice. */
  graded: GradedRun | undefined;
}

/** The state of a table after a slice of work. */
export interface TableState {
  progress: Progress;
  /** The rows, if they have changed since the last state. */
  rows: Row[] | undefined;
  hasMore: boolean;
}

export interface TableResult {
  rows: Row[];
  csv: string;
  markdown: string;
}
