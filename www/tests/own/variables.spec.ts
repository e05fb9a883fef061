/** A student's own values: printed, reported by `onShow`, or in top-level variables. */
import { expect, test } from "@playwright/test";
import { logAt } from "../../src/features/report/model/log.js";
import { textIn, textsIn } from "../rendered.js";
import { afterRun, afterTest } from "./model/bench.js";
import { solution } from "./workbench.js";

test("printing keeps the values that JSON loses", async () => {
  const printed = {
    "{ a: undefined, b: NaN, c: -Infinity, d: -0, e: 1n }":
      "{ a: undefined, b: NaN, c: -Infinity, d: -0, e: 1n }",
    '"text", ["1", , null]': 'text ["1", <empty>, null]',
    "Object.assign([], { n2: 1, [-1]: 2 })": '[n2: 1, "-1": 2]',
    'new Map([["n2", new Set([1])]])': 'Map { "n2" => Set { 1 } }',
    '[new RangeError("far"), onMessage, Symbol("s")]':
      '[RangeError("far"), [Function onMessage], Symbol(s)]',
    "[ring, ring]": "[{ self: [Circular] }, { self: [Circular] }]",
    "{ get a() { throw 1 } }": "{ a: [Getter] }",
    "new (class Peer { next = 1 })()": "Peer { next: 1 }",
    "{ log: Array(1e9), commit: 2 }": expect.stringMatching(
      /^{ log: \[…\d+ more, <empty>.*\], commit: 2 }$/,
    ),
    "{ raft: { term: 1 } }": '{"raft":{"term":1}}',
  };
  const calls = Object.keys(printed).map((values) => `console.log(${values});`);
  const { player } = await afterRun(`const ring = {}; ring.self = ring;
    function onMessage() { ${calls.join("")} throw 1; }`);
  const lines = player.step?.output.split("\n").slice(0, -1);
  expect(lines?.map((line) => line.slice(1))).toEqual(Object.values(printed));
});

test("a step that throws shows its variables, changed and used ones first, and no report after it", async () => {
  const { variables, step } = await afterRun(`const LIMIT = 5, helper = () => 1;
    let { term, a: [role] } = { term: 0, a: ["follower"] };
    var calls = 0;
    const log = [];
    const node = new (class { next = { n2: 1 }; votes = new Set(); lazy = { get a() { calls++; } } })();
    const onShow = () => ({ term, role, nextIndex: node.next });
    function onMessage() {
      role = "leader";
      node.next.n3++;
      node.votes.add("n2");
      term.a.b;
    }`);
  expect(textsIn(variables, "tr.own")).toEqual([
    'role "follower" "leader"',
    "node.next { n2: 1 } { n2: 1, n3: NaN }",
    'node.votes Set {} Set { "n2" }',
    "term 0 0",
    "node {…} {…}",
    "LIMIT 5 5",
    "calls 0 0",
    "log [] []",
    "node.lazy { a: [Getter] } { a: [Getter] }",
  ]);
  expect(textsIn(step, "td")).toEqual(["0", "–", '"follower"', "–", "null", "–", "{ n2: 1 }", "–"]);
});

test("a step shows the other fields of the state report", async () => {
  const code = solution("elections")
    .replace(" && (vote === null || vote === from)", "")
    .replace("return { term,", "return { mine: [vote], term,");
  const { step } = await afterTest(code, "elections", /^A second candidate/);
  expect(textsIn(step, "tr.own")).toEqual(['mine ["n2"] ["n1"]']);
});

test("a log that stays empty is known to be empty", async () => {
  const code = `${solution("replication")}
    const handle = onMessage;
    onMessage = (from, body) => body.entries?.length ? null.term : handle(from, body);`;
  const { player, step } = await afterTest(code, "replication", /^The leader logs, commits/);
  expect(textIn(step)).toContain("threw an error");
  const { recording, step: last } = player;
  expect(recording && last && logAt(recording.lanes, last.node, last.us)?.last).toBe(0);
});
