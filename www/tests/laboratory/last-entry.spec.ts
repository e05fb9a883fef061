/** The page compares logs by their last entries, also if a snapshot has replaced them. */
import { lastEntryOf } from "../../src/base/wasm/logs.js";
import { canWin } from "../../src/base/wasm/reach.js";
import { expect } from "../cluster.js";
import { sceneNow } from "../geometry/moments.js";
import { test } from "./model.js";

test("a snapshot changes neither a log's last entry, nor who can win", ({ lab }) => {
  const actions = [{ at_us: 10_000, do: { time_out: { replica: 1 } } }];
  const settings = { candidates_catch_up: false, snapshots: { retain_entries: 0 } };
  lab.open({ replicas: 3, seed: 1, actions, ...settings });
  expect(lab.view.replicas.map(lastEntryOf)[0]).toEqual({ term: 0, index: 0 });
  lab.goTo(200_000);
  // R3 misses the no-op of term 2, and its own term rises beyond that.
  lab.apply({ isolate: { replica: 3 } });
  lab.apply({ time_out: { replica: 2 } });
  lab.goTo(1_500_000);
  lab.apply({ heal_all: {} });
  expect(lab.view.replicas[2]?.term).toBeGreaterThan(2);

  const expectLastEntries = () => {
    const { view, simulation } = lab;
    const last = [2, 2, 1].map((term) => ({ term, index: term }));
    expect(view.replicas.map(lastEntryOf)).toEqual(last);
    expect([1, 2, 3].map((id) => lastEntryOf(simulation.replica(id, 0).view))).toEqual(last);
    expect(sceneNow(simulation).replicas.map(({ log }) => log?.lastTerm)).toEqual([2, 2, 1]);
  };
  const winners = () => lab.view.replicas.filter((it) => canWin(lab.view, it)).map(({ id }) => id);
  expectLastEntries();
  expect(winners()).toEqual([1, 2]);
  for (const replica of [3, 1, 2]) {
    lab.apply({ take_snapshot: { replica } });
    expect(lab.view.replicas[replica - 1]?.log.terms).toEqual([]);
    expectLastEntries();
    expect(winners()).toEqual([1, 2]);
  }
});
