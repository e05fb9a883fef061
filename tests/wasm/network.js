// A perfect network for `node.rs`. A node's index is its id, and a crashed node leaves a gap.

/** @typedef {import("../../www/pkg/raftarium.js").Node} Node */
/** @typedef {import("../../www/pkg/raftarium.js").NodeRequest} NodeRequest */

/** Ticks the nodes and delivers their messages. Returns their replies. */
export function run(/** @type {Node[]} */ nodes, /** @type {number} */ ticks) {
  const replies = [];
  for (let tick = 0; tick < ticks; tick++) {
    for (const node of nodes.filter(Boolean)) {
      node.tick();
      while (node.takeWrite()) {
        const output = node.confirmWrite();
        for (const { to, bytes } of output.messages) nodes[to]?.receive(bytes);
        replies.push(...output.replies);
      }
    }
  }
  return replies;
}

/** Sends a request to one node, and returns its reply. */
export function request(/** @type {Node[]} */ nodes, /** @type {number} */ id, /** @type {NodeRequest} */ request) {
  const number = nodes[id].request(request);
  return run(nodes, 10).find((reply) => reply.request === number);
}
