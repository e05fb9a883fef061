/** The named tests of a stage in the workbench: their checklist and their verdicts. */

import { STAGES } from "../../src/base/text/stage-names.js";
import { expect, test } from "../cluster.js";
import { textIn, textsIn } from "../rendered.js";
import { afterRun, page as model } from "./model/bench.js";
import { solution } from "./workbench.js";

for (const stage of STAGES) {
  test(`the solution of ${stage} reaches and passes every test of its stage`, async () => {
    const { checklist, signs } = await afterRun(solution(stage), stage);
    expect(textsIn(checklist, ".passed")).toEqual(
      expect.arrayContaining(textsIn(checklist, ".named")),
    );
    expect(signs).toMatch(/^✓{6,}$/);
  });
}

test("a crash in a test has its line, and each test has its sign", async () => {
  const { verdict, signs, checklist } = await afterRun(model.EXAMPLES.skeleton.code, "store");
  expect(verdict).toMatch(/Line 18: .*"read".*Test: A read returns/s);
  expect(signs).toMatch(/^✓✗––✗–/);
  for (const [status, sign] of [
    ["failed", "✗"],
    ["not_reached", "–"],
  ] as const) {
    expect(textsIn(checklist, `li.${status}`)).toHaveLength(signs.split(sign).length - 1);
  }
  expect(textIn(checklist)).toContain("Not reached: another rule broke first (n1 threw an error)");
});

test("an endless loop or a syntax error ends the tests", async () => {
  const loop = await afterRun(
    solution("store").replace(/"read"\)\s+return/, '"read") for (;;) value ='),
    "store",
  );
  expect(loop.verdict).toMatch(/endless loop\s+Line 11:/);
  expect(loop.signs).toMatch(/^✓✗–{4,}$/);

  const syntax = await afterRun("\nlet let;", "store");
  expect(syntax.verdict).toMatch(/Line 2: SyntaxError(?!.*Requirement:)/s);
  expect(syntax.signs).toMatch(/^✗–{5,}$/);
});

test("a new run closes the old verdict, and opens its first failure before the last test", async () => {
  const workbench = new model.Workbench(() => undefined);
  const settings = { stage: "store", nodes: 1, runs: 0, faults: [] } as const;
  workbench.use("let let;", settings);
  await workbench.run("let let;", settings);
  expect(workbench.player.failure?.title).toBe("The code has a syntax error");

  const code = model.EXAMPLES.skeleton.code;
  const finished: unknown[] = [];
  workbench.use(code, settings);
  const running = workbench.run(code, settings, (show) => {
    finished.push(workbench.campaign?.results.checklist?.rows.map(({ status }) => status));
    return show();
  });
  expect(workbench.player.failure).toBeUndefined();
  await running;
  expect(finished).toEqual([["passed", "failed"]]);
  expect(workbench.player.failure?.title).toBe("n1 threw an error");
});
