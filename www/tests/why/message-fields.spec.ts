/** The inspector says where a message's fields differ from those of the paper's Figure 2. */
import words from "../../../src/text/en/fields.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { RaftInspector } from "../../src/cluster/panels/inspector/inspector.js";
import { expect } from "../cluster.js";
import { type Laboratory, test } from "../laboratory/model.js";
import { textIn } from "../rendered.js";

/** Returns the inspector's text about each message in flight. */
function inspectMessages(lab: Laboratory): string[] {
  const messages = lab.controller.frame?.messages ?? new Float64Array();
  return readMessages(messages, Number.POSITIVE_INFINITY).map(({ id }) => {
    lab.controller.selection.inspect({ kind: "message", id });
    return textIn(lab.render(RaftInspector));
  });
}

test("a leaderCommit that the leader has capped is explained", ({ lab }) => {
  lab.open("membership-change", 2_033_000);
  const text = inspectMessages(lab).find((text) => /leaderCommit\s*4\s*round/.test(text));
  expect(text).toContain(say(words.commit_is_higher, { leader: "R1", index: 41 }));
  expect(text).toContain(words.commit_capped);
});

test("a leaderCommit is explained only once the leader has committed more", ({ lab }) => {
  const taking = (us: number) => ({ latency: { fixed: { us } } });
  const operation = { put: { key: "x", value: "1" } };
  // R1 appends the entry at 0.510 s, and commits it with R2 long before the copy reaches R3.
  lab.open({
    replicas: 3,
    seed: 1,
    network: taking(10_000),
    client_network: taking(10_000),
    actions: [
      { at_us: 1_000, do: { time_out: { replica: 1 } } },
      { at_us: 400_000, do: { set_link: { from: 1, to: 3, quality: taking(100_000) } } },
      { at_us: 500_000, do: { request: { client: 1, operation } } },
    ],
  });
  const withEntry = () => inspectMessages(lab).find((text) => text.includes("entries[]"));

  lab.goTo(515_000);
  expect(withEntry()).toContain(words.beyond_paper_request);
  expect(withEntry()).not.toContain("commit index");
  lab.goTo(525_000);
  expect(inspectMessages(lab).join()).toContain(words.beyond_paper_reply);
  lab.goTo(560_000);
  expect(withEntry()).toContain(words.commit_rose);
  expect(withEntry()).not.toContain(words.commit_capped);
});
