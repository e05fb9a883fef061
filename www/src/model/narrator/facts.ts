/**
 * The facts that the narrator can report. Each is true at the moment at which it is found.
 *
 * A new fact needs its type here, its text in `src/text/en/tour.json`, a row in `kinds.ts`, a sentence in
 * `sentences.ts`, and a check in `www/tests/laboratory/reader.ts`.
 */

import type {
  Action,
  MembershipView,
  MessageDetail,
  Notice,
  Operation,
  ReplicaView,
  Simulation,
  View,
  VoteDecision,
} from "../../../pkg/raftarium.js";
import { type InFlight, readMessages } from "../../base/wasm/in-flight.js";
import { isBehind } from "../../base/wasm/logs.js";
import type { Tally } from "../../picture/scene/scene.js";
import type { Hop } from "./hops.js";

/** The number of messages in flight that are searched. A healthy cluster has far fewer. */
const MESSAGES_MAX = 1024;

/** The largest cluster in which every vote, refusal and repair is reported. */
const COMPLETE_UP_TO = 9;
/** A larger cluster has so many of these that only this number of each is reported. */
const EXAMPLES = 4;

export type Fact = Caption | RequestFact | ElectionFact | FaultFact | Note;

/** A step of the scenario's narration, in English. If it does not fit, the line shows one `part` of at most `wordsMax` words. */
export interface Caption {
  readonly kind: "caption";
  readonly step: number;
  readonly text: string;
  readonly isLast: boolean;
  readonly part?: number;
  readonly wordsMax?: number;
}

export type RequestStep =
  | Hop
  /** The request travels to the replica that the previous sentence has named as the leader. */
  | { kind: "request"; replica: number; leads: boolean; isRedirected: true }
  | { kind: "retry"; silent: number; replica: number }
  /** The next replica is down too. This stands for all such attempts. */
  | { kind: "tries_others"; silent: number }
  /** The first attempt goes to a replica that will not answer. This stands for the wait too. */
  | { kind: "to_down"; replica: number; isFrozen: boolean }
  | { kind: "to_deposed"; replica: number }
  /** The request travels to the leader after a redirect that had no sentence. */
  | { kind: "to_leader_via"; replica: number; via: number }
  | { kind: "unanswered"; replica: number; isDown: boolean }
  /** `routine` stands for all the hops of a request like an earlier one. */
  | { kind: "keeps_asking" | "too_early" | "routine" }
  /** A message between this replica and the leader was lost. Without a leader, the other end is the client. */
  | { kind: "lost"; replica: number; leader: number | undefined }
  /** The messages of a leader that has gone down carry the request on. */
  | { kind: "still_travels"; replica: number }
  /** A leader has committed the entry that an earlier leader appended. */
  | { kind: "inherited"; leader: number; index: number }
  /** A leader sends the entry that was `queued` behind earlier ones. */
  | { kind: "dequeued"; leader: number; index: number }
  /** A put is written after one that was sent later: by a retry, or because that one has overtaken it. */
  | {
      kind: "overwrites" | "overtaken";
      leader: number;
      index: number;
      newer: { index: number; key: string; value: string };
    }
  | { kind: "entry_again" | "repeat"; leader: number; index: number; first: number };

export type RequestFact = RequestStep & { readonly operation: Operation };

export interface Campaign {
  readonly candidate: number;
  readonly term: number;
}

export type CampaignCause = "timer" | "action" | "message";

export type ElectionFact =
  | ({ kind: "campaign"; cause: CampaignCause; rivals: number[] } & Campaign)
  | ({ kind: "asks_again" } & Campaign)
  | { kind: "pre_vote" | "hopeless" | "blocks" | "powerless" | "removed"; candidate: number }
  | ({ kind: "vote"; voters: number[]; tallies: readonly Tally[] } & Campaign)
  | ({ kind: "refusal"; voter: number; reason: Exclude<VoteDecision, "granted"> } & Campaign)
  /** The candidate has added a voter's entries to its log, which is an extension. */
  | { kind: "fetched"; candidate: number; voter: number }
  | { kind: "no_winner"; candidates: number[]; term: number }
  | { kind: "opening" | "more_elections" }
  /** `voters` completed the majority. It is empty if they are unknown. */
  | ({ kind: "elected"; voters: number[] } & Campaign)
  /** `by` is the replica from which the newer term came, if that is certain. */
  | { kind: "deposed"; replica: number; term: number; by: number | undefined }
  | { kind: "outdated_leader" | "quorum_lost" | "retired"; replica: number; term: number };

