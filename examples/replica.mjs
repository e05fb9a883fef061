// A `Node` as a process for Maelstrom's workload lin-kv: one JSON message a line, on standard input and output.
//
// Copy this file into a project that has installed Raftarium's npm archive, and run:
//
//     raftarium judge --strict -- node replica.mjs
//     raftarium judge --strict --lock-step -- node replica.mjs
//
// In lock-step, the judge provides the time, the seed and the disk. In real time, the process keeps a file in the
// folder that RAFTARIUM_FOLDER names. Without either it stores nothing, and must not be restarted.
//
// The process that a client asks forwards the request to the leader, again and again until it has a reply. The
// client's session makes that safe.

import fs from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, Node, ready } from "raftarium/node";

const TICK_US = 10_000;
/** The time after which a request is sent to the same leader again. */
const RETRY_US = 100_000;
/**
 * The time after which a request fails. It is shorter than the client's own timeout of one second.
 */
const TIMEOUT_US = 800_000;
/** The number of entries between snapshots. It is small, so that every run tests snapshots. */
const SNAPSHOT_ENTRIES = 8;

/** @typedef {{ src: string, body: any, now_us?: number }} Line */
/** @typedef {import("raftarium/node").NodeRequest & import("raftarium/node").NodeSession} Request */
/** @typedef {import("raftarium/node").NodeWrite} Write */

/** @type {Node} */
let node;
/** @type {{ load(): Uint8Array[], save(write: Write): void }} */
let disk;
/** The sorted names of the nodes. A node's id is the index of its name. @type {string[]} */
let names = [];
let id = 0;
/** The time of the last tick. */
let nowUs = 0;
/** The last state report. */
let reported = "";
/**
 * The requests that this process has to answer, by client.
 * @type {Map<number, { line: Line, request: Request, sinceUs: number, sentTo?: number, sentUs: number }>}
 */
const pending = new Map();
/** The process that waits for each reply of the node. @type {Map<number, { origin: number, request: Request }>} */
const origins = new Map();

/** @param {object} line */
const print = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);
/** @type {(dest: string, body: object) => void} */
const send = (dest, body) => print({ src: names[id], dest, body });
/** @type {(line: Line, body: object) => void} */
const answer = (line, body) => send(line.src, { ...body, in_reply_to: line.body.msg_id });
/** @type {(code: number, text: string) => object} */
const error = (code, text) => ({ type: "error", code, text });
/** @param {Uint8Array} bytes */
const toBase64 = (bytes) => Buffer.from(bytes).toString("base64");
const realTimeUs = () => Math.floor(performance.now() * 1000);

/**
 * Returns the judge's disk, which never tears a record. @type {(records: string[]) => typeof disk}
 */
const judgeDisk = (records) => ({
  load: () => records.map((record) => Buffer.from(record, "base64")),
  save({ bytes, replaces }) {
    print({ disk: { [replaces ? "replace" : "append"]: toBase64(bytes) } });
    print({ disk: "sync" });
  },
});

/**
 * Returns a disk in a file. A rename makes a replacement atomic.
 * @type {(folder: string, file?: string) => typeof disk}
 */
const fileDisk = (folder, file = join(folder, "records")) => ({
  load: () => (fs.existsSync(file) ? [fs.readFileSync(file)] : []),
  save({ bytes, replaces }) {
    if (!replaces) return writeAndSync(file, "a", bytes);
    writeAndSync(`${file}.new`, "w", bytes);
    fs.renameSync(`${file}.new`, file);
    if (process.platform !== "win32") writeAndSync(folder, "r");
  },
});

/** @type {(path: string, flags: string, bytes?: Uint8Array) => void} */
function writeAndSync(path, flags, bytes) {
  const descriptor = fs.openSync(path, flags);
  if (bytes) fs.writeFileSync(descriptor, bytes);
  fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
}

/** @param {Line} init */
function start(init) {
  const { node_id, node_ids, seed, log_max = Infinity } = init.body;
  names = [...node_ids].sort();
  id = names.indexOf(node_id);
  const folder = process.env.RAFTARIUM_FOLDER;
  if (init.now_us !== undefined) disk = judgeDisk(init.body.disk ?? []);
  else disk = folder ? fileDisk(folder) : { load: () => [], save() {} };
  const voters = [...names.keys()];
  // The node retains half an interval of entries after a snapshot, so an interval of half of
  // `log_max` keeps the log within that limit.
  const snapshot_entries = Math.min(SNAPSHOT_ENTRIES, Math.ceil(log_max / 2));
  node = new Node({ cluster: "maelstrom", id, voters, seed, snapshot_entries }, disk.load());
  nowUs = init.now_us ?? realTimeUs();
  flush();
  answer(init, { type: "init_ok" });
  if (init.now_us === undefined) setInterval(() => step(realTimeUs()), TICK_US / 1000).unref();
}

/** @type {(timeUs: number, line?: Line) => void} */
function step(timeUs, line) {
  if (timeUs >= nowUs + TICK_US) {
    nowUs = timeUs - ((timeUs - nowUs) % TICK_US);
    node.tick();
  }
  if (line) take(line);
  retry();
  flush();
}

