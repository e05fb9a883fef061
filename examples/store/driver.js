// Drives three Raft nodes. The nodes do no I/O: this file is their clock, network, disk and client.
// Begin with `flush`, which is the loop that every driver needs.

import { describe, Node, ready } from "raftarium/node";
import { pageLeft } from "./lock.js";

/** @import { NodeMessageView, NodeOperation, NodeReply, NodeRequest } from "raftarium/node" */
/** @typedef {Omit<NodeReply, "request">} Reply */

export const IDS = [1, 2, 3];
export const LATENCY_MS = 300;
const TICK_MS = 50;
const REPLY_TIMEOUT_MS = 5_000; // As long as the longest election timeout.
const DATABASE = "raftarium-example-store";
const OPTIONS = {
  cluster: "example",
  voters: IDS,
  heartbeat_ticks: 16,
  election_timeout_ticks_min: 30, // Well above a round trip, which takes 12 ticks.
  election_timeout_ticks_max: 100,
  pre_vote: false, // Without these three extensions, the elections are those of the paper.
  check_quorum: false,
  candidates_catch_up: false,
  snapshot_entries: 6,
};

/** The running nodes, by id. @type {Map<number, Node>} */
export const nodes = new Map();
/** The nodes without a network. The client still reaches them. @type {Set<number>} */
export const cutOff = new Set();
/** The messages in the network, for drawing. @type {Set<NodeMessageView & { sentAt: number }>} */
export const inFlight = new Set();
/** The size in bytes of the latest message that has arrived. */
export let carriedBytes = 0;

const sleep = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms));

// The nodes: after each input, write first, and only then send and reply.

/**
 * Starts the clock and the nodes. Without the lock of `lock.js`, their disks are in memory.
 * @param {boolean} holdsLock
 */
export async function startCluster(holdsLock) {
  await ready();
  pageLeft.addEventListener("abort", stopCluster);
  if (holdsLock) {
    database = await openDatabase();
    // After a reload the client has forgotten its sequence number, so it takes a new session.
    session = Number(await transact("sessions", (sessions) => sessions.add(null)));
  }
  setInterval(tick, TICK_MS);
  await Promise.all(IDS.map(start));
}

function stopCluster() {
  for (const id of IDS) crash(id);
  database?.close(); // An open connection would keep another page from erasing the disks.
}

/** Starts a node from the records on its disk. @param {number} id */
export async function start(id) {
  try {
    const records = await load(id);
    if (!nodes.has(id) && !pageLeft.aborted) nodes.set(id, new Node({ ...OPTIONS, id }, records));
  } catch (error) {
    reportError(new Error(`R${id} cannot start from its disk. ${error}`));
  }
}

/** Discards a node, and keeps its disk. @param {number} id */
export function crash(id) {
  nodes.get(id)?.free();
  nodes.delete(id);
  if (waiting?.id === id) waiting.resolve({ status: "unknown" });
}

function tick() {
  for (const [id, node] of nodes) {
    node.tick();
    flush(id, node);
  }
}

/** @param {number} id @param {Node} node */
async function flush(id, node) {
  // During a write, takeWrite returns nothing, and the node collects the next write.
  for (let write = node.takeWrite(); write; write = node.takeWrite()) {
    try {
      if (write.bytes.length > 0) await save(id, write.bytes, write.replaces);
    } catch (error) {
      // The node's memory is now ahead of its disk, so the node must not go on.
      if (nodes.get(id) === node) crash(id);
      reportError(new Error(`R${id} crashed, because a write to its disk failed. ${error}`));
    }
    if (nodes.get(id) !== node) return; // The node crashed during the write.
    const { messages, replies } = node.confirmWrite();
    for (const { to, bytes } of messages) send(id, to, bytes);
    for (const reply of replies) {
      if (waiting?.id === id && waiting.request === reply.request) waiting.resolve(reply);
    }
  }
}

// The network: a message arrives after a delay, or is lost.

/** @type {(from: number, to: number) => boolean} */
export const isLinked = (from, to) => !cutOff.has(from) && !cutOff.has(to);

