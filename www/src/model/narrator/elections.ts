/** Reports elections: whose timer runs out, the votes and refusals, the winner, and who steps down. */

import type { Notice, ReplicaView, View } from "../../../pkg/raftarium.js";
import { isBehind } from "../../base/wasm/logs.js";
import { tagOf } from "../../base/wasm/match.js";
import { isMajority, talliesOf } from "../../base/wasm/membership.js";
import {
  areLinked,
  canSend,
  canWin,
  isCampaigning,
  isOutsider,
  isViable,
} from "../../base/wasm/reach.js";
import {
  type Campaign,
  type CampaignCause,
  type Change,
  type ElectionFact,
  examplesIn,
  leadersIn,
  Mentions,
  type MessageInFlight,
} from "./facts.js";

export class Elections {
  followedMessages: readonly MessageInFlight[] = [];
  /** True once a replica has won twice. The leaders then keep deposing each other, and no more is reported. */
  isExhausted = false;
  readonly #mentions = new Mentions();
  /** The term of each candidate whose election is being reported. */
  readonly #followed = new Map<number, number>();
  /** The candidates whose next round would repeat their last one, so that only a victory is reported. */
  readonly #repeaters = new Set<number>();
  /** The term of each candidate that had no answers to await when the reports began. */
  readonly #stalled = new Map<number, number>();
  readonly #mayCatchUp: boolean;
  #flight: readonly MessageInFlight[] = [];
  /**
   * True until the victory, if a returning candidate's term deposes a working leader. That election only delays the
   * repair, so it is reported without rivals, counts, and the campaigns of replicas that cannot win.
   */
  #isBrief: boolean | undefined;

  /** Also follows the elections that are under way in `view`, whose ballots are among `flight`. */
  constructor(view: View, flight: readonly MessageInFlight[], mayCatchUp: boolean) {
    this.#mayCatchUp = mayCatchUp;
    for (const replica of view.replicas.filter(isCampaigning)) {
      const isAsking = replica.writing || flight.some((message) => isBallotOf(replica, message));
      const group = isAsking && isViable(view, replica.id) ? this.#followed : this.#stalled;
      group.set(replica.id, replica.term);
    }
  }

