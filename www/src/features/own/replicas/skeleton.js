// Each replica runs this code. "Functions", beside the task, lists
// what it can use.
const store = new Map();

// Handles a message from a client, such as "c1". In later stages,
// replicas send messages too.
function onMessage(from, body) {
  if (from.startsWith("c")) reply(from, body, apply(body));
}

// Applies a request to the store, and returns the answer.
function apply(request) {
  if (request.type === "write") {
    store.set(request.key, request.value);
    return { type: "write_ok" };
  }
  // Your turn: answer "read" and "cas".
  throw new Error(`apply() does not handle "${request.type}" yet`);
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