/** @param {number} from @param {number} to @param {Uint8Array} bytes */
async function send(from, to, bytes) {
  if (!isLinked(from, to)) return;
  const message = { ...describe(bytes), sentAt: performance.now() };
  inFlight.add(message);
  await sleep(LATENCY_MS);
  inFlight.delete(message);
  const node = nodes.get(to);
  if (!node || !isLinked(from, to)) return;
  carriedBytes = bytes.length;
  node.receive(bytes);
  flush(to, node);
}

// The client: it sends one request at a time, and repeats it until a leader answers.

let session = 0;
let sequence = 0;
let presumedLeader = 1;
/** @type {{ id: number, request: number, resolve: (reply: Reply) => void } | undefined} */
let waiting;
/** Settles when all earlier calls of `perform` have settled. @type {Promise<unknown>} */
let queue = Promise.resolve();

/** @param {NodeOperation} operation @param {(id: number) => void} onAttempt */
export function perform(operation, onAttempt) {
  // Every attempt has the same numbers, so the store applies the operation at most once.
  const request = { ...operation, client: 1, session, sequence: ++sequence };
  const reply = queue.then(() => askUntilAnswered(request, onAttempt));
  queue = reply.catch(() => {}); // A failed request must not hold up the next one.
  return reply;
}

/** @param {NodeRequest} request @param {(id: number) => void} onAttempt */
async function askUntilAnswered(request, onAttempt) {
  while (true) {
    const id = presumedLeader;
    onAttempt(id);
    const reply = await ask(id, request);
    if (reply.status !== "redirect" && reply.status !== "unknown") return { id, ...reply };
    presumedLeader = reply.leader ?? (id % IDS.length) + 1;
    await sleep(100);
  }
}

/** @param {number} id @param {NodeRequest} request @returns {Promise<Reply>} */
async function ask(id, request) {
  const node = nodes.get(id);
  if (!node) return { status: "unknown" };
  return new Promise((resolve) => {
    waiting = { id, request: node.request(request), resolve };
    setTimeout(resolve, REPLY_TIMEOUT_MS, { status: "unknown" }); // A cut-off leader never replies.
    flush(id, node);
  });
}

// The disks: IndexedDB has one object store of records for each node.

/** @type {IDBDatabase | undefined} */
let database;
/** The records of each node, if there is no database. @type {Map<number, Uint8Array[]>} */
const memory = new Map();

/** Stops the nodes and erases all disks at once. A node must never lose its disk alone. */
export async function eraseDisks() {
  stopCluster();
  memory.clear();
  if (database) await resultOf(indexedDB.deleteDatabase(DATABASE));
}

function openDatabase() {
  const request = indexedDB.open(DATABASE);
  request.onupgradeneeded = () => {
    for (const name of [...IDS, "sessions"]) {
      request.result.createObjectStore(`${name}`, { autoIncrement: true });
    }
  };
  return resultOf(request);
}

function load(/** @type {number} */ id) {
  return database ? transact(`${id}`, (disk) => disk.getAll()) : (memory.get(id) ?? []);
}

/** @param {number} id @param {Uint8Array} record @param {boolean} replaces */
function save(id, record, replaces) {
  if (!database) return memory.set(id, replaces ? [record] : [...(memory.get(id) ?? []), record]);
  return transact(`${id}`, (disk) => {
    const added = disk.add(record);
    // Add first, so that a failure cannot leave the disk empty.
    if (replaces) added.onsuccess = () => disk.delete(IDBKeyRange.upperBound(added.result, true));
    return added;
  });
}

/**
 * Runs `use` in a transaction, and returns its result once the transaction is durable.
 * @type {<T>(name: string, use: (store: IDBObjectStore) => IDBRequest<T>) => Promise<T>}
 */
function transact(name, use) {
  if (!database) throw new Error("The disks are in memory.");
  const transaction = database.transaction(name, "readwrite", { durability: "strict" });
  const request = use(transaction.objectStore(name));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error ?? request.error);
  });
}

/** @type {<T>(request: IDBRequest<T>) => Promise<T>} */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
