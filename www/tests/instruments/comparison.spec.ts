/** The sentences and the numbers of a comparison's verdict. */
import type { CompareReport } from "../../pkg/raftarium.js";
import { amount, verdicts } from "../../src/features/lab/compare/wording.js";
import { expect, test } from "../cluster.js";

test("the verdict never sets a number against itself", () => {
  const verdict = (...means: number[]) => {
    const sides = means.map((mean) => ({ mean }));
    const contrasts = [{ measure: "answered", difference: "higher", sides }];
    return verdicts({ contrasts, pairs: [] } as unknown as CompareReport).join();
  };
  expect(verdict(39.6, 40.2)).toContain("(40.2 against 39.6)");
  expect(verdict(40.01, 40.04)).toContain("no clear difference");
});

test("a measured time is rounded, and not cut off", () => {
  const shown = [379_600, 999_600, 1_058_950, 12_346_000, 1_234].map((us) =>
    amount("latency_us", us),
  );
  expect(shown).toEqual(["380 ms", "1.00 s", "1.06 s", "12.35 s", "1.23 ms"]);
});

test("a side gets no credit for work that it did not do, or did unsafely", () => {
  /**
   * Returns the verdict when B is better in `measure`, and A and B have these numbers of answers.
   */
  const verdict = (measure: string, answers: number[], broken = false) => {
    const sides = (means: number[]) => means.map((mean) => ({ mean }));
    const contrasts = [
      { measure, difference: "lower", sides: sides([90_300, 54_700]) },
      { measure: "answered", difference: "unclear", sides: sides(answers) },
    ];
    const pairs = [[{ broken: false }, { broken }]];
    return verdicts({ contrasts, pairs } as CompareReport).join(" ");
  };
  expect(verdict("latency_us", [40, 39])).toContain("On average B has a lower latency");
  for (const answers of [
    [40, 1.8],
    [40, 30],
    [2, 1.9],
  ]) {
    expect(verdict("latency_us", answers)).toBe(
      `B gets no credit for a lower latency, because it answered too few operations (${answers[1]} per run).`,
    );
  }
  for (const measure of ["messages", "elections", "longest_wait_us", "leaderless_us"]) {
    expect(verdict(measure, [40, 30])).toContain("On average B has");
    expect(verdict(measure, [40, 1.8])).toMatch(/^B gets no credit for/);
  }
  expect(verdict("latency_us", [40, 40], true)).toMatch(/^B gets no credit .* a read was stale/);
});
