/** Starts a new cluster that has the settings and the flaws of the shown moment. */
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import type { Flaw, Scenario, View } from "../../../../pkg/raftarium.js";
import { shownError } from "../../../base/text/failures.js";
import { say } from "../../../base/text/say.js";
import type { Controller } from "../../../model/controller.js";

/** Returns a scenario with the settings and the flaws of a view. Its narration would no longer fit, and is left out. */
export function withShownSettings(scenario: Scenario, view: View): Scenario {
  const { workload, protocol, snapshots, network, disk } = view;
  const timing = { ...scenario.timing, ...view.timing };
  const changed = { ...scenario, story: "", workload, protocol, snapshots, network, disk, timing };
  return withFlaws(changed, view, view.flaws);
}

/** Replaces the flaws of all replicas. The variants and the flaws of single replicas stay. */
export function withFlaws(scenario: Scenario, view: View, flaws: readonly Flaw[]): Scenario {
  const earlier: readonly unknown[] = [...view.flaws, ...view.mended_flaws];
  const kept = (scenario.rules ?? []).filter((rule) => !earlier.includes(rule));
  const flaw = flaws.find((it) => it === scenario.flaw) ?? flaws[0];
  return { ...scenario, flaw, rules: [...kept, ...flaws.filter((it) => it !== flaw)] };
}

/** Returns the seed that is in use at the shown moment. */
export function shownSeed({ run, frame, seed }: Controller): number | undefined {
  const latest = run?.latest(frame?.view.now_us ?? 0, (action) =>
    "reseed" in action ? action.reseed.seed : undefined,
  );
  return latest ?? seed;
}

/** Opens a scenario with the shown seed. If the core refuses it, keeps the run, and returns a function that says why. */
export function restart(controller: Controller, scenario: Scenario): (() => string) | undefined {
  const seed = shownSeed(controller);
  const error = controller.wanted.errorIn(scenario, seed);
  if (error) {
    return () => say(words.cannot_start, { reason: shownError(error) });
  }
  controller.open(scenario, seed);
  return undefined;
}
