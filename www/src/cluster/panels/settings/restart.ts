/** Starts a new cluster that has the settings and the flaws of the shown moment. */
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import {
  checkTest,
  type Flaw,
  type Scenario,
  type View,
  type Workload,
} from "../../../../pkg/raftarium.js";
import { shownError } from "../../../base/text/failures.js";
import { say } from "../../../base/text/say.js";
import { isSimulationError } from "../../../base/wasm/errors.js";
import { enterCore } from "../../../base/wasm/load.js";
import type { Controller } from "../../../model/controller.js";
import type { RunningWorld } from "../../../model/world/running-world.js";

/** Returns a run's scenario with the settings and the flaws of a view. Its narration would no longer fit, and is left out. */
export function withShownSettings(run: RunningWorld, view: View): Scenario {
  const { scenario } = run;
  const workload = readersWorkload(run, view);
  const { protocol, snapshots, network, disk } = view;
  const timing = { ...scenario.timing, ...view.timing };
  const changed = { ...scenario, story: "", workload, protocol, snapshots, network, disk, timing };
  return withFlaws(changed, view, view.flaws);
}

/** A test adds clients while its requests wait, which is no setting of the reader's. */
function readersWorkload(run: RunningWorld, { workload, events }: View): Workload {
  const isTests = run
    .interventionsUntil(events)
    .some(
      ({ action, by_test }) =>
        by_test &&
        "set_workload" in action &&
        action.set_workload.workload.clients === workload.clients,
    );
  return isTests ? { ...workload, clients: run.scenario.workload.clients } : workload;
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
  const field = fieldAgainstTest(scenario);
  if (field !== undefined) {
    return () => say(words.test_refuses, { field: labels()[field] ?? field });
  }
  controller.open(scenario, seed);
  return undefined;
}

/** The labels of the fields that a test may refuse, by their paths. */
const labels = (): Record<string, string> => ({
  replicas: words.replicas,
  spares: words.extra_replicas_not_members,
  workload: words.workload,
  "network.loss": words.loss,
  "protocol.reads": words.reads,
});

/** Returns the path of the first field that the scenario's test cannot run with. */
function fieldAgainstTest(scenario: Scenario): string | undefined {
  try {
    if (scenario.test !== undefined) {
      enterCore(() => checkTest(scenario));
    }
    return undefined;
  } catch (error) {
    if (!isSimulationError(error)) {
      throw error;
    }
    return error.path;
  }
}
