// Each replica runs this code. So far each keeps a store of its own and talks to
// nobody: press Run, and see what goes wrong. Then make it Raft, step by step.
// "Raft's rules, in short" on this page has the details.
//
// 1. Elect a leader. The others answer clients with error 11.
// 2. Put each request into the leader's log, and copy the log to the others.
// 3. Commit an entry of the leader's term, and all before it, when a majority has it.
//    Carry committed requests out. Only then answer.
// 4. Keep term, vote and log with disk.save(). From then on replicas are killed, too.
let me, others;
let term = 0;
let vote = null;
let role = "follower"; // Or "candidate", or "leader".
let log = [{ term: 0 }]; // Entries are { term, client, command }, and count from 1.
let commit = 0;
const store = new Map();

function onInit(id, ids) {
  me = id;
  others = ids.filter((other) => other !== me);
  setTimer(200 + 200 * Math.random(), () => {
    console.log("I have heard of no leader");
    // for (const other of others) send(other, { type: "vote", term });
  });
}

function onMessage(from, body) {
  if (from.startsWith("c")) {
    reply(from, body, carryOut(body));
  } else {
    console.log(from, "says", body);
  }
}

// The report draws this, and the judge checks it against the rules of Raft.
function onShow() {
  return { term, role, vote, commit, log };
}

function carryOut({ type, key, value, from, to }) {
  if (type !== "write" && !store.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { type: "read_ok", value: store.get(key) };
  if (type === "cas" && store.get(key) !== from) return { type: "error", code: 22 };
  store.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}
