/** A log entry in a few words: what it holds, and who has it. */
import words from "../../../src/text/en/entries.json" with { type: "json" };
import type { EntryView, ReplicaView } from "../../pkg/raftarium.js";
import { clientName, entryText, replicaNames } from "./names.js";
import { type Forms, say } from "./say.js";

/** What the log of a replica has at an index; see `Simulation.logWindow`. */
export type Cell = number;

/** "Index 12, term 3: put x = 1, from C2." */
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

/** Who has that entry, who has another in its place, who has none. One sentence each. */
export function holdersText(
  index: number,
  term: number,
  replicas: readonly ReplicaView[],
  cells: readonly Cell[],
): string {
  // Negative: within a snapshot. 0: no entry. Otherwise twice the term, plus 1 for a configuration.
  const isSame = (cell: Cell) => cell > 0 && Math.floor(cell / 2) === term;
  const tell = (sentence: Forms, holds: (cell: Cell, replica: ReplicaView) => boolean) => {
    const ids = replicas.filter((it, at) => holds(cells[at] ?? 0, it)).map(({ id }) => id);
    return ids.length > 0 && say(sentence, { count: ids.length, replicas: replicaNames(ids) });
  };
  const parts = [
    tell(words.have_it, isSame),
    tell(words.have_snapshot, (cell) => cell < 0),
    tell(words.have_other, (cell) => cell > 0 && !isSame(cell)),
    tell(words.have_none, (cell) => cell === 0),
  ];
  const knowing = tell(words.know, (cell, it) => isSame(cell) && it.commit_index >= index);
  return `${parts.filter(Boolean).join("; ")}. ${knowing || words.none_knows}`;
}

/** What is common to replicas that share a row of the table of logs. */
export type Sharing = "alone" | "level" | "behind" | "apart" | "paused" | "crashed" | "mixed";

const SHARING: Record<Sharing, string> = {
  alone: words.sharing_alone,
  level: words.sharing_level,
  behind: words.sharing_behind,
  apart: words.sharing_apart,
  paused: words.sharing_paused,
  crashed: words.sharing_crashed,
  mixed: words.sharing_mixed,
};

/** "45 keep up", "3 crashed". */
export function sharingText(sharing: Sharing, replicas: number): string {
  return say(SHARING[sharing], { replicas });
}
