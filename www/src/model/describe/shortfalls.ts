/** Finds the replicas that lack a majority because of cut links. */

import type { View } from "../../../pkg/raftarium.js";
import { talliesOf } from "../../base/wasm/membership.js";
import { isDeniedMajority, reachesMajority } from "../../base/wasm/reach.js";
import { islandsOf } from "../../picture/paint/world/partitions.js";
import type { Shortfall } from "../../picture/scene/scene.js";
import type { DetailCache } from "../world/detail-cache.js";

/** Returns each replica's shortfall, in the order of their IDs. The list is empty while no link is cut. */
export function shortfallsOf(view: View, details: DetailCache): (Shortfall | undefined)[] {
  if (view.cuts.length === 0) {
    return [];
  }
  // A busy cluster has events in every frame, but these inputs rarely change.
  const members = view.replicas.map(({ status, membership }) => [status, membership]);
  const stamp = JSON.stringify([view.cuts, view.leader, members]);
  return details.kept("shortfalls", stamp, () => findShortfalls(view));
}

function findShortfalls(view: View): (Shortfall | undefined)[] {
  const sides = islandsOf(view.replicas.length, view.cuts);
  return view.replicas.map((replica) => {
    const { id, membership } = replica;
    if (!isDeniedMajority(view, replica)) {
      return undefined;
    }
    const side = sides.find((ids) => ids.includes(id)) ?? [];
    const isMinority = talliesOf(membership, side).some(({ count, needed }) => count < needed);
    if (isMinority) {
      return "cut_off";
    }
    const [sends, receives] = (["from", "to"] as const).map((end) =>
      reachesMajority(
        { ...view, clogs: [], cuts: view.cuts.filter((link) => link[end] === id) },
        replica,
      ),
    );
    if (sends === receives) {
      return "no_majority";
    }
    return sends ? "cannot_receive" : "cannot_send";
  });
}
