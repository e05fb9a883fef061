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
    }
    facts.push(...this.#elections.report(change), ...this.#repairs.report(change));

    if (facts.length + actions.length + this.#repairs.carriers.length > 0) {
      const timeoutUs = (view.timing.election_timeout_ticks_max ?? 0) * this.#tickUs;
      this.#settledUs = view.now_us + QUIET_TIMEOUTS * timeoutUs;
    }
    const awaitsLeader = view.leader === undefined && canElect(view);
    this.isOver = view.now_us >= this.#settledUs && (!awaitsLeader || this.#elections.isExhausted);
    this.carriers = [...this.#elections.carriers, ...this.#repairs.carriers];
    this.stopsUs = timeoutsUs(view);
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
    return { kind: "lacks_majority", leader };
  }
  if (!isViable(before, leader)) {
    return { kind: "has_majority", leader };
  }
  if (returned.length > 0) {
    return { kind: "reaches", leader, replicas: returned };
  }
  // These followers will start elections, although the leader can go on without them.
  const blocked = [...view.cuts, ...view.clogs].filter(({ from }) => from === leader);
  const replicas = view.replicas
    .filter(({ id, status }) => status === "running" && blocked.some(({ to }) => to === id))
    .map(({ id }) => id);
  return replicas.length > 0
    ? { kind: "loses", leader, replicas }
    : { kind: "keeps_majority", leader };
}

function canElect(view: View): boolean {
  return view.replicas.some(({ id }) => isViable(view, id));
}
