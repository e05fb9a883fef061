/** Reports one request until its answer: its hops, its waits, its retries, and the entries that repeat it. */

import type {
  ClientSettings,
  ClientView,
  CommandView,
  RequestView,
  View,
} from "../../../pkg/raftarium.js";
import { actionIn } from "../../base/text/events/journal.js";
import { isViable } from "../../base/wasm/reach.js";
import { hasBug } from "../../base/wasm/rules.js";
import { USUAL_LATENCY_US } from "../world/speed.js";
import {
  type Change,
  leadersIn,
  Mentions,
  type MessageInFlight,
  type Reporter,
  type RequestFact,
  type RequestStep,
} from "./facts.js";
import { hasConsequences } from "./faults.js";
import { type Copies, clientIn, copiesAt, entriesOf, type Hop, HopFinder } from "./hops.js";
import { KINDS } from "./kinds.js";
import { latePut } from "./late-put.js";
import { LeaderSearch } from "./leader-search.js";

/** The number of attempts that are reported while nothing changes, with and without a leader that could answer. */
const ATTEMPTS_MAX = { withLeader: 6, without: 1 };

type ClientTimes = Required<Pick<ClientSettings, "request_timeout_us" | "retry_delay_us">>;

interface Brevity {
  /** True if the hops at the leader share one sentence, until something unusual occurs. */
  readonly isRoutine?: boolean;
  /** True for a read that any replica may serve. A follower redirects all other requests. */
  readonly isForFollowers?: boolean;
  /** True if the search for the leader is shortened. */
  readonly shortensSearch?: boolean;
  /** True for a get whose reader knows from a put how a leader counts replies, and how it answers. */
  readonly isAfterPut?: boolean;
}

export class RequestReporter implements Reporter {
  followedMessages: readonly MessageInFlight[] = [];
  stopsUs: readonly number[] = [];
  isOver = false;
  /** True once the request has had to wait. */
  hasWaited = false;
  /** True if the request's next message may leave at any time, because only a disk holds it back. */
  isOnDisk = false;
  /** The end of the client's wait for a reply that will not come, if the reader has nothing to see until then. */
  idleUntilUs: number | undefined;
  readonly #request: CommandView;
  readonly #times: ClientTimes;
  readonly #finder: HopFinder;
  readonly #search: LeaderSearch | undefined;
  readonly #mentions = new Mentions();
  /** The index of the request's last committed entry, or 0. It is undefined before the first report. */
  #committed: number | undefined;
  /** The index of the entry that took effect. In a busy log it is soon too far back to be found. */
  #first: number | undefined;
  /** The number of attempts before the latest fault or election. */
  #attemptsBefore = 0;
  /** The time at which the client stops waiting for a reply to its latest attempt, if that is known. */
  #deadlineUs: number | undefined;
  /** The end of the client's pause before its next attempt. It is too late if a frame has passed the pause's start. */
  #retryUs: number | undefined;
  /** The replica that has left the previous attempt without a reply, if it has. */
  #silent: number | undefined;
  /** The leaders that have been found to lack a majority for the request. */
  readonly #stuck = new Set<number>();
  /** The latest message of this attempt that the network has lost. */
  #lost: MessageInFlight | undefined;
  /** The request's latest entry that has had to wait for a batch. */
  #queued: Copies | undefined;
  readonly #isRoutine: boolean;
  readonly #isForFollowers: boolean;
  readonly #isAfterPut: boolean;
  /** The latest step that was reported. */
  #told: RequestStep | undefined;
  /** The latest attempt in which something unusual has occurred at the leader. */
  #unusualAttempt = 0;
  /** True while a request from before the first election has not found the leader. */
  #isEarly = false;

  constructor(
    request: CommandView,
    times: ClientTimes,
    { isRoutine = false, isForFollowers = false, shortensSearch, isAfterPut = false }: Brevity = {},
  ) {
    this.#isRoutine = isRoutine;
    this.#isForFollowers = isForFollowers;
    this.#isAfterPut = isAfterPut;
    this.#request = request;
    this.#times = times;
    this.#finder = new HopFinder(request);
    this.#search = shortensSearch ? new LeaderSearch() : undefined;
  }

  /** True while several attempts may pass without a sentence. */
  get isSearching(): boolean {
    return this.#search?.isUnderWay ?? false;
  }

  follows({ client, sequence }: CommandView): boolean {
    return client === this.#request.client && sequence === this.#request.sequence;
  }

