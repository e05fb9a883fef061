/** Finds out why a client's request has no answer yet. */
import type { ClientView, ReplicaView, View } from "../../../pkg/raftarium.js";
import { halvesOf } from "../wasm/membership.js";

/** The reason why a request waits. Each name is also the key of a sentence. */
export type Obstacle =
  | "stopped"
  | "away"
  | "no_majority"
  | "paused"
  | "no_leader"
  | "asked_is_down"
  | "asked_is_cut_off";

/**
 * Returns the reason why a client's current request waits, or `undefined` if the request is simply
 * on its way. Obstacles that time cannot remove come first, because pressing “Play” would not help.
 */
export function obstacleOf(view: View, client: ClientView, playing: boolean): Obstacle | undefined {
  if (view.violation) {
    return "stopped";
  }
  if (client.away) {
    return "away";
  }
  if (
    !view.replicas.some((replica) => replica.status === "running" && reachesMajority(view, replica))
  ) {
    return "no_majority";
  }
  if (!playing) {
    return "paused";
  }
  if (view.leader === undefined) {
    return "no_leader";
  }
  const asked = view.replicas.find(({ id }) => id === client.current?.asked);
  if (asked && asked.status !== "running") {
    return "asked_is_down";
  }
  return asked?.role === "leader" && !reachesMajority(view, asked) ? "asked_is_cut_off" : undefined;
}

/** True if a replica can exchange messages with a majority of running voters. */
export function reachesMajority(view: View, { id, membership }: ReplicaView): boolean {
  const blocked = new Set(
    [...view.cuts, ...view.clogs].flatMap(({ from, to }) =>
      from === id ? to : to === id ? from : [],
    ),
  );
  const reached = view.replicas.filter(
    (other) => other.status === "running" && !blocked.has(other.id),
  );
  return halvesOf(membership).every(
    ({ voters, needed }) => reached.filter((other) => voters.includes(other.id)).length >= needed,
  );
}
