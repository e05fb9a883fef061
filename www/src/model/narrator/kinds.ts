/** The table of facts. It says for each kind how the picture moves, whether a story ends, and what is marked. */
import type { ChangeDecision, MembershipView, StepSubject } from "../../../pkg/raftarium.js";
import { payloadOf } from "../../base/wasm/match.js";
import type { Availability, Fact, RequestStep } from "./facts.js";

/** The way in which the picture moves while a sentence is read. */
export type Motion =
  /** Time stands still. */
  | "still"
  /** The followed messages travel, but none arrives before the sentence has been read. */
  | "messages"
  /** The same, but only the replies to the leader are held back. */
  | "replies"
  /** The same, but for every message in flight, because the sentence may describe any. */
  | "any_message"
  /** The followed messages travel slowly, and arrive under the sentence. */
  | "arrivals"
  /** The same, but fast enough for all the hops of a request. */
  | "quick_arrivals";

interface Row<Of> {
  readonly motion: Motion;
  /** True if usually nothing follows, so that there is nothing to skip once the sentence has been read. */
  readonly endsStory?: true;
  /** Returns the replicas and the entries that the sentence names. */
  marks(fact: Of): StepSubject[];
}

interface RequestRow<Of> extends Row<Of> {
  /** A request that meets no obstacle has only `usual` steps. During a `wait`, no message carries it. */
  readonly course: "usual" | "unusual" | "wait";
}

type Table = {
  readonly [Kind in Fact["kind"]]: Kind extends RequestStep["kind"]
    ? RequestRow<Fact & { kind: Kind }>
    : Row<Fact & { kind: Kind }>;
};

const nothing = () => [];
const replica = (fact: { replica: number }) => replicas(fact.replica);
const leader = (fact: { leader: number }) => replicas(fact.leader);
const candidate = (fact: { candidate: number }) => replicas(fact.candidate);
const both = (fact: { replica: number; leader: number | undefined }) =>
  replicas(fact.replica, fact.leader);
const voters = (fact: { candidate: number; voters: number[] }) =>
  replicas(fact.candidate, ...fact.voters);
const entry = (fact: { leader: number; index: number }) => entries(fact.leader, fact.index);
const twoEntries = (fact: { leader: number; index: number; first: number }) =>
  entries(fact.leader, fact.index, fact.first);
const bothWrites = (fact: { leader: number; index: number; newer: { index: number } }) =>
  entries(fact.leader, fact.index, fact.newer.index);
const returned = (fact: { replicas: number[]; leader: number; index: number }) => [
  ...fact.replicas.flatMap((id) => entries(id, fact.index)),
  ...leader(fact),
];

