/** Reads from a cluster how far one request has come. It changes nothing, and makes no sentences. */

import type {
  ClientView,
  CommandView,
  EntryView,
  FollowerView,
  ReplicaView,
  Simulation,
  View,
} from "../../../pkg/raftarium.js";
import { isMajority, talliesOf } from "../../base/wasm/membership.js";
import { areLinked, isViable } from "../../base/wasm/reach.js";
import type { Tally } from "../../picture/scene/scene.js";
import { leadersIn, type MessageInFlight } from "./facts.js";

/** The number of entries at the end of a log that are searched for a request. */
export const ENTRIES_BACK = 64;

/** A request's entry in the log of a leader. */
export interface Copies {
  readonly leader: number;
  readonly index: number;
  /** The copies that the leader knows of. A joint configuration has two tallies. */
  readonly tallies: readonly Tally[];
}

/** A leader's round of heartbeats, which must reach a majority before a read is served (thesis §6.4). */
interface Round {
  readonly leader: number;
  readonly tallies: readonly Tally[];
}

export type Hop =
  | { readonly kind: "request"; readonly replica: number; readonly leads: boolean }
  | { readonly kind: "redirect"; readonly replica: number; readonly leader: number | undefined }
  | ({ readonly kind: "queued" | "entry" | "replies" | "commit" | "lacks_copies" } & Copies)
  | ({ readonly kind: "round" | "confirmations" | "lacks_confirmations" } & Round)
  | { readonly kind: "forward" | "read_index"; readonly replica: number; readonly leader: number }
  | { readonly kind: "may_read"; readonly leader: number; readonly by: "majority" | "lease" }
  | { readonly kind: "answer"; readonly replica: number; readonly client: number };

export interface Position {
  /** The hop, or `undefined` if the request is answered, or nothing carries it now. */
  readonly hop: Hop | undefined;
  /** The messages in flight that belong to the hop. */
  readonly followedMessages: readonly MessageInFlight[];
}

const NOWHERE: Position = { hop: undefined, followedMessages: [] };

export type RequestId = Pick<CommandView, "client" | "sequence">;

/** Returns a request's entries in a replica's log. Each retry may add one. */
export function entriesOf(world: Simulation, replica: number, request: RequestId): EntryView[] {
  const { client, sequence } = request;
  return world
    .replica(replica, ENTRIES_BACK)
    .entries.filter(({ command }) => command?.client === client && command.sequence === sequence);
}

/** Returns the state of a request's entry at the leader with the newest term that has one. */
export function copiesOf(world: Simulation, view: View, request: RequestId): Copies | undefined {
  for (const leader of leadersIn(view)) {
    // A leader counts copies only of its own term's entries (§5.4.2).
    const own = entriesOf(world, leader.id, request).filter(({ term }) => term === leader.term);
    const entry = own.find(({ index }) => index > leader.commit_index) ?? own.at(-1);
    if (entry) {
      return copiesAt(world, leader, entry.index);
    }
  }
  return undefined;
}

export function copiesAt(world: Simulation, leader: ReplicaView, index: number): Copies {
  const { followers } = world.replica(leader.id, 0);
  const holders = followers.filter((it) => it.match_index >= index).map(({ id }) => id);
  return { leader: leader.id, index, tallies: talliesAt(leader, holders) };
}

/** A view omits idle clients outside the workload, so an ID is not a position. */
export function clientIn({ clients }: View, client: number): ClientView | undefined {
  return clients.find(({ id }) => id === client);
}

/** Follows one request. Call `locate` at least whenever one of its messages has arrived. */
export class HopFinder {
  readonly #request: CommandView;
  /** The arrival of the request, or of the question that a follower forwards. A replica decides on a read then. */
  #arrival: { replica: number; atUs: number } | undefined;
  /** The leader's decision on a read that bypasses the log. A lease needs no round. */
  #read: { leader: number; round: number | undefined } | undefined;
  /** The replies to that round. The core does not report them, so they are counted as they arrive. */
  #confirming: readonly MessageInFlight[] = [];
  readonly #confirmed = new Set<number>();

  constructor(request: CommandView) {
    this.#request = request;
  }

