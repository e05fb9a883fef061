/** Finds out why a client's request has no answer yet. */

import type { ClientView, View } from "../../../pkg/raftarium.js";
import { reachesMajority } from "../wasm/reach.js";

/** The reason why a request waits. Each name is also the key of a sentence. */
export type Obstacle =
  | "stopped"
  | "away"
  | "no_majority"
  | "by_hand"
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
  if (view.by_hand) {
    return "by_hand";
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
