// A key-value store on Raft. The section numbers refer to the Raft paper.
let me, others, timer;
// log[0] is a placeholder: entries count from 1.
let { term, vote, log } = disk.load() ?? { term: 0, vote: null, log: [{ term: 0 }] };
let role = "follower";
let commit = 0;
let votes; // The votes that a candidate has received.
let next, match; // For each follower: the next index to send, and the last index that it has.
const store = new Map();

const last = () => log.length - 1;
const isMajority = (count) => 2 * count > others.length + 1;
const persist = () => disk.save({ term, vote, log });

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
    persist();
  }
  if (body.type === "vote") onVote(from, body);
  if (body.type === "voted") onVoted(from, body);
  if (body.type === "append") onAppend(from, body);
  if (body.type === "appended") onAppended(from, body);
}

// Elections (§5.2, §5.4.1)
function waitForLeader() {
  clearTimer(timer);
  timer = setTimer(200 + 200 * Math.random(), startElection);
}

function startElection() {
  [term, vote, role, votes] = [term + 1, me, "candidate", new Set()];
  persist();
  waitForLeader();
  const request = { type: "vote", term, last: last(), lastTerm: log[last()].term };
  for (const other of others) send(other, request);
  onVoted(me, { term, granted: true });
}

function onVote(from, body) {
  const lastTerm = log[last()].term;
  const isBehind = body.lastTerm === lastTerm ? body.last < last() : body.lastTerm < lastTerm;
  const isFree = vote === null || vote === from;
  const granted = body.term === term && isFree && !isBehind;
  if (granted) {
    vote = from;
    persist();
    waitForLeader();
  }
  send(from, { type: "voted", term, granted });
}

function onVoted(from, body) {
  if (role !== "candidate" || body.term !== term || !body.granted) return;
  if (!isMajority(votes.add(from).size)) return;
  console.log("elected by", [...votes].join(", "));
  role = "leader";
  next = Object.fromEntries(others.map((other) => [other, log.length]));
  match = Object.fromEntries(others.map((other) => [other, 0]));
  propose({}); // An empty entry of this term commits those before it.
}

// The log (§5.3, §5.4.2)
function propose(entry) {
  log.push({ term, ...entry });
  persist();
  replicate();
  countCopies();
}

function replicate() {
  clearTimer(timer);
  timer = setTimer(60, replicate);
  for (const other of others) {
    const prev = next[other] - 1;
    const entries = log.slice(prev + 1, prev + 21);
    send(other, { type: "append", term, prev, prevTerm: log[prev].term, commit, entries });
  }
}

// The answer has an index up to which the two logs are known to match.
function onAppend(from, body) {
  const answer = (ok, index) => send(from, { type: "appended", term, ok, index });
  if (body.term < term) return answer(false, commit);
  role = "follower";
  waitForLeader();
  if (log[body.prev]?.term !== body.prevTerm) return answer(false, commit);
  let index = body.prev;
  for (const entry of body.entries) {
    index += 1;
    if (log[index]?.term !== entry.term) log.splice(index, Infinity, entry);
  }
  persist();
  commitUpTo(Math.min(body.commit, index));
  answer(true, index);
}

function onAppended(from, body) {
  if (role !== "leader" || body.term !== term) return;
  if (body.ok) match[from] = Math.max(match[from], body.index);
  next[from] = Math.max(match[from], Math.min(body.index, last())) + 1;
  countCopies();
}

function countCopies() {
  for (let index = last(); index > commit && log[index].term === term; index--) {
    const copies = 1 + others.filter((other) => match[other] >= index).length;
    if (isMajority(copies)) commitUpTo(index);
  }
}

// Clients (§8)
function onRequest(client, command) {
  if (role !== "leader") reply(client, command, { type: "error", code: 11 });
  else propose({ client, command });
}

function commitUpTo(index) {
  while (commit < index) {
    const { client, command } = log[++commit];
    const result = command && apply(command);
    if (result && role === "leader") reply(client, command, result);
  }
}

function apply({ type, key, value, from, to }) {
  if (type !== "write" && !store.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { type: "read_ok", value: store.get(key) };
  if (type === "cas" && store.get(key) !== from) return { type: "error", code: 22 };
  store.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}
