/**
 * Checks the report's explanations against runs that are small enough to follow by hand. No browser
 * is needed.
 */
import { expect, test } from "@playwright/test";
import { Causes } from "../../src/features/report/model/causes.js";
import { indented, thingText } from "../../src/features/report/model/descriptions.js";
import { Lanes } from "../../src/features/report/model/lanes.js";
import { logAt } from "../../src/features/report/model/log.js";
import { Order } from "../../src/features/report/model/order.js";
import { pick } from "../../src/features/report/model/things.js";
import { Playback } from "../../src/features/report/player/playback.js";
import { sceneAt } from "../../src/features/report/player/scene.js";
import { type Message, type Run, runIn, type State } from "../../src/features/report/run.js";
import type { Answer } from "../../src/features/report/why/answer.js";
import { whyEntry } from "../../src/features/report/why/entry.js";
import { whyLead } from "../../src/features/report/why/lead.js";
import { whyThisVote } from "../../src/features/report/why/vote.js";
import { longHistory, longRun } from "../long-run.mjs";

const NOW = 50_000;
const three = (parts: Partial<Run>) => new Lanes({ ...longRun(0, 3, 0), end_us: 99_000, ...parts });
const log = (...terms: number[]) => ({ from: 1, entries: terms.map((term) => ({ term })) });
const text = (answer: Answer | undefined) => `${answer?.question} ${answer?.reasons.join(" ")}`;

function state(ms: number, node: number, term: number, more: Partial<State> = {}): State {
  return { node, at_us: ms * 1000, term, role: "follower", ...more };
}

function message(
  ms: number,
  from: number,
  to: number,
  arrivedMs?: number,
  kind = "RequestVote",
): Message {
  const fate = arrivedMs ? { arrived_us: arrivedMs * 1000 } : { lost: "cut" as const };
  return { from, to, sent_us: ms * 1000, kind, text: "", ...fate };
}

test("a vote is refused by the rule that forbids it, and by no other", () => {
  const why = (voter: State[], request = message(5, 0, 1, 7)) => {
    const states = [state(5, 0, 3, { role: "candidate", vote: 0, log: log(1, 2) }), ...voter];
    const answer = message(7, 1, 0, 8, "request_vote_res");
    return text(
      whyThisVote(three({ states, messages: [request, answer] }), request.lost ? request : answer),
    );
  };
  expect(why([state(1, 1, 4)])).toMatch(/^Why didn’t n1 vote for n0 in term 3.*already in term 4/);
  expect(why([state(1, 1, 3, { vote: 2 })])).toContain("n1 voted for n2 in term 3");
  expect(why([state(1, 1, 2, { log: log(1, 2, 2) })])).toContain(
    "entry 3 of term 2, and the log of n0 with entry 2",
  );
  expect(why([state(1, 1, 4)], message(5, 0, 1))).toMatch(/was lost: the link was cut\.$/);
  // Neither a longer log of an earlier term, an equal log, an older vote nor a later one is a reason.
  expect(why([state(1, 1, 2, { log: log(1, 1, 1) })])).toContain(
    "Nothing in its state reports forbids",
  );
  expect(why([state(1, 1, 2, { vote: 2, log: log(1, 2) })])).toContain(
    "Nothing in its state reports forbids",
  );
  expect(why([state(9, 1, 3, { vote: 2 })])).toContain("Nothing in its state reports forbids");
  expect(why([state(1, 1, 3, { vote: 2 }), state(7, 1, 3, { vote: 0 })])).toContain(
    "had to refuse",
  );
});

test("a majority of copies does not commit an entry of an earlier term (Figure 8)", () => {
  const why = (term: number, commit: number, terms: number[], copy = terms, node = 0) => {
    const states = [
      state(1, 1, term, { commit: 1, log: log(...copy) }),
      state(1, 2, term, { commit: 1, log: log(1, 3) }),
      state(2, 0, term, { role: "leader", commit, log: log(...terms) }),
    ];
    return text(whyEntry(three({ states }), node, 2, NOW));
  };
  expect(why(4, 1, [1, 2])).toMatch(
    /^Why isn’t.*n0 and n1: 2 of 3.*only together with an entry from its own term/,
  );
  expect(why(4, 2, [1, 2])).toContain("not enough for an entry of an earlier term");
  expect(why(4, 3, [1, 2, 4])).toContain("committed along with entry 3");
  expect(why(4, 3, [1, 2, 4], [1, 2])).toContain("too early");
  expect(why(4, 1, [1, 4])).toContain("once the answers of a majority have arrived");
  expect(why(4, 2, [1, 4], [1])).toContain("too early");
  expect(why(4, 2, [1, 4], [1, 4], 1)).toContain("A follower learns that");
  expect(why(4, 1, [1, 4], [1, 4], 2)).toContain("n0 leads term 4 without this entry");
  expect(why(4, 2, [1, 4], [1, 4], 2)).toContain("has to be replaced");
});

