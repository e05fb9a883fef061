/** Chooses the sentences below a table, and the runs that demonstrate them. */
import figure from "../../../../../src/text/en/figure-labels.json" with { type: "json" };
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import type { FigureCell, FigureRunRequest } from "../../../../pkg/raftarium.js";
import { say, worded } from "../../../base/text/say.js";
import type { Given } from "./given.js";

export interface Finding {
  /** The answer, which is emphasised. */
  readonly claim: string;
  readonly reason: string;
  readonly demos: readonly Demo[];
  readonly tone?: "good" | "bad" | undefined;
}

/** A run that the reader can start. */
export interface Demo {
  readonly label: string;
  /** A getter, because the language may change during the run. */
  readonly title: string;
  readonly request: FigureRunRequest;
}

/** A replica or one of its entries. */
export interface Choice {
  readonly row: number;
  readonly index?: number | undefined;
}

/** Returns the replica that the answers describe until the reader chooses: the leader, or else a winner. */
export function firstChoice({ table, answers }: Given): Choice {
  const leader = table.rows.findIndex(({ leader, crashed }) => leader && !crashed);
  const winner = answers.ballots.findIndex(({ wins }) => wins);
  return { row: leader >= 0 ? leader : Math.max(0, winner) };
}

export function findingsOf(given: Given, choice: Choice): Finding[] {
  return given.answers.occurs === false
    ? [occurrence(given)]
    : [election(given, choice.row), safety(given, choice), occurrence(given)];
}

export function occurrence(given: Given): Finding {
  const text = worded(given.sentences.occurs);
  const isImpossible = given.answers.occurs === false;
  const history = {
    label: words.run_history,
    get title() {
      return words.title_history;
    },
    request: { history: {} },
  };
  const claim = given.answers.further_replicas.length > 0 ? words.too_few : words.impossible;
  return isImpossible
    ? { claim, reason: text, demos: [], tone: "bad" }
    : { claim: text, reason: "", demos: runnable(given, [history]) };
}

export function election(given: Given, row: number): Finding {
  const { crashed, leader } = given.table.rows[row] ?? {};
  const repair = {
    label: words.run_repair,
    get title() {
      return say(words.title_repair, { name: given.name(row) });
    },
    request: { repair: { row } },
  };
  const canLead = leader || given.answers.ballots[row]?.wins;
  return {
    claim: worded(given.sentences.winners),
    reason: worded(given.sentences.ballots[row] ?? ""),
    demos: crashed ? [] : runnable(given, [vote(given, row), ...(canLead ? [repair] : [])]),
  };
}

export function vote(given: Given, row: number): Demo {
  return {
    label: words.run_vote,
    get title() {
      return say(words.title_vote, { name: given.name(row) });
    },
    request: { election: { row } },
  };
}

/** Names the safe entries. Also describes the chosen entry, or else the first one that is not safe. */
export function safety(given: Given, { row, index }: Choice): Finding {
  const first = given.table.first_index;
  const last = given.answers.safe_through ?? 0;
  const rows = [row, ...given.table.rows.keys()];
  const name = given.name(rows.find((row) => given.fate({ row, index: last }) === "safe") ?? row);
  const claim =
    last < first
      ? figure.none_safe
      : last === first
        ? say(words.one_safe, { index: last, name })
        : say(words.many_safe, { first, last, name });

  const unsafe = rows.map((row) => ({
    row,
    index: first + (given.answers.fates[row] ?? []).findIndex((fate) => fate !== "safe"),
  }));
  const cell = [
    ...(index === undefined ? [] : [{ row, index }]),
    ...unsafe.filter((cell) => given.fate(cell) === "may_be_lost"),
    ...unsafe,
  ].find((cell) => given.fate(cell));
  return { claim, reason: "", demos: [], ...(cell && aboutEntry(given, cell)) };
}

function aboutEntry(given: Given, cell: FigureCell): Pick<Finding, "reason" | "demos"> {
  const [{ index }, name] = [cell, given.name(cell.row)];
  const loss = runnable(given, [
    {
      label: say(words.run_loss, { index, name }),
      get title() {
        return say(words.title_loss, { index, name });
      },
      request: { loss: cell },
    },
  ]);
  switch (given.fate(cell)) {
    case "safe":
      return { reason: say(words.entry_safe, { index, name }), demos: [] };
    case "may_be_lost":
      return { reason: say(words.entry_may_be_lost, { index, name }), demos: loss };
    case "never_committed":
      return { reason: say(words.entry_never_committed, { index, name }), demos: loss };
    default:
      return { reason: say(words.entry_undecided, { index, name }), demos: [] };
  }
}

/** Every run begins with a history of the logs, so there is none unless the search has found one. */
function runnable(given: Given, demos: Demo[]): Demo[] {
  return given.answers.occurs ? demos : [];
}