export const KINDS: Table = {
  caption: { motion: "any_message", marks: nothing },

  // --- requests ---
  request: { motion: "messages", course: "usual", marks: replica },
  entry: { motion: "messages", course: "usual", marks: entry },
  replies: { motion: "replies", course: "usual", marks: entry },
  commit: { motion: "still", course: "usual", marks: entry },
  round: { motion: "messages", course: "usual", marks: leader },
  confirmations: { motion: "replies", course: "usual", marks: leader },
  may_read: { motion: "still", course: "usual", marks: leader },
  forward: { motion: "messages", course: "usual", marks: both },
  read_index: { motion: "messages", course: "usual", marks: both },
  answer: { motion: "messages", course: "usual", marks: replica },
  routine: { motion: "quick_arrivals", course: "usual", marks: nothing },
  redirect: { motion: "messages", course: "unusual", marks: both },
  retry: { motion: "messages", course: "unusual", marks: (it) => replicas(it.silent, it.replica) },
  tries_others: { motion: "messages", course: "unusual", marks: (it) => replicas(it.silent) },
  to_down: { motion: "messages", course: "unusual", marks: replica },
  to_deposed: { motion: "messages", course: "unusual", marks: replica },
  to_leader_via: {
    motion: "messages",
    course: "unusual",
    marks: (it) => replicas(it.via, it.replica),
  },
  still_travels: { motion: "messages", course: "unusual", marks: replica },
  queued: { motion: "messages", course: "unusual", marks: entry },
  dequeued: { motion: "messages", course: "unusual", marks: entry },
  entry_again: { motion: "messages", course: "unusual", marks: twoEntries },
  repeat: { motion: "still", course: "unusual", marks: twoEntries },
  overwrites: { motion: "still", course: "unusual", marks: bothWrites },
  overtaken: { motion: "still", course: "unusual", marks: bothWrites },
  inherited: { motion: "still", course: "unusual", marks: entry },
  lost: { motion: "still", course: "unusual", marks: both },
  lacks_copies: { motion: "still", course: "wait", marks: entry },
  lacks_confirmations: { motion: "still", course: "wait", marks: leader },
  unanswered: { motion: "still", course: "wait", marks: replica },
  keeps_asking: { motion: "still", course: "wait", marks: nothing },
  too_early: { motion: "still", course: "wait", marks: nothing },

  // --- elections ---
  opening: { motion: "any_message", marks: nothing },
  pre_vote: { motion: "messages", marks: candidate },
  campaign: { motion: "messages", marks: (it) => replicas(it.candidate, ...it.rivals) },
  asks_again: { motion: "messages", marks: candidate },
  vote: { motion: "still", marks: voters },
  refusal: {
    motion: "still",
    marks: ({ voter, candidate, reason }) =>
      replicas(
        voter,
        candidate,
        "already_voted" in reason ? reason.already_voted.candidate : undefined,
      ),
  },
  fetched: { motion: "still", marks: (it) => replicas(it.candidate, it.voter) },
  no_winner: { motion: "still", marks: (it) => replicas(...it.candidates) },
  more_elections: { motion: "still", marks: nothing },
  hopeless: { motion: "still", marks: candidate },
  blocks: { motion: "still", marks: candidate },
  removed: { motion: "still", marks: candidate },
  elected: { motion: "still", endsStory: true, marks: voters },
  powerless: { motion: "still", marks: candidate },
  outdated_leader: { motion: "still", endsStory: true, marks: replica },
  deposed: { motion: "still", marks: (it) => replicas(it.replica, it.by) },
  quorum_lost: { motion: "still", marks: replica },
  retired: { motion: "still", marks: replica },

  // --- faults, repairs and changes of members ---
  fault: {
    motion: "still",
    // The only numbers in a fault are the IDs of replicas.
    marks: ({ actions, availability }) => [
      ...replicas(...actions.flatMap((action) => Object.values(payloadOf(action)).flat(2))),
      ...namedIn(availability),
    ],
  },
  unchanged: { motion: "still", marks: (it) => namedIn(it.availability) },
  mismatch: { motion: "messages", marks: both },
  sends: { motion: "messages", marks: both },
  conflict: { motion: "still", marks: (it) => [...entries(it.replica, it.first), ...leader(it)] },
  deleted: { motion: "still", marks: replica },
  snapshot: { motion: "still", marks: (it) => entries(it.replica, it.index) },
  caught_up: { motion: "still", endsStory: true, marks: returned },
  missed_nothing: { motion: "still", endsStory: true, marks: returned },
  configuration: { motion: "still", marks: (it) => [...entry(it), ...members(it.membership)] },
  members: {
    motion: "still",
    marks: ({ notice: { what } }) => [
      ...("membership_committed" in what ? members(what.membership_committed.membership) : []),
      ...("membership_asked" in what ? askedIn(what.membership_asked) : []),
    ],
  },

  // --- notes ---
  heartbeats: { motion: "arrivals", endsStory: true, marks: leader },
  commit_spreads: { motion: "arrivals", endsStory: true, marks: leader },
  no_op: { motion: "still", endsStory: true, marks: entry },
  empty_store: { motion: "still", marks: replica },
};

/** Returns the replicas and the entries that a fact's sentence names. */
export function marksOf(fact: Fact): StepSubject[] {
  const row: Row<Fact> = KINDS[fact.kind];
  return row.marks(fact);
}

/** Returns the replicas whose IDs are among some values. */
function replicas(...ids: unknown[]): StepSubject[] {
  return ids.filter((id) => typeof id === "number").map((replica) => ({ replica }));
}

/** Returns a replica, and some entries of its log. */
function entries(replica: number, ...indices: number[]): StepSubject[] {
  return [{ replica }, ...indices.map((index) => ({ cell: { replica, index } }))];
}

function members({ voters, learners }: MembershipView): StepSubject[] {
  return replicas(...voters, ...learners);
}

/** A replica that refuses a change of members may name the leader, or its successor. */
function askedIn({
  replica,
  decision,
}: {
  replica: number;
  decision: ChangeDecision;
}): StepSubject[] {
  if (typeof decision === "string") {
    return replicas(replica);
  }
  return replicas(
    replica,
    "not_leader" in decision && decision.not_leader.leader,
    "handing_over" in decision && decision.handing_over.to,
  );
}

function namedIn(availability: Availability): StepSubject[] {
  return [
    ...("candidate" in availability ? candidate(availability) : []),
    ...("leader" in availability ? leader(availability) : []),
    ...("replicas" in availability ? replicas(...availability.replicas) : []),
  ];
}
