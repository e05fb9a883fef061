/**
 * A summary of the cluster's state in one or two sentences: which replica leads, and what prevents
 * writes from committing.
 */

import byHand from "../../../../src/text/en/by-hand.json" with { type: "json" };
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/situation.json" with { type: "json" };
import type {
  EntryView,
  MembershipView,
  ReplicaView,
  Simulation,
  View,
} from "../../../pkg/raftarium.js";
import { configurationOf, halvesOf } from "../wasm/membership.js";
import { reachesMajority } from "../wasm/reach.js";
import { assignmentText, duration, listed, replicaName, replicaNames } from "./names.js";
import { counted, joined, say } from "./say.js";

export interface Situation {
  /** The sentence that says which replicas lead, if any. */
  readonly first: string;
  /** The sentence that gives the consequences, or an empty string if there is nothing unusual. */
  readonly more: string;
}

/**
 * `slowTimers` is a warning that is added wherever the user may wait for an election. A `steady` summary names no
 * candidates, since they change faster than it can be read.
 */
export function situationOf(view: View, slowTimers = "", steady = false): Situation {
  const members = configurationOf(view);
  const running = view.replicas.filter(({ status }) => status === "running");
  const leaders = running
    .filter(({ role }) => role === "leader")
    .sort((one, other) => other.term - one.term);
  const [newest, ...older] = leaders;
  if (!newest) {
    return {
      first: words.no_leader,
      more: members ? withoutLeader(view, members, running, slowTimers, steady) : "",
    };
  }
  const stuck = leaders.filter((leader) => !reachesMajority(view, leader));
  if (older.length > 0) {
    const terms = listed(leaders.map(({ term }) => String(term)).reverse());
    const two =
      older[0]?.term === newest.term
        ? say(words.two_in_one_term, { term: newest.term })
        : say(words.two_leaders, { terms });
    const first = older.length > 1 ? say(words.leaders, { count: leaders.length, terms }) : two;
    const [able] = leaders.filter((leader) => !stuck.includes(leader));
    const more =
      stuck.length === leaders.length - 1 && able
        ? say(words.only_one_can_save, {
            count: stuck.length,
            able: replicaName(able.id),
            others: replicaNames(stuck.map(({ id }) => id)),
          })
        : say(words.older_leaders, {
            count: older.length,
            older: replicaNames(older.map(({ id }) => id)),
            newest: replicaName(newest.id),
            term: newest.term,
          });
    return { first, more };
  }
  const first = say(words.leads, { leader: replicaName(newest.id), term: newest.term });
  return {
    first,
    more: stuck.length > 0 ? joined("sentences", [words.reaches_no_majority, slowTimers]) : "",
  };
}

/** At the laboratory's first speed, a timeout of this length takes ten seconds, and looks frozen. */
const SLOW_TIMEOUT_US = 1_000_000;

/** Returns a warning if the election timers are as long as lessons make them, or else an empty string. */
export function slowTimersText({ timing, offers }: View, tickUs: number): string {
  const timeoutUs = (timing.election_timeout_ticks_min ?? 0) * tickUs;
  return !offers.clocks || timeoutUs < SLOW_TIMEOUT_US
    ? ""
    : say(words.slow_timers, { timeout: duration(timeoutUs) });
}

/** Adds to a warning of slow timers, unless it is empty, how to avoid the wait. */
export function withRemedy(slowTimers: string): string {
  return slowTimers && joined("sentences", [slowTimers, words.time_out_by_hand]);
}

/** A longer assignment does not fit into the sentence, which then gives the entry's index. */
const ASSIGNMENT_MAX = 20;

/** Names the entry for which a leader awaits one majority, as “x = 3” or “entry 8”. */
export function waitOf(
  world: Pick<Simulation, "entry" | "replica">,
  leader: ReplicaView,
): string | undefined {
  const { id, term, commit_index, log, membership } = leader;
  const [half, otherHalf] = halvesOf(membership);
  if (!half || otherHalf || log.last_index <= commit_index) {
    return undefined;
  }
  // A leader counts copies only for entries of its own term (§5.4.2).
  const entry = [commit_index + 1, log.last_index]
    .map((index) => world.entry(id, index))
    .find((candidate) => candidate?.term === term);
  if (!entry) {
    return undefined;
  }
  const accepted = world
    .replica(id, 0)
    .followers.filter(({ match_index }) => match_index >= entry.index);
  const missing =
    half.needed - [leader, ...accepted].filter((holder) => half.voters.includes(holder.id)).length;
  return missing > 0 ? entryName(entry) : undefined;
}

function entryName({ index, command }: EntryView): string {
  const put = command && "put" in command.operation ? command.operation.put : undefined;
  return put && put.key.length + put.value.length <= ASSIGNMENT_MAX
    ? assignmentText(put)
    : say(words.numbered_entry, { index });
}

function withoutLeader(
  view: View,
  members: MembershipView,
  running: ReplicaView[],
  slowTimers: string,
  steady: boolean,
): string {
  const few = halvesOf(members).find(
    ({ voters, needed }) => running.filter(({ id }) => voters.includes(id)).length < needed,
  );
  if (few) {
    const there = running.filter(({ id }) => few.voters.includes(id)).length;
    const replicas = counted(counts.replicas, few.voters.length);
    const votes = counted(counts.votes, few.needed);
    return there === 0
      ? say(words.none_run, { replicas, votes })
      : say(words.few_run, { count: there, replicas, votes });
  }
  if (!running.some((replica) => reachesMajority(view, replica))) {
    return words.none_reaches_a_majority;
  }
  if (steady) {
    return withRemedy(slowTimers) || words.must_elect;
  }
  const asking = running.filter(({ role }) => role === "candidate" || role === "pre_candidate");
  return asking.length === 0
    ? withRemedy(slowTimers) || (view.offers.clocks ? words.nobody_asks : byHand.nobody_asks)
    : joined("sentences", [
        say(words.asking, {
          count: asking.length,
          candidates: listed(asking.map(({ id }) => replicaName(id))),
        }),
        slowTimers,
      ]);
}

/** Names the running followers that have not heard of the leader's latest commit, or returns an empty text. */
export function unawareText({ replicas, leader, workload }: View): string {
  // Under steady requests, the followers are nearly always behind.
  if (workload.operations_per_second) {
    return "";
  }
  const index = replicas.find(({ id }) => id === leader)?.commit_index ?? 0;
  const unaware = replicas.filter(
    ({ status, leader: followed, commit_index }) =>
      status === "running" && followed === leader && commit_index < index,
  );
  if (unaware.length > 1) {
    return say(words.unaware, { count: unaware.length, index });
  }
  return unaware[0] ? say(words.one_unaware, { replica: replicaName(unaware[0].id), index }) : "";
}
