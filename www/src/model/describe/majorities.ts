/** Finds the change of voters that is under way in a simulated cluster, and counts both of its majorities (§6). */
import type { MembershipView, ReplicaView, Simulation, View } from "../../../pkg/raftarium.js";
import { isJoint, majorityOf } from "../../base/wasm/membership.js";
import type { Majorities } from "../../picture/scene/scene.js";

/** The number of entries that are searched for the previous configuration. */
const ENTRIES_BACK = 200;

export function majoritiesIn(world: Simulation, view: View): Majorities | undefined {
  const running = view.replicas.filter(({ status }) => status !== "crashed");
  const leaders = running.filter(({ role }) => role === "leader");
  // A removed replica may never learn that its change is over.
  const isOutdated = ({ membership: own }: ReplicaView) =>
    running.some(
      ({ id, membership: { index } }) => index > own.index && world.isCommitted(id, index),
    );
  // A leader that is cut off goes on with its change, even if the others have elected another.
  for (const replica of (leaders.length > 0
    ? leaders
    : running.filter((replica) => !isOutdated(replica))
  ).toSorted((a, b) => b.term - a.term)) {
    const change = changeAt(world, view, replica);
    if (change) {
      return change;
    }
  }
  return undefined;
}

/** Returns the configuration that a replica's entry at `index` has replaced, as far as it can still be found. */
export function configurationBefore(
  world: Simulation,
  { replicas }: View,
  id: number,
  index: number,
): MembershipView | undefined {
  const first = Math.max(1, index - ENTRIES_BACK);
  const count = index - first;
  const codes = world.logWindow(first, count).subarray((id - 1) * count, id * count);
  const at = codes.findLastIndex((code) => code % 2 === 1);
  if (at >= 0) {
    return world.entry(id, first + at)?.membership;
  }
  if (first === 1 && !codes.includes(-1)) {
    const voters = replicas.slice(0, world.scenario().replicas).map(({ id }) => id);
    return { index: 0, voters, outgoing: [], learners: [], wish: undefined };
  }
  // The entry is far back or in a snapshot. A replica that has everything up to `first` may still use it.
  return replicas.find(
    ({ membership, log }) =>
      membership.index < index && log.last_index >= first + codes.lastIndexOf(-1),
  )?.membership;
}

function changeAt(world: Simulation, view: View, replica: ReplicaView): Majorities | undefined {
  const { id, membership: latest } = replica;
  if (isJoint(latest)) {
    return counted(world, view, replica, latest, "both");
  }
  if (latest.wish) {
    return counted(
      world,
      view,
      replica,
      { ...latest, outgoing: latest.voters, voters: latest.wish },
      "old",
    );
  }
  const isOver = latest.index <= replica.commit_index || world.isCommitted(id, latest.index);
  if (latest.index === 0 || (isOver && !view.flaws.includes("union-quorum"))) {
    return undefined;
  }
  const before = configurationBefore(world, view, id, latest.index);
  if (before && isJoint(before)) {
    // A change that has passed over the old voters stays in view, because they can still decide alone.
    const joint = counted(world, view, replica, before, "both");
    return isOver && joint.old.holders.length >= joint.old.needed ? undefined : joint;
  }
  return before && !isOver && before.voters.join() !== latest.voters.join()
    ? counted(world, view, replica, { ...latest, outgoing: before.voters }, "new")
    : undefined;
}

function counted(
  world: Simulation,
  view: View,
  { id, role }: ReplicaView,
  { index, voters, outgoing }: MembershipView,
  needs: Majorities["needs"],
): Majorities {
  const codes = world.logWindow(index, 1);
  const isCommitted = world.isCommitted(id, index);
  // An entry in a snapshot has no term to compare, but it is the committed one.
  const holds = (other: number) =>
    codes[other - 1] === codes[id - 1] ||
    (isCommitted &&
      Math.min(codes[other - 1] ?? 0, codes[id - 1] ?? 0) < 0 &&
      world.isCommitted(other, index));
  const half = (voters: readonly number[]) => ({
    voters,
    holders: voters.filter(holds),
    needed: majorityOf(voters.length),
  });
  return {
    index,
    leader: role === "leader" ? id : undefined,
    old: half(outgoing),
    new: half(voters),
    all: half([...new Set([...outgoing, ...voters])]),
    needs,
    isCommitted,
    isRuleOff: needs === "both" && view.flaws.includes("union-quorum"),
  };
}
