/** The narrator's line after “Take a snapshot”. */
import words from "../../../src/text/en/actions.json" with { type: "json" };
import { say } from "../../src/base/text/say.js";
import { expect } from "../cluster.js";
import { test } from "./model.js";

test("the line says what a snapshot covers, and whether the log keeps those entries", async ({
  lab,
}) => {
  lab.controller.set({ room: { line: "reserved", yieldsToHeadline: true } });
  for (const retain_entries of [10, 0]) {
    lab.open({ seed: 1, snapshots: { retain_entries } });
    const leader = lab.elect();
    await lab.send({ put: { key: "x", value: "1" } });
    lab.goTo(lab.view.now_us + 200_000);
    lab.apply({ take_snapshot: { replica: leader } });
    const text = lab.controller.state.line?.text.replaceAll("\u00a0", " ");
    expect(text).toContain(say(words.snapshot_covers, { index: 2 }));
    expect(text?.includes(words.snapshot_keeps)).toBe(retain_entries > 0);
  }
});
