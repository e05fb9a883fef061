/** Defines the five charts and their lines. The same table defines the columns of the CSV. */
import words from "../../../../../src/text/en/watch.json" with { type: "json" };
import type { Counters } from "../../../../pkg/raftarium.js";
import { inEnglish } from "../../../base/text/language.js";
import { faultText } from "../../report/model/descriptions.js";
import type { Lanes } from "../../report/model/lanes.js";
import type { Sample, Series } from "./reports.js";

export interface Interval extends Sample {
  readonly from_us: number;
  /**
   * Returns a counter's growth per second in this interval, or null for an unfinished interval,
   * whose rate would fluctuate.
   */
  rate(counter: keyof Counters): number | null;
}

/** A line of a chart, which is also a column of the CSV. */
export interface Line {
  readonly column: string;
  readonly label: keyof typeof words;
  readonly of: (it: Interval) => number | null;
}

export interface Chart {
  readonly title: keyof typeof words;
  readonly lines: readonly Line[];
  readonly isLogarithmic?: boolean;
}

const latency = (at: 0 | 1 | 2) => (it: Interval) => it.latency_us && it.latency_us[at] / 1000;

export const CHARTS: readonly Chart[] = [
  {
    title: "latency",
    // On a linear scale, one request that waits for an election would flatten all others.
    isLogarithmic: true,
    lines: [
      { column: "latency_median_ms", label: "median", of: latency(0) },
      { column: "latency_p99_ms", label: "p99", of: latency(1) },
      { column: "latency_max_ms", label: "longest", of: latency(2) },
    ],
  },
  {
    title: "rate",
    lines: [
      {
        column: "answered_per_s",
        label: "answered",
        of: (it) => it.rate("answered_operations"),
      },
      {
        column: "given_up_per_s",
        label: "given_up",
        of: (it) => it.rate("abandoned_operations"),
      },
      {
        column: "redirected_per_s",
        label: "redirected",
        of: (it) => it.rate("redirects"),
      },
    ],
  },
  {
    title: "messages",
    lines: [
      {
        column: "replica_messages_per_s",
        label: "of_replicas",
        of: (it) => it.rate("replica_messages"),
      },
      {
        column: "client_messages_per_s",
        label: "of_clients",
        of: (it) => it.rate("client_messages"),
      },
      { column: "lost_messages_per_s", label: "lost", of: (it) => it.rate("lost_messages") },
    ],
  },
  {
    title: "log",
    lines: [
      { column: "log_longest", label: "longest", of: (it) => it.levels.last_index[1] },
      {
        column: "log_committed",
        label: "committed",
        of: (it) => it.levels.counters.committed_entries,
      },
      { column: "log_shortest", label: "shortest", of: (it) => it.levels.last_index[0] },
      { column: "log_snapshot", label: "in_snapshot", of: (it) => it.levels.snapshot_index },
    ],
  },
  {
    title: "terms",
    lines: [
      { column: "term_highest", label: "highest", of: (it) => it.levels.term[1] },
      { column: "term_lowest", label: "lowest", of: (it) => it.levels.term[0] },
    ],
  },
];

export function intervalsOf({ samples, width_us }: Series): Interval[] {
  return samples.map((sample, at) => ({
    ...sample,
    from_us: at * width_us,
    rate(counter) {
      const grown =
        sample.levels.counters[counter] - (samples[at - 1]?.levels.counters[counter] ?? 0);
      return sample.to_us === (at + 1) * width_us ? (grown * 1e6) / width_us : null;
    },
  }));
}

export function csvOf(intervals: readonly Interval[], lanes: Lanes): string {
  const lines = CHARTS.flatMap(({ lines }) => lines);
  const rows = intervals.map((it) => {
    const faults = lanes.run.faults.filter(
      ({ from_us, until_us }) =>
        from_us < it.to_us && (until_us > it.from_us || from_us === it.from_us),
    );
    const faultTexts = faults.map((fault) => inEnglish(() => faultText(lanes, fault))).join("; ");
    return [
      it.from_us / 1e6,
      it.to_us / 1e6,
      ...lines.map(({ of }) => of(it)),
      faultTexts && `"${faultTexts.replaceAll('"', '""')}"`,
    ];
  });
  const head = ["from_s", "to_s", ...lines.map(({ column }) => column), "faults"];
  return [head, ...rows].map((row) => `${row.join(",")}\n`).join("");
}
