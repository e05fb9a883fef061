/** The requests and results of the jobs that run test files. */
import type { Choice, Progress, Row } from "../../../pkg/raftarium.js";

/** A file's name, with its text or with the reason why it could not be read. */
export type CourseInput = { name: string; text: string } | { name: string; problem: string };

export interface TableRequest {
  files: readonly CourseInput[];
  choices: readonly Choice[];
  /** The number of seeds for each file. If it is `undefined`, each file runs once, with its own seed. */
  seeds: number | undefined;
}

/** A test that is run once, with the default settings. The seed defaults to the file's own, or else to 1. */
export interface TestRequest {
  name: string;
  text: string;
  seed: number | undefined;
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
