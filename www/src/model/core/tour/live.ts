/**
 * The flow of a tour through the live run. It reads everything from the run itself, so an action is explained in the
 * same way whether it is new, comes from a link, or is played again after a seek.
 */
import type { Notice, Simulation, View } from "../../../../pkg/raftarium.js";
import { actionIn } from "../../../base/text/events/journal.js";
import { isAlarming, isMilestone } from "../../../base/text/events/notices.js";
import { readingMs } from "../../../base/text/reading.js";
import { tagOf } from "../../../base/wasm/match.js";
import { PERSON } from "../../../base/wasm/person.js";
import { hasBug } from "../../../base/wasm/rules.js";
import type { Uses } from "../modules.js";
import type { Flow } from "../pace.js";
import type { Frame } from "../session.js";
import { isFollowable } from "../speed.js";
import { captionsAt } from "../time/narration.js";
import { directPutIn } from "../world/details.js";
import type { RunningWorld } from "../world/running-world.js";
import { CaptionReporter } from "./captions.js";
import { canWin } from "./elections.js";
import { type Fact, isViable, type Reporter } from "./facts.js";
import { FaultReporter, hasConsequences, isReported } from "./faults.js";
import { clientIn } from "./hops.js";
import { Hurry } from "./hurry.js";
import { KINDS } from "./kinds.js";
import { NoteReporter, notesAfter, type Topics } from "./notes.js";
import { isRecount, Pacer } from "./pacer.js";
import { RequestReporter } from "./request.js";
import type { TourRoom } from "./tour.js";

/** The number of sentences that can be read again. */
const TOLD_MAX = 100;
/** Unless the run is quiet, a hurry shows the reporters about as many moments as slow motion does. */
const BUSY_STEP_US = 2000;

/** A fact that a tour has shown, and its moment. */
export interface Told {
  readonly fact: Fact;
  readonly events: number;
  readonly atUs: number;
}

interface Owner {
  room(): TourRoom | undefined;
  /** Called when the sentence or `waits` has changed. */
  changed(): void;
  ended(): void;
}

type Needs = Uses<"store" | "live" | "status" | "pace">;

export class LiveTour implements Flow {
  readonly pacer: Pacer;
  /** True while the pacer's sentence holds time back, or another one is about to. */
  waits = false;
  isDormant = false;
  readonly #uses: Needs;
  readonly #run: RunningWorld;
  readonly #topics: Topics;
  readonly #owner: Owner;
  #captions: CaptionReporter | undefined;
  #faults: FaultReporter | undefined;
  #request: RequestReporter | undefined;
  #note: NoteReporter | undefined;
  /** The topic that the request explains. */
  #topic = "";
  #hasBegun = false;
  #hurry: Hurry | undefined;
  /** The virtual time at which the last sentence began, or else the tour. */
  #spokeUs: number;
  /** True if a message or a recorded action keeps time still, and not the pacer. */
  #isBlocked = false;

  constructor(uses: Needs, run: RunningWorld, topics: Topics, owner: Owner) {
    const drawn = uses.live.frame?.view;
    this.#uses = uses;
    this.#run = run;
    this.#topics = topics;
    this.#owner = owner;
    // After a seek, the last frame may be of another moment.
    const isCurrent = run.look((world) => world.nowUs === drawn?.now_us);
    this.pacer = new Pacer(isCurrent ? drawn : undefined);
    this.#spokeUs = run.now.at_us;
  }

  /** The longest election timeout, by the current settings. */
  get electionTimeoutUs(): number {
    const ticks = this.#uses.live.frame?.view.timing.election_timeout_ticks_max ?? 0;
    return ticks * this.#run.scenario.timing.tick_us;
  }

  get isWaiting(): boolean {
    return this.pacer.isWaiting || this.#isBlocked;
  }

  get isIdle(): boolean {
    return this.isDormant || this.pacer.isIdle;
  }

  get hurriesToUs(): number {
    return this.#hurry?.untilUs ?? 0;
  }

  /** True if time hurries too fast for single messages to be seen. */
  get isFast(): boolean {
    return !isFollowable(this.#hurry?.tempo ?? 0);
  }

  /** True if a sentence may follow without a further action. A tour that began after a fault has not reported it. */
  get awaitsNews(): boolean {
    const view = this.#uses.live.frame?.view;
    if (!this.isDormant || !view) {
      return true;
    }
    const recent = this.#run.call("recent", Math.max(0, view.now_us - this.electionTimeoutUs));
    return lacksLeader(view) || recent.map(actionIn).some(hasConsequences);
  }

  /** True if the run is quiet, and the narrator has explained all its captions and actions. */
  get isFinished(): boolean {
    const view = this.#uses.live.frame?.view;
    if (!this.#isQuiet || this.#captions || this.#faults?.owesOutcome) {
      return false;
    }
    // The run will halt when it is found to be stuck, with a message that names the bug.
    if (view && hasBug(view) && lacksLeader(view)) {
      return false;
    }
    // A waiting request may still get an answer, or a sentence, at its next attempt.
    const { scenario, now, nextActionUs } = this.#run;
    const attemptUs = this.#request
      ? scenario.clients.request_timeout_us + this.electionTimeoutUs
      : 0;
    return nextActionUs === Infinity && now.at_us >= this.#spokeUs + attemptUs;
  }

  get #isQuiet(): boolean {
    const { isRead, isUpToDate } = this.pacer;
    return this.#uses.pace.quiet.holds(isRead && isUpToDate, this.electionTimeoutUs);
  }

