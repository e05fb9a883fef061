// Tests the boundary of `Node`: its requests, replies, views and errors. `#store` is `raftarium/node`, or
// `raftarium/core` with `--conditions=core`.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { describe, Node, ready } from "#store";

await ready();
const OPTIONS = { cluster: "test", id: 1, voters: [1], seed: 1, snapshot_entries: 4, store_bytes_max: 20, answer_bytes_max: 4 };

/** Returns running nodes with a perfect network, after an election. @param {number[]} ids */
function cluster(ids) {
  const nodes = new Map(ids.map((id) => [id, new Node({ ...OPTIONS, id })]));
  /** @type {Uint8Array[]} The records of node 1. */
  const records = [];
  /** @type {Uint8Array[]} */
  const sent = [];
  /** Runs 50 ticks, and returns the replies. */
  function run() {
    const replies = [];
    for (let tick = 0; tick < 50; tick += 1) {
      for (const [id, node] of nodes) {
        node.tick();
        const write = node.takeWrite();
        if (!write) continue;
        if (id === 1 && write.replaces) records.length = 0;
        if (id === 1 && write.bytes.length > 0) records.push(write.bytes);
        const output = node.confirmWrite();
        replies.push(...output.replies);
        for (const { to, bytes } of output.messages) {
          sent.push(bytes);
          nodes.get(to)?.receive(bytes);
        }
      }
    }
    return replies;
  }
  run();
  return { nodes: [...nodes.values()], records, sent, run };
}

test("each kind of request gets its reply, and a restart finds the store", () => {
  const { nodes: [node], records, run } = cluster([1]);
  const reason = "the client has used higher numbers; send new writes in next_session";
  /** @type {[import("#store").NodeRequest, object][]} */
  const cases = [
    [{ type: "get", key: "é" }, { value: null }],
    [{ type: "cas", key: "é", expected: null, value: "😀", client: 1, sequence: 1 }, { swapped: true }],
    [{ type: "cas", key: "é", expected: null, value: "😀", client: 1, sequence: 1 }, { swapped: true }],
    [{ type: "cas", key: "é", expected: "", value: "2", client: 1, sequence: 2 }, { swapped: false, value: "😀" }],
    [{ type: "put", key: "é", value: "old", client: 1, sequence: 1 }, { status: "superseded", next_session: 2, reason }],
    [{ type: "put", key: "y", value: "v".repeat(20), client: 1, sequence: 3 }, { status: "full" }],
    [{ type: "delete", key: "y", client: 1, session: 2, sequence: 1 }, { existed: false }],
    [{ type: "get", key: "é" }, { value: "😀" }],
  ];
  for (const [asked, reply] of cases) {
    const request = node.request(asked);
    assert.deepEqual(run(), [{ request, status: "ok", ...reply }]);
  }
  const log = [{ index: 7, term: 1, operation: { type: "delete", key: "y" } }];
  const state = { id: 1, role: "leader", term: 1, vote: 1, leader: 1, voters: [1], commit: 7, snapshot: 4, compacted: 2 };
  assert.deepEqual({ ...node.view(), log: node.view().log.slice(-1) }, { ...state, log, store: [["é", "😀"]] });
  assert.deepEqual(new Node(OPTIONS, records).view().store, [["é", "😀"]]);
  assert.equal(new Node(OPTIONS, Buffer.concat(records).subarray(0, -1)).view().log.at(-1)?.index, 6);
});

test("a new node joins, and the old leader redirects to it", () => {
  const { nodes: [old, joined], sent, run } = cluster([1, 2]);
  const change = old.changeMembers([2]);
  assert.deepEqual(run(), [{ request: change, status: "ok" }]);
  assert.deepEqual([joined.leader, joined.view().voters], [2, [2]]);
  const request = old.request({ type: "get", key: "x" });
  assert.deepEqual(run(), [{ request, status: "redirect", leader: old.leader }]);
  const { from, to, term, kind } = describe(sent[0]);
  assert.deepEqual([from, to, term, kind], [1, 2, 1, "append_entries"]);
});

