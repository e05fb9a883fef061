/** Reports a fault or a repair, and its consequences until the cluster has settled. */
import type { Action, View } from "../../../../pkg/raftarium.js";
import { actionIn } from "../../../base/text/events/journal.js";
import { type Tag, tagOf } from "../../../base/wasm/match.js";
import { contenderIn, Elections } from "./elections.js";
import {
  type Carrier,
  type Change,
  type Fact,
  isViable,
  type Outlook,
  type Reporter,
  timeoutsUs,
} from "./facts.js";
import { Repairs } from "./repairs.js";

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
/** These actions need no sentence of their own, because the election that they cause has one. */
const CAUSE_ELECTIONS: readonly Tag<Action>[] = ["time_out", "transfer_leadership"];

/** The cluster has settled after this many election timeouts without news. A leader may need two to miss its quorum. */
const QUIET_TIMEOUTS = 3;
/** A winner is awaited for this many more. None may come, if only an outdated replica reaches a majority. */
const ELECTION_TIMEOUTS = 7;

/** These outlooks already say why no election follows. */
const REASONS: readonly Outlook["kind"][] = [
  "keeps_majority",
  "no_majority",
  "unheard",
  "stalemate",
];

export function hasConsequences(action: Action | undefined): boolean {
  return action !== undefined && [...FAULTS, ...CAUSE_ELECTIONS].includes(tagOf(action));
}

export class FaultReporter implements Reporter {
  carriers: readonly Carrier[] = [];
  stopsUs: readonly number[] = [];
  isOver = true;
  readonly #tickUs: number;
  readonly #repairs = new Repairs();
  #elections: Elections | undefined;
  #settledUs = 0;
  /** True while the latest fault has neither a consequence, nor a reason why it has none. */
  #owesReason = false;
  /** True if the last report still expected a winner. */
  #wasAwaiting = false;

  constructor(tickUs: number) {
    this.#tickUs = tickUs;
  }

  report(change: Change): Fact[] {
    const { before, view, notices, flight } = change;
    const actions = notices.flatMap((notice) => actionIn(notice) ?? []).filter(hasConsequences);
    // After a new fault, even an election like the last one is news.
    if (!this.#elections || actions.length > 0) {
      this.#elections = new Elections(before, flight);
    }
    const facts: Fact[] = [];
    const action = actions.findLast((it) => FAULTS.includes(tagOf(it)));
    if (action) {
      const outlook = outlookOf(change, this.#repairs.noteReturns(change));
      facts.push({ kind: "fault", action, outlook });
      this.#owesReason = !REASONS.includes(outlook.kind);
    }
    facts.push(...this.#elections.report(change), ...this.#repairs.report(change));

    this.#owesReason &&= facts.every(({ kind }) => kind === "fault");
    const timeoutUs = (view.timing.election_timeout_ticks_max ?? 0) * this.#tickUs;
    if (facts.length + actions.length + this.#repairs.carriers.length > 0) {
      this.#settledUs = view.now_us + QUIET_TIMEOUTS * timeoutUs;
    }
    const awaitsLeader =
      view.leader === undefined && canElect(view) && !this.#elections.isExhausted;
    this.isOver =
      view.now_us >= this.#settledUs + (awaitsLeader ? ELECTION_TIMEOUTS * timeoutUs : 0);
    if (this.isOver && (this.#owesReason || (awaitsLeader && this.#wasAwaiting))) {
      this.#owesReason = false;
      facts.push({ kind: "unchanged", outlook: reasonForCalm(view) });
    }
    this.#wasAwaiting = awaitsLeader && !this.isOver;
    this.carriers = [...this.#elections.carriers, ...this.#repairs.carriers];
    this.stopsUs = [...timeoutsUs(view), this.#settledUs];
    return facts;
  }
}

function outlookOf(change: Change, returned: number[]): Outlook {
  const contender = contenderIn(change);
  if (contender) {
    return { kind: "electing", candidate: contender.id, term: contender.term };
  }
  const { before, view } = change;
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
function reasonForCalm(view: View): Outlook {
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
