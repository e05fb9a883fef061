/** Makes the scene of a table of logs, with or without its answers. */

import figure from "../../../../../src/text/en/figure-labels.json" with { type: "json" };
import language from "../../../../../src/text/en/language.json" with { type: "json" };
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import type { FigureRow } from "../../../../pkg/raftarium.js";
import { joined, say } from "../../../base/text/say.js";
import type { Sheet } from "../../../picture/paint/given/plan.js";
import type { Replica, RowNote } from "../../../picture/scene/scene.js";
import type { Given } from "./given.js";

export function sheetOf(given: Given, hasAnswers: boolean): Sheet {
  const { rows, first_index: first, term } = given.table;
  const marked = hasAnswers ? given.answers.marked : [];
  const replicas = rows.map((own, row): Replica => {
    const entries = own.log?.map((entry, column) => ({
      ...entry,
      isGap: !entry,
      fate: hasAnswers ? given.fate({ row, index: first + column }) : undefined,
      isMarked: marked.some((cell) => cell.row === row && cell.index === first + column),
    }));
    return {
      id: row + 1,
      name: own.name,
      status: own.crashed ? "crashed" : "running",
      role: own.leader ? "leader" : undefined,
      log: entries && { last: first - 1 + entries.length, entries },
      note: hasAnswers && !own.crashed ? ballotNote(given, row) : stateNote(own),
    };
  });
  return {
    scene: { replicas, clients: [], messages: [], cuts: [] },
    first,
    last: Math.max(first, given.last),
    heading: hasAnswers ? words.votes_heading : undefined,
    remarks: term === undefined ? [] : [say(figure.highest_term, { term })],
  };
}

function stateNote({ leader, crashed }: FigureRow): RowNote {
  const marks = joined("phrases", [leader && figure.note_leader, crashed && figure.note_crashed]);
  return { details: marks ? [marks] : [] };
}

function ballotNote(given: Given, row: number): RowNote {
  const { wins, voters = [] } = given.answers.ballots[row] ?? {};
  if (wins === undefined) {
    return { details: [figure.label_undecided] };
  }
  // Each voter is placed on its own, so it takes the separator with it.
  const hasSpaces = given.table.rows.some(({ name }) => name.includes(" "));
  const comma = hasSpaces ? say(language.items, { first: "", second: "" }).trim() : "";
  return {
    verdict: wins ? words.yes : words.no,
    details: voters.map((voter, at) => given.name(voter) + (at < voters.length - 1 ? comma : "")),
    isSuccess: wins,
  };
}
