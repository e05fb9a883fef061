/** Lists the moments of a run that may get a caption, and turns an author's captions into the steps of a lesson. */
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import type { Simulation, Step } from "../../../pkg/raftarium.js";
import { replicaName } from "../../base/text/names.js";
import { describedActions } from "../../base/text/run-summary.js";
import { say } from "../../base/text/say.js";
import { goOn, inCopy } from "../../model/core/world/copies.js";
import type { RunningWorld } from "../../model/core/world/running-world.js";

/** A lesson lasts at least this long after the last action, so that its reader sees the consequences. */
const AFTERMATH_US = 1_000_000;
/** The guide plays at most this much of the time before a step, because it gives up on a distant step. */
const APPROACH_US = 10_000_000;
const MARKS_MAX = 1000;

export interface Caption {
  /** Identifies the moment, also after the run has gone on. */
  readonly key: string;
  readonly at_us: number;
  readonly text: string;
}

/** Suggests captions for the start, the actions, the new leaders and the end of the shown branch. */
export function suggestedCaptions(run: RunningWorld): Caption[] {
  // A link's elections are known only as far as it has been played.
  const endUs = run.enter((world) => world.summarisedUntil().at_us);
  const recording = run.enter((world) => world.recording());
  const done = recording.interventions ?? [];
  const wantedUs = (done.at(-1)?.at_us ?? 0) + AFTERMATH_US;
  const { leaders, lastUs } =
    endUs >= wantedUs
      ? run.enter((world) => electionsUntil(world, endUs))
      : inCopy(recording, run.seed, (world) => {
          goOn(world, wantedUs);
          return electionsUntil(world, world.nowUs);
        });
  const planned = run.scenario.actions
    .filter(({ at_us }) => at_us <= lastUs)
    .map(({ at_us, do: action }, index) => ({ at_us, action, after_events: index }));
  const actions = describedActions([...planned, ...done], run.scenario.timing.tick_us).map(
    ({ at_us, after_events, action, text }) => ({
      key: JSON.stringify([at_us, after_events, action]),
      at_us,
      text,
    }),
  );
  // The sort is stable, so an election stays before an action that was made at its very moment.
  return [
    { key: "start", at_us: 0, text: words.run_starts },
    ...leaders,
    ...actions,
    { key: "end", at_us: lastUs, text: words.run_ends },
  ].sort((a, b) => a.at_us - b.at_us);
}

export function stepsOf(captions: readonly Caption[]): Step[] {
  return captions.map(({ at_us, text }, index) => {
    const from_us = at_us - APPROACH_US;
    const isDistant = from_us > (captions[index - 1]?.at_us ?? 0);
    return { say: text, at_us, ...(isDistant ? { from_us } : {}), show: ["logs", "terms"] };
  });
}

function electionsUntil(world: Simulation, untilUs: number) {
  const lastUs = Math.floor(untilUs);
  const marks = world.marks(world.branches().shown, 0, lastUs + 1, MARKS_MAX);
  const leaders = marks.flatMap(({ at_us, what }) => {
    if (!("leader_elected" in what)) {
      return [];
    }
    const { replica, term } = what.leader_elected;
    const text = say(words.new_leader, { replica: replicaName(replica), term });
    return { key: JSON.stringify(what), at_us, text };
  });
  return { leaders, lastUs };
}