/** @param {Line} line */
function take(line) {
  const { src, body } = line;
  if (!names.includes(src)) {
    if (body.type !== "tick") accept(line);
  } else if (body.type === "forward") submit(names.indexOf(src), body.request);
  else if (body.type === "answer") finish(body.request, body.reply);
  else node.receive(Buffer.from(body.bytes, "base64"));
}

/** Takes a client's request. Keys and values are any JSON, and the store holds them as text. @param {Line} line */
function accept(line) {
  const { type, msg_id: sequence, create_if_not_exists } = line.body;
  const [key, value, expected, to] = ["key", "value", "from", "to"].map((name) => JSON.stringify(line.body[name]));
  const client = Number(line.src.slice(1));
  /** @type {Record<string, Request>} */
  const requests = {
    read: { type: "get", key, client, sequence },
    write: { type: "put", key, value, client, sequence },
    cas: { type: "cas", key, expected, value: to, client, sequence },
  };
  if (!Object.hasOwn(requests, type) || create_if_not_exists) {
    return answer(line, error(10, "only read, write and a plain cas are supported"));
  }
  // A late copy of an old request must not displace the client's current one.
  if ((pending.get(client)?.request.sequence ?? 0) > sequence) return;
  pending.set(client, { line, request: requests[type], sinceUs: nowUs, sentUs: 0 });
}

/**
 * Sends each pending request to the known leader, unless it was sent to that same leader less than
 * `RETRY_US` ago. Answers with an error instead if the request has timed out.
 */
function retry() {
  const { leader } = node;
  for (const [client, waiting] of pending) {
    const { line, request } = waiting;
    if (nowUs >= waiting.sinceUs + TIMEOUT_US) {
      pending.delete(client);
      answer(line, error(13, "no leader has answered"));
    } else if (leader !== null && (leader !== waiting.sentTo || nowUs >= waiting.sentUs + RETRY_US)) {
      Object.assign(waiting, { sentTo: leader, sentUs: nowUs });
      if (leader === id) submit(id, request);
      else send(names[leader], { type: "forward", request });
    }
  }
}

/** Gives the node a request. If the node refuses it, the origin tries again. @type {(origin: number, request: Request) => void} */
function submit(origin, request) {
  try {
    origins.set(node.request(request), { origin, request });
  } catch (refusal) {
    console.error(`refused a request: ${refusal}`);
  }
}

/** Persists the node's writes, reports its state, and only then sends its messages and replies. */
function flush() {
  for (let write = node.takeWrite(); write; write = node.takeWrite()) {
    if (write.bytes.length > 0) disk.save(write);
    report();
    const { messages, replies } = node.confirmWrite();
    for (const { to, bytes } of messages) {
      const { kind, term } = describe(bytes);
      send(names[to], { type: kind, term, bytes: toBase64(bytes) });
    }
    for (const reply of replies) {
      const asked = origins.get(reply.request);
      origins.delete(reply.request);
      if (!asked || reply.status !== "ok") continue;
      if (asked.origin === id) finish(asked.request, reply);
      else send(names[asked.origin], { type: "answer", request: asked.request, reply });
    }
  }
}

/** Answers a client, unless that has happened already. @type {(request: Request, reply: import("raftarium/node").NodeReply) => void} */
function finish({ type, client, sequence }, { value, swapped }) {
  const waiting = pending.get(client);
  if (waiting?.request.sequence !== sequence) return;
  pending.delete(client);
  const { line } = waiting;
  if (value === undefined) answer(line, { type: swapped ? "cas_ok" : "write_ok" });
  else if (value === null) answer(line, error(20, "there is no such key"));
  else if (type === "get") answer(line, { type: "read_ok", value: JSON.parse(value) });
  else answer(line, error(22, `the value is ${value}`));
}

/**
 * Prints a state report on standard error if the state has changed. Snapshots keep the log short,
 * so each report contains the whole log.
 */
function report() {
  const { term, role, vote, commit, compacted, log } = node.view();
  const entries = log.map(({ term, operation }) => ({ term, command: operation && label(operation) }));
  const raft = { term, role, vote: vote === null ? null : names[vote], commit, snapshot: compacted, log: entries };
  const state = JSON.stringify({ raft });
  if (state !== reported) process.stderr.write(`${state}\n`);
  reported = state;
}

/** @param {import("raftarium/node").NodeOperation} operation */
function label(operation) {
  if (operation.type === "cas") return `${operation.key}:${operation.expected}→${operation.value}`;
  return operation.type === "put" ? `${operation.key}=${operation.value}` : operation.type;
}

await ready();
createInterface({ input: process.stdin }).on("line", (text) => {
  /** @type {Line} */
  const line = JSON.parse(text);
  // Other processes may have started sooner. Their messages before `init` are lost, as in a network.
  if (node) step(line.now_us ?? realTimeUs(), line);
  else if (line.body.type === "init") start(line);
  if (line.now_us !== undefined) print({ done: true, wake_us: nowUs + TICK_US });
});
