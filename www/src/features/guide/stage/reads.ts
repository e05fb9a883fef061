/** Finds the entry that the user's read waits for, and the times that earlier reads took. */
import type { ReadDecision, Simulation, View } from "../../../../pkg/raftarium.js";
import { PERSON } from "../../../base/wasm/person.js";
import type { ReadIndex, ReadTime } from "../../../picture/scene/scene.js";

const NOTICES = 200;

/** Returns the read index of the user's current read, from its arrival until the reply is back (§8). */
export function readIndexIn(
  world: Simulation,
  { clients, replicas, now_us }: View,
): ReadIndex | undefined {
  const request = clients[PERSON - 1]?.current;
  const replica =
    request && "get" in request.operation ? replicas[(request.asked ?? 0) - 1] : undefined;
  if (!request || replica?.role !== "leader") {
    return undefined;
  }
  const { id, log, term, last_applied: applied } = replica;
  const decision = decisionOf(world, id, request.since_us, now_us);
  if (typeof decision !== "object" || !("round" in decision || "no_own_commit" in decision)) {
    return undefined;
  }
  // A new leader's read waits for the first entry of its own term.
  const index =
    "round" in decision ? decision.round.index : log.first_index + log.terms.indexOf(term);
  return { replica: id, index, isApplied: index <= applied };
}

export function readTimesIn(world: Simulation): ReadTime[] {
  return world.journal(NOTICES).flatMap(({ at_us, what }) => {
    if (
      !("answered" in what && what.answered.client === PERSON && "get" in what.answered.operation)
    ) {
      return [];
    }
    const { replica, took_us: us } = what.answered;
    // A read through the log is an ordinary command, about which the protocol decides nothing.
    const decision = decisionOf(world, replica, at_us - us, at_us);
    return {
      us,
      way: typeof decision !== "object" ? "log" : "lease" in decision ? "lease" : "read_index",
    };
  });
}

function decisionOf(
  world: Simulation,
  id: number,
  fromUs: number,
  toUs: number,
): ReadDecision | undefined {
  return world
    .replica(id, 0)
    .decisions.flatMap(({ at_us, decision }) =>
      at_us >= fromUs && at_us <= toUs && "read" in decision ? [decision.read.decision] : [],
    )
    .at(-1);
}
