/** The verdict at the top of a report. */
import { verdict } from "../../src/features/report/verdict.js";
import { expect, test } from "../cluster.js";
import { longRun } from "../long-run.mjs";
import { textIn, textsIn } from "../rendered.js";

test("a named test has its claim and its rule, and has not passed if it was not reached", () => {
  const run = { ...longRun(80, 3), seed: 1, stage: "elections" };
  const named = { name: "own-vote", claim: "a candidate votes", rule: "Set `vote`." };
  const passed = verdict({ ...run, test: { ...named, status: "passed" } });
  expect(textsIn(passed, ".source")[0]).toMatch(/· test own-vote\s+Passed/);
  expect(textsIn(passed, ".test")).toEqual(["Test: A candidate votes. Requirement: Set vote."]);
  const unreached = verdict({
    ...run,
    test: { ...named, status: "not_reached", reason: "n1 slept" },
  });
  expect(textIn(unreached)).toMatch(/Not reached.*n1 slept\./s);
});
