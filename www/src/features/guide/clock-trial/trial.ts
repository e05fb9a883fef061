/** Runs a part of a lesson with one slow clock. The simulator decides whether the read is stale. */
import type { Lesson } from "../../../../pkg/raftarium.js";
import { harmIn } from "../../../model/describe/find-harm.js";
import { sceneNow } from "../../../model/describe/simulated.js";
import { goOn, inCopy } from "../../../model/world/copies.js";
import type { Scene } from "../../../picture/scene/scene.js";
import { leaseHistory, leasesAt } from "../stage/leases.js";

/** The slider's range, in per cent by which the clock is slow. */
export const SLOWNESS = { step: 5, most: 60 };

export interface Trial {
  readonly scene: Scene;
  readonly outcome: "safe" | "overrun" | "stale";
}

/** Replays the part to its last step, with another rate in its action `set_clock`. */
export function tryClock({ recording: original, steps }: Lesson, percentSlow: number): Trial {
  const recording = structuredClone(original);
  for (const { do: action } of recording.scenario.actions ?? []) {
    if ("set_clock" in action) {
      action.set_clock.rate_ppm = (100 - percentSlow) * 10_000;
    }
  }
  const endUs = steps.at(-1)?.at_us ?? 0;
  const leases = leasesAt(leaseHistory(recording, endUs), endUs);
  return inCopy(recording, recording.seed, (world) => {
    goOn(world, endUs);
    const view = world.view();
    const scene = { ...sceneNow(world), messages: [], leases, harm: harmIn(world, view) };
    const overruns = leases !== undefined && leases.lease.toUs > leases.freeUs;
    return {
      scene,
      outcome: view.counters.stale_reads > 0 ? "stale" : overruns ? "overrun" : "safe",
    };
  });
}
