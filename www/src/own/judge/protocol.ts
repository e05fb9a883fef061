/** What the page and the judge's workers say to each other. */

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

export type Order =
  | { readonly kind: "read"; readonly files: readonly NamedFile[] }
  | {
      readonly kind: "run";
      readonly code: string;
      readonly seed: number;
      readonly settings: Settings;
      /** `verdict`: a run that passes is not handed over. */
      readonly wanted: "verdict" | "run" | "shrunk";
    };

/** A file with its path in the folder that was given. */
export interface NamedFile {
  readonly name: string;
  readonly file: File;
}

/** The modules come with the first order that needs them. */
export interface ToWorker {
  readonly order: Order;
  readonly judge?: ArrayBuffer | undefined;
  readonly interpreter?: ArrayBuffer | undefined;
}

export interface Done {
  /** As JSON. */
  readonly run: string | undefined;
  /** Whether a replica has used its disk. */
  readonly saves?: boolean;
  readonly crash?: Crash | undefined;
}

export type FromWorker = Done | { readonly error: string };
