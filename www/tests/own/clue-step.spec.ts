/** A failure opens at the step that its clue describes, and a storm of messages is cut short. */

import type { Stage } from "../../src/base/text/stage-names.js";
import { expect, test } from "../cluster.js";
import { textsIn } from "../rendered.js";
import { afterRun, afterTest } from "./model/bench.js";
import { solution } from "./workbench.js";

type Edit = readonly [right: string | RegExp, wrong: string];

function edited(...edits: readonly Edit[]): string {
  return edits.reduce((code, [right, wrong]) => {
    expect(code).toMatch(right);
    return code.replace(right, wrong);
  }, solution("repair"));
}

const ELECTED = ["elections", /^Three votes of five elect a/] as const;
const STAYS = ["elections", /^Heartbeats keep a leader/] as const;
const SERVED = ["replication", /^The leader logs, commits/] as const;
const REPAIRED = ["repair", /^A new leader steps back to/] as const;
const REFUSES: Edit = ["termAt(body.prev) !== body.prevTerm", "body.prev >= lastIndex() || $&"];
/** The paper's leader, which steps back one entry for each refusal, and tries again at once. */
const RETRIES: Edit = [
  "if (body.ok) match",
  "if (!body.ok) { next[from] = Math.max(1, next[from] - 1); return sendEntries(from); }\n$&",
];

const CASES: [readonly [Stage, RegExp], Edit, clue: string, handler: string][] = [
  [ELECTED, ["!body.granted", "!body.voteGranted"], "but n1 did not lead", "onVoted"],
  [ELECTED, ["vote === null", "vote === undefined"], "refused n1", "onVote"],
  [STAYS, [/(?<=role = "follower";\s+)waitForLeader\(\);/, ""], "last heard", "onAppend"],
  [STAYS, [/timer = setTimer\(HEART.*/, ""], "last heard", "onVoted"],
  [SERVED, REFUSES, "That was the first of", "onAppend"],
  [SERVED, ["log.slice(prev + 1,", "log.slice(prev,"], "term 0 at index 1", "onAppend"],
  [SERVED, ["match[other] >= index", "match[other] > index"], "did not commit it", "onAppended"],
  [SERVED, ["answer(true, index);", ""], "never replied", "onAppend"],
  [REPAIRED, ["if (body.ok) match", "if (!body.ok) return;\n$&"], "earlier index", "onAppended"],
];

for (const [[stage, claim], edit, clue, handler] of CASES) {
  test(`the clue “${clue}” opens ${handler}, where no line is red`, async () => {
    const code = edited(edit);
    const { recording, marks, red, step } = await afterTest(code, stage, claim);
    expect(recording?.run.failure?.hints?.[0]).toContain(clue);
    const above = code.split("\n").slice(0, marks?.main);
    expect(above.findLast((line) => line.startsWith("function"))).toContain(` ${handler}(`);
    expect(textsIn(step, ".step-clue")[0]).toContain(clue);
    expect(red).toBeUndefined();
  });
}

test("a storm of refusals ends its stage within a simulated second, and opens the first", async () => {
  const { recording, signs, verdict, main } = await afterRun(
    edited(REFUSES, RETRIES),
    "replication",
  );
  expect(verdict).toMatch(/a storm of \d+ messages/);
  expect(signs).toMatch(/^✓*✗–+$/);
  expect(recording?.run.messages.length).toBeLessThan(10_000);
  expect((recording?.endUs ?? 0) - (recording?.blamed?.us ?? 0)).toBeLessThan(1_000_000);
  expect(main).toBe("return answer(false, commit);");
});

test("messages that double in each round are stopped within a few thousand", async () => {
  const doubles: Edit = ["if (body.ok) match", "others.forEach(sendEntries);\n$&"];
  const { recording, verdict } = await afterTest(edited(doubles), ...SERVED);
  expect(verdict).toContain("a storm of");
  expect(recording?.run.messages.length).toBeLessThan(10_000);
});

test("a leader that follows each confirmation with another message is stopped", async () => {
  const resends: Edit = [/advanceCommit\(\);(?=\s+}\s+function advance)/, "$& sendEntries(from);"];
  expect((await afterRun(edited(resends), "replication")).verdict).toContain("a storm of");
});

test("a leader that steps back one entry at a time passes", async () => {
  expect((await afterRun(edited(RETRIES), "repair")).signs).toMatch(/^✓+$/);
});

test("a failure leads back to the step that made a variable NaN", async () => {
  const unset: Edit = [/match = Obj.*/, "match = {};"];
  const stalled = await afterTest(edited(unset), ...SERVED);
  expect(textsIn(stalled.calls, "button")).toContain("onAppended");
  const code = edited(unset, ["termAt(prev)", "log[prev].term"]);
  const { step, red } = await afterTest(code, ...SERVED);
  expect(textsIn(step, ".spoiled")[0]).toMatch(/An earlier step put NaN into\s+next\s*,\s+match/);
  expect(red).toBeUndefined();
});
