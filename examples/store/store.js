// A replicated store of three nodes. The nodes do no I/O: this script is their clock, network and disk.

import { describe, Node, ready } from "raftarium/node";

const IDS = [1, 2, 3];
const PLACES = { 1: [180, 56], 2: [70, 254], 3: [290, 254] }; // On the canvas.
const TICK_MS = 50;
const LATENCY_MS = 300;
const OPTIONS = {
  cluster: "example",
  voters: IDS,
  heartbeat_ticks: 16,
  election_timeout_ticks_min: 30, // Well above a round trip, which takes 12 ticks.
  election_timeout_ticks_max: 60,
  snapshot_entries: 6,
};

const nodes = new Map(); // The running nodes, by id.
const cutOff = new Set(); // The ids of the nodes without a network. The client still reaches them.
const inFlight = new Set(); // The messages in the network, for drawing.
const waiting = new Map(); // The client's callbacks, by node and request.
const isLinked = (from, to) => !cutOff.has(from) && !cutOff.has(to);
const $ = (selector) => document.querySelector(selector);
const show = (text) => ($("output").value = text);
const setBusy = (isBusy) => ($("#put").ariaDisabled = $("#get").ariaDisabled = `${isBusy}`);
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

// The disk: one object store of records for each node.

function openDatabase() {
  const request = indexedDB.open("raftarium-example-store");
  request.onupgradeneeded = () => {
    for (const name of [...IDS, "sessions"]) request.result.createObjectStore(name, { autoIncrement: true });
  };
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Runs `use` in a transaction, and returns the result of its request once the transaction is durable. */
function transact(name, use, clearsFirst = false) {
  const transaction = database.transaction(name, "readwrite", { durability: "strict" });
  if (clearsFirst) transaction.objectStore(name).clear();
  const request = use(transaction.objectStore(name));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  });
}

const save = (id, { bytes, replaces }) => transact(id, (records) => records.add(bytes), replaces);

// The driver: after each input, write first, and only then send and reply.

async function start(id) {
  const records = await transact(id, (store) => store.getAll());
  if (!nodes.has(id)) nodes.set(id, new Node({ ...OPTIONS, id }, records));
  $(`#power-${id}`).textContent = `Crash R${id}`;
}

function crash(id) {
  nodes.get(id).free();
  nodes.delete(id);
  $(`#power-${id}`).textContent = `Restart R${id}`;
}

function toggleLinks(id) {
  if (!cutOff.delete(id)) cutOff.add(id);
  $(`#link-${id}`).textContent = cutOff.has(id) ? `Connect R${id}` : `Cut off R${id}`;
}

async function flush(id) {
  const node = nodes.get(id);
  // While one write is in progress, takeWrite returns nothing, and the node collects the next one.
  for (let write = node.takeWrite(); write; write = node.takeWrite()) {
    if (write.bytes.length > 0) await save(id, write);
    if (nodes.get(id) !== node) return; // The node crashed during the write.
    const { messages, replies } = node.confirmWrite();
    for (const message of messages) send(id, message);
    for (const reply of replies) waiting.get(`${id}/${reply.request}`)?.(reply);
  }
}

async function send(from, { to, bytes }) {
  if (!isLinked(from, to)) return;
  const message = { ...describe(bytes), sentAt: performance.now() };
  inFlight.add(message);
  await sleep(LATENCY_MS);
  inFlight.delete(message);
  if (!nodes.has(to) || !isLinked(from, to)) return; // The message is lost.
  nodes.get(to).receive(bytes);
  flush(to);
}

function tick() {
  for (const [id, node] of nodes) {
    node.tick();
    flush(id);
  }
}

// The client: it repeats a request until a leader answers. The session makes that safe.

async function ask(id, request) {
  if (!nodes.has(id)) return { status: "unknown" };
  const name = `${id}/${nodes.get(id).request(request)}`;
  const replied = new Promise((resolve) => waiting.set(name, resolve));
  flush(id);
  const reply = await Promise.race([replied, sleep(8 * LATENCY_MS)]);
  waiting.delete(name);
  return reply ?? { status: "unknown" };
}

async function perform(type, key, value) {
  const request = type === "get" ? { type, key } : { type, key, value, client: 1, session, sequence: ++sequence };
  for (let id = IDS[0]; ; await sleep(100)) {
    const { status, leader, value: found } = await ask(id, request);
    if (status === "ok" && type === "put") return `R${id} has committed ${key} = ${value}.`;
    if (status === "ok") return `R${id} answers: ${key} ${found === null ? "has no value" : `= ${found}`}.`;
    if (status !== "redirect" && status !== "unknown") return `The ${type} failed: ${status}.`;
    id = leader ?? (id % IDS.length) + 1;
  }
}

