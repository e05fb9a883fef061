/** Describes a log entry: its content, and the replicas that have it. */
import words from "../../../../src/text/en/entries.json" with { type: "json" };
import type { EntryView, ReplicaView } from "../../../pkg/raftarium.js";
import { clientName, entryText, replicaNames, sentence } from "./names.js";
import { type Forms, joined, say } from "./say.js";

/**
 * A number that encodes the entry at one index of a replica's log: twice its term, plus 1 for a
 * configuration. It is 0 if there is no entry, and negative if a snapshot has replaced the entry.
 * See `Simulation.logWindow`.
 */
export type Cell = number;

/** Describes an entry, such as "Index 12, term 3: put x = 1, from C2." */
export function entryLine(entry: EntryView): string {
  const { index, term, command, membership } = entry;
  const said = entryText(entry);
  if (command) {
    return say(words.line_from, { index, term, entry: said, client: clientName(command.client) });
  }
  return membership
    ? say(words.line, { index, term, entry: said })
    : say(words.line_no_op, { index, term, entry: said });
}

/**
 * Describes which replicas have an entry, which have replaced that index with a snapshot, which
 * have a different entry there, which have none, and which know that the entry is committed.
 */
export function holdersText(
  index: number,
  term: number,
  replicas: readonly ReplicaView[],
  cells: readonly Cell[],
): string {
  // Negative: within a snapshot. 0: no entry. Otherwise twice the term, plus 1 for a configuration.
  const isSame = (cell: Cell) => cell > 0 && Math.floor(cell / 2) === term;
  const describe = (sentence: Forms, holds: (cell: Cell, replica: ReplicaView) => boolean) => {
    const ids = replicas.filter((it, at) => holds(cells[at] ?? 0, it)).map(({ id }) => id);
    return ids.length > 0 && say(sentence, { count: ids.length, replicas: replicaNames(ids) });
  };
  const parts = [
    describe(words.have_it, isSame),
    describe(words.have_snapshot, (cell) => cell < 0),
    describe(words.have_other, (cell) => cell > 0 && !isSame(cell)),
    describe(words.have_none, (cell) => cell === 0),
  ];
  const knowing = describe(words.know, (cell, it) => isSame(cell) && it.commit_index >= index);
  return joined("sentences", [sentence(joined("clauses", parts)), knowing || words.none_knows]);
}

/**
 * The reason why replicas share a row of the log table. `level` logs keep up, `behind` logs lag,
 * and `apart` logs have diverged. `alone` is a row of one replica, such as a leader, and `mixed`
 * collects the rows that do not fit.
 */
export type Sharing = "alone" | "level" | "behind" | "apart" | "paused" | "crashed" | "mixed";

/** Returns the label of a shared row, such as "45 keep up" or "3 crashed". */
export function sharingText(sharing: Sharing, replicas: number): string {
  return say(words[`sharing_${sharing}`], { replicas });
}
