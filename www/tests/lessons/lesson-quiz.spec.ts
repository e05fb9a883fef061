/** The tables of logs that close lessons 3 and 4, and those of “More practice”. */

import { practiceTable } from "../../src/features/authoring/logs/practice.js";
import { questionsOf } from "../../src/features/authoring/logs/quiz.js";
import { expect, test } from "../cluster.js";
import { given } from "../logs/tables.js";
import { EVERY_CASE, seeds } from "../wide.js";
import { CHAPTERS } from "./lesson-files.js";

test("the longest log loses in lesson 3's table, and a majority is not safe in lesson 4's", () => {
  const answers = [2, 3].map((chapter) => {
    const { occurs, ballots, safe_through } = given(
      CHAPTERS[chapter]?.quiz?.join("\n") ?? "",
    ).answers;
    return [occurs, ballots.map(({ wins }) => wins), safe_through];
  });
  expect(answers).toEqual([
    [true, [false, true, true], 3],
    [true, [true, true, true, false, true], 2],
  ]);
});

test("tables for practice have all their answers", { tag: "@wide" }, () => {
  for (const replicas of [3, 5]) {
    for (const seed of seeds(EVERY_CASE ? 40 : 10, 0)) {
      const table = given(practiceTable(replicas, seed).join("\n"));
      const count = table.answers.occurs ? 3 : 1;
      expect(questionsOf(table), `seed ${seed}\n${table.text}`).toHaveLength(count);
    }
  }
});

// Other seeds could miss these bounds by chance.
test("the first tables for practice differ, and some cannot occur", () => {
  for (const replicas of [3, 5]) {
    const tables = Array.from({ length: 40 }, (_, seed) =>
      given(practiceTable(replicas, seed).join("\n")),
    );
    expect(new Set(tables.map(({ text }) => text)).size).toBeGreaterThan(35);
    const impossible = tables.filter(({ answers }) => !answers.occurs).length;
    expect(impossible).toBeGreaterThan(3);
    expect(impossible).toBeLessThan(20);
    expect(practiceTable(replicas, 7)).toEqual(practiceTable(replicas, 7));
  }
});
