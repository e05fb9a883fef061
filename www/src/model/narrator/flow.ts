/**
 * The narrator's flow through the live run. It reads everything from the run itself, so an action is explained in the
 * same way whether it is new, comes from a link, or is played again after a seek.
 */

import type { Notice, Simulation, View } from "../../../pkg/raftarium.js";
import { actionIn } from "../../base/text/events/journal.js";
import { isAlarming, isMilestone } from "../../base/text/events/notices.js";
import { readingMs } from "../../base/text/reading.js";
import { tagOf } from "../../base/wasm/match.js";
import { PERSON } from "../../base/wasm/person.js";
import { isViable } from "../../base/wasm/reach.js";
import type { Flow } from "../run/pace.js";
import { captionsAt } from "../state/captions.js";
import type { Uses } from "../time/modules.js";
import { lastAsked } from "../world/details.js";
import type { Frame } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";
import { CaptionReporter } from "./captions.js";
import type { Fact, Reporter } from "./facts.js";
import { FaultReporter, hasConsequences, isReported } from "./faults.js";
import { clientIn } from "./hops.js";
import { Hurry } from "./hurry.js";
import { KINDS } from "./kinds.js";
import { NoteReporter, notesAfter, type Topics } from "./notes.js";
import {
  actionGoal,
  captionGoal,
  ELECTION_TIMEOUTS,
  electionTimeoutUs,
  type Goal,
  lacksLeader,
  willHalt,
} from "./plot.js";
import { RequestReporter } from "./request.js";
import type { NarratorRoom } from "./room.js";
import { SentenceQueue } from "./sentence-queue.js";
import { type Slide, withTold } from "./told.js";

/** Unless the run is quiet, a hurry shows the reporters about as many moments as slow motion does. */
const BUSY_STEP_US = 2000;
/** A sentence that is not owed would have come within this many election timeouts. */
const SILENT_TIMEOUTS = 2;
/** A client's wait for its timeout takes this much wall time. */
const CLIENT_WAIT_MS = 1000;
/** A search for the leader ends within about this many attempts. */
const SEARCH_ATTEMPTS = 10;

interface Owner {
  room(): NarratorRoom | undefined;
  /** Called when the sentence or `waits` has changed. */
  changed(): void;
  ended(): void;
}

type Needs = Uses<"store" | "live" | "status" | "pace">;

export class NarratorFlow implements Flow {
  readonly queue: SentenceQueue;
  /** True while the queue's sentence holds time back, or another one is about to. */
  waits = false;
  isDormant = false;
  readonly hurry = new Hurry();
  /** The latest sentence. */
  slide: Slide | undefined;
  readonly #uses: Needs;
  readonly #run: RunningWorld;
  readonly #topics: Topics;
  readonly #owner: Owner;
  /** While there are captions, the other reporters are muted, and only choose the messages to follow. */
  #captions: CaptionReporter | undefined;
  #faults: FaultReporter | undefined;
  #request: RequestReporter | undefined;
  #note: NoteReporter | undefined;
  /** The topic that the request explains. */
  #topic = "";
  /** The sentence that was on screen when the flow began. */
  readonly #shown: Fact | undefined;
  #hasBegun = false;
  /** True while the saved slide still follows the live picture. It is frozen once its sentence has been read. */
  #updatesSlide = false;
  /** The virtual time at which the last sentence began, or else the flow. */
  #spokeUs: number;
  /** True if a message or a recorded action keeps time still, and not the sentence. */
  #isBlocked = false;
  /** True if an action is due, and waits for the sentence. */
  #delaysAction = false;

  constructor(uses: Needs, run: RunningWorld, topics: Topics, owner: Owner, shown?: Fact) {
    const drawn = uses.live.frame?.view;
    this.#uses = uses;
    this.#run = run;
    this.#topics = topics;
    this.#owner = owner;
    this.#shown = shown;
    // After a seek, the last frame may be of another moment.
    const isCurrent = run.look((world) => world.nowUs === drawn?.now_us);
    this.queue = new SentenceQueue(isCurrent ? drawn : undefined);
    this.#spokeUs = run.now.at_us;
  }

