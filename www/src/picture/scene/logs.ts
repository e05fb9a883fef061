/** Reads the logs of a scene. */
import { compareLogs } from "../../base/wasm/logs.js";
import type { Log, LogsSummary, Replica, Scene, Slot } from "./scene.js";

export type EntryReader = (
  replica: number,
  first: number,
  count: number,
  withCommands: boolean,
) => readonly Slot[];

/** Returns the contents of a replica's log at `count` indices, from `first` on. */
export function slotsOf(
  { id, log }: Replica,
  look: { readonly readEntries?: EntryReader | undefined },
  first: number,
  count: number,
  withCommands = true,
): readonly Slot[] {
  if (log && !log.entries && look.readEntries) {
    return look.readEntries(id, first, count, withCommands);
  }
  return Array.from({ length: count }, (_, at) => slotAt(log, first + at));
}

/** Returns the highest index in any log. */
export function lastIndexOf({ replicas }: Scene): number {
  return Math.max(0, ...replicas.map(({ log }) => log?.last ?? 0));
}

export function lastTermOf({ log }: Replica): number | undefined {
  return log?.lastTerm ?? log?.entries?.at(-1)?.term;
}

/** Returns the scene's summary of its logs, or makes one from their entries. */
export function summaryOf({ logs, replicas }: Scene): LogsSummary {
  if (logs) {
    return logs;
  }
  // Long logs change far less often than they are drawn.
  const all = replicas.map(({ log }) => log?.entries);
  const key = all.find((entries) => entries !== undefined) ?? all;
  const known = summaries.get(key);
  const isCurrent =
    known?.all.length === all.length && known.all.every((entries, at) => entries === all[at]);
  const summary = isCurrent ? known.summary : summarise(replicas);
  summaries.set(key, { all, summary });
  return summary;
}

const summaries = new WeakMap<object, { all: Log["entries"][]; summary: LogsSummary }>();

function summarise(replicas: readonly Replica[]): LogsSummary {
  const endOf = (it: Replica) => ({ term: lastTermOf(it) ?? 0, index: it.log?.last ?? 0 });
  const [newest] = replicas.toSorted((a, b) => compareLogs(endOf(b), endOf(a)));
  const { last = 0, entries = [] } = newest?.log ?? {};
  const runs: { first: number; term: number }[] = [];
  let differ: LogsSummary["differ"];
  for (const [at, { term = 0 }] of entries.entries()) {
    const index = last - entries.length + 1 + at;
    if (runs.at(-1)?.term !== term) {
      runs.push({ first: index, term });
    }
    const conflicts = ({ log }: Replica) => {
      const other = slotAt(log, index);
      return typeof other === "object" && (other.term ?? term) !== term;
    };
    if (term > 0 && replicas.some(conflicts)) {
      differ = { first: differ?.first ?? index, last: index };
    }
  }
  return { newest: newest?.id ?? 0, runs, differ };
}

function slotAt(log: Log | undefined, index: number): Slot {
  const { last = 0, entries = [] } = log ?? {};
  const at = index - 1 - (last - entries.length);
  return at < 0 ? "snapshot" : entries[at];
}
