/** A run of MIT's lab, in which a late AppendEntries cuts a log. */
import type { Run } from "../../src/features/report/run.js";
import { longRun } from "../long-run.mjs";

const append = { from: 0, to: 1, kind: "AppendEntries", text: "{}" };
const CLAIM = "a late AppendEntries removes no entry";
export const RUN: Run = {
  ...longRun(0, 3, 0),
  part: "3B",
  test: { name: "late-append", claim: CLAIM, rule: CLAIM, status: "failed" },
  end_us: 900_000,
  messages: [
    { ...append, sent_us: 100_000, arrived_us: 300_000, label: "prev 0, +1" },
    { ...append, sent_us: 200_000, arrived_us: 205_000, label: "prev 0, +2" },
    { ...append, sent_us: 800_000, arrived_us: 805_000, label: "prev 2, +1" },
  ],
  states: [{ node: 0, at_us: 0, term: 2, role: "leader" }],
  implied_logs: [
    { node: 1, at_us: 205_000, applied: 1, log: { from: 1, entries: [{ term: 1 }, { term: 2 }] } },
    { node: 1, at_us: 805_000, applied: 1, log: { from: 2, entries: [] } },
  ],
  failure: {
    kind: "silent",
    title: "n1 lost an entry",
    what: "it rejected entry 3",
    at_us: 805_000,
    node: "n1",
    operations: [],
    contradicting: [],
    is_at_start: false,
    steps: [
      { at_us: 205_000, lane: 1, text: "it accepts entry 2", message: 1 },
      { at_us: 300_000, lane: 1, text: "it must keep entry 2", message: 0, is_culprit: true },
      { at_us: 805_000, lane: 1, text: "it rejected entry 3" },
    ],
  },
};