  get isWaiting(): boolean {
    return this.queue.isWaiting || this.#isBlocked;
  }

  get isIdle(): boolean {
    const { isIdle, isRead, isSlow } = this.queue;
    return this.isDormant || isIdle || (this.#captions !== undefined && isRead && !isSlow);
  }

  get hurriesToUs(): number {
    return this.hurry.untilUs;
  }

  /** True if a step has played its sentence. A routine request is slower than its sentence, which stays until the answer. */
  get hasPlayedSentence(): boolean {
    const { queue } = this;
    const isUnderWay = queue.fact?.kind === "routine" && this.#request && !queue.hasWaitingFacts;
    return queue.isHeldForStep && (!isUnderWay || this.#delaysAction);
  }

  /** The time of the next action, or the latest time of the next caption. */
  get nextUs(): number {
    const captionUs = this.#captions?.endUs === Infinity ? this.#captionGoal?.us : undefined;
    return captionUs ?? this.#run.nextActionUs;
  }

  /** The virtual time within which a sentence comes, if any comes without a further action. */
  get silenceUsMax(): number {
    const view = this.#uses.live.frame?.view;
    const isOwed =
      this.#faults?.owesOutcome || this.#faults?.isRepairing || (view && willHalt(view));
    const timeouts = SILENT_TIMEOUTS + (isOwed ? ELECTION_TIMEOUTS : 0);
    return timeouts * this.#electionTimeoutUs + this.#attemptUs;
  }

  /** True if followed messages or the election timers lead to the next sentence. */
  get isWorthWatching(): boolean {
    const view = this.#uses.live.frame?.view;
    return this.queue.isSlow || (view !== undefined && lacksLeader(view) && !this.#isQuiet);
  }

  /** True if the narrator has explained everything that has occurred. */
  get isFinished(): boolean {
    // A waiting request may still get a sentence at its next attempt.
    const waitUs = this.#request ? this.#attemptUs + this.#electionTimeoutUs : 0;
    const isLate = this.#run.now.at_us >= this.#spokeUs + waitUs;
    return this.#isQuiet && !this.#faults?.owesOutcome && isLate;
  }

  get #attemptUs(): number {
    const attempts = this.#request?.isSearching ? SEARCH_ATTEMPTS : 1;
    return this.#request ? attempts * this.#run.scenario.clients.request_timeout_us : 0;
  }

  get #electionTimeoutUs(): number {
    const view = this.#uses.live.frame?.view;
    return view ? electionTimeoutUs(this.#run, view) : 0;
  }

  get #isQuiet(): boolean {
    const { isRead, isUpToDate } = this.queue;
    return isRead && isUpToDate && this.#uses.pace.quiet.hasLasted(this.#electionTimeoutUs);
  }

  /** True if a message that the reader should follow may leave at any time. */
  get #isBusy(): boolean {
    if (this.#captions && !this.queue.mayFollow) {
      return false;
    }
    const hasWorkload = this.#uses.live.frame?.view.workload.operations_per_second;
    // A run with a workload is never quiet, but its own messages are not followed.
    const isRoutine = hasWorkload && !this.#request && this.#faults?.isOver;
    return !isRoutine && !this.#isQuiet;
  }

