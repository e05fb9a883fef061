/** The reports of the observers in `src/extras/instruments/watch`, where each field is documented. */
import type { Counters, Text } from "../../../../pkg/raftarium.js";
import type { Run } from "../../report/run.js";

export interface Answers {
  readonly run: Run;
  readonly fault_texts: readonly (Text | null)[];
  readonly labels: readonly { readonly asked: Text; readonly answer: Text }[];
  readonly from_us: number;
  readonly is_full: boolean;
  readonly first_wrong_us: number | null;
}

export interface Series {
  readonly width_us: number;
  readonly samples: readonly Sample[];
  readonly run: Run;
  readonly fault_texts: readonly (Text | null)[];
}

export interface Sample {
  readonly to_us: number;
  readonly latency_us: readonly [median: number, p99: number, longest: number] | null;
  readonly levels: {
    readonly counters: Counters;
    readonly last_index: readonly [lowest: number, highest: number];
    readonly snapshot_index: number;
    readonly term: readonly [lowest: number, highest: number];
  };
}
