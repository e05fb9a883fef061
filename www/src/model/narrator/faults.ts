/** Reports faults, elections, repairs and changes of members, whatever has caused them. */

import type { Action, Notice, TraceEvent, View } from "../../../pkg/raftarium.js";
import { actionIn } from "../../base/text/events/journal.js";
import { type Tag, tagOf } from "../../base/wasm/match.js";
import { isCampaigning, isViable } from "../../base/wasm/reach.js";
import type { RunningWorld } from "../world/running-world.js";
import { contenderIn, Elections } from "./elections.js";
import {
  type Availability,
  awaitsFirstElection,
  type Change,
  examplesIn,
  type Fact,
  Mentions,
  type MessageInFlight,
  type Reporter,
  timeoutsUs,
} from "./facts.js";
import { memberFacts } from "./members.js";
import { Repairs } from "./repairs.js";

type Scenario = RunningWorld["scenario"];

/** The actions that change which replicas can reach each other. */
const FAULTS: readonly Tag<Action>[] = [
  "crash",
  "restart",
  "pause",
  "resume",
  "cut",
  "heal",
  "clog",
  "unclog",
  "isolate",
  "rejoin",
  "partition",
  "heal_all",
];
/** These actions need no sentence of their own, because their first effect has one. */
const COMMANDS: readonly Tag<Action>[] = ["time_out", "transfer_leadership", "change_membership"];
/** These notices may lead to a sentence. */
const REPORTED: readonly Tag<TraceEvent>[] = [
  "done",
  "election_started",
  "pre_vote_started",
  "leader_elected",
  "stepped_down",
  "quorum_lost",
  "log_truncated",
  "snapshot_installed",
  "membership_asked",
  "membership_appended",
  "membership_committed",
];

/** The cluster has settled after this many election timeouts without news. A leader may need two to miss its quorum. */
const QUIET_TIMEOUTS = 3;
/** A winner is awaited for this many more. None may come, if only an outdated replica reaches a majority. */
const ELECTION_TIMEOUTS = 7;

/** True for the states that already say why no election follows. */
const IS_REASON: Record<Availability["kind"], boolean> = {
  keeps_majority: true,
  no_majority: true,
  unheard: true,
  stalemate: true,
  futile: true,
  has_majority: false,
  lacks_majority: false,
  reaches: false,
  loses: false,
  electing: false,
  new_election: false,
  needs_election: false,
};

export function hasConsequences(action: Action | undefined): boolean {
  return action !== undefined && [...FAULTS, ...COMMANDS].includes(tagOf(action));
}

export function isReported({ what }: Notice): boolean {
  return REPORTED.includes(tagOf(what));
}