  get #captionGoal(): Goal | undefined {
    return this.#captions && captionGoal(this.#captions.steps, this.#run);
  }

  get #retryGoal(): Goal | undefined {
    const us = this.#request?.idleUntilUs ?? 0;
    return us > this.#run.now.at_us ? { us, crossingMs: CLIENT_WAIT_MS } : undefined;
  }

  get delaysHalt(): boolean {
    return this.#captions !== undefined && !this.queue.isRead;
  }

  /** A reader often acts while time stands at an event. That event must get its sentence before the recorded action. */
  get eventsMax(): number {
    const { events } = this.#run.now;
    const starts = this.#run.interventionsUntil(Infinity).map(({ after_events }) => after_events);
    return starts.find((start, at) => start > events && starts[at - 1] !== start - 1) ?? Infinity;
  }

  after(us: number, elapsedMs: number, speed: number): number | undefined {
    const { store, status, pace } = this.#uses;
    const { statusLine } = store.state;
    const { queue } = this;
    const { isRead } = queue;
    if (statusLine && statusLine.kind !== "moment" && !isRead) {
      // A message covers the narrator's sentence on a small screen, so it is read first.
      const shownMs = store.platform.nowMs() - status.sinceMs;
      if (statusLine.kind !== "start" && shownMs < readingMs(statusLine.text)) {
        this.#isBlocked = true;
        return undefined;
      }
      status.clear();
    }
    this.hurry.plan(us, elapsedMs, speed);
    const stepUs = this.#isBusy ? us + BUSY_STEP_US : Infinity;
    const pacedUs = queue.after(us, elapsedMs, speed, Math.min(pace.hurriesToUs, stepUs));
    // No sentence slows the way to a caption's next message, which must be seen from its start. Nor does a
    // sentence about a fault slow the way to a request's.
    const mayMiss = this.#captions ? !isRead || pace.hurriesToUs > 0 : this.#request?.isOnDisk;
    const untilUs = mayMiss ? Math.min(pacedUs, stepUs) : pacedUs;
    // A recorded action must not cut a sentence short, as only the reader may.
    this.#delaysAction = !isRead && untilUs >= this.#run.nextActionUs;
    this.#isBlocked = this.#delaysAction && queue.isReading && !queue.isHeldForStep;
    return this.#delaysAction ? undefined : untilUs;
  }

  /** Counts the shown sentence as read. */
  endReading(): void {
    this.queue.endReading();
    this.#updatesSlide = false;
  }

  stopsAt(notice: Notice): boolean {
    return (
      isMilestone(notice) ||
      isAlarming(notice) ||
      isReported(notice) ||
      Boolean(this.#captions?.awaits(notice))
    );
  }

  stopsIn(world: Simulation): boolean {
    return Boolean(this.#captions?.hasNewMessage(world));
  }

  changed(): void {
    const view = this.#uses.live.frame?.view;
    // These facts were true in the last frame, so they can still be read under “Narration”.
    for (const fact of this.queue.interrupt()) {
      this.#record(fact, view);
    }
    this.isDormant = false;
    this.#isBlocked = false;
    this.#updatesSlide = false;
    this.hurry.aim(undefined);
  }

  ended(): void {
    // A reader who skips a request does not want the next one in full.
    const { frame } = this.#uses.live;
    if (this.#request && !this.#captions && frame) {
      this.#topics.add(this.#topic, frame.view.events);
    }
    this.#owner.ended();
  }

  observe({ view }: Frame, notices: readonly Notice[]): void {
    if (this.isDormant && !notices.some((notice) => this.stopsAt(notice))) {
      this.queue.pass(view);
    } else {
      this.#report(view, notices);
    }
    const { queue, slide } = this;
    this.#updatesSlide &&= queue.isReading;
    if (slide) {
      slide.untilEvents = view.events;
    }
    if (slide && queue.fact && this.#updatesSlide) {
      Object.assign(slide, this.#pictureOf(queue.fact, view));
    }
    const goal = this.#captions ? this.#captionGoal : this.#retryGoal;
    if (goal) {
      this.hurry.aim(goal, queue.isRead && queue.isUpToDate && !queue.isSlow);
    } else {
      const mayHurry = this.#owner.room()?.line === "reserved" && this.#isQuiet;
      this.hurry.aim(mayHurry ? actionGoal(this.#run) : undefined);
    }
  }

  #report(view: View, notices: readonly Notice[]): void {
    const { queue, waits } = this;
    const { fact, begun } = queue;
    this.#run.enter((world) =>
      this.#advance(world, view, this.#hasBegun ? notices : noticesAtStart(world, notices)),
    );
    const isFree = !this.#request && !this.#note && queue.isRead;
    this.isDormant =
      isFree && queue.isUpToDate && !this.#captions && this.#faults?.isOver !== false;
    const hasEnded = this.#captions
      ? this.#captions.isOver && queue.isRead
      : isFree && !this.#faults?.isRepairing && queue.fact && KINDS[queue.fact.kind].endsStory;
    this.waits = !this.isDormant && !queue.isIdle && !hasEnded;
    if (queue.fact && queue.fact !== fact) {
      this.#spokeUs = view.now_us;
      this.#record(queue.fact, view, queue.begun > begun);
    }
    if (view.violation && !this.delaysHalt) {
      this.#uses.pace.remove(this);
    } else if (queue.fact !== fact || this.waits !== waits) {
      this.#owner.changed();
    }
  }

  #advance(world: Simulation, view: View, notices: readonly Notice[]): void {
    const { queue } = this;
    const hasNews = notices.some((notice) => isMilestone(notice) || actionIn(notice));
    if (hasNews && !this.waits && !this.#captions) {
      // The last sentence has stayed as the outcome, and is now out of date.
      queue.dismiss();
    }
    this.#chooseCaptions(view, notices);
    this.#chooseRequest(view, notices);
    this.#chooseFaults(view, notices);
    this.#hasBegun = true;
    // A note must not delay an answer, and an action may have made it untrue.
    if (this.#request || notices.some(actionIn)) {
      this.#note = undefined;
    }
    queue.observe(world, view, notices, this.#reporters);
    if (this.#request?.isOver) {
      this.#request = undefined;
      if (!this.#captions) {
        this.#topics.add(this.#topic, view.events);
      }
    }
    if (queue.isRead && !this.#request && (!this.#note?.isPending || queue.isIdle)) {
      this.#chooseNote(world, view);
    }
  }

  get #reporters(): Reporter[] {
    const own = [this.#faults, this.#request, this.#note].flatMap((it) => it ?? []);
    return this.#captions ? [this.#captions, ...own.map(muted)] : own;
  }

  /** Adds a note to the sentence that has been read, if one fits and is new. */
  #chooseNote(world: Simulation, view: View): void {
    const { queue } = this;
    const notes = queue.fact && this.#faults ? notesAfter(queue.fact, world, view) : [];
    const note = notes.find(({ kind }) => !this.#topics.has(kind));
    const hadNote = this.#note !== undefined;
    this.#note = note && new NoteReporter(note);
    if (note) {
      this.#topics.add(note.kind, view.events);
    } else if (queue.fact && "operation" in queue.fact) {
      queue.dismiss();
    }
    if (note || hadNote) {
      queue.interrupt();
      queue.observe(world, view, [], this.#reporters);
    }
  }

  #chooseCaptions(view: View, notices: readonly Notice[]): void {
    const { queue } = this;
    const { room } = this.#owner;
    const steps =
      room()?.line === "reserved" ? captionsAt(this.#uses.store.state, view.events) : [];
    if (!this.#hasBegun && steps.length > 0) {
      const fits = (text: string) => room()?.fits?.(text) ?? true;
      const shown = this.#shown?.kind === "caption" ? this.#shown : undefined;
      this.#captions = new CaptionReporter(steps, this.#run, fits);
      // In the middle of a run, the current caption has been on screen already.
      const current = (shown || view.now_us > 0) && this.#captions.resume(shown);
      if (current) {
        queue.resume(current);
      }
    }
    // A figure stands at the end of its last caption, and must get no other sentence there.
    const endUs = this.#captions?.endUs ?? Infinity;
    const isPast = view.now_us > endUs || (view.now_us === endUs && notices.some(actionIn));
    if (this.#captions && (steps.length === 0 || (isPast && queue.isRead))) {
      queue.drop(({ kind }) => kind === "caption");
      // The muted reporters take their facts for told.
      this.#captions = undefined;
      this.#faults = undefined;
      this.#request = undefined;
    }
  }

  /** Follows the user's own request, or else a put that a further client has just sent. */
  #chooseRequest(view: View, notices: readonly Notice[]): void {
    const own = clientIn(view, PERSON);
    const last = lastAsked(view);
    const isNew =
      last?.latest?.new_client && notices.some(({ event }) => event === last.latest?.event);
    const client = own?.current && !own.away ? own : isNew ? last : undefined;
    const request = client?.current && { client: client.id, ...client.current };
    if (!request) {
      return;
    }
    const followed = this.#request?.follows(request) ? this.#request : undefined;
    // A row of requests would build up a backlog, so only the last one is explained, unless one is in trouble.
    const isBacklog = client.queued > 0 && isViable(view, view.leader) && !followed?.hasWaited;
    // An election can end the trouble in the middle of the request's sentence.
    const { fact, isReading } = this.queue;
    const isOvertaken = isBacklog && !(followed && isReading && fact && "operation" in fact);
    if (this.#request && (isOvertaken || !followed)) {
      this.#request = undefined;
      this.queue.drop((fact) => "operation" in fact);
    }
    if (followed || isOvertaken) {
      return;
    }
    // Each way to read has steps of its own.
    const sent = this.#run.latest(view.now_us, (action) =>
      "request" in action && !action.request.new_client ? action.request : undefined,
    );
    const reads =
      "get" in request.operation ? (sent?.reads ?? view.protocol.reads ?? { log: {} }) : undefined;
    this.#topic = reads ? tagOf(reads) : "write";
    const isForFollowers = Boolean(reads && "read_index" in reads && reads.read_index.followers);
    this.#request = new RequestReporter(request, this.#run.scenario.clients, {
      isRoutine: this.#topics.has(this.#topic),
      isForFollowers,
      isAfterPut: reads !== undefined && this.#topics.has("write"),
      // A reader who has chosen the replica wants to see what happens there.
      shortensSearch: client === own && !isForFollowers && !sent?.to && !this.#captions,
    });
  }

  #chooseFaults(view: View, notices: readonly Notice[]): void {
    const hasFault = this.#faults?.hasFault || notices.map(actionIn).some(hasConsequences);
    // A reader who sends a request during the first election wants the answer.
    const isImpatient = this.#request && view.counters.committed_entries === 0 && !hasFault;
    if (isImpatient && !this.#captions) {
      this.#faults = undefined;
    } else {
      this.#faults ??= new FaultReporter(this.#run.scenario);
    }
  }

  /** Keeps a fact, so that it can be read again. With `begins`, the fact is a new sentence on screen. */
  #record(fact: Fact, view: View | undefined, begins = false): void {
    if (!view) {
      return;
    }
    const { store } = this.#uses;
    const { events, now_us: atUs } = view;
    const slide = begins
      ? { ...this.#pictureOf(fact, view), fromEvents: events, untilEvents: events }
      : undefined;
    store.set({ told: withTold(store.state.told ?? [], { fact, events, atUs, slide }) });
    if (slide) {
      if (this.slide) {
        this.slide.untilEvents = events;
      }
      this.slide = slide;
      this.#updatesSlide = true;
    }
  }

  #pictureOf(fact: Fact, { events, now_us }: View) {
    const { followedMessages } = this.queue;
    return { fact, moment: { events, at_us: now_us }, followedMessages };
  }
}

/** Returns a reporter that follows the same messages, and reports nothing. */
function muted(reporter: Reporter): Reporter {
  return {
    report(change) {
      reporter.report(change);
      return [];
    },
    get followedMessages() {
      return reporter.followedMessages;
    },
    get stopsUs() {
      return reporter.stopsUs;
    },
    get isOver() {
      return reporter.isOver;
    },
  };
}

/** The flow may begin right after an event, as a link to the moment of a crash does. It then reports that event too. */
function noticesAtStart(world: Simulation, unseen: readonly Notice[]): Notice[] {
  const all = world.recent(world.nowUs);
  // An action may have made the events before it untrue.
  const from = unseen[0]?.event ?? all.findLast(actionIn)?.event ?? 0;
  return all.filter((notice) => notice.event >= from || actionIn(notice));
}
