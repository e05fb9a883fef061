// Stage "store": one replica answers read, write and cas.
const store = new Map();

function onMessage(from, body) {
  if (from.startsWith("c")) reply(from, body, apply(body));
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

// The rest is for the stage "elections". The stage "store" needs none
// of it.
let me, others, timer;
let term = 0;
let role = "follower";
let vote = null;

// Runs at the start, with this replica's name and the names of all
// replicas.
function onInit(id, ids) {
  me = id;
  others = ids.filter((other) => other !== me);
  // To start the timer: restartElectionTimer();
}

function restartElectionTimer() {
  clearTimer(timer);
  timer = setTimer(300 + 300 * Math.random(), onElectionTimeout);
}

function onElectionTimeout() {
  // Start an election here. The other replicas get your messages in
  // onMessage:
  // for (const other of others) send(other, { type: "vote", term });
}

// Returns the state report, which the judge reads after each message
// and timer.
function onShow() {
  // To report elections: return { term, role, vote };
  return {};
}