  report(change: Change): RequestFact[] {
    const { world, view, flight } = change;
    const { client, sequence, operation } = this.#request;
    const sender = clientIn(view, client);
    const current = sender?.current;
    if (!sender || current?.sequence !== sequence) {
      this.isOver = true;
      return [];
    }
    this.#noteAttempt(current, change);
    this.#search?.observe(current, view);
    const { hop, followedMessages } = this.#finder.locate(world, view, flight);
    const decisions = this.#decisions(sender, change);
    const orphans = hop ? [] : this.#orphans(change);
    const found = hop ? this.#stepAt(hop, current, change) : waitOf(current, view, orphans);
    // The search for the first leader has many turns, which teach little.
    this.#isEarly = (this.#isEarly || view.counters.elections_won === 0) && seeksLeader(found);
    const step = this.#isEarly ? ({ kind: "too_early" } as const) : found;
    const isWaiting = step !== undefined && isWait(step);
    this.hasWaited ||= isWaiting;
    this.#noteLoss(change);
    this.followedMessages = isWaiting
      ? []
      : [...followedMessages, ...orphans].filter(({ held }) => !held);
    this.isOnDisk =
      !isWaiting && followedMessages.length === 0 && view.replicas.some(({ writing }) => writing);
    this.stopsUs = [
      this.#stopUs(hop, current, view),
      // Otherwise the next attempt's picture would depend on whether time has hurried through the pause.
      ...(this.#retryUs === undefined ? [] : [this.#retryUs]),
      ...(isWaiting ? this.#appendsUs(change) : []),
    ];
    const isFutile = step?.kind === "unanswered" || current.asked !== view.leader;
    const isIdle = isWaiting && (this.isSearching || (isFutile && isViable(view, view.leader)));
    this.idleUntilUs = isIdle && current.asked !== undefined ? this.#deadlineUs : undefined;
    // A client that has left gets no answer. Neither it nor a further client retries.
    const { away, latest } = sender;
    const retries = !away && !latest?.new_client;
    this.isOver = (!retries && isWaiting) || (away && decisions.length > 0);
    const isTold = step && (retries || (hop && !seeksLeader(hop)));
    const news =
      isTold && this.#isNews(step, current, view) ? this.#withCause(step, current, view) : [];
    const steps = [...decisions, ...news.flatMap((it) => this.#search?.shorten(it, view) ?? it)];
    return this.#briefly(steps, current, view)
      .flatMap((step) => this.#withoutRepetition(step))
      .map((fact) => ({ ...fact, operation }));
  }

  /** Shortens or drops a step of which the reader has already been told. */
  #withoutRepetition(step: RequestStep): RequestStep[] {
    const before = this.#told;
    // With a bug, a leader answers without a reason, and only the answer's sentence shows that.
    const hasReason = ["commit", "may_read", "read_index"].includes(before?.kind ?? "");
    const isCount = step.kind === "replies" || step.kind === "confirmations";
    if (this.#isAfterPut && (isCount || (step.kind === "answer" && hasReason))) {
      return [];
    }
    this.#told = step;
    const isRedirected =
      step.kind === "request" && before?.kind === "redirect" && before.leader === step.replica;
    return [isRedirected ? { ...step, isRedirected } : step];
  }

  /** Replaces the usual steps of a routine request with one sentence, once it is on its way to an answer. */
  #briefly(steps: RequestStep[], { asked, attempts }: RequestView, view: View): RequestStep[] {
    const isArrival = steps.some(({ kind }) => kind === "retry" || kind === "to_leader_via");
    if (!this.#isRoutine || isArrival || steps.length === 0) {
      return steps;
    }
    const isUsual =
      isViable(view, view.leader) &&
      (this.#isForFollowers ? isViable(view, asked) : asked === view.leader) &&
      steps.every((step) => KINDS[step.kind].course === "usual");
    if (!isUsual || this.#unusualAttempt === attempts) {
      this.#unusualAttempt = attempts;
      return steps;
    }
    return this.#mentions.tryAdd(["routine", attempts]) ? [{ kind: "routine" }] : [];
  }

  /** If the time of the next attempt or reply is unknown, a frame must be too short for its message to arrive unseen. */
  #stopUs(hop: Hop | undefined, { asked, attempts }: RequestView, view: View): number {
    const replica = view.replicas[(asked ?? 0) - 1];
    // A replica that knows no leader keeps the request for a while, and then redirects it.
    const isKept =
      replica?.status === "running" &&
      replica.leader === undefined &&
      !this.#isRepetitive(attempts, view);
    // An earlier attempt's entry may still wait in the log of a leader without a majority.
    const isStill = !hop || isWait(hop);
    const isUnknown = asked === undefined || (isStill && (isKept || awaitsDisk(view, asked)));
    return (isUnknown ? undefined : this.#deadlineUs) ?? view.now_us + USUAL_LATENCY_US / 2;
  }

  /**
   * Returns the times at which a leader may append a repeated attempt, which is not followed. Each stop shortens a
   * frame, so stops at the attempts to other replicas too would slow a long wait down.
   */
  #appendsUs({ view, flight }: Change): number[] {
    const leaders = leadersIn(view);
    return flight
      .filter(
        ({ from, to }) => from === -this.#request.client && leaders.some(({ id }) => id === to),
      )
      .map((it) => it.view.arrive_us);
  }

  #noteLoss({ notices }: Change): void {
    for (const { what } of notices) {
      // The loss at a cut link or a crashed replica is explained by that fault.
      if ("message_lost" in what && ["chance", "hand"].includes(what.message_lost.cause)) {
        this.#lost =
          this.followedMessages.find(({ id }) => id === what.message_lost.message) ?? this.#lost;
      }
    }
  }

  /** Replaces a wait with the lost message that causes it. Other losses cost no time, and get no sentence. */
  #withCause(step: RequestStep, { attempts }: RequestView, view: View): RequestStep[] {
    const ends = this.#lost ? [this.#lost.from, this.#lost.to] : [];
    const leader = "leader" in step ? step.leader : undefined;
    const replica = ends.find((end) => end > 0 && end !== leader);
    const isCause =
      step.kind === "unanswered"
        ? ends.includes(-this.#request.client)
        : isWait(step) && isViable(view, leader);
    if (!isCause || replica === undefined) {
      return [step];
    }
    return this.#mentions.tryAdd(["lost", attempts, leader])
      ? [{ kind: "lost", replica, leader }]
      : [];
  }

  #noteAttempt({ asked, attempts }: RequestView, { before, view, notices, flight }: Change): void {
    const { client, sequence } = this.#request;
    const was = clientIn(before, client)?.current;
    if (was?.sequence === sequence && was.attempts < attempts) {
      // Without a deadline, the request is followed from the middle of a wait.
      const isLate = view.now_us >= (this.#deadlineUs ?? 0);
      const wasRedirected = clientIn(view, client)?.believed_leader !== undefined;
      this.#silent = isLate && !wasRedirected ? was.asked : undefined;
      this.#deadlineUs = undefined;
      this.#lost = undefined;
    }
    this.#retryUs =
      asked === undefined ? (this.#retryUs ?? view.now_us + this.#times.retry_delay_us) : undefined;
    const sent = flight.findLast(({ from }) => from === -client);
    if (sent) {
      this.#deadlineUs = sent.view.sent_us + this.#times.request_timeout_us;
    }
    const isNewSituation = notices.some(
      (notice) => "leader_elected" in notice.what || hasConsequences(actionIn(notice)),
    );
    if (isNewSituation && this.#committed !== undefined) {
      this.#unusualAttempt = attempts;
    }
    if (isNewSituation || this.#committed === undefined || this.isSearching) {
      this.#attemptsBefore = attempts;
    }
  }

  /** Returns the leader's new reasons to answer. They take no time, so they are no hops. */
  #decisions(sender: ClientView, change: Change): RequestStep[] {
    const { world, view } = change;
    const facts: RequestStep[] = [];
    const known = this.#committed;
    this.#committed ??= 0;
    for (const replica of leadersIn(view)) {
      const leader = replica.id;
      const [first, ...repeats] = entriesOf(world, leader, this.#request).filter(
        ({ index }) => index <= replica.commit_index,
      );
      const index = (repeats.at(-1) ?? first)?.index ?? 0;
      if (!first || index <= this.#committed) {
        continue;
      }
      if (this.#committed === 0) {
        facts.push(
          first.term === replica.term || hasBug(view)
            ? { kind: "commit", ...copiesAt(world, replica, first.index) }
            : { kind: "inherited", leader, index: first.index },
          ...latePut(change, sender, leader, first.index),
        );
      }
      this.#first ??= first.index;
      // With a bug, the store may apply a request twice.
      if (index > this.#first) {
        facts.push(
          hasBug(view)
            ? { kind: "commit", ...copiesAt(world, replica, index) }
            : { kind: "repeat", leader, index, first: this.#first },
        );
      }
      this.#committed = index;
    }
    const read = this.#finder.readPermission(view);
    if (read && this.#mentions.tryAdd([read.kind, sender.current?.attempts])) {
      facts.push(read);
    }
    // A request may be followed from its middle, and an earlier commit must not seem to occur now.
    return known === undefined ? [] : facts;
  }

  #stepAt(hop: Hop, { attempts }: RequestView, { world, view }: Change): RequestStep {
    if (hop.kind === "request" || hop.kind === "redirect") {
      const next = hop.kind === "request" ? hop.replica : hop.leader;
      const isPromising = next === view.leader && isViable(view, next);
      if (!isPromising && this.#isRepetitive(attempts, view)) {
        return { kind: "keeps_asking" };
      }
      const silent = this.#silent;
      if (hop.kind === "redirect" || silent === undefined) {
        return hop;
      }
      return view.replicas[hop.replica - 1]?.status === "running"
        ? { kind: "retry", silent, replica: hop.replica }
        : { kind: "tries_others", silent };
    }
    if (!("tallies" in hop)) {
      return hop;
    }
    if (isWait(hop)) {
      this.#stuck.add(hop.leader);
    }
    // A leader repeats its messages while it lacks a majority. The sentence must not change with each repetition.
    if (this.#stuck.has(hop.leader) && !isViable(view, hop.leader)) {
      return "index" in hop
        ? { ...hop, kind: "lacks_copies" }
        : { ...hop, kind: "lacks_confirmations" };
    }
    if (hop.kind === "entry" || hop.kind === "queued") {
      const { leader, index } = hop;
      const first = this.#first ?? entriesOf(world, leader, this.#request)[0]?.index ?? index;
      if (first < index) {
        return { kind: "entry_again", leader, index, first };
      }
      if (hop.kind === "queued") {
        this.#queued = hop;
      } else if (this.#queued?.leader === leader && this.#queued.index === index) {
        return { kind: "dequeued", leader, index };
      }
    }
    return hop;
  }

  /** Returns the copies of the request that are in flight from a replica that has gone down. */
  #orphans({ view, flight }: Change): MessageInFlight[] {
    const { client, sequence } = this.#request;
    return flight.filter(
      ({ from, held, entries }) =>
        !held &&
        view.replicas[from - 1]?.status !== "running" &&
        entries.some(({ command }) => command?.client === client && command.sequence === sequence),
    );
  }

  #isRepetitive(attempts: number, view: View): boolean {
    const most = isViable(view, view.leader) ? ATTEMPTS_MAX.withLeader : ATTEMPTS_MAX.without;
    return attempts - this.#attemptsBefore > most;
  }