/**
 * Returns three nodes, of which `behind` has missed a put that `leader` and `ahead` hold.
 * @param {Partial<import("#store").NodeOptions>} options
 */
function afterMissedPut(options) {
  const voters = [0, 1, 2];
  const nodes = voters.map((id) => new Node({ cluster: "test", id, voters, seed: 1, ...options }));
  /** Ticks some nodes, and returns the messages that `linked` exchange. @param {Node[]} ticking */
  function run(ticking, linked = ticking) {
    const delivered = [];
    for (let tick = 0; tick < 100; tick += 1) {
      for (const node of ticking) node.tick();
      for (const node of nodes) {
        for (const { to, bytes } of node.takeWrite() ? node.confirmWrite().messages : []) {
          if (!linked.includes(node) || !linked.includes(nodes[to])) continue;
          delivered.push(describe(bytes));
          nodes[to].receive(bytes);
        }
      }
    }
    return delivered;
  }
  run(nodes);
  const leader = nodes[nodes[0].leader ?? -1];
  const [ahead, behind] = nodes.filter((node) => node !== leader);
  leader.request({ type: "put", key: "x", value: "1", client: 1, sequence: 1 });
  run([leader, ahead]);
  return { leader, ahead, behind, run };
}

test("each of the three extensions is on by default, and has its own option", () => {
  for (const off of ["nothing", "pre_vote", "check_quorum", "candidates_catch_up"]) {
    const { leader, ahead, behind, run } = afterMissedPut(off === "nothing" ? {} : { [off]: false });
    run([leader, ahead, behind], []);
    assert.equal(behind.status().role, off === "pre_vote" ? "candidate" : "pre_candidate");
    assert.equal(leader.status().role === "leader", off === "check_quorum");
    run([behind], [behind, ahead]);
    run([behind], [behind, ahead]);
    assert.equal(behind.status().role === "leader", off !== "candidates_catch_up", off);
  }
});

test("a disk opens with any of the three extensions", () => {
  const { nodes: [node], records } = cluster([1]);
  for (let bits = 0; bits < 8; bits += 1) {
    const options = { pre_vote: (bits & 1) > 0, check_quorum: (bits & 2) > 0, candidates_catch_up: (bits & 4) > 0 };
    assert.deepEqual(new Node({ ...OPTIONS, ...options }, records).view().log, node.view().log);
  }
});

test("a description has the arguments of Figure 2, which explain each refusal", () => {
  const { leader, ahead, behind, run } = afterMissedPut({ pre_vote: false, check_quorum: false, candidates_catch_up: false });
  /** @type {(messages: import("#store").NodeMessageView[], kind: string) => object} */
  const first = (messages, kind) => {
    const { from, to, term, kind: _, entries, ...rest } = messages.find((each) => each.kind === kind) ?? assert.fail(kind);
    return rest;
  };
  const lost = run([behind], [behind, ahead]);
  assert.deepEqual(first(lost, "request_vote"), { last_log_index: 1, last_log_term: 1, pre_vote: false });
  assert.deepEqual(first(lost, "vote"), { granted: false, pre_vote: false });
  const won = run([ahead], [behind, ahead]);
  assert.deepEqual(first(won, "append_entries"), { prev_log_index: 2, prev_log_term: 1, leader_commit: 2 });
  assert.deepEqual(first(won, "append_rejected"), { success: false, prev_log_index: 2 });
  assert.deepEqual(first(won, "append_accepted"), { success: true, match_index: 3 });
  assert.deepEqual(first(run([leader], [leader, behind]), "append_stale"), { success: false });
});

