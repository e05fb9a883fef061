/** The questions of a quiz, and the replies to a reader's answers. A question that the search left open is not asked. */

import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import { joined } from "../../../base/text/say.js";
import { election, type Finding, firstChoice, occurrence, safety } from "./findings.js";
import type { Given } from "./given.js";

export interface Question {
  readonly text: string;
  readonly options: readonly { readonly value: number; readonly label: string }[];
  /** True if any number of options may be correct. */
  readonly isMultiple?: boolean;
  reply(values: readonly number[]): Finding;
}

export function questionsOf(given: Given): Question[] {
  const { occurs, ballots, fates } = given.answers;
  const knowsWinners = occurs !== false && ballots.some(({ wins }) => wins !== undefined);
  const knowsFates = fates.flat().length > 0 && !fates.flat().includes("undecided");
  return [
    ...(occurs === undefined ? [] : [askOccurs(given)]),
    ...(knowsWinners ? [askWinners(given)] : []),
    ...(knowsFates ? [askSafe(given)] : []),
  ];
}

function askOccurs(given: Given): Question {
  return {
    text: words.ask_occurs,
    options: [
      { value: 1, label: words.answer_yes },
      { value: 0, label: words.answer_no },
    ],
    reply: ([value]) => graded(Boolean(value) === given.answers.occurs, occurrence(given)),
  };
}

function askWinners(given: Given): Question {
  const { ballots } = given.answers;
  const rows = [...ballots.keys()].filter((row) => ballots[row]?.wins !== undefined);
  return {
    text: words.ask_winners,
    options: rows.map((row) => ({ value: row, label: given.name(row) })),
    isMultiple: true,
    reply(values) {
      const wrong = [...values, ...rows].find((row) => values.includes(row) !== ballots[row]?.wins);
      return graded(wrong === undefined, election(given, wrong ?? firstChoice(given).row));
    },
  };
}

function askSafe(given: Given): Question {
  const none = given.table.first_index - 1;
  const index = given.answers.safe_through ?? none;
  const row = Math.max(
    0,
    given.table.rows.findIndex((_, row) => given.fate({ row, index }) === "safe"),
  );
  return {
    text: words.ask_safe,
    options: Array.from({ length: given.last - none + 1 }, (_, at) => ({
      value: none + at,
      label: at === 0 ? words.answer_none : String(none + at),
    })),
    reply: ([value = none]) =>
      graded(value === index, safety(given, value < index ? { row, index } : { row })),
  };
}

function graded(isCorrect: boolean, { claim, reason, demos }: Finding): Finding {
  return {
    claim: isCorrect ? words.correct : words.wrong,
    reason: joined("sentences", [claim, reason]),
    demos: demos.slice(0, 1),
    tone: isCorrect ? "good" : "bad",
  };
}