  #isNews(step: RequestStep, { attempts }: RequestView, view: View): boolean {
    const { kind } = step;
    if (kind === "too_early") {
      return this.#mentions.tryAdd([kind]);
    }
    if (kind === "keeps_asking") {
      return this.#mentions.tryAdd([kind, this.#attemptsBefore]);
    }
    if (kind === "unanswered" && this.#isRepetitive(attempts, view)) {
      return false;
    }
    // Several replicas may be down, and one sentence stands for them all.
    if (kind === "tries_others" || (kind === "unanswered" && step.isDown)) {
      return this.#mentions.tryAdd([kind, "down"]);
    }
    // An entry outlasts the attempt that made it, and so does a leader's lack of a majority.
    const isLasting = "index" in step || kind === "lacks_confirmations";
    const subject = isLasting ? [step.leader, "index" in step && step.index] : [attempts];
    const counts = "tallies" in step ? step.tallies.map(({ count }) => count) : [];
    return this.#mentions.tryAdd([kind, ...subject, ...counts]);
  }
}

function isWait({ kind }: RequestStep): boolean {
  return KINDS[kind].course === "wait";
}

function seeksLeader(step: RequestStep | undefined): boolean {
  switch (step?.kind) {
    case "request":
      return !step.leads;
    case "redirect":
    case "unanswered":
    case "keeps_asking":
      return true;
    default:
      return step === undefined;
  }
}

function waitOf(
  { asked }: RequestView,
  view: View,
  [orphan]: readonly MessageInFlight[],
): RequestStep | undefined {
  if (orphan) {
    return { kind: "still_travels", replica: orphan.from };
  }
  const replica = view.replicas[(asked ?? 0) - 1];
  return replica && !awaitsDisk(view, replica.id)
    ? { kind: "unanswered", replica: replica.id, isDown: replica.status !== "running" }
    : undefined;
}

/** True if a replica's reply may only be waiting for its disk. */
function awaitsDisk({ replicas }: View, id: number): boolean {
  const replica = replicas[id - 1];
  return replica?.status === "running" && replica.writing;
}