  report(change: Change): ElectionFact[] {
    if (this.isExhausted) {
      return [];
    }
    const { view, notices, flight } = change;
    this.#isBrief ??= isDisrupted(change);
    const isBrief = this.#isBrief;
    const roles = notices.flatMap((notice) => this.#roleChange(notice, change));
    const resumed = this.#resumptions(change);
    const candidates = view.replicas.filter(
      (it) => isCampaigning(it) && this.#followed.get(it.id) === it.term && isViable(view, it.id),
    );
    const open = candidates.filter((it) => !hasWinner(it, view));
    const facts = [
      ...this.#fetches(change),
      ...roles,
      ...resumed,
      ...this.#refusals(open, change),
      ...open.flatMap((candidate) => this.#votes(candidate, change)),
    ];
    this.#flight = flight;
    const shown = open.filter(({ id }) => !isBrief || this.#canWin(view, id));
    this.followedMessages = flight.filter(
      (message) => !message.held && shown.some((it) => isPartOfCampaign(it, message)),
    );
    facts.push(...this.#failure(open, change), ...this.#blockade(view));
    return isBrief ? facts.filter((fact) => !this.#isDetail(fact, view)) : facts;
  }

  /** A voter restarts its timer at each repeated request, so a candidate that cannot hear keeps all others waiting. */
  #blockade(view: View): ElectionFact[] {
    const able = view.replicas.filter(({ id }) => isViable(view, id));
    const candidate = view.replicas.find(({ id }) => id === able[0]?.voted_for);
    const isBlocked =
      candidate?.role === "candidate" &&
      candidate.status === "running" &&
      !view.protocol.pre_vote &&
      !isViable(view, candidate.id) &&
      able.every(
        ({ id, term, voted_for }) =>
          term === candidate.term && voted_for === candidate.id && canSend(view, candidate.id, id),
      ) &&
      // Votes that were sent before the fault may still elect it.
      !this.#followed.has(candidate.id);
    return isBlocked && this.#mentions.tryAdd(["blocks"])
      ? [{ kind: "blocks", candidate: candidate.id }]
      : [];
  }

  /** A candidate repeats its requests within its term, so a repair may let it win without a new timeout. */
  #resumptions({ view, flight }: Change): ElectionFact[] {
    const facts: ElectionFact[] = [];
    for (const replica of view.replicas.filter(({ id, term }) => this.#stalled.get(id) === term)) {
      const { id: candidate, term, role } = replica;
      const asks = flight.some((it) => isBallotOf(replica, it) && it.view.lost_us === undefined);
      if (role === "candidate" && asks && isViable(view, candidate)) {
        this.#stalled.delete(candidate);
        this.#followed.set(candidate, term);
        if (this.#mentions.tryAdd(["asks_again"], examplesIn(view))) {
          facts.push({ kind: "asks_again", candidate, term });
        }
      }
    }
    return facts;
  }

  #roleChange({ what, at_us }: Notice, change: Change): ElectionFact[] {
    const { before, view, notices } = change;
    if ("election_started" in what || "pre_vote_started" in what) {
      const { replica, term } =
        "election_started" in what ? what.election_started : what.pre_vote_started;
      // A pre-vote that is won, or a handover, also starts an election.
      const isDue = (before.replicas[replica - 1]?.timer?.due_us ?? Infinity) <= at_us;
      const isForced = notices.some((it) => "done" in it.what && "time_out" in it.what.done.action);
      const cause = isDue ? "timer" : isForced ? "action" : "message";
      return this.#start({ candidate: replica, term }, cause, change);
    }
    if ("leader_elected" in what) {
      const { replica, term } = what.leader_elected;
      return this.#victory({ candidate: replica, term }, at_us, change);
    }
    if ("quorum_lost" in what) {
      return [{ kind: "quorum_lost", ...what.quorum_lost }];
    }
    if ("stepped_down" in what) {
      const { replica, term } = what.stepped_down;
      const was = before.replicas[replica - 1];
      const [first, second] = view.replicas.filter((it) => it.id !== replica && it.term >= term);
      if (was?.role === "leader" && was.term < term) {
        return [{ kind: "deposed", replica, term, by: second ? undefined : first?.id }];
      }
      if (was?.role === "leader" && !was.membership.voters.includes(replica)) {
        return [{ kind: "retired", replica, term }];
      }
    }
    return [];
  }

  #start(
    { candidate, term }: Campaign,
    cause: CampaignCause,
    { before, view }: Change,
  ): ElectionFact[] {
    const mentions = this.#mentions;
    if (!isViable(view, candidate)) {
      const isNews = cause === "action" || before.replicas[candidate - 1]?.role === "follower";
      const kind = isOutsider(view, candidate) ? "removed" : "hopeless";
      return isNews && mentions.tryAdd([kind]) ? [{ kind, candidate }] : [];
    }
    if (view.replicas[candidate - 1]?.role === "pre_candidate") {
      if (
        !mentions.tryAdd(["pre_vote", candidate]) ||
        !mentions.tryAdd(["pre_votes"], examplesIn(view))
      ) {
        return [];
      }
      this.#followed.set(candidate, term);
      return [{ kind: "pre_vote", candidate }];
    }
    const rivals = view.replicas
      .filter((it) => it.id !== candidate && it.role === "candidate" && it.term === term)
      .map(({ id }) => id)
      .filter((id) => this.#followed.get(id) === term && isViable(view, id))
      .filter((id) => !this.#isBrief || this.#canWin(view, id));
    // After a split vote, a second round may well end differently. A rival belongs to a round that is being reported.
    const isRepeat = this.#repeaters.has(candidate) || !mentions.tryAdd(["rounds", candidate], 2);
    if (isRepeat && rivals.length === 0) {
      const isFutile = !view.replicas.some(({ id }) => this.#canWin(view, id));
      return isFutile && mentions.tryAdd(["more_elections"]) ? [{ kind: "more_elections" }] : [];
    }
    this.#followed.set(candidate, term);
    return mentions.tryAdd(["campaign", term], examplesIn(view))
      ? [{ kind: "campaign", candidate, term, cause, rivals }]
      : [];
  }

  #victory(campaign: Campaign, atUs: number, { before, view }: Change): ElectionFact[] {
    const { candidate, term } = campaign;
    this.isExhausted = !this.#mentions.tryAdd(["victory", candidate]);
    this.#repeaters.add(candidate);
    this.#isBrief = false;
    // A leader no longer lists its votes, so the last ones are taken from the messages that have just arrived.
    const { votes = [], membership } = before.replicas[candidate - 1] ?? {};
    const last = this.#flight
      .filter((it) => it.kind === "vote_granted" && it.to === candidate && it.term === term)
      .filter((it) => !it.held && it.view.lost_us === undefined && it.view.arrive_us <= atUs)
      .map(({ from }) => from);
    const counted = this.#followed.get(candidate) === term ? votes : [];
    const voters = [...new Set([...votes, ...last])].filter((id) => !counted.includes(id));
    const isKnown = membership && isMajority(talliesOf(membership, [...votes, ...voters]));
    const outdated = leadersIn(view).filter((it) => it.term < term);
    return [
      {
        kind: "elected",
        ...campaign,
        voters: isKnown && voters.length <= examplesIn(view) ? voters : [],
      },
      ...(isViable(view, candidate) ? [] : [{ kind: "powerless", candidate } as const]),
      ...outdated.map(({ id }) => ({ kind: "outdated_leader", replica: id, term }) as const),
    ];
  }

  /** A candidate that catches up may get the vote that it was just refused, which the paper's Raft rules out. */
  #fetches({ world, before, view }: Change): ElectionFact[] {
    const facts: ElectionFact[] = [];
    for (const { replica, from, at_us } of this.#mayCatchUp ? world.candidateFetches() : []) {
      const [was, is] = [before, view].map(({ replicas }) => replicas[replica - 1]);
      // Two frames may share a time, so only the log shows in which of them the fetch occurred.
      const isNew = at_us >= before.now_us && was && is && isBehind(was, is);
      if (
        isNew &&
        isViable(view, replica) &&
        this.#mentions.tryAdd(["fetched", replica]) &&
        this.#mentions.tryAdd(["fetched"], examplesIn(view))
      ) {
        facts.push({ kind: "fetched", candidate: replica, voter: from });
      }
    }
    return facts;
  }

  /** Reads the refusals, with their reasons, from the decisions of the replicas that were being asked. */
  #refusals(candidates: readonly ReplicaView[], { world, before, view }: Change): ElectionFact[] {
    const facts: ElectionFact[] = [];
    for (const { id: voter } of candidates.length > 0 ? view.replicas : []) {
      for (const { at_us, decision } of world.replica(voter, 0).decisions) {
        if (at_us < before.now_us || !("vote" in decision)) {
          continue;
        }
        const { candidate, term, decision: reason } = decision.vote;
        if (
          reason !== "granted" &&
          candidates.some((it) => it.id === candidate && it.term === term) &&
          this.#mentions.tryAdd(["refusal", this.#isBrief || term, tagOf(reason)])
        ) {
          facts.push({ kind: "refusal", voter, candidate, term, reason });
        }
      }
    }
    return facts;
  }

  #votes(
    { id, role, term, votes, membership }: ReplicaView,
    { before, view }: Change,
  ): ElectionFact[] {
    const was = before.replicas[id - 1];
    const known = was?.term === term ? was.votes : [];
    const voters = votes.filter((voter) => voter !== id && !known.includes(voter));
    const tallies = talliesOf(membership, votes);
    const isClose = tallies.every(({ count, needed }) => needed - count < examplesIn(view));
    return role === "candidate" && voters.length > 0 && isClose
      ? [{ kind: "vote", candidate: id, term, voters, tallies }]
      : [];
  }

  /** An election has failed once no ballot is in flight, or waits for a disk. A candidate that catches up asks again. */
  #failure(open: readonly ReplicaView[], { world, view }: Change): ElectionFact[] {
    const term = Math.max(...open.map((it) => it.term));
    const losers = open.filter((it) => it.term === term);
    const isPending =
      this.#flight.some((message) => losers.some((it) => isPartOfCampaign(it, message))) ||
      view.replicas.some((it) => it.writing && it.term === term);
    const hasFetched = ({ id }: ReplicaView) =>
      world.candidateFetches().some((it) => it.replica === id && it.term === term);
    if (losers.length === 0 || isPending || losers.some(hasFetched)) {
      return [];
    }
    for (const { id } of losers) {
      this.#followed.delete(id);
    }
    // Pre-votes bind no replica, so they cannot be split.
    const candidates = losers.filter(({ role }) => role === "candidate").map(({ id }) => id);
    const [first, rival] = candidates;
    if (first === undefined) {
      return [];
    }
    if (rival === undefined && !this.#canWin(view, first)) {
      this.#repeaters.add(first);
    } else if (this.#isBrief && candidates.some((id) => this.#canWin(view, id))) {
      // A brief account has room for one round.
      for (const { id } of view.replicas) {
        this.#repeaters.add(id);
      }
    }
    return [{ kind: "no_winner", candidates, term }];
  }

