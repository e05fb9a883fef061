/** The requests and results of the judge's jobs. */

export const FAULTS = ["delay", "loss", "duplicate", "partition", "pause", "kill"] as const;

/** What a person chooses for the runs of a replica. */
export interface Settings {
  readonly nodes: number;
  readonly runs: number;
  readonly faults: readonly (typeof FAULTS)[number][];
}

/** Why a replica's code could not go on. */
export interface Crash {
  readonly kind: "syntax" | "thrown" | "endless" | "memory";
  /** The error, in the interpreter's words. */
  readonly message: string;
  /** Lines of the code: where it happened, and then from where that was called. */
  readonly lines: readonly number[];
}

export interface RunRequest {
  readonly code: string;
  readonly seed: number;
  readonly settings: Settings;
  /** With `verdict`, a run that passes is not returned. With `shrunk`, a run that fails is shrunk. */
  readonly wanted: "verdict" | "run" | "shrunk";
}

/** A file with its path in the folder that was given. */
export interface NamedFile {
  readonly name: string;
  readonly file: File;
}

export interface RunResult {
  /** The run, as JSON. */
  readonly run: string | undefined;
  /** True if a replica has used its disk. */
  readonly saves: boolean;
  readonly crash: Crash | undefined;
}
