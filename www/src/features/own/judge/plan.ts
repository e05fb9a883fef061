/**
 * The description of one run, and its result. `src/extras/judge/engine/manual` explains the fields.
 * Browsers store plans, so their fields never change.
 */

import type { Stage } from "../../../base/text/stage-names.js";
import type { HarmKind } from "../../../picture/scene/harm.js";
import type { Run } from "../../report/run.js";
import type { Exchange, Field } from "../trace/protocol.js";
import type { Crash, Settings } from "./protocol.js";

export type Action =
  | { kind: "crash" | "restart" | "reboot" | "pause" | "time_out"; node: number }
  | { kind: "cut" | "heal"; node: number; peers: readonly number[] }
  | { kind: "drop"; from: number; to: number; name: string; sent_us: number }
  | { kind: "write"; node: number; key: number; value: number }
  | { kind: "cas"; node: number; key: number; from: number; to: number }
  | { kind: "read"; node: number; key: number };

/** The part of a run in which the user acts. */
export interface Play {
  readonly from_us: number;
  readonly actions: readonly { readonly at_us: number; readonly action: Action }[];
  readonly until_us: number;
}

/** Everything but the code that determines a run. */
export interface Plan {
  readonly stage?: Stage | undefined;
  /** The name of a named test, which has its own seed. */
  readonly test?: string;
  readonly seed: number;
  /** The number of replicas and the kinds of faults, unless the stage chooses them. */
  readonly nodes?: number;
  readonly faults?: Settings["faults"];
  /** The settings to which the judge has reduced a failing run. Only the judge reads them. */
  readonly shrunk?: unknown;
  readonly play?: Play;
}

/** The place of a failure. */
export interface Blame {
  readonly offence: "step" | "answer" | "message" | "state" | "forgot" | "stall";
  readonly at_us: number;
  readonly node: number | null;
  readonly other: number | null;
  readonly field: Field | null;
  readonly index: number | null;
  /** The receiver of the offending message, and that message's index in the run. */
  readonly receiver: string | null;
  readonly message: number | null;
  readonly harm: HarmKind | null;
  /** The step that the failure's clue describes, and the entry or the action that it is about. */
  readonly clue: {
    readonly node: number;
    readonly at_us: number;
    readonly index: number | null;
    readonly focus: "sends" | "timer" | null;
  } | null;
  readonly lacks_reply_id: boolean;
}

export interface Replay {
  readonly run: Run;
  /** The replicas' inputs and outputs. A very long run has only its first ones. */
  readonly exchanges: readonly Exchange[];
  readonly inputs_us: readonly number[];
  readonly removed: readonly (readonly [message: number, us: number])[];
  readonly missed: number;
  readonly blame: Blame | null;
  readonly crash: Crash | undefined;
}
