/** The tools of `cargo xtask score --only mutants`, which CI does not run as a whole. */
import { expect, test } from "@playwright/test";

import harmless from "../mutants/harmless.json" with { type: "json" };
import { failedTest, Replicas, SOLUTION } from "../mutants/judge.mjs";
import { mutantsOf } from "../mutants/mutate.mjs";

test("a mutant differs in one statement, condition, comparison or number", () => {
  expect(mutantsOf("/* § */ if (a < 1) b();").map(({ code }) => code.slice(8))).toEqual([
    "if (!(a < 1)) b();",
    "if (true) b();",
    "if (a <= 1) b();",
    "if (a > 1) b();",
    "if (a < 2) b();",
    "if (a < 0) b();",
    "if (a < 1) ;",
  ]);
});

test("every reason is for a mutant of today's solution", () => {
  const names = mutantsOf(SOLUTION).map(({ name }) => name);
  expect(names.length).toBeGreaterThanOrEqual(300);
  const listed = harmless.flatMap(({ mutants }) => mutants);
  expect(listed.filter((name) => !names.includes(name))).toEqual([]);
});

test("the last solution passes the tests of all stages, and an endless mutant fails", () => {
  expect(failedTest(new Replicas(SOLUTION))).toBeUndefined();
  const endless = new Replicas(SOLUTION.replace("me = id;", "while (id);"));
  expect([failedTest(endless), endless.hangs()]).toEqual(["store, write", true]);
});
