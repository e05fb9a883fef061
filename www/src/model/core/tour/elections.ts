/** Reports elections: whose timer runs out, the votes and refusals, the winner, and who steps down. */
import type { Notice, ReplicaView, View } from "../../../../pkg/raftarium.js";
import { tagOf } from "../../../base/wasm/match.js";
import { talliesOf } from "../../../base/wasm/membership.js";
import {
  type Campaign,
  type CampaignCause,
  type Carrier,
  type Change,
  type ElectionFact,
  isOutsider,
  isViable,
  leadersIn,
  Mentions,
} from "./facts.js";
import { isMajority } from "./hops.js";

/** After this many terms, only the next winner is reported. */
const TERMS_MAX = 3;
/** A large cluster has too many candidates, votes and refusals in a term to report more than this many of each. */
const PER_TERM_MAX = 4;

export class Elections {
  carriers: readonly Carrier[] = [];
  /** True once elections have gone on for so long that no more is reported. */
  isExhausted = false;
  readonly #mentions = new Mentions();
  readonly #terms = new Set<number>();
  /** The term of each candidate whose election is being reported. */
  readonly #followed = new Map<number, number>();
  /** True once only the next winner is reported. */
  #isRepeating = false;
  /** The term of each candidate that had no answers to await when the reports began. */
  readonly #stalled = new Map<number, number>();
  #flight: readonly Carrier[] = [];