// Drawing the cluster on the canvas.

function draw() {
  const canvas = $("canvas");
  canvas.width = canvas.clientWidth * devicePixelRatio;
  canvas.height = canvas.clientHeight * devicePixelRatio;
  const pen = canvas.getContext("2d");
  pen.scale(canvas.width / 360, canvas.width / 360);
  const color = (name) => getComputedStyle(canvas).getPropertyValue(`--${name}`);
  const shape = (trace, fill, stroke) => {
    Object.assign(pen, { fillStyle: color(fill), strokeStyle: color(stroke) }).beginPath();
    trace();
    pen.fill();
    pen.stroke();
  };
  const text = (words, x, y, fill, font = "11px system-ui") =>
    Object.assign(pen, { fillStyle: color(fill), font, textAlign: "center" }).fillText(words, x, y, 124);

  shape(() => [...IDS, IDS[0]].filter((id) => !cutOff.has(id)).map((id) => pen.lineTo(...PLACES[id])), "paper", "soft");
  for (const { from, to, entries, sentAt } of inFlight) {
    // The nodes' cards hide both ends of a link, so a message moves only along the middle half.
    const part = 0.25 + 0.5 * Math.min(1, (performance.now() - sentAt) / LATENCY_MS);
    const [x, y] = PLACES[from].map((begin, axis) => begin + (PLACES[to][axis] - begin) * part);
    const [radius, fill] = entries.length > 0 ? [6, "accent"] : [3, "soft"];
    shape(() => pen.arc(x, y, radius, 0, 2 * Math.PI), fill, fill);
  }
  const descriptions = IDS.map((id) => {
    const [x, y] = PLACES[id];
    const view = nodes.get(id)?.view();
    const title = `R${id} ${view?.role.replace("_", "-") ?? "crashed"}`;
    const leads = view?.role === "leader";
    pen.setLineDash(view ? [] : [4, 4]);
    shape(() => pen.roundRect(x - 68, y - 54, 136, 108, 10), view ? "card" : "paper", leads ? "accent" : "line");
    text(title, x, view ? y - 34 : y + 4, leads ? "accent" : view ? "ink" : "soft", "600 13px system-ui");
    if (cutOff.has(id)) text("cut off", x, id === 1 ? y + 70 : y - 62, "ink", "600 13px system-ui");
    if (!view) return title;
    text(`term ${view.term} · commit ${view.commit}`, x, y - 19, "soft");
    const pairs = view.store.map(([key, value]) => `${key} = ${value}`);
    // A long pair goes on in the next line. A card has room for four lines of 18 characters.
    const rows = pairs.flatMap((pair) => pair.match(/.{1,18}/gu));
    const lines = rows.length > 4 ? [...rows.slice(0, 3), `… ${pairs.length} in all`] : rows;
    for (const [row, line] of lines.entries()) text(line, x, y + 14 * row + 1, "ink", "11px monospace");
    if (lines.length === 0) text("no keys applied", x, y + 20, "soft");
    return `${title}${cutOff.has(id) ? ", cut off" : ""}: ${pairs.join(", ")}`;
  });
  canvas.setAttribute("aria-label", descriptions.join("; "));
  requestAnimationFrame(draw);
}

// Starting the example.

addEventListener("unhandledrejection", ({ reason }) => show(`${reason}`));
$("form").onsubmit = (event) => event.preventDefault();
// Two tabs must not share the disks. This tab holds the lock until it closes.
await new Promise((granted) => navigator.locks?.request("example-store", () => new Promise(granted)) ?? granted());
await ready();
const database = await openDatabase();
// After a reload the client has forgotten its sequence number, so it takes a new session.
const session = await transact("sessions", (sessions) => sessions.add(null));
let sequence = 0;

await Promise.all(IDS.map(start));
setInterval(tick, TICK_MS);
draw();
for (const id of IDS) $(`#power-${id}`).onclick = () => (nodes.has(id) ? crash(id) : start(id));
for (const id of IDS) $(`#link-${id}`).onclick = () => toggleLinks(id);
$("form").addEventListener("submit", async ({ target: { elements }, submitter }) => {
  if (submitter.ariaDisabled === "true") return; // A client sends one request at a time.
  setBusy(true);
  show(`Waiting. A ${submitter.id} needs two running nodes that reach each other.`);
  show(await perform(submitter.id, elements.key.value, elements.value.value).catch(String));
  setBusy(false);
});
setBusy(false);
show("Large dots carry entries. Small dots are heartbeats, votes and replies.");
