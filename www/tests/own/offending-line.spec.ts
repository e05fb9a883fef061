/** The line that made the offending change is marked. It is red only if the run shows it to be wrong. */

import type { Stage } from "../../src/base/text/stage-names.js";
import { expect, test } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { afterTest } from "./model/bench.js";
import { solution } from "./workbench.js";

/** Shows a named test of a stage's solution with one mistake. */
function show(stage: Stage, claim: RegExp, right: string | RegExp, wrong: string) {
  expect(solution(stage)).toMatch(right);
  return afterTest(solution(stage).replace(right, wrong), stage, claim);
}

test("an entry that is replaced in the middle of the log has its line and its row", async () => {
  const claim = /^Conflicting entries are replaced/;
  const { marked, step } = await show("repair", claim, /log\.splice\(.*/, "log[index] = entry;");
  expect(marked).toContain("log[index] = entry;");
  expect(textsIn(step, ".wrong").at(-1)).toMatch(/entry \d\s*term 1\s*term 2/);
});

test("an early answer is blamed on the commit, unless nothing was committed", async () => {
  const [claim, reply] = [/^The leader logs, commits/, "reply(client, command, apply(command));"];
  const committed = await show(
    "replication",
    claim,
    "isMajority(copies)",
    "log[index].client || $&",
  );
  expect(committed.marked).toContain("++commit");
  const proposed = await show(
    "replication",
    claim,
    "propose({ client, command });",
    `$&\n${reply}`,
  );
  expect(proposed.marked).toBe(reply);
});

test("a malformed answer has its line, and no tick", async () => {
  const { marked, red, card } = await show(
    "store",
    /^A read returns the/,
    '"read_ok"',
    '"write_ok"',
  );
  expect([marked, red]).toEqual([expect.stringContaining("reply(from"), undefined]);
  expect(card).toContain('✕ "write_ok"');
});

test("a misdirected answer has its line", async () => {
  const { marked } = await show("store", /^A read returns the/, "reply(from", 'reply("nowhere"');
  expect(marked).toContain('reply("nowhere"');
});

test("lost state is blamed on the save that lacks it, and not on one that has it", async () => {
  const [claim, vote] = [/^A granted vote survives/, /vote = from;\s+persist\(\);/];
  const save = "disk.save({ term, vote: null, log });";
  expect((await show("disk", claim, vote, `$&\n${save}`)).marked).toBe(save);
  expect((await show("disk", claim, vote, "persist();\nvote = from;")).marked).toBe("vote = from;");
  const { calls, step, marked } = await show("disk", claim, "me = id;", "$& vote = null;");
  expect(textsIn(calls, "button")).toContain("onInit");
  expect(textsIn(step, ".about")[0]).toContain("Compare its disk");
  expect(marked).toBeUndefined();
});

test("a test that fails for another reason does not quote its rule", async () => {
  const shown = await show("elections", /^A second candidate/, "votes.add(", "votes.push(");
  expect(shown.marked).toContain("votes.push(");
  expect(shown.verdict).toContain("Test: A second candidate");
  expect(shown.verdict).not.toContain("Requirement:");
  expect(textsIn(shown.checklist, ".chosen")).toHaveLength(1);
  expect(textsIn(shown.checklist, "small")).toEqual([]);
});

test("of two answers in one step, the wrong one is marked", async () => {
  const refusal = 'reply(from, body, { type: "error", code: 11 });';
  const { marked } = await show("store", /^A read returns the/, "apply(body));", `$&\n${refusal}`);
  expect(marked).toBe(refusal);
});

test("a forbidden vote or heartbeat is named, and has its line", async () => {
  const claim = /^A candidate of an earlier term gets no vote$/;
  const vote = await show("elections", claim, "body.term === term && ", "");
  expect(vote.heading).toBe("n5 voted for a candidate of an earlier term");
  expect(vote.marked).toBe("vote = from;");
  const heartbeat = await show(
    "elections",
    /^A deposed leader has an election timer/,
    /clearTimer\(timer\);\s+timer = (?=setTimer\(HEART)/,
    'if (role === "leader") clearTimer(timer);',
  );
  expect(heartbeat.marked).toContain('type: "append"');
});

test("an error in an async helper that nobody awaits has its line", async () => {
  const [right, wrong] = ["function onVoted(from, body) {", "async $&\nvotes.push(from);"];
  const { verdict, marked } = await show("elections", /^A single replica/, right, wrong);
  expect(verdict).toContain("TypeError");
  expect(marked).toContain("votes.push(");
});

const SERVED = /^The leader logs, commits/;
const LATE = /^A late AppendEntries removes no entry/;

for (const [mistake, stage, claim, right, wrong, line] of [
  ["a wrong majority", "replication", SERVED, "isMajority(copies)", "true", "++commit"],
  ["an index that is never set", "repair", LATE, /match = Obj.*/, "", "match["],
  ["a wrong condition", "repair", LATE, "termAt(index) !== entry.term", "entry", "log.splice("],
  ["a misspelt declaration", "replication", SERVED, "const copies", "const copys", "(copies)"],
  ["a lost declaration", "replication", SERVED, "let next, match;", "", "next ="],
] as const) {
  test(`${mistake} leaves the correct line at which it shows amber`, async () => {
    const { marked, red } = await show(stage, claim, right, wrong);
    expect([marked, red]).toEqual([expect.stringContaining(line), undefined]);
  });
}

for (const [stage, claim, right, wrong] of [
  ["replication", SERVED, "reply(client, command, result)", "send(client, result)"],
  ["repair", LATE, /(?=\n.*let index = body)/, "\nlog.length = body.prev + 1;"],
] as const) {
  test(`the line with ${wrong.trim()} is red`, async () => {
    expect((await show(stage, claim, right, wrong)).red).toContain(wrong.trim());
  });
}

for (const [stage, claim, right, wrong, marked] of [
  [
    "disk",
    /^A granted vote survives/,
    /vote = from;\s+persist\(\);/,
    "vote = from;",
    "vote = from;",
  ],
  [
    "elections",
    /^A heartbeat from an earlier term/,
    /if \(body.term < term\).*/,
    "",
    'role = "follower";',
  ],
  [
    "clients",
    /^A replaced leader answers no read/,
    "else propose(",
    'else if (command.type === "read") reply(client, command, apply(command));\nelse propose(',
    expect.stringMatching(/^else if/),
  ],
] as const) {
  test(`the test ${claim.source.slice(1)} leads to its line`, async () => {
    expect((await afterTest(solution(stage).replace(right, wrong), stage, claim)).marked).toEqual(
      marked,
    );
  });
}

test("code that notices the instruments keeps its run, and gets no false marks", async () => {
  const votesTwice = solution("elections").replace(" && (vote === null || vote === from)", "");
  const showVote = async (code: string) => {
    const shown = await afterTest(code, "elections", /^A second candidate/);
    expect(shown.heading).toBe("n3 voted twice in one term");
    return shown;
  };
  const random = await showVote(
    votesTwice.replace("return { term,", "Math.random(); return { term,"),
  );
  expect(textsIn(random.calls, "button")).toContain("onVote");
  expect(random.marked).toBeUndefined();
  const printed = await showVote(`${votesTwice}console.log(String(onVote).length);`);
  expect(textIn(printed.calls)).toContain("can’t be shown");
  expect(printed.ran?.size).toBe(0);
});

test("a request without an answer opens at its commit, and blames no line", async () => {
  const code = solution("replication").replace("reply(client, command, result)", "");
  const shown = await afterTest(code, "replication", /^The leader logs, commits/);
  expect(shown.heading).toContain("served no");
  expect(textsIn(shown.calls, "button")).toContain("commitUpTo");
  expect(shown.marked).toBeUndefined();
});