  /** Also follows the elections that are under way in `view`, whose ballots are among `flight`. */
  constructor(view: View, flight: readonly Carrier[]) {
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
    const roles = notices.flatMap((notice) => this.#roleChange(notice, change));
    const resumed = this.#resumptions(change);
    const candidates = view.replicas.filter(
      (it) => isCampaigning(it) && this.#followed.get(it.id) === it.term && isViable(view, it.id),
    );
    const facts = [
      ...roles,
      ...resumed,
      ...this.#refusals(candidates, change),
      ...candidates.flatMap((candidate) => this.#votes(candidate, change)),
    ];
    this.#flight = flight;
    const open = candidates.filter((it) => !hasWinner(it, view));
    this.carriers = flight.filter(
      (message) => !message.held && open.some((it) => isBallotOf(it, message)),
    );
    return [...facts, ...this.#failure(open, view)];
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
        if (this.#mentions.admits(["asks_again"], PER_TERM_MAX)) {
          facts.push({ kind: "asks_again", candidate, term });
        }
      }
    }
    return facts;
  }

  #roleChange({ what, at_us }: Notice, change: Change): ElectionFact[] {
    const { before, notices } = change;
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
      const was = before.replicas[what.stepped_down.replica - 1];
      if (was?.role === "leader" && was.term < what.stepped_down.term) {
        return [{ kind: "deposed", ...what.stepped_down }];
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
      return isNews && !isOutsider(view, candidate) && mentions.admits(["hopeless"])
        ? [{ kind: "hopeless", candidate }]
        : [];
    }
    if (view.replicas[candidate - 1]?.role === "pre_candidate") {
      if (!mentions.admits(["pre_vote", candidate]) || !mentions.admits(["pre_votes"], TERMS_MAX)) {
        return [];
      }
      this.#followed.set(candidate, term);
      return [{ kind: "pre_vote", candidate }];
    }
    this.#terms.add(term);
    this.#isRepeating ||= this.#terms.size > TERMS_MAX;
    if (this.#isRepeating) {
      return this.#repetition();
    }
    const rivals = view.replicas
      .filter((it) => it.role === "candidate" && it.term === term)
      .map(({ id }) => id)
      .filter((id) => this.#followed.get(id) === term && isViable(view, id));
    this.#followed.set(candidate, term);
    return mentions.admits(["campaign", term], PER_TERM_MAX)
      ? [{ kind: "campaign", candidate, term, cause, rivals }]
      : [];
  }

  #victory(campaign: Campaign, atUs: number, { before, view }: Change): ElectionFact[] {
    const { candidate, term } = campaign;
    this.isExhausted = this.#isRepeating;
    // A leader no longer lists its votes, so the last ones are taken from the messages that have just arrived.
    const { votes = [], membership } = before.replicas[candidate - 1] ?? {};
    const last = this.#flight
      .filter((it) => it.kind === "vote_granted" && it.to === candidate && it.term === term)
      .filter((it) => !it.held && it.view.lost_us === undefined && it.view.arrive_us <= atUs)
      .map(({ from }) => from);
    const voters = [...new Set(last)].filter((id) => !votes.includes(id));
    const isKnown = membership && isMajority(talliesOf(membership, [...votes, ...voters]));
    const outdated = leadersIn(view).filter((it) => it.term < term);
    return [
      { kind: "elected", ...campaign, voters: isKnown ? voters : [] },
      ...(isViable(view, candidate) ? [] : [{ kind: "powerless", candidate } as const]),
      ...outdated.map(({ id }) => ({ kind: "outdated_leader", replica: id, term }) as const),
    ];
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
          candidates.some(
            (it) => it.id === candidate && it.term === term && !hasWinner(it, view),
          ) &&
          this.#mentions.admits(["refusal", voter, candidate, tagOf(reason)]) &&
          this.#mentions.admits(["refusals", term], PER_TERM_MAX)
        ) {
          facts.push({ kind: "refusal", voter, candidate, term, reason });
        }
      }
    }
    return facts;
  }

  #votes({ id, role, term, votes, membership }: ReplicaView, { before }: Change): ElectionFact[] {
    const was = before.replicas[id - 1];
    const known = was?.term === term ? was.votes : [];
    const voters = votes.filter((voter) => voter !== id && !known.includes(voter));
    const tallies = talliesOf(membership, votes);
    const isClose = tallies.every(({ count, needed }) => needed - count < PER_TERM_MAX);
    return role === "candidate" && voters.length > 0 && isClose
      ? [{ kind: "vote", candidate: id, term, voters, tallies }]
      : [];
  }

  /** An election has failed once no ballot is in flight, or waits for a disk. */
  #failure(open: readonly ReplicaView[], view: View): ElectionFact[] {
    const term = Math.max(...open.map((it) => it.term));
    const losers = open.filter((it) => it.term === term);
    const isPending =
      this.#flight.some((message) => losers.some((it) => isBallotOf(it, message))) ||
      view.replicas.some((it) => it.writing && it.term === term);
    if (losers.length === 0 || isPending) {
      return [];
    }
    for (const { id } of losers) {
      this.#followed.delete(id);
    }
    // Pre-votes bind no replica, so they cannot be split.
    const candidates = losers.filter(({ role }) => role === "candidate").map(({ id }) => id);
    if (candidates.length === 0) {
      return [];
    }
    this.#isRepeating ||= !this.#mentions.admits(["no_winner", ...candidates]);
    return this.#isRepeating ? this.#repetition() : [{ kind: "no_winner", candidates, term }];
  }

  #repetition(): ElectionFact[] {
    return this.#mentions.admits(["more_elections"]) ? [{ kind: "more_elections" }] : [];
  }
}

/** Returns the newest candidate that may still win: it reaches a majority, or enough votes are under way. */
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
    const voters = [...votes, ...asked, ...writing.map((it) => it.id)];
    return isViable(view, id) || isMajority(talliesOf(membership, voters));
  };
  return view.replicas
    .filter((it) => it.role === "candidate" && it.status === "running" && !hasWinner(it, view))
    .filter(({ id }) => !isOutsider(view, id))
    .sort((one, other) => other.term - one.term)
    .find(mayWin);
}

function isCampaigning({ role }: ReplicaView): boolean {
  return role === "candidate" || role === "pre_candidate";
}

function hasWinner({ role, term }: ReplicaView, view: View): boolean {
  return role === "candidate" && leadersIn(view).some((leader) => leader.term >= term);
}

/** True for a candidate's request for a vote or a pre-vote, and for the reply. */
function isBallotOf({ id }: ReplicaView, { body, from, to }: Carrier): boolean {
  return (
    typeof body === "object" &&
    (("request_vote" in body && from === id) || ("vote" in body && to === id))
  );
}