/** The state in which a fault or a repair leaves the cluster. */
export type Availability =
  | { kind: "keeps_majority" | "has_majority" | "lacks_majority"; leader: number }
  /** The leader lacks a majority, and stays: its heartbeats still arrive, or no other replica has a majority either. */
  | { kind: "unheard" | "stalemate"; leader: number }
  | { kind: "reaches" | "loses"; leader: number; replicas: number[] }
  | ({ kind: "electing" } & Campaign)
  /** An election has begun at the moment of the fault, and gets its own sentence. */
  | { kind: "new_election" }
  | { kind: "needs_election" | "no_majority" | "futile" };

export type FaultFact =
  /** The actions are all those of one moment. */
  | { kind: "fault"; actions: Action[]; availability: Availability }
  /** The reason why a fault has had no consequences, if its own sentence gave none. */
  | { kind: "unchanged"; availability: Availability }
  | { kind: "mismatch" | "sends"; replica: number; leader: number }
  | { kind: "configuration"; leader: number; index: number; membership: MembershipView }
  | { kind: "members"; notice: Notice }
  | { kind: "deleted"; replica: number; first: number }
  /** The replica still holds these entries, which the leader will replace. `lost` is in the first one. */
  | {
      kind: "conflict";
      replica: number;
      first: number;
      last: number;
      leader: number;
      lost: Operation | undefined;
    }
  | { kind: "snapshot"; replica: number; index: number }
  | { kind: "caught_up" | "missed_nothing"; replicas: number[]; leader: number; index: number };

export type Note =
  | { kind: "no_op"; leader: number; index: number }
  | { kind: "heartbeats"; leader: number }
  | { kind: "commit_spreads"; leader: number; index: number }
  | { kind: "empty_store"; replica: number };

export type MessageInFlight = Omit<InFlight, "entries"> & MessageDetail;

/** The events between two frames, and the cluster before and after them. */
export interface Change {
  readonly world: Simulation;
  readonly before: View;
  readonly view: View;
  readonly notices: readonly Notice[];
  readonly flight: readonly MessageInFlight[];
}

/** Follows one subject through a run. It changes nothing, and knows neither sentences nor wall time. */
export interface Reporter {
  /** Returns the new facts, causes first. */
  report(change: Change): Fact[];
  /** The messages in flight that the reader should follow. */
  readonly followedMessages: readonly MessageInFlight[];
  /** The virtual times at which a new fact may arise, besides the arrivals of those messages. */
  readonly stopsUs: readonly number[];
  readonly isOver: boolean;
}

/** True if a fact describes a decision, and a later event of the same frame has already removed its reason. */
export function isOutdated(fact: Fact, { world, view }: Change): boolean {
  if (fact.kind === "refusal") {
    const voter = view.replicas[fact.voter - 1];
    const candidate = view.replicas[fact.candidate - 1];
    const hasCaughtUp = voter && candidate && !isBehind(candidate, voter);
    return Boolean(
      candidate?.votes.includes(fact.voter) || ("log_out_of_date" in fact.reason && hasCaughtUp),
    );
  }
  if (fact.kind === "mismatch") {
    const index = view.replicas[fact.leader - 1]?.log.last_index ?? 0;
    const last = world.entry(fact.leader, index);
    return last !== undefined && world.entry(fact.replica, index)?.term === last.term;
  }
  return false;
}

export function awaitsFirstElection({ replicas }: View): boolean {
  return replicas.every(({ term, role }) => term === 0 && role === "follower");
}

export function flightIn(world: Simulation): MessageInFlight[] {
  return readMessages(world.messages(), MESSAGES_MAX).flatMap((message) => {
    const detail = world.message(message.id);
    return detail ? [{ ...message, ...detail }] : [];
  });
}

/** Returns the running leaders, the one with the newest term first. */
export function leadersIn({ replicas }: View): ReplicaView[] {
  return replicas
    .filter(({ role, status }) => role === "leader" && status === "running")
    .sort((one, other) => other.term - one.term);
}

/** Returns the times at which the election timers will run out. */
export function timeoutsUs({ replicas }: View): number[] {
  return replicas.flatMap(({ role, timer }) => (timer && role !== "leader" ? timer.due_us : []));
}

/** Returns the number of similar facts that are reported about one election or repair. */
export function examplesIn({ replicas }: View): number {
  return replicas.length > COMPLETE_UP_TO ? EXAMPLES : Infinity;
}

/** Counts how often each subject has been reported, so that a round that repeats is reported once. */
export class Mentions {
  readonly #counts = new Map<string, number>();

  has(subject: readonly unknown[]): boolean {
    return this.#counts.has(subject.join());
  }

  /** Counts a mention, and returns true unless the subject has had its share. */
  tryAdd(subject: readonly unknown[], timesMax = 1): boolean {
    const key = subject.join();
    const times = (this.#counts.get(key) ?? 0) + 1;
    this.#counts.set(key, times);
    return times <= timesMax;
  }
}
