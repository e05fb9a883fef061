// Stage "replication": the leader copies its log to the followers.
// Section numbers refer to the Raft paper.
const HEARTBEAT_MS = 80;
const TIMEOUT_MS = 300;
const BATCH_MAX = 30;

let me, others, timer;
let term = 0;
let vote = null;
// log[0] is a placeholder: entries count from 1.
const log = [{ term: 0 }];
let role = "follower";
let commit = 0;
let votes; // The replicas that voted for this candidate.
// By follower: the next index to send, and the last index that it has
// stored.
let next, match;
const store = new Map();

const lastIndex = () => log.length - 1;
const isMajority = (count) => 2 * count > others.length + 1;

function onInit(id, ids) {
  me = id;
  others = ids.filter((other) => other !== me);
  waitForLeader();
}

function onShow() {
  return { term, role, vote, commit, log };
}

function onMessage(from, body) {
  if (from.startsWith("c")) return onRequest(from, body);
  if (body.term > term) {
    if (role === "leader") waitForLeader();
    [term, vote, role] = [body.term, null, "follower"];
  }
  if (body.type === "vote") onVote(from, body);
  if (body.type === "voted") onVoted(from, body);
  if (body.type === "append") onAppend(from, body);
  if (body.type === "appended") onAppended(from, body);
}

// Elections (§5.2)
function waitForLeader() {
  clearTimer(timer);
  timer = setTimer(TIMEOUT_MS * (1 + Math.random()), startElection);
}

function startElection() {
  [term, vote, role, votes] = [term + 1, me, "candidate", new Set()];
  waitForLeader();
  for (const other of others) send(other, { type: "vote", term });
  onVoted(me, { term, granted: true });
}

function onVote(from, body) {
  const granted =
    body.term === term && (vote === null || vote === from);
  if (granted) {
    vote = from;
    waitForLeader();
  }
  send(from, { type: "voted", term, granted });
}

function onVoted(from, body) {
  if (role !== "candidate" || body.term !== term || !body.granted)
    return;
  if (!isMajority(votes.add(from).size)) return;
  role = "leader";
  next = Object.fromEntries(
    others.map((other) => [other, lastIndex() + 1]),
  );
  match = Object.fromEntries(others.map((other) => [other, 0]));
  sendHeartbeats();
}

// The log (§5.3)
function propose(entry) {
  log.push({ term, ...entry });
  sendHeartbeats();
  advanceCommit();
}

function sendHeartbeats() {
  clearTimer(timer);
  timer = setTimer(HEARTBEAT_MS, sendHeartbeats);
  for (const other of others) sendEntries(other);
}

function sendEntries(follower) {
  const prev = next[follower] - 1;
  const entries = log.slice(prev + 1, prev + 1 + BATCH_MAX);
  send(follower, { type: "append", term, prev, commit, entries });
}

function onAppend(from, body) {
  if (body.term < term)
    return send(from, { type: "appended", term, index: 0 });
  role = "follower";
  waitForLeader();
  // Without faults, no log ever conflicts with the leader's: only the
  // new entries are missing.
  if (body.prev <= lastIndex())
    log.push(...body.entries.slice(lastIndex() - body.prev));
  commitUpTo(Math.min(body.commit, lastIndex()));
  send(from, { type: "appended", term, index: lastIndex() });
}

function onAppended(from, body) {
  if (role !== "leader" || body.term !== term) return;
  match[from] = Math.max(match[from], body.index);
  next[from] = match[from] + 1;
  advanceCommit();
}

function advanceCommit() {
  for (let index = lastIndex(); index > commit; index--) {
    const copies =
      1 + others.filter((other) => match[other] >= index).length;
    if (isMajority(copies)) commitUpTo(index);
  }
}

// Clients
function onRequest(client, command) {
  if (role !== "leader")
    reply(client, command, { type: "error", code: 11 });
  else if (command.type === "read")
    reply(client, command, apply(command));
  else propose({ client, command });
}

function commitUpTo(index) {
  while (commit < index) {
    const { client, command } = log[++commit];
    const result = apply(command);
    if (role === "leader") reply(client, command, result);
  }
}

function apply({ type, key, value, from, to }) {
  if (type !== "write" && !store.has(key))
    return { type: "error", code: 20 };
  if (type === "read")
    return { type: "read_ok", value: store.get(key) };
  if (type === "cas" && store.get(key) !== from)
    return { type: "error", code: 22 };
  store.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}
