/** The flow of a tour through the live run. It lasts until its reporters are done, and their last sentence is read. */
import type { Notice, View } from "../../../../pkg/raftarium.js";
import { readingMs } from "../../../base/text/reading.js";
import type { When } from "../events.js";
import type { Uses } from "../modules.js";
import type { Flow } from "../pace.js";
import type { Frame } from "../session.js";
import type { CaptionReporter } from "./captions.js";
import type { Fact } from "./facts.js";
import type { FaultReporter } from "./faults.js";
import { isRecount, Pacer } from "./pacer.js";
import type { RequestReporter } from "./request.js";
import { Rerun } from "./rerun.js";

/** The number of sentences that can be read again. */
const TOLD_MAX = 100;
/** Usually nothing follows these facts, so there is nothing to skip once they are read. */
const FINAL: readonly (Fact["kind"] | undefined)[] = [
  "elected",
  "outdated_leader",
  "caught_up",
  "missed_nothing",
];

/** A fact that a tour has shown, and its moment. */
export interface Told {
  readonly fact: Fact;
  readonly events: number;
  readonly atUs: number;
  readonly leader: number | undefined;
  /** The messages that were stressed. */
  readonly carrierIds?: readonly number[];
}

type Needs = Uses<"store" | "live" | "status" | "pace">;

export class LiveTour implements Flow {
  captions: CaptionReporter | undefined;
  faults: FaultReporter | undefined;
  request: RequestReporter | undefined;
  /** True if the tour shows only the hops of a request, with short and fixed rests. */
  readonly isBrisk: boolean;
  readonly ended: (isMoved: boolean) => void;
  readonly #uses: Needs;
  readonly #pacer: Pacer;
  /** The number of events before the tour began. */
  readonly #firstEvents: number;
  /** The latest moment that the reporters have seen. They wait there during a rerun. */
  #reached: When | undefined;
  #rerun: Rerun | undefined;
  #shown: Fact | undefined;

  constructor(uses: Needs, isBrisk: boolean, ended: (isMoved: boolean) => void) {
    const before = uses.live.frame?.view;
    this.#uses = uses;
    this.isBrisk = isBrisk;
    this.ended = ended;
    this.#pacer = new Pacer(before, isBrisk);
    this.#firstEvents = before?.events ?? 0;
  }

  get pacer(): Pacer {
    return this.#rerun?.pacer ?? this.#pacer;
  }

  get isRerun(): boolean {
    return this.#rerun !== undefined;
  }

  get delaysHalt(): boolean {
    return this.captions !== undefined && !this.pacer.isRead;
  }

  /** Prepares to go on from an earlier event of the same branch. Returns false if the tour has not reached that event. */
  rewindTo(events: number): boolean {
    if (!this.#reached || events > this.#reached.events) {
      return false;
    }
    const { told = [] } = this.#uses.store.state;
    const end = this.#reached;
    const own = told.filter((it) => it.events > this.#firstEvents && it.events <= end.events);
    this.#rerun = new Rerun(own, events, end);
    this.#shown = undefined;
    this.#pacer.dismiss();
    return true;
  }

  after(us: number, elapsedMs: number, speed: number): number | undefined {
    const { store, status } = this.#uses;
    const { statusLine } = store.state;
    if (statusLine && statusLine.kind !== "moment" && !this.pacer.isRead && !this.isBrisk) {
      // A message covers the tour's sentence on a small screen, so it is read first.
      if (store.platform.nowMs() - status.sinceMs < readingMs(statusLine.text)) {
        return undefined;
      }
      status.clear();
    }
    return this.pacer.after(us, elapsedMs, speed);
  }

  changed(): void {
    const { store, live } = this.#uses;
    const dropped = this.pacer.interrupt().filter(({ kind }) => kind !== "caption");
    // These facts were true in the last frame, so they can still be read under “Narration”.
    if (live.frame && dropped.length > 0 && !this.#rerun) {
      const { events, now_us: atUs, leader } = live.frame.view;
      const missed = dropped.map((fact) => ({ fact, events, atUs, leader }));
      store.set({ told: [...(store.state.told ?? []), ...missed].slice(-TOLD_MAX) });
    }
  }

  observe({ view }: Frame, notices: readonly Notice[]): void {
    const { live, pace } = this.#uses;
    const rerun = this.#rerun;
    if (rerun) {
      live.run?.enter((world) => rerun.pacer.observe(world, view, notices, [rerun]));
      if (!rerun.isOver || !rerun.pacer.isRead) {
        this.#show(rerun.pacer.isIdle ? undefined : rerun.pacer.fact, view);
        return;
      }
      this.#rerun = undefined;
    }
    const { pacer } = this;
    const news = notices.filter(({ event }) => !rerun || event > (this.#reached?.events ?? 0));
    this.#reached = { events: view.events, at_us: view.now_us };
    const reporters = [this.captions, this.faults, this.request].flatMap((it) => it ?? []);
    live.run?.enter((world) => pacer.observe(world, view, news, reporters));
    // Where faults are not reported, a request is not followed through them either.
    const isTroubled = this.request?.isWaiting || pacer.fact?.kind === "still_travels";
    if (this.request?.isOver || (isTroubled && this.isBrisk)) {
      this.request = undefined;
    }
    if (!this.request && pacer.isRead && pacer.fact && "operation" in pacer.fact) {
      // The form shows the answer now.
      pacer.clear();
    }
    const isOver = !this.request && pacer.isRead && reporters.every((it) => it.isOver);
    const seemsOver = !this.request && pacer.isRead && FINAL.includes(pacer.fact?.kind);
    this.#show(isOver || seemsOver || pacer.isIdle ? undefined : pacer.fact, view);
    if (isOver || (view.violation && !this.delaysHalt)) {
      pace.remove(this);
    }
  }

  #show(fact: Fact | undefined, { events, now_us: atUs, leader }: View): void {
    const { store } = this.#uses;
    const before = this.#shown;
    if (fact === before) {
      return;
    }
    this.#shown = fact;
    const { told = [] } = store.state;
    if (!fact) {
      const conclusion = told.findLast((it) => it.fact === this.pacer.fact);
      store.set({ tour: undefined, caption: undefined, conclusion });
    } else if (fact.kind === "caption") {
      store.set({ tour: undefined, caption: fact, conclusion: undefined });
    } else {
      // Each vote names another voter, so only the other counts replace their line.
      const replaces =
        told.at(-1)?.fact === fact || (isRecount(before, fact) && fact.kind !== "vote");
      const carrierIds = this.pacer.carriers.map(({ id }) => id);
      const kept = replaces ? told.slice(0, -1) : told;
      store.set({
        tour: { fact, isReplay: false, isSeeking: false },
        caption: undefined,
        conclusion: undefined,
        told: this.#rerun
          ? told
          : [...kept, { fact, events, atUs, leader, carrierIds }].slice(-TOLD_MAX),
      });
    }
  }
}