test("bad arguments and bytes throw an error that names the cause, and change nothing", () => {
  const { nodes: [node], records, sent, run } = cluster([1]);
  node.changeMembers([1, 2]);
  run();
  const put = { type: "put", key: "x", value: "1", client: 1, sequence: 1 };
  const damaged = (/** @type {Uint8Array} */ bytes) => bytes.map((byte, place) => (place === 20 ? byte ^ 1 : byte));
  const transferred = sent[0].slice();
  structuredClone(transferred, { transfer: [transferred.buffer] });
  /** @type {any} */
  const loose = { node, Node };
  /** @type {[() => unknown, string, RegExp][]} */
  const cases = [
    [() => new loose.Node(), "argument", /^options: must be an object/],
    [() => new loose.Node({ ...OPTIONS, id: "1" }), "argument", /^id: must be an integer/],
    [() => new loose.Node({ ...OPTIONS, snapshotEntries: 1 }), "argument", /^snapshotEntries: there is no such/],
    [() => new loose.Node({ ...OPTIONS, pre_vote: "false" }), "argument", /^pre_vote: must be true or false/],
    [() => new Node({ ...OPTIONS, heartbeat_ticks: 99 }), "argument", /^election_timeout_ticks_min:/],
    [() => new loose.Node(OPTIONS, ["text"]), "argument", /^stored\[0\]: must be a Uint8Array/],
    [() => new Node(OPTIONS, records.map(damaged)), "record", /at byte 0 is damaged/],
    [() => new Node({ ...OPTIONS, id: 2 }, records), "record", /another node, R1/],
    [() => loose.node.request(null), "argument", /^request:/],
    [() => loose.node.request({ ...put, type: "set" }), "argument", /^type:/],
    [() => loose.node.request({ ...put, value: 1 }), "argument", /^value: must be a string/],
    [() => loose.node.request({ ...put, value: "v".repeat(5_000) }), "argument", /^value: has 5000 bytes/],
    [() => loose.node.request({ ...put, key: "\ud800" }), "argument", /^key: .* lone surrogate/],
    [() => loose.node.request({ ...put, sequence: 1.5 }), "argument", /^sequence:/],
    [() => loose.node.request({ ...put, client: 65_536 }), "argument", /^client:/],
    [() => loose.node.request({ ...put, type: "cas" }), "argument", /^expected:/],
    [() => node.changeMembers([]), "argument", /^voters:/],
    [() => loose.node.receive([1, 2]), "argument", /^message: must be a Uint8Array/],
    [() => node.receive(records[0]), "message", /unknown format/],
    [() => node.receive(transferred), "message", /^message: was transferred/],
    [() => node.receive(new Uint8Array()), "message", /cut short/],
    [() => new Node(OPTIONS, [transferred]), "record", /^stored\[0\]: was transferred/],
    [() => new Node(OPTIONS, transferred), "record", /^stored: was transferred/],
    [() => new Node({ ...OPTIONS, id: -1 }), "argument", /^id: must be an integer from 0 to 1023$/],
    [() => loose.node.request({ ...put, expected: null }), "argument", /^expected: a put has no condition/],
    [() => loose.node.request({ ...put, type: "delete", expeted: "1" }), "argument", /^expeted: a delete has no/],
    [() => loose.node.request({ ...put, expectedValue: "1" }), "argument", /^expectedValue: a put has no/],
    [() => loose.node.request({ ...put, sesion: 2 }), "argument", /^sesion: .* did you mean session/],
    [() => loose.node.request({ ...put, Sessoin: 2 }), "argument", /^Sessoin:/],
    [() => loose.node.request({ ...put, ttl: 5 }), "argument", /^ttl: keys never expire/],
    [() => node.receive(sent[0]), "message", /another node, R2/],
    [() => describe(damaged(sent[0])), "message", /damaged/],
    [() => new Node({ ...OPTIONS, cluster: "other", id: 2 }).receive(sent[0]), "message", /another cluster/],
    [() => node.confirmWrite(), "no_write", /no write/],
  ];
  const before = node.view();
  for (const [call, code, message] of cases) assert.throws(call, { name: "NodeError", code, message });
  assert.deepEqual([node.view(), node.takeWrite()], [before, undefined]);

  const small = new Node({ ...OPTIONS, requests_max: 1 });
  small.request({ type: "get", key: "x" });
  assert.throws(() => small.request({ type: "get", key: "x" }), { name: "NodeError", code: "busy" });
});