  get delaysHalt(): boolean {
    return this.#captions !== undefined && !this.pacer.isRead;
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
    const { pacer } = this;
    const { isRead } = pacer;
    if (statusLine && statusLine.kind !== "moment" && !isRead) {
      // A message covers the tour's sentence on a small screen, so it is read first.
      const shownMs = store.platform.nowMs() - status.sinceMs;
      if (statusLine.kind !== "start" && shownMs < readingMs(statusLine.text)) {
        this.#isBlocked = true;
        return undefined;
      }
      status.clear();
    }
    if (elapsedMs > 0) {
      this.#hurry?.plan(us, elapsedMs, speed);
    }
    const hurriesToUs = Math.min(pace.hurriesToUs, this.#isQuiet ? Infinity : us + BUSY_STEP_US);
    const untilUs = pacer.after(us, elapsedMs, speed, hurriesToUs);
    // A recorded action must not cut a sentence short, as only the reader may.
    const isEarly = !isRead && untilUs >= this.#run.nextActionUs;
    this.#isBlocked = isEarly && pacer.isReading && !pacer.isAtEnd;
    return isEarly ? undefined : untilUs;
  }

  stopsAt(notice: Notice): boolean {
    return (
      isMilestone(notice) ||
      isAlarming(notice) ||
      isReported(notice) ||
      Boolean(this.#captions?.awaits(notice))
    );
  }

  changed(): void {
    const view = this.#uses.live.frame?.view;
    // These facts were true in the last frame, so they can still be read under “Narration”.
    for (const fact of this.pacer.interrupt()) {
      this.#record(fact, view);
    }
    this.isDormant = false;
    this.#isBlocked = false;
    this.#hurry = undefined;
  }

  ended(): void {
    // A reader who skips a request does not want the next one in full.
    const { frame } = this.#uses.live;
    if (this.#request && frame) {
      this.#topics.add(this.#topic, frame.view.events);
    }
    this.#owner.ended();
  }

  observe({ view }: Frame, notices: readonly Notice[]): void {
    if (this.isDormant && !notices.some((notice) => this.stopsAt(notice))) {
      this.pacer.pass(view);
    } else {
      this.#report(view, notices);
    }
    const isReserved = this.#owner.room()?.line === "reserved";
    const actionUs = isReserved && this.#isQuiet ? this.#run.nextActionUs : Infinity;
    if (actionUs !== this.#hurry?.actionUs) {
      this.#hurry = actionUs < Infinity ? new Hurry(actionUs) : undefined;
    }
  }

  #report(view: View, notices: readonly Notice[]): void {
    const { pacer, waits } = this;
    const { fact } = pacer;
    this.#run.enter((world) =>
      this.#advance(world, view, this.#hasBegun ? notices : noticesAtStart(world, notices)),
    );
    const isFree = !this.#request && !this.#note && pacer.isRead;
    this.isDormant =
      isFree &&
      pacer.isUpToDate &&
      this.#captions?.isOver !== false &&
      this.#faults?.isOver !== false;
    const hasEnded =
      isFree && !this.#faults?.isRepairing && pacer.fact && KINDS[pacer.fact.kind].endsStory;
    this.waits = !this.isDormant && !pacer.isIdle && !hasEnded;
    if (pacer.fact && pacer.fact !== fact) {
      this.#spokeUs = view.now_us;
      this.#record(pacer.fact, view);
    }
    if (view.violation && !this.delaysHalt) {
      this.#uses.pace.remove(this);
    } else if (pacer.fact !== fact || this.waits !== waits) {
      this.#owner.changed();
    }
  }