test("a leader leads until it is killed, and is blamed for nothing that was not told", () => {
  const states = [
    state(1, 1, 1, { vote: 0 }),
    state(2, 0, 1, { role: "leader" }),
    state(9, 2, 2, { role: "leader" }),
  ];
  const lanes = three({
    states,
    faults: [{ kind: "kill", nodes: [0], from_us: 60_000, until_us: 70_000 }],
  });
  expect(lanes.reigns[0]).toMatchObject({ node: 0, outdated_us: 9000, to_us: 60_000 });
  expect(text(whyLead(lanes, 0, NOW))).toMatch(/2 of 3, a majority.*A later term has begun on n2/);
  expect(text(whyLead(lanes, 0, 65_000))).toContain("is not running");
  expect(text(whyLead(lanes, 0, 75_000))).toContain("reported no role");
  expect(text(whyLead(lanes, 1, NOW))).toContain("n0 became the leader of term 1");
  expect(text(whyLead(lanes, 2, NOW))).toMatch(/It needed 2 votes.*does not prove an error/);
  expect(text(whyLead(three({ states, seed: 1 }), 2, NOW))).toContain(
    "became the leader too early",
  );
  expect(text(whyLead(three({ states: states.slice(1) }), 2, NOW))).toMatch(
    /don’t report their votes\.$/,
  );
});

test("a guess is called a guess, and no rule of Raft is applied to it", () => {
  const guess = { guessed: true, vote: 0, commit: 2, log: log(1, 1) };
  const request = message(1, 0, 1, 2);
  const lanes = three({
    states: [
      state(1, 0, 1, { role: "candidate", ...guess }),
      state(3, 0, 1, { role: "leader", ...guess }),
      state(4, 1, 1, { role: "leader" }),
      state(5, 2, 2, { role: "leader", ...guess }),
    ],
    messages: [request],
  });
  expect(lanes.reports).toEqual({ logs: false, votes: false, commits: false });
  expect(thingText(lanes, { kind: "replica", at: 0 }, NOW)).toBe("n0: leader in term 1 (guessed)");
  expect(text(whyLead(lanes, 0, NOW))).toMatch(
    /^Does n0 lead\? Probably: [^§]*not applied to it\.$/,
  );
  // Neither the guessed rival nor the guessed later term counts against the known leader.
  expect(text(whyLead(lanes, 1, NOW))).toMatch(
    /since 0.004 s\. The replicas don’t report their votes\.$/,
  );
  expect(whyThisVote(lanes, request)).toBeUndefined();
  expect(sceneAt(new Playback(lanes), 2000).replicas[0]).toEqual({
    id: 1,
    name: "n0",
    status: "running",
    role: "candidate",
    term: 1,
    isGuessed: true,
  });
});

test("guessed messages and faults explain nothing for certain", () => {
  const why = (guessed: boolean, us: number) => {
    const lanes = three({
      states: [state(1, 0, 1, { role: "leader" }), state(2, 1, 2)],
      messages: [{ ...message(3, 1, 0, 4), guessed }],
      faults: [{ kind: "kill", nodes: [0], from_us: 60_000, until_us: 70_000, guessed }],
    });
    return text(whyLead(lanes, 0, us));
  };
  expect(why(false, NOW)).toContain("it must step down");
  expect(why(true, NOW)).not.toMatch(/it must step down|no message from a later term/);
  expect(why(false, 65_000)).toContain("No: it is not running");
  expect(why(true, 65_000)).toMatch(/^Does n0 lead\? It has reported no role.*down \(guessed\)/);
});

test("a log is cut back, and begins anew after a snapshot", () => {
  const changes = [log(1, 1, 1), { ...log(2), from: 2 }, { ...log(), from: 3, snapshot: true }];
  const lanes = three({ states: changes.map((log, ms) => state(ms, 0, 2, { log })) });
  const ends = [0, 1000, 2000]
    .map((us) => logAt(lanes, 0, us))
    .map((it) => [it?.first, it?.last, it?.lastTerm]);
  expect(ends).toEqual([
    [1, 3, 1],
    [1, 2, 2],
    [3, 2, undefined],
  ]);
});

test("past and future follow the messages that arrived, also within one microsecond", () => {
  const messages = [
    message(1, 2, 0),
    message(2, 1, 0, 2),
    message(2, 2, 1, 2),
    message(2, 0, 1, 4),
    message(3, 1, 2, 9),
    message(4, 1, 2, 5),
    message(6, 2, 0),
    message(7, 0, 1, 8),
  ];
  const lanes = three({ messages });
  const causes = Causes.of(lanes, pick(lanes, { kind: "message", at: 3 }));
  expect(messages.map((it) => causes?.sideOf(it) ?? "-").join(" ")).toBe(
    "- past past - - future future -",
  );
});

test("a damaged run names its field, and other files are left to others", () => {
  const run = longRun(10);
  const json = JSON.stringify(run);
  expect(runIn(`\ufeff${json}\r\n`)).toEqual(run);
  for (const other of ["", "<html>", '{"seed":1}', '{"a":"judged_run"}\n{}']) {
    expect(runIn(other)).toBeUndefined();
  }
  expect(() => runIn(json.slice(0, 200))).toThrow("cut short");
  expect(() => runIn(json.replace('"to":1', '"to":8'))).toThrow("messages[0].to is not a lane");
  expect(() => runIn('{"judged_run":2}')).toThrow("newer Raftarium");
});

test("a message is indented, and keeps its digits and its texts", () => {
  expect(indented('{"id":18446744073709551615, "a":"{,\\" }"}')).toBe(
    '{\n  "id": 18446744073709551615,\n  "a": "{,\\" }"\n}',
  );
});

test("each operation takes effect within its bar, in the judge's order", () => {
  // The operations last from 0 to 9, 5 to 14 and 10 to 19 ms.
  const order = new Order({ ...longHistory(3), order: [1, 0, 2] });
  expect(order.around({ from_us: 0, to_us: 20_000 }, "k0", 3)).toEqual([
    { at: 1, us: 7000 },
    { at: 0, us: 8000 },
    { at: 2, us: 14_500 },
  ]);
});
