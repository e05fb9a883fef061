/**
 * A cluster that continues a story or a table of logs begins with the actions that reach that picture. They are
 * not the teacher's, so an exercise keeps all of them. The same holds for the actions that a test has made so far.
 */
import type { Recording } from "../../../../pkg/raftarium.js";
import { goOn, inCopy } from "../../../model/world/copies.js";

/** The time at which a story's cluster becomes an ordinary one: `Rules::LIVE_US`. */
const LIVE_US = 2;
/** The election timeout while `src/extras/figures/tables/live.rs` builds a table's logs, and its last actions. */
const TABLE_TIMEOUT_TICKS = 10_000;
const TABLE_ENDING = ["set_network", "set_client_network", "set_workload", "heal_all"];

export interface Opening {
  /** The number of actions that belong to the opening. */
  readonly actions: number;
  readonly endUs: number;
}

/** Returns the opening of a run, or `undefined` if the run continues no story or table. */
export function openingOf({ scenario, interventions = [] }: Recording): Opening | undefined {
  if (scenario.rules?.includes("directed")) {
    return { actions: interventions.filter(({ at_us }) => at_us < LIVE_US).length, endUs: LIVE_US };
  }
  const start = interventions.findIndex((_, at) =>
    TABLE_ENDING.every((name, offset) => name in (interventions[at + offset]?.action ?? {})),
  );
  const ending = interventions[start];
  // Actions at the very start of a task count towards its goal, and the last ones restart replicas.
  return ending && scenario.timing?.election_timeout_ticks_min === TABLE_TIMEOUT_TICKS
    ? { actions: start + TABLE_ENDING.length, endUs: ending.at_us + 1 }
    : undefined;
}

/** Returns the opening of a graded run, which ends at the teacher's first action, or else at the shown time. */
export function openingOfTest({ interventions = [] }: Recording, shownUs: number): Opening {
  const takenUs = interventions.find(({ by_test }) => !by_test)?.at_us ?? Math.round(shownUs);
  const made = interventions.filter(({ by_test, at_us }) => by_test && at_us <= takenUs);
  return { actions: made.length, endUs: Math.max(takenUs, (made.at(-1)?.at_us ?? -1) + 1) };
}

/**
 * Returns the run with none of the teacher's actions before the end of the opening. A table's cluster opens
 * paused just before that time, so an action made at once would not count towards a goal.
 */
export function withActionsAfter({ actions, endUs }: Opening, run: Recording): Recording {
  const { interventions = [] } = run;
  const own = interventions.slice(actions);
  if (own.every(({ at_us }) => at_us >= endUs)) {
    return run;
  }
  // An action is recorded with the number of events before it, so changing only its time could break the replay.
  return inCopy({ ...run, interventions: interventions.slice(0, actions) }, run.seed, (world) => {
    for (const { at_us, action, same_press } of own) {
      goOn(world, Math.max(at_us, endUs));
      if (world.refusal(action) === undefined) {
        world.apply(action);
        if (same_press) {
          world.joinPress();
        }
      }
    }
    return world.recording();
  });
}
