/** The player and the kept tests in a run by hand. */
import { expect, test } from "../cluster.js";
import { afterRuns, contentsOf, workbenchWith } from "./model/bench.js";
import { solution } from "./workbench.js";

test("an endless loop and a flood each stop the cluster with their cause", async () => {
  for (const [line, cause] of [
    ["for (;;) body.a = 1;", /endless loop/],
    ['for (let n = 0; n < 1500; n++) send("n1", { type: "again" });', /flood/],
  ] as const) {
    const code = `function onMessage(from, body) {\n${line}\n}`;
    const { workbench, player, settings } = workbenchWith(code, { stage: "store" });
    await player.turnTo("play");
    await player.act({ kind: "write", node: 0, key: 0, value: 7 });
    player.goTo(Number.POSITIVE_INFINITY);
    const { heading, ran = [] } = await contentsOf(workbench, settings);
    expect(heading).toMatch(cause);
    expect(Math.max(...ran), "the last line that ran").toBe(2);
  }
});

test("keeping the same actions again does not shorten their test", async () => {
  const { workbench, player } = workbenchWith(solution("store"), { stage: "store" });
  await player.turnTo("play");
  const lengths = () => workbench.kept.of("store").map(({ plan }) => plan.play?.until_us);
  workbench.keep();
  for (const { plan } of workbench.kept.of("store")) {
    Object.assign(plan.play ?? {}, { until_us: 121_000_000 });
  }
  workbench.keep();
  expect(lengths()).toEqual([121_000_000]);
});

test("a seed that is being shrunk does not replace a run that is chosen later", async () => {
  const { workbench, player } = await afterRuns(solution("store"), { runs: 2 });
  expect(workbench.campaign?.failedSeeds).toEqual([1, 2]);
  const shrinking = workbench.showSeed(2);
  expect(workbench.work).toBe("shrinks");
  await Promise.all([shrinking, player.turnTo("play")]);
  expect(player.mode).toBe("play");
});
