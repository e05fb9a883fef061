/** The sentences that describe actions, without a browser. */
import { expect, test } from "@playwright/test";
import type { Action } from "../../pkg/raftarium.js";
import { actionText } from "../../src/base/text/actions.js";

const latency = { uniform: { min_us: 10_000, max_us: 20_000 } };
const timing = {
  heartbeat_ticks: 5,
  election_timeout_ticks_min: 15,
  election_timeout_ticks_max: 30,
};

const SENTENCES: readonly [Action, string][] = [
  [
    { set_client_network: { quality: { latency, loss: 1 } } },
    "From now on, all messages between clients and replicas are lost.",
  ],
  [
    { set_client_network: { quality: { latency, loss: 0 } } },
    "From now on, messages between clients and replicas take 10 ms to 20 ms, and none is lost.",
  ],
  [
    { set_link: { from: 1, to: 2, quality: { latency, loss: "1/5", duplication: "1/10" } } },
    "From now on, messages from R1 to R2 take 10 ms to 20 ms, and 20 % are lost and 10 % are duplicated.",
  ],
  [
    { set_link: { from: 1, to: 2 } },
    "The link from R1 to R2 behaves like the rest of the network again.",
  ],
  [
    { set_disk: { replica: 3, disk: { write_latency: { fixed: { us: 5000 } } } } },
    "R3's disk now takes 5 ms for a write.",
  ],
  [{ time_out: { replica: 2 } }, "R2 times out early."],
  [{ partition: { groups: [[1, 5]] } }, "The network separates R1 and R5 from the other replicas."],
  [
    { partition: { groups: [[1], [2, 3]] } },
    "The network splits into these groups: R1; R2 and R3.",
  ],
  [
    { request: { operation: { put: { key: "x", value: "1" } } } },
    "You ask the cluster to put x = 1.",
  ],
];

test("a sentence says what the action changes", () => {
  for (const [action, sentence] of SENTENCES) {
    expect(actionText(action)).toBe(sentence);
  }
});

test("timeouts are in milliseconds where the length of a tick is known", () => {
  expect(actionText({ set_timing: { timing } }, 10_000)).toBe(
    "All replicas now use election timeouts of 150 ms to 300 ms, and a heartbeat every 50 ms.",
  );
  expect(actionText({ set_timing: { replica: 2, timing } })).toBe(
    "R2 now uses election timeouts of 15 ticks to 30 ticks, and a heartbeat every 5 ticks.",
  );
});