  #advance(world: Simulation, view: View, notices: readonly Notice[]): void {
    const { pacer } = this;
    const lingers = !this.waits || (this.#captions && pacer.isRead);
    if (lingers && notices.some((notice) => isMilestone(notice) || actionIn(notice))) {
      // The last sentence has stayed as the outcome, and is now out of date.
      pacer.dismiss();
    }
    this.#chooseCaptions(world, view);
    this.#chooseRequest(view, notices);
    this.#chooseFaults(view, notices);
    this.#hasBegun = true;
    // A note must not delay an answer, and an action may have made it untrue.
    if (this.#request || notices.some(actionIn)) {
      this.#note = undefined;
    }
    pacer.observe(world, view, notices, this.#reporters);
    if (this.#request?.isOver) {
      this.#topics.add(this.#topic, view.events);
      this.#request = undefined;
    }
    if (pacer.isRead && !this.#request && (!this.#note?.isPending || pacer.isIdle)) {
      this.#chooseNote(world, view);
    }
  }

  get #reporters(): Reporter[] {
    return [this.#captions, this.#faults, this.#request, this.#note].flatMap((it) => it ?? []);
  }

  /** Adds a note to the sentence that has been read, if one fits and is new. */
  #chooseNote(world: Simulation, view: View): void {
    const { pacer } = this;
    const notes = pacer.fact && this.#faults ? notesAfter(pacer.fact, world, view) : [];
    const note = notes.find(({ kind }) => !this.#topics.has(kind));
    const hadNote = this.#note !== undefined;
    this.#note = note && new NoteReporter(note);
    if (note) {
      this.#topics.add(note.kind, view.events);
    } else if (pacer.fact && "operation" in pacer.fact) {
      pacer.dismiss();
    }
    if (note || hadNote) {
      pacer.interrupt();
      pacer.observe(world, view, [], this.#reporters);
    }
  }

  #chooseCaptions(world: Simulation, view: View): void {
    const { room } = this.#owner;
    const steps =
      room()?.line === "reserved" ? captionsAt(this.#uses.store.state, view.events) : [];
    if (!this.#hasBegun) {
      // In the middle of a run, the current caption has been on screen already.
      const next = view.now_us === 0 ? 0 : world.story().length;
      this.#captions = new CaptionReporter(steps, next, () => Boolean(room()?.isNarrow));
    }
    if (steps.length === 0) {
      this.pacer.drop(({ kind }) => kind === "caption");
    }
    if (steps.length === 0 || (this.#captions?.isOver && this.pacer.isRead)) {
      this.#captions = undefined;
    }
  }

  /** Follows the user's own request, or else the latest put that was handed directly to a replica. */
  #chooseRequest(view: View, notices: readonly Notice[]): void {
    const own = clientIn(view, PERSON);
    const direct = notices.map(directPutIn).findLast(Boolean);
    const client = own?.current && !own.away ? own : direct && clientIn(view, direct.client);
    const request = client?.current && { client: client.id, ...client.current };
    // The captions describe their author's requests.
    if (!request || this.#captions) {
      return;
    }
    const followed = this.#request?.follows(request) ? this.#request : undefined;
    // A row of requests would build up a backlog, so only the last one is explained, unless one is in trouble.
    const isOvertaken = client.queued > 0 && isViable(view, view.leader) && !followed?.hasWaited;
    if (this.#request && (isOvertaken || !followed)) {
      this.#request = undefined;
      this.pacer.drop((fact) => "operation" in fact);
    }
    if (followed || isOvertaken) {
      return;
    }
    // Each way to read has steps of its own.
    const sent = this.#run.latest(view.now_us, (action) =>
      "request" in action ? action.request : undefined,
    );
    const reads =
      "get" in request.operation ? (sent?.reads ?? view.protocol.reads ?? { log: {} }) : undefined;
    this.#topic = reads ? tagOf(reads) : "write";
    // A follower redirects every request but these reads.
    const isForFollowers = reads && "read_index" in reads && reads.read_index.followers;
    const isRoutine =
      this.#topics.has(this.#topic) && (isForFollowers || request.asked === view.leader);
    const timeoutUs = this.#run.scenario.clients.request_timeout_us;
    this.#request = new RequestReporter(request, timeoutUs, isRoutine);
  }

  #chooseFaults(view: View, notices: readonly Notice[]): void {
    const hasFault = this.#faults?.hasFault || notices.map(actionIn).some(hasConsequences);
    // A reader who sends a request during the first election wants the answer.
    const isImpatient = this.#request && view.counters.committed_entries === 0 && !hasFault;
    if (this.#captions || isImpatient) {
      this.#faults = undefined;
    } else {
      this.#faults ??= new FaultReporter(this.#run.scenario);
    }
  }

  /** Keeps a fact for “Narration”, which lists the captions by itself. */
  #record(fact: Fact, view: View | undefined): void {
    const { store } = this.#uses;
    if (!view || fact.kind === "caption") {
      return;
    }
    const { events, now_us: atUs } = view;
    // After a seek, the later facts are explained anew.
    const past = (store.state.told ?? []).filter((it) =>
      it.events === events ? JSON.stringify(it.fact) !== JSON.stringify(fact) : it.events < events,
    );
    // Each vote names another voter, so only the other counts replace their line.
    const replaces = isRecount(past.at(-1)?.fact, fact) && fact.kind !== "vote";
    const told = [...(replaces ? past.slice(0, -1) : past), { fact, events, atUs }];
    store.set({ told: told.slice(-TOLD_MAX) });
  }
}

/** True if a replica could win an election, and no leader reaches a majority. */
function lacksLeader(view: View): boolean {
  return !isViable(view, view.leader) && view.replicas.some((it) => canWin(view, it));
}

/** A tour may begin right after an event, as a link to the moment of a crash does. It then reports that event too. */
function noticesAtStart(world: Simulation, unseen: readonly Notice[]): Notice[] {
  const all = world.recent(world.nowUs);
  // An action may have made the events before it untrue.
  const from = unseen[0]?.event ?? all.findLast(actionIn)?.event ?? 0;
  return all.filter((notice) => notice.event >= from || actionIn(notice));
}
