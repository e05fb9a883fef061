/** Makes tables of logs for practice. The core answers their questions, so a table only has to be interesting. */
import { replicaName } from "../../../base/text/names.js";

/** The logs stay this short, so that a table fits a phone. */
const ENTRIES_MAX = 6;
/** One table in this many has an altered entry, so that “Can these logs occur?” is a real question. */
const ALTERED_EVERY = 3;

type Below = (bound: number) => number;

/** Returns the rows of a table of three or more replicas. The same seed always gives the same table. */
export function practiceTable(replicas: number, seed: number): string[] {
  const below = randomFrom(seed);
  let logs: number[][];
  do {
    logs = history(replicas, below);
  } while (!hasConflict(logs) || logs.some(({ length }) => length > ENTRIES_MAX));
  if (below(ALTERED_EVERY) === 0) {
    const log = logs[below(replicas)] ?? [];
    const others = logs.flat().filter((term) => term !== log.at(-1));
    log.splice(-1, 1, others[below(others.length)] ?? 1);
  }
  return logs.map((log, row) => `${replicaName(row + 1)}: ${log.join(" ")}`);
}

/** Lets a few leaders follow each other. Each writes entries, and gets some of its log to some replicas. */
function history(replicas: number, below: Below): number[][] {
  let logs = Array.from({ length: replicas }, () => [1]);
  const terms = 3 + below(2);
  for (let term = 1; term <= terms; term += 1) {
    const electable = logs.filter(
      (log) => 2 * logs.filter((voter) => isUpToDate(log, voter)).length > replicas,
    );
    const leader = electable[below(electable.length)] ?? [];
    leader.push(...Array<number>(1 + below(2)).fill(term));
    logs = logs.map((log) => {
      const sent = below(2) === 0 ? [] : leader.slice(0, leader.length - below(2));
      return sent.every((entry, at) => entry === log[at]) ? log : sent;
    });
  }
  return logs;
}

/** The voting rule (§5.4.1). */
function isUpToDate(log: readonly number[], voter: readonly number[]): boolean {
  return ((log.at(-1) ?? 0) - (voter.at(-1) ?? 0) || log.length - voter.length) >= 0;
}

function hasConflict(logs: readonly number[][]): boolean {
  return logs.some((a) => logs.some((b) => a.some((term, at) => term !== (b[at] ?? term))));
}

/** SplitMix32, whose streams differ even for neighbouring seeds. */
export function randomFrom(seed: number): Below {
  let state = seed;
  return (bound) => {
    state = (state + 0x9e3779b9) | 0;
    let bits = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    bits = Math.imul(bits ^ (bits >>> 15), 0x735a2d97);
    return ((bits ^ (bits >>> 15)) >>> 0) % bound;
  };
}
