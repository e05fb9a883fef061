/** Finds out which replicas can reach each other, and so which of them could win an election. */
import type { ReplicaView, View } from "../../../pkg/raftarium.js";
import { isBehind } from "./logs.js";
import { configurationOf, halvesOf, isMajority, standingIn, talliesOf } from "./membership.js";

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

/** True if a replica runs and reaches a majority, so that it could win an election or commit an entry. */
export function isViable(view: View, id: number | undefined): boolean {
  const replica = view.replicas[(id ?? 0) - 1];
  return (
    replica?.status === "running" && !isOutsider(view, replica.id) && reachesMajority(view, replica)
  );
}

/** True if cut links alone deny a running member its majority. The picture marks such a replica. */
export function isDeniedMajority(view: View, replica: ReplicaView): boolean {
  // A clogged link only delays its messages.
  const cut = { ...view, clogs: [] };
  return (
    replica.status === "running" &&
    !reachesMajority(cut, replica) &&
    reachesMajority({ ...cut, cuts: [] }, replica) &&
    standingIn(configurationOf(view), replica.id) !== "outsider"
  );
}

/** Returns the leaders that cut links deny a majority. */
export function minorityLeaders(view: View): number[] {
  return view.replicas
    .filter((replica) => replica.role === "leader" && isDeniedMajority(view, replica))
    .map(({ id }) => id);
}

/** True if two replicas run, and messages pass between them in both directions. */
export function areLinked(view: View, one: number, other: number): boolean {
  return (
    [one, other].every((id) => view.replicas[id - 1]?.status === "running") &&
    canSend(view, one, other) &&
    canSend(view, other, one)
  );
}

/** True if the link is neither cut nor clogged in this direction. */
export function canSend({ cuts, clogs }: View, sender: number, receiver: number): boolean {
  return ![...cuts, ...clogs].some(({ from, to }) => from === sender && to === receiver);
}

/** True if a replica is no member. One that was removed may not know it, and start elections that the others ignore. */
export function isOutsider(view: View, id: number): boolean {
  return id !== view.leader && standingIn(configurationOf(view), id) === "outsider";
}

export function isCampaigning({ role }: ReplicaView): boolean {
  return role === "candidate" || role === "pre_candidate";
}

/** True if a replica reaches a majority whose logs are no more up to date than its own (§5.4.1). */
export function canWin(view: View, replica: ReplicaView): boolean {
  const voters = view.replicas
    .filter((it) => areLinked(view, replica.id, it.id) && !isBehind(replica, it))
    .map(({ id }) => id);
  return isViable(view, replica.id) && isMajority(talliesOf(replica.membership, voters));
}
