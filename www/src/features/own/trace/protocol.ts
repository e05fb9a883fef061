/** The request and the result of the job that finds the lines which a replica ran. */

export const FIELDS = ["term", "role", "vote", "commit", "log", "snapshot"] as const;
/** A field of a state report. */
export type Field = (typeof FIELDS)[number];

/** One input of a replica with its output, as lines of the judge's protocol. */
export interface Exchange {
  readonly node: number;
  readonly input: string;
  readonly output: string;
  /** The disk's contents as JSON or the empty string, if the replica started with this input. */
  readonly disk: string | undefined;
  /** True if the replica called `disk.save`. */
  readonly hasSaved: boolean;
}

export interface TraceRequest {
  /** The instrumented code. */
  readonly code: string;
  /** The names of its top-level variables. */
  readonly variables: readonly string[];
  /** The exchanges of one replica, from one of its starts on. */
  readonly exchanges: readonly Exchange[];
  /** The number of exchanges at the beginning that need no trace. */
  readonly skipped: number;
}

/** The probe of an expression, followed by those of the calls that led to it. */
export type Stack = readonly number[];

/** A change of the reported state. The values are JSON; a log is given by its length. */
export interface Change {
  readonly stack: Stack;
  readonly field: Field;
  readonly from: string;
  readonly to: string;
  /** The first and the last index at which an entry was added, replaced or removed. */
  readonly entries?: readonly [first: number, last: number];
}

/** The top-level variables, and the fields of `onShow` that the judge does not read. */
export type Values = Record<
  "variables" | "extras",
  readonly (readonly [name: string, text: string, holdsNaN?: boolean])[]
>;

/** The record of what the code did with one input. A probe is an index into the code's probes. */
export interface Trace {
  /** The probes that ran, in the order of their first execution. */
  readonly ran: readonly number[];
  /** The changes of the reported state, in order. */
  readonly changes: readonly Change[];
  /** True if later changes may be missing. */
  readonly isPartial?: boolean;
  readonly sends: readonly { stack: Stack; to: string }[];
  /** The last call of `disk.save`, and the number of changes before it. */
  readonly lastSave?: { readonly stack: Stack; readonly changeCount: number };
  readonly before: Values;
  readonly after: Values;
  readonly timersMs: readonly number[];
  /** The call that set the last of these timers. */
  readonly lastTimer?: Stack;
  /** The beginning of the JSON that was saved last, if the handler saved anything. */
  readonly saved?: string;
}

/** True if the replica's code crashed, so that it reported no state afterwards. */
export function hasEnded({ output }: Pick<Exchange, "output">): boolean {
  return output.endsWith("\n!");
}