export class FaultReporter implements Reporter {
  followedMessages: readonly MessageInFlight[] = [];
  stopsUs: readonly number[] = [];
  isOver = true;
  readonly #scenario: Scenario;
  readonly #repairs = new Repairs();
  #elections: Elections | undefined;
  #settledUs = 0;
  #series = new Mentions();
  /** The last time at which a replica that could win was a candidate. */
  #campaignUs = 0;
  /** The faults of the latest moment that had any, and the cluster before the first of them. */
  #latest: { atUs: number; actions: Action[]; before: View } | undefined;
  /** True while the latest fault has neither a consequence, nor a reason why it has none. */
  #owesReason = false;
  /** True if the last report still expected a winner. */
  #wasAwaiting = false;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  get hasFault(): boolean {
    return this.#latest !== undefined;
  }

  /** True while a fault still lacks its winner, or the reason why there is none. */
  get owesOutcome(): boolean {
    return this.#owesReason || this.#wasAwaiting;
  }

  get isRepairing(): boolean {
    return this.#repairs.isUnderWay;
  }

  report(change: Change): Fact[] {
    const { world, before, view, notices, flight } = change;
    const { timing, candidates_catch_up } = this.#scenario;
    const timeoutUs = (view.timing.election_timeout_ticks_max ?? 0) * timing.tick_us;
    const actions = notices.flatMap((notice) => actionIn(notice) ?? []).filter(hasConsequences);
    const facts = this.#faults(actions, change, timeoutUs);
    if (!this.#elections && view.events === before.events) {
      // After a seek, the reports may begin in the middle of a repair.
      const recent = world.recent(Math.max(0, view.now_us - timeoutUs));
      if (recent.map(actionIn).some(hasConsequences)) {
        this.#repairs.noteLaggards(view);
      }
    }
    if (!this.#elections && facts.length === 0 && awaitsFirstElection(view)) {
      facts.push({ kind: "opening" });
    }
    // After a new fault or a calm, even an election like the last one is news.
    const hasCampaign = view.replicas.some((it) => isCampaigning(it) && isViable(view, it.id));
    const endsCalm = hasCampaign && view.now_us > this.#campaignUs + QUIET_TIMEOUTS * timeoutUs;
    this.#campaignUs = hasCampaign ? view.now_us : this.#campaignUs;
    if (!this.#elections || actions.length > 0 || endsCalm) {
      this.#elections = new Elections(before, flight, candidates_catch_up === true);
      this.#repairs.renew();
    }
    facts.push(
      ...memberFacts(change),
      ...this.#elections.report(change),
      ...this.#repairs.report(change),
    );

    this.#owesReason &&= facts.every(({ kind }) => kind === "fault");
    if (facts.length + actions.length + this.#repairs.followedMessages.length > 0) {
      this.#settledUs = view.now_us + QUIET_TIMEOUTS * timeoutUs;
    }
    const awaitsLeader =
      view.leader === undefined && canElect(view) && !this.#elections.isExhausted;
    this.isOver =
      view.now_us >= this.#settledUs + (awaitsLeader ? ELECTION_TIMEOUTS * timeoutUs : 0);
    if (this.isOver && (this.#owesReason || (awaitsLeader && this.#wasAwaiting))) {
      this.#owesReason = false;
      facts.push({ kind: "unchanged", availability: reasonForCalm(view) });
    }
    this.#wasAwaiting = awaitsLeader && !this.isOver;
    this.followedMessages = [
      ...this.#elections.followedMessages,
      ...this.#repairs.followedMessages,
    ];
    this.stopsUs = [...timeoutsUs(view), this.#settledUs];
    return facts;
  }

  /** A link plays the faults of one moment together, so they share a sentence when they are made one by one too. */
  #faults(done: readonly Action[], change: Change, timeoutUs: number): Fact[] {
    const added = done.filter((action) => FAULTS.includes(tagOf(action)));
    if (added.length === 0) {
      return [];
    }
    const atUs = change.view.now_us;
    if (atUs > (this.#latest?.atUs ?? 0) + timeoutUs) {
      this.#series = new Mentions();
    }
    const earlier = this.#latest?.atUs === atUs ? this.#latest : undefined;
    const actions = [...(earlier?.actions ?? []), ...added];
    const whole = { ...change, before: earlier?.before ?? change.before };
    this.#latest = { atUs, actions, before: whole.before };
    const availability = availabilityOf(whole, this.#repairs.noteReturns(whole, actions));
    this.#owesReason = !IS_REASON[availability.kind];
    // In a large cluster, a few faults stand for a quick series of similar ones.
    const isNews = earlier || this.#series.tryAdd([availability.kind], examplesIn(change.view));
    return isNews ? [{ kind: "fault", actions, availability }] : [];
  }
}

function availabilityOf(change: Change, returned: number[]): Availability {
  const { before, view } = change;
  const contender = contenderIn(change);
  if (contender) {
    const { id: candidate, term } = contender;
    const was = before.replicas[candidate - 1];
    return was?.role === "candidate" && was.term === term
      ? { kind: "electing", candidate, term }
      : { kind: "new_election" };
  }
  const { leader } = view;
  if (leader === undefined) {
    return { kind: canElect(view) ? "needs_election" : "no_majority" };
  }
  if (!isViable(view, leader)) {
    if (!canElect(view)) {
      return { kind: "stalemate", leader };
    }
    return { kind: holdsOffElections(view, leader) ? "unheard" : "lacks_majority", leader };
  }
  if (!isViable(before, leader)) {
    return { kind: "has_majority", leader };
  }
  if (returned.length > 0) {
    return { kind: "reaches", leader, replicas: returned };
  }
  // These followers will start elections, although the leader can go on without them.
  const replicas = missedBy(view, leader);
  return replicas.length > 0
    ? { kind: "loses", leader, replicas }
    : { kind: "keeps_majority", leader };
}

/** Returns the reason why a cluster that has settled gets no new leader. */
function reasonForCalm(view: View): Availability {
  const { leader } = view;
  if (leader === undefined) {
    return { kind: canElect(view) ? "futile" : "no_majority" };
  }
  if (isViable(view, leader)) {
    return { kind: "keeps_majority", leader };
  }
  return { kind: canElect(view) ? "unheard" : "stalemate", leader };
}

/** True if a leader will not step down by itself, and its heartbeats arrive at every replica that could depose it. */
function holdsOffElections(view: View, leader: number): boolean {
  const { replicas, cuts, protocol } = view;
  const able = replicas.filter(({ id }) => id === leader || isViable(view, id));
  const isHeard = (id: number) =>
    able.some((it) => !cuts.some(({ from, to }) => from === id && to === it.id));
  const missed = missedBy(view, leader);
  const others = replicas.filter(
    ({ id, status }) => id !== leader && status === "running" && isHeard(id),
  );
  return (
    !protocol.check_quorum && others.every((it) => it.leader === leader && !missed.includes(it.id))
  );
}

/** Returns the running replicas at which a leader's heartbeats do not arrive. */
function missedBy({ replicas, cuts, clogs }: View, leader: number): number[] {
  const blocked = [...cuts, ...clogs].filter(({ from }) => from === leader);
  return replicas
    .filter(({ id, status }) => status === "running" && blocked.some(({ to }) => to === id))
    .map(({ id }) => id);
}

function canElect(view: View): boolean {
  return view.replicas.some(({ id }) => isViable(view, id));
}
