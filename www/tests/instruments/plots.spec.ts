/** The numbers of “Plots”. */
import { CHARTS, intervalsOf } from "../../src/features/lab/watch/charts.js";
import type { Series } from "../../src/features/lab/watch/reports.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";

test("a redirect counts although its request is then answered", async ({ lab }) => {
  const leader = lab.elect();
  lab.apply({ mislead: { client: 1, replica: (leader % 5) + 1 } });
  lab.goTo(lab.view.now_us + 100_000);
  await lab.send({ put: { key: "x", value: "1" } });
  const samples = [{ to_us: 1_000_000, levels: { counters: lab.view.counters } }];
  const [second] = intervalsOf({ width_us: 1_000_000, samples } as unknown as Series);
  const lines = CHARTS.flatMap((chart) => chart.lines);
  const rateOf = (column: string) => second && lines.find((it) => it.column === column)?.of(second);
  expect([rateOf("answered_per_s"), rateOf("redirected_per_s")]).toEqual([1, 1]);
});
