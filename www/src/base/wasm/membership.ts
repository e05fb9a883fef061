/**
 * Helpers for the cluster's membership: which replicas are members, and whose votes count towards a
 * majority (§6).
 */
import type { MemberKind, MembershipView, View } from "../../../pkg/raftarium.js";
import { isBehind } from "./logs.js";

/** One half of a joint configuration. A configuration that is not joint has only the half `new`. */
export interface Half {
  readonly name: "new" | "old";
  readonly voters: readonly number[];
  /** The number of voters that form a majority of this half. */
  readonly needed: number;
}

/** Returns the halves of a configuration. Every decision needs a majority of each half. */
export function halvesOf({ voters, outgoing }: MembershipView): Half[] {
  const half = (name: Half["name"], voters: readonly number[]) => ({
    name,
    voters,
    needed: majorityOf(voters.length),
  });
  return isJoint({ outgoing })
    ? [half("old", outgoing), half("new", voters)]
    : [half("new", voters)];
}

/** Counts the voters among some replicas, for each half of a configuration. */
export function talliesOf(membership: MembershipView, ids: readonly number[]) {
  return halvesOf(membership).map(({ voters, needed }) => ({
    count: voters.filter((id) => ids.includes(id)).length,
    needed,
  }));
}

export function isMajority(tallies: readonly { count: number; needed: number }[]): boolean {
  return tallies.every(({ count, needed }) => count >= needed);
}

export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** True if the cluster is in a joint configuration, between an old and a new set of voters. */
export function isJoint({ outgoing }: Pick<MembershipView, "outgoing">): boolean {
  return outgoing.length > 0;
}

/**
 * Returns the leader's configuration. Without a leader, returns the configuration of the live
 * replica whose log is most up to date (§5.4.1). Returns `undefined` if all replicas have crashed.
 */
export function configurationOf({
  leader,
  replicas,
}: Pick<View, "leader" | "replicas">): MembershipView | undefined {
  const running = replicas.filter(({ status }) => status !== "crashed");
  const knows =
    running.find(({ id }) => id === leader) ??
    running.reduce((best, it) => (best && !isBehind(best, it) ? best : it), running[0]);
  return knows?.membership;
}

/**
 * Returns a replica's membership status in a configuration. If no configuration is known, every
 * replica is a voter.
 */
export function standingIn(membership: MembershipView | undefined, id: number): MemberKind {
  if (!membership || membership.voters.includes(id)) {
    return "voter";
  }
  if (membership.outgoing.includes(id)) {
    return "outgoing";
  }
  return membership.learners.includes(id) ? "learner" : "outsider";
}

/** A membership status that can be requested for a replica. */
export type Place = "voter" | "learner" | "outsider";

export interface TargetMembers {
  voters: number[];
  learners: number[];
}

/** Returns the configuration that the cluster is changing to, or else its current configuration. */
export function targetMembersOf({ voters, learners, wish }: MembershipView): TargetMembers {
  const wanted = wish ?? voters;
  return { voters: [...wanted], learners: learners.filter((id) => !wanted.includes(id)) };
}

/** Returns a configuration with one replica's membership status changed. */
export function placed(
  { voters, learners }: TargetMembers,
  id: number,
  place: Place,
): TargetMembers {
  const without = (ids: readonly number[]) => ids.filter((other) => other !== id);
  return {
    voters: place === "voter" ? [...without(voters), id] : without(voters),
    learners: place === "learner" ? [...without(learners), id] : without(learners),
  };
}

export function placeIn({ voters, learners }: TargetMembers, id: number): Place {
  return voters.includes(id) ? "voter" : learners.includes(id) ? "learner" : "outsider";
}
