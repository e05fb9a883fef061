/** Finds the moments at which a recorded run's actions have their consequences. */
import type { Simulation, View } from "../../../pkg/raftarium.js";
import { goOn } from "./copies.js";

/** A change counts as an action's consequence for this long. */
export const CONSEQUENCES_US = 5_000_000;
/** The time between two looks at the cluster. A look at each event would keep the author waiting. */
const LOOK_US = 50_000;

interface Change {
  readonly atUs: number;
  /** The terms whose leaders still lead at this moment. */
  readonly ledTerms: readonly number[];
}

/**
 * Plays a world from its start, up to `untilUs` at most. Returns the moments after its actions at which
 * the cluster differs from the look before, in order. An action itself is such a difference.
 */
export function changesAfter(
  world: Simulation,
  actionsUs: readonly number[],
  campaignsUs: readonly number[],
  untilUs: number,
): Change[] {
  // A step may have to end just before an action or a campaign, or where the run stops.
  const looksUs = new Set([untilUs, ...[...actionsUs, ...campaignsUs].map((us) => us - 1)]);
  for (const actionUs of actionsUs) {
    const endUs = actionUs + CONSEQUENCES_US;
    const nextUs = Math.min(endUs, ...actionsUs.filter((us) => us > actionUs));
    for (let us = actionUs + LOOK_US; us < nextUs; us += LOOK_US) {
      looksUs.add(us);
    }
    looksUs.add(endUs);
  }
  const changes: Change[] = [];
  let seen = "";
  for (const lookUs of [...looksUs]
    .filter((us) => us >= 0 && us <= untilUs)
    .sort((a, b) => a - b)) {
    goOn(world, lookUs);
    const actions = actionsUs.filter((us) => us <= lookUs).length;
    const view = world.view();
    const now = JSON.stringify([actions, outline(view)]);
    if (now !== seen) {
      const leaders = view.replicas.filter((it) => it.role === "leader" && it.status !== "crashed");
      changes.push({ atUs: lookUs, ledTerms: leaders.map(({ term }) => term) });
    }
    seen = now;
  }
  return changes;
}

/** Leaves out the terms and the votes, since a candidate that cannot win changes them for ever. */
function outline({ replicas, clients }: View) {
  return [
    clients.map(({ current }) => current?.operation),
    replicas.map((replica) => {
      const { status, role, leader, log, durable_index, commit_index, last_applied } = replica;
      return [status, role, leader, log, durable_index, commit_index, last_applied];
    }),
  ];
}