  locate(world: Simulation, view: View, flight: readonly MessageInFlight[]): Position {
    this.#noteRead(world, view, flight);
    const position =
      this.#atClient(view, flight) ??
      this.#inLog(world, view, flight) ??
      this.#besideLog(view, flight) ??
      NOWHERE;
    const [first] = position.followedMessages;
    if (first?.kind === "client_request" || first?.kind === "read_index") {
      this.#arrival = { replica: first.to, atUs: first.view.arrive_us };
      // A retry needs a decision and a round of its own.
      this.#read = undefined;
      this.#confirming = [];
      this.#confirmed.clear();
    }
    return position;
  }

  /** Returns the reason why a leader allows a read beside the log, once it has one. That takes no time, so `locate` skips it. */
  readPermission(view: View): Hop | undefined {
    const leader = leadersIn(view).find(({ id }) => id === this.#read?.leader);
    if (!leader) {
      return undefined;
    }
    if (this.#read?.round === undefined) {
      return { kind: "may_read", leader: leader.id, by: "lease" };
    }
    return isMajority(talliesAt(leader, [...this.#confirmed]))
      ? { kind: "may_read", leader: leader.id, by: "majority" }
      : undefined;
  }

  #atClient(view: View, flight: readonly MessageInFlight[]): Position | undefined {
    const { client, sequence } = this.#request;
    const { away, current } = clientIn(view, client) ?? {};
    if (away) {
      return undefined;
    }
    // The newest message counts, because an older one may be a duplicate that lags behind.
    for (const message of flight.toReversed()) {
      const { body, from, to } = message;
      if (typeof body !== "object" || Math.min(from, to) !== -client) {
        continue;
      }
      const followedMessages = [message];
      if ("answer" in body && body.answer.sequence === sequence) {
        return { hop: { kind: "answer", replica: from, client }, followedMessages };
      }
      // The client ignores a late redirect from a replica that it no longer waits for.
      if ("redirect" in body && body.redirect.sequence === sequence && from === current?.asked) {
        return {
          hop: { kind: "redirect", replica: from, leader: body.redirect.leader },
          followedMessages,
        };
      }
      if ("request" in body && body.request.command.sequence === sequence) {
        const leads = leadersIn(view)[0]?.id === to;
        return { hop: { kind: "request", replica: to, leads }, followedMessages };
      }
    }
    return undefined;
  }

  #inLog(world: Simulation, view: View, flight: readonly MessageInFlight[]): Position | undefined {
    const copies = copiesOf(world, view, this.#request);
    const leader = copies && view.replicas[copies.leader - 1];
    if (!copies || !leader || leader.commit_index >= copies.index) {
      return undefined;
    }
    const { index } = copies;
    const { followers } = world.replica(leader.id, 0);
    const awaited = followers.filter((it) => it.match_index < index).map(({ id }) => id);
    const ofTerm = flight.filter(({ term }) => term === leader.term);
    const sent = ofTerm.filter(
      ({ from, entries }) => from === leader.id && entries.some((it) => it.index === index),
    );
    const replies = ofTerm.filter(
      (it) => awaited.includes(it.from) && (acceptanceIn(it)?.match_index ?? 0) >= index,
    );
    const followedMessages = [...sent, ...replies];
    const mayProceed = isViable(view, leader.id) && !isMajority(copies.tallies);
    const earlier = mayProceed
      ? ofTerm.filter((it) => !it.held && advancesLog(it, leader.id, followers))
      : [];
    // No message leaves a replica while it writes this entry, or an earlier one, to its disk.
    const isWriting = view.replicas.some(
      ({ status, term, writing }) => status === "running" && term === leader.term && writing,
    );
    // A probe leaves the next index unchanged, so the follower's log is asked too.
    const isUnsent = followers
      .filter(({ id }) => areLinked(view, leader.id, id))
      .every((it) => it.next_index <= index && world.entry(it.id, index)?.term !== leader.term);
    // If nothing earlier is under way, the entry has been sent and lost.
    const isBehindOthers = isWriting || earlier.length > 0;
    if (mayProceed && isUnsent && isBehindOthers && followedMessages.length === 0) {
      return { hop: { kind: "queued", ...copies }, followedMessages: earlier };
    }
    const hasReplies =
      replies.some((it) => it.view.lost_us === undefined) || awaited.length < followers.length;
    const hop = { kind: hasReplies ? "replies" : "entry", ...copies } as const;
    if (isWriting || followedMessages.some(({ held }) => !held)) {
      return { hop, followedMessages };
    }
    if (earlier.length > 0) {
      return { hop, followedMessages: earlier };
    }
    return isMajority(copies.tallies)
      ? NOWHERE
      : { hop: { kind: "lacks_copies", ...copies }, followedMessages: [] };
  }

  /** Locates a read by read index or lease, which makes no entry. */
  #besideLog(view: View, flight: readonly MessageInFlight[]): Position | undefined {
    const replica = clientIn(view, this.#request.client)?.current?.asked;
    if (replica === undefined || !("get" in this.#request.operation)) {
      return undefined;
    }
    const leader = leadersIn(view).find(({ id }) => id === this.#read?.leader);
    if (!leader) {
      const forward = flight.find(({ kind, from }) => kind === "read_index" && from === replica);
      if (!forward) {
        return undefined;
      }
      return { hop: { kind: "forward", replica, leader: forward.to }, followedMessages: [forward] };
    }
    const round = this.#read?.round;
    const tallies = talliesAt(leader, [...this.#confirmed]);
    if (round === undefined || isMajority(tallies)) {
      const reply = flight.find(({ kind, to }) => kind === "read_index_answer" && to === replica);
      return (
        reply && {
          hop: { kind: "read_index", replica, leader: leader.id },
          followedMessages: [reply],
        }
      );
    }
    const sent = flight.filter(
      ({ from, body }) =>
        from === leader.id &&
        typeof body === "object" &&
        "append_entries" in body &&
        body.append_entries.round >= round,
    );
    const followedMessages = [...sent, ...this.#confirming];
    if (followedMessages.every(({ held }) => held)) {
      return {
        hop: { kind: "lacks_confirmations", leader: leader.id, tallies },
        followedMessages: [],
      };
    }
    const hasReplies = this.#confirming.length + this.#confirmed.size > 0;
    const kind = hasReplies ? "confirmations" : "round";
    return { hop: { kind, leader: leader.id, tallies }, followedMessages };
  }

  #noteRead(world: Simulation, view: View, flight: readonly MessageInFlight[]): void {
    this.#read ??= this.#readDecision(world);
    const leader = leadersIn(view).find(({ id }) => id === this.#read?.leader);
    const round = this.#read?.round;
    if (!leader || round === undefined) {
      return;
    }
    for (const { id, from, view: sent } of this.#confirming) {
      if (!flight.some((it) => it.id === id) && !wasLost(world, id, sent.sent_us)) {
        this.#confirmed.add(from);
      }
    }
    this.#confirming = flight.filter(
      (it) => it.term === leader.term && !this.#confirmed.has(it.from) && roundIn(it) >= round,
    );
  }

  #readDecision(world: Simulation) {
    if (!this.#arrival || !("get" in this.#request.operation)) {
      return undefined;
    }
    const { replica: leader, atUs } = this.#arrival;
    for (const { at_us, decision } of world.replica(leader, 0).decisions) {
      const read = at_us === atUs && "read" in decision ? decision.read.decision : undefined;
      if (typeof read === "object" && "round" in read) {
        return { leader, round: read.round.round };
      }
      if (typeof read === "object" && "lease" in read) {
        return { leader, round: undefined };
      }
    }
    return undefined;
  }
}

/** Counts the voters among a leader and some of its followers. */
function talliesAt(leader: ReplicaView, followers: readonly number[]): Tally[] {
  return talliesOf(leader.membership, [leader.id, ...followers]);
}

/** True for a message that takes a follower's log further, or makes the leader search for a match. */
function advancesLog(
  message: MessageInFlight,
  leader: number,
  followers: readonly FollowerView[],
): boolean {
  const { from, to, kind, entries } = message;
  if (from === leader) {
    return entries.length > 0;
  }
  const known = followers.find(({ id }) => id === from)?.match_index ?? Infinity;
  const accepted = acceptanceIn(message)?.match_index ?? 0;
  return to === leader && (kind === "append_rejected" || accepted > known);
}

function acceptanceIn({ body }: MessageInFlight) {
  return typeof body === "object" && "append_accepted" in body ? body.append_accepted : undefined;
}

/** Returns the round that a reply confirms, or 0. A follower that rejects entries still accepts the leader. */
function roundIn(reply: MessageInFlight): number {
  const { body } = reply;
  return typeof body === "object" && "append_rejected" in body
    ? body.append_rejected.round
    : (acceptanceIn(reply)?.round ?? 0);
}

function wasLost(world: Simulation, message: number, sentUs: number): boolean {
  return world
    .recent(sentUs)
    .some(({ what }) => "message_lost" in what && what.message_lost.message === message);
}
