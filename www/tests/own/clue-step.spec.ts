/** A failure opens at the step that its clue describes, and a storm of messages is cut short. */

import words from "../../../src/text/en/workbench.json" with { type: "json" };
import type { Stage } from "../../src/base/text/stage-names.js";
import { harmOf } from "../../src/features/own/workbench/run/harm.js";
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

test("messages that double in each round are stopped within a few thousand, and open the line that doubles them", async () => {
  const doubles: Edit = ["if (body.ok) match", "others.forEach(sendEntries);\n$&"];
  const { recording, verdict, step, marked } = await afterTest(edited(doubles), ...SERVED);
  expect(textsIn(step, ".step-clue")[0]).toMatch(/One\s+appended\s+makes n1 send 2\s+append\s/);
  expect(marked).toBe("others.forEach(sendEntries);");
  expect(verdict).toContain("a storm of");
  expect(recording?.run.messages.length).toBeLessThan(10_000);
});

test("a flood opens a follower's step if the follower multiplies the messages", async () => {
  const resends: Edit = ["if (body.ok) match", "sendEntries(from);\n$&"];
  const code = edited(resends, ["answer(true, index);", "$& $&"]);
  const { recording } = await afterTest(code, ...SERVED);
  expect(recording?.run.failure?.hints?.[0]).toMatch(/makes n[23] send 2 `appended`/);
});

test("a leader that follows each confirmation with another message is stopped", async () => {
  const resends: Edit = [/advanceCommit\(\);(?=\s+}\s+function advance)/, "$& sendEntries(from);"];
  const { verdict, marked } = await afterRun(edited(resends), "replication");
  expect(verdict).toContain("a storm of");
  expect(marked).toContain("sendEntries(from)");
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

test("a text that says NaN is no NaN, but one in a Map is", async () => {
  const { step } = await afterRun(`let note = "", count = 0;
    const sums = new Map();
    function onMessage() {
      if (count++ > 0) throw 1;
      note = "NaN";
      sums.set("a", 0 / 0);
    }`);
  expect(textsIn(step, ".spoiled")[0]).toMatch(/put NaN into\s+sums\s*\./);
});

test("a timer that is not cancelled opens the first needless timeout, where it is set", async () => {
  const code = edited([/(?<=function waitForLeader\(\) {\s+)clearTimer\(timer\);/, ""]);
  const { recording, step, marked, marks } = await afterTest(code, ...STAYS);
  expect([...(marks?.notes.values() ?? [])]).toContain(words.timer_here);
  const second = recording?.run.states.find(({ term }) => term === 2);
  expect(recording?.blamed?.us).toBe(second?.at_us);
  expect(marked).toContain("setTimer(TIMEOUT_MS");
  expect(textsIn(step, ".first-advice")[0]).toContain("must cancel the old one");
});

test("replicas that keep timing out together are advised to draw a random timeout", async () => {
  const code = solution("elections").replace(" * (1 + Math.random())", "");
  const { recording, step, marked, marks } = await afterTest(
    code,
    "elections",
    /^Replicas that start/,
  );
  expect(recording?.run.failure?.causes).toEqual(["TimeoutRange"]);
  expect([...(marks?.notes.values() ?? [])]).toContain(words.timeout_here);
  expect(textsIn(step, ".step-clue")[0]).toContain("split the vote");
  expect(marked).toContain("setTimer(TIMEOUT_MS");
});

test("candidates whose random timeouts drift apart are not told to draw random ones", async () => {
  const code = solution("elections").replace("function onMessage(from, body) {", "$& return;");
  const { recording } = await afterTest(code, "elections", /^Replicas that start/);
  expect(recording?.run.failure?.causes).toEqual(["VotesNotRequested"]);
});

test("an entry that no leader had opens its sender, with the text of the later error", async () => {
  const code = edited(
    ["log.slice(", "log.splice("],
    ["termAt(prev)", "log[prev].term"],
    ["Math.min(body.index, lastIndex())", "body.index"],
  );
  const { recording, step, marked } = await afterTest(code, ...SERVED);
  expect(recording?.blamed?.node).toBe(0);
  expect(marked).toContain("log.splice(prev");
  expect(textsIn(step, ".about")[0]).toContain("TypeError");
  expect(textsIn(step, ".first-advice")[0]).toContain("leaves the log unchanged");
});

test("a term that is on the disk was not loaded, and one that is missing there was not saved", async () => {
  const stampOf = async (code: string) => {
    const { recording } = await afterTest(code, "disk", /^A candidate's term and vote/);
    return recording && harmOf(recording)?.kind;
  };
  expect(await stampOf(`${solution("disk")}\nterm = 0;`)).toBe("not_loaded");
  expect(await stampOf(solution("repair"))).toBe("not_on_disk");
  const savesId =
    "const { save } = disk; disk.save = (all) => save({ ...all, vote: null, id: me });";
  expect(await stampOf(solution("disk") + savesId)).toBe("broken");
});