test("records that have lost their bytes are refused, with advice that works", () => {
  const { nodes: [node], records } = cluster([1]);
  /** @type {(value: unknown[]) => number[][]} */
  const throughJson = (value) => JSON.parse(JSON.stringify(value));
  const message = /Array\.from\(bytes\)/;
  assert.throws(() => new Node(OPTIONS, JSON.parse(JSON.stringify(records))), { code: "argument", message });
  const emptied = throughJson(records).map((record) => new Uint8Array(record));
  for (const lost of [emptied, [new Uint8Array()], [new Uint8Array(), new Uint8Array()]]) {
    assert.throws(() => new Node(OPTIONS, lost), { name: "NodeError", code: "record", message });
  }
  const kept = throughJson(records.map((bytes) => Array.from(bytes))).map((array) => Uint8Array.from(array));
  // A driver may also save the empty writes.
  assert.deepEqual(new Node(OPTIONS, [...kept, new Uint8Array()]).view().log, node.view().log);
  for (const fresh of [undefined, null, [], new Uint8Array()]) assert.equal(new Node(OPTIONS, fresh).status().term, 0);
});

test("the error for an unknown option lists all options", () => {
  /** @type {Required<import("#store").NodeOptions>} */
  const all = {
    ...{ cluster: "test", id: 1, voters: [1], seed: 1 },
    ...{ heartbeat_ticks: 1, election_timeout_ticks_min: 5, election_timeout_ticks_max: 9 },
    ...{ pre_vote: true, check_quorum: true, candidates_catch_up: true, snapshot_entries: 9 },
    ...{ requests_max: 9, key_bytes_max: 9, value_bytes_max: 9, store_bytes_max: 99, answer_bytes_max: 99 },
  };
  const guessed = { ...all, electionTimeout: 9 };
  const message = `electionTimeout: there is no such option; the options are ${Object.keys(all).join(", ")}`;
  assert.throws(() => new Node(guessed), { code: "argument", message });
});

test("used numbers and a failed cas without room are refused, and harmless fields are not", () => {
  const { nodes: [node], run } = cluster([1]);
  const put = /** @type {const} */ ({ type: "put", key: "x", value: "12345", client: 1, sequence: 1 });
  const own = { id: 7, version: 2, reply() {}, expected: undefined };
  node.request({ ...put, ...own });
  node.request({ ...put, key: "y" });
  const [first, second] = run();
  assert.deepEqual([first.status, second.status], ["ok", "superseded"]);
  assert.match(second.reason ?? "", /a different operation/);
  node.request({ ...put, key: "y", session: second.next_session });
  assert.deepEqual([run()[0].status, node.view().store.length], ["ok", 2]);
  const cas = () => node.request({ ...put, type: "cas", expected: null, client: 2 });
  assert.throws(cas, { name: "NodeError", code: "busy", message: /answer_bytes_max/ });
});

test("the status has each follower's lag, and bytes may come from another realm", () => {
  const { nodes: [node], sent, run } = cluster([1]);
  node.changeMembers([1, 2]);
  run();
  assert.deepEqual(node.status(), {
    ...{ id: 1, role: "leader", term: 1, leader: 1, commit: 2, store_bytes: 0, answer_bytes: 0, snapshot_error: null },
    members: { voters: [1], outgoing: [], learners: [2] },
    must_repeat_change: false,
    followers: [{ id: 2, lag: 2, silent_ticks: 50, needs_snapshot: false, stranded: false }],
  });
  assert.equal(describe(runInNewContext("Uint8Array.from(bytes)", { bytes: sent[0] })).to, 2);
});
