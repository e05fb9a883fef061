/** The flow of a tour through the live run. It lasts until its reporters are done, and their last sentence is read. */
import type { Notice, View } from "../../../../pkg/raftarium.js";
import { readingMs } from "../../../base/text/reading.js";
import type { Uses } from "../modules.js";
import type { Flow } from "../pace.js";
import type { Frame } from "../session.js";
import type { CaptionReporter } from "./captions.js";
import type { Fact } from "./facts.js";
import type { FaultReporter } from "./faults.js";
import { isRecount, Pacer } from "./pacer.js";
import type { RequestReporter } from "./request.js";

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
}

type Needs = Uses<"store" | "live" | "status" | "pace">;

export class LiveTour implements Flow {
  captions: CaptionReporter | undefined;
  faults: FaultReporter | undefined;
  request: RequestReporter | undefined;
  readonly pacer: Pacer;
  readonly ended: () => void;
  readonly #uses: Needs;
  #shown: Fact | undefined;

  constructor(uses: Needs, ended: () => void) {
    this.#uses = uses;
    this.ended = ended;
    this.pacer = new Pacer(uses.live.frame?.view);
  }

  after(us: number, elapsedMs: number, speed: number): number | undefined {
    const { store, status } = this.#uses;
    const { statusLine } = store.state;
    if (statusLine && statusLine.kind !== "moment" && !this.pacer.isRead) {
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
    if (live.frame && dropped.length > 0) {
      const { events, now_us: atUs, leader } = live.frame.view;
      const missed = dropped.map((fact) => ({ fact, events, atUs, leader }));
      store.set({ told: [...(store.state.told ?? []), ...missed].slice(-TOLD_MAX) });
    }
  }

  observe({ view }: Frame, notices: readonly Notice[]): void {
    const { live, pace } = this.#uses;
    const { pacer } = this;
    const reporters = [this.captions, this.faults, this.request].flatMap((it) => it ?? []);
    live.run?.enter((world) => pacer.observe(world, view, notices, reporters));
    // Where faults are not reported, a request is not followed through them either.
    if (this.request?.isOver || (this.request?.isWaiting && !this.faults)) {
      this.request = undefined;
    }
    if (!this.request && pacer.isRead && pacer.fact && "operation" in pacer.fact) {
      // The form shows the answer now.
      pacer.clear();
    }
    const isOver = !this.request && pacer.isRead && reporters.every((it) => it.isOver);
    const seemsOver = !this.request && pacer.isRead && FINAL.includes(pacer.fact?.kind);
    this.#show(isOver || seemsOver || pacer.isIdle ? undefined : pacer.fact, view);
    if (isOver || view.violation) {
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
      const kept = replaces ? told.slice(0, -1) : told;
      store.set({
        tour: { fact, isReplay: false, isSeeking: false },
        caption: undefined,
        conclusion: undefined,
        told: [...kept, { fact, events, atUs, leader }].slice(-TOLD_MAX),
      });
    }
  }
}