  /** True for a fact that a brief account omits. */
  #isDetail(fact: ElectionFact, view: View): boolean {
    switch (fact.kind) {
      case "vote":
      case "asks_again":
      case "no_winner":
        return true;
      case "campaign":
        return fact.rivals.length > 0 || !this.#canWin(view, fact.candidate);
      case "refusal":
        return !("log_out_of_date" in fact.reason);
      default:
        return false;
    }
  }

  /** True if a replica can win with its log, or with the one that it may still fetch. */
  #canWin(view: View, id: number): boolean {
    const replica = view.replicas[id - 1];
    return this.#mayCatchUp ? isViable(view, id) : replica !== undefined && canWin(view, replica);
  }
}

/** Returns the newest candidate that may still win: it reaches a majority, or can still complete its votes. */
export function contenderIn({ view, flight }: Change): ReplicaView | undefined {
  const mayWin = (candidate: ReplicaView) => {
    const { id, term, votes, membership } = candidate;
    const asked = flight
      .filter((it) => isBallotOf(candidate, it) && it.view.lost_us === undefined)
      .filter(({ to }) => view.replicas[to - 1]?.status === "running")
      .flatMap(({ from, to }) => [from, to]);
    const writing = view.replicas.filter(
      (it) => it.writing && it.term === term && it.voted_for === id,
    );
    // A candidate keeps its votes and asks again, so its voters need not all be in reach at once.
    const free = view.replicas
      .filter((it) => it.term < term || (it.term === term && (it.voted_for ?? id) === id))
      .filter((it) => areLinked(view, id, it.id));
    const voters = [...votes, ...asked, ...[...writing, ...free].map((it) => it.id)];
    return isViable(view, id) || isMajority(talliesOf(membership, voters));
  };
  return view.replicas
    .filter((it) => it.role === "candidate" && it.status === "running" && !hasWinner(it, view))
    .filter(({ id }) => !isOutsider(view, id))
    .sort((one, other) => other.term - one.term)
    .find(mayWin);
}

