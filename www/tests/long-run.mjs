// A run of any length, for the report's tests and its benchmark. Leaders take turns, each is cut off in the
// end, and there is a line and a state for each message.

/** @returns {import("../src/features/report/run.js").Run} */
export function longRun(messages = 100_000, nodes = 5, clients = 3) {
  const [gapUs, perTerm] = [1000, Math.ceil(messages / 8)];
  /** @type {import("../src/features/report/run.js").Run} */
  const run = {
    judged_run: 1,
    source: "a long run",
    clock: "virtual",
    end_us: (messages + 10) * gapUs,
    nodes: Array.from({ length: nodes }, (_, at) => `n${at}`),
    clients: Array.from({ length: clients }, (_, at) => `c${at + 1}`),
    messages: [],
    operations: [],
    faults: [],
    lines: [],
    states: [],
    undecided: false,
    notes: [],
    campaign: [],
  };
  for (let at = 0; at < messages; at += 1) {
    const at_us = at * gapUs;
    if (at % 5 === 0) {
      const client = nodes + ((at / 5) % clients);
      run.operations.push({
        client,
        called_us: at_us,
        ended_us: at_us + 9 * gapUs,
        key: "x",
        asked: `write ${at}`,
        outcome: "ok",
        answer: "done",
      });
    }
    if (nodes === 0) continue;
    const term = 1 + Math.floor(at / perTerm);
    const [leader, node, index] = [term % nodes, at % nodes, 1 + Math.floor(at / nodes)];
    const to = node === leader ? (leader + 1 + (index % (nodes - 1))) % nodes : leader;
    const kind = node === leader ? "append" : "appended";
    const sinceCut = (at % perTerm) - Math.floor(perTerm * 0.9);
    if (sinceCut === 0) {
      run.faults.push({
        kind: "cut",
        nodes: [leader],
        from_us: at_us,
        until_us: term * perTerm * gapUs,
      });
    }
    const text = JSON.stringify({
      src: `n${node}`,
      dest: `n${to}`,
      body: { type: kind, term, index },
    });
    run.messages.push({
      from: node,
      to,
      sent_us: at_us,
      kind,
      text,
      ...(sinceCut >= 0 ? { lost: "cut" } : { arrived_us: at_us + 3 * gapUs }),
    });
    run.lines.push({ lane: node, at_us, text: `stored entry ${index} of term ${term}` });
    run.states.push({
      node,
      at_us,
      term,
      role: node === leader ? "leader" : "follower",
      vote: leader,
      commit: index - 1,
      log: { from: index, entries: [{ term, command: `x=${index}` }] },
    });
  }
  return run;
}

/** A history without replicas: ten clients write to five keys, and each key's order is that of the calls. */
export function longHistory(operations = 100_000) {
  const run = longRun(5 * operations, 0, 10);
  for (const [at, operation] of run.operations.entries()) {
    operation.key = `k${Math.floor(at / 3) % 5}`;
  }
  return { ...run, order: [...run.operations.keys()] };
}
