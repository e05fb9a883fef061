// Stage "elections": the replicas elect a leader.
// Section numbers refer to the Raft paper.
const HEARTBEAT_MS = 80;
const TIMEOUT_MS = 300;

let me, others, timer;
let term = 0;
let vote = null;
let role = "follower";
let votes; // The replicas that voted for this candidate.
const store = new Map();

const isMajority = (count) => 2 * count > others.length + 1;

function onInit(id, ids) {
  me = id;
  others = ids.filter((other) => other !== me);
  waitForLeader();
}

function onShow() {
  return { term, role, vote };
}

function onMessage(from, body) {
  if (from.startsWith("c")) return reply(from, body, apply(body));
  if (body.term > term) {
    if (role === "leader") waitForLeader();
    [term, vote, role] = [body.term, null, "follower"];
  }
  if (body.type === "vote") onVote(from, body);
  if (body.type === "voted") onVoted(from, body);
  if (body.type === "append") onAppend(from, body);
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
  sendHeartbeats();
}

// Heartbeats (§5.2)
function sendHeartbeats() {
  clearTimer(timer);
  timer = setTimer(HEARTBEAT_MS, sendHeartbeats);
  for (const other of others) send(other, { type: "append", term });
}

function onAppend(from, body) {
  // The answer shows an old leader the newer term.
  if (body.term < term) return send(from, { type: "appended", term });
  role = "follower";
  waitForLeader();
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