/** True if the leader still works, and a candidate with a newer term has just become able to reach the others. */
function isDisrupted({ before, view }: Change): boolean {
  const [leader] = leadersIn(view);
  return (
    leader !== undefined &&
    isViable(view, leader.id) &&
    view.replicas
      .filter((it) => isCampaigning(it) && it.term > leader.term)
      .some(({ id }) => isViable(view, id) && !isViable(before, id))
  );
}

function hasWinner({ role, term }: ReplicaView, view: View): boolean {
  return role === "candidate" && leadersIn(view).some((leader) => leader.term >= term);
}

/** True for a candidate's request for a vote or a pre-vote, and for the reply. */
function isBallotOf({ id }: ReplicaView, { body, from, to }: MessageInFlight): boolean {
  return (
    typeof body === "object" &&
    (("request_vote" in body && from === id) || ("vote" in body && to === id))
  );
}

/** True for a ballot, and for the messages with which a candidate catches up. */
function isPartOfCampaign(candidate: ReplicaView, message: MessageInFlight): boolean {
  const { body, from, to } = message;
  const tag = tagOf(body);
  return (
    isBallotOf(candidate, message) ||
    (tag === "fetch_log" && from === candidate.id) ||
    ((tag === "fetched_entries" || tag === "fetched_snapshot") && to === candidate.id)
  );
}
