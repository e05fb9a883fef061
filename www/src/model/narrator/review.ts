/** Walks back through the sentences that were narrated, and forward again, as through slides. */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { captionsAt } from "../state/captions.js";
import type { State } from "../state/state.js";
import type { Uses } from "../time/modules.js";
import type { RunningWorld, When } from "../world/running-world.js";
import type { NarratorFlow } from "./flow.js";
import { lastChange } from "./last-change.js";
import type { Topics } from "./notes.js";
import { isAfter, type Slide, slideBefore } from "./told.js";

const START: When = { events: 0, at_us: 0 };

/** A moment, and the sentence that belongs to it, unless nothing was narrated there. */
interface Place {
  readonly moment: When;
  readonly slide?: Slide | undefined;
}

type Needs = Uses<"store" | "status" | "pace" | "time">;

export class Review {
  readonly #uses: Needs;
  readonly #run: RunningWorld;
  /** The moment of the first step back. The narrator's flow that was there goes on when the reader returns to it. */
  readonly #origin: When;
  readonly #flow: NarratorFlow | undefined;
  /** The message about the halt at the origin, which a seek closes. */
  readonly #halt: Pick<State, "failure" | "harm">;
  readonly #restoreTopics: () => void;
  /** The places to which “Step forward” returns, the nearest last. */
  readonly #ahead: Place[] = [];
  #place: Place;

  constructor(uses: Needs, run: RunningWorld, flow: NarratorFlow | undefined, topics: Topics) {
    this.#uses = uses;
    this.#run = run;
    this.#origin = run.now;
    this.#flow = flow;
    this.#halt = { failure: uses.store.state.failure, harm: uses.store.state.harm };
    this.#restoreTopics = topics.save();
    this.#place = { moment: run.now, slide: flow?.waits ? flow.slide : undefined };
  }

  /** The sentence on screen. */
  get slide(): Slide | undefined {
    return this.#place.slide;
  }

  /** True unless the run has left the review's moment, or the review has met no sentence. */
  isShownIn(run: RunningWorld | undefined): boolean {
    const hasSentence = this.slide !== undefined || this.#ahead.length > 0;
    return hasSentence && run === this.#run && this.#isAt(this.#place.moment);
  }

  /** Goes to the previous sentence. Where nothing was narrated, goes to the last change. */
  back(): void {
    const { store, status } = this.#uses;
    const run = this.#run;
    const { slide, moment } = this.#place;
    if (!slide && moment.events === 0 && moment.at_us === 0) {
      this.#show(this.#place);
      status.show(words.at_the_start);
      return;
    }
    const events = slide?.fromEvents ?? moment.events;
    const previous = slideBefore(store.state.told ?? [], slide, moment);
    const toldEvents = previous?.untilEvents ?? -1;
    const changed = events > toldEvents ? this.#lastChange(events) : 0;
    if (slide || this.#ahead.length > 0) {
      this.#ahead.push(slide ? { moment: slide.moment, slide } : this.#place);
    }
    if (previous && changed <= toldEvents) {
      this.#show({ moment: previous.moment, slide: previous });
    } else {
      const to = this.#isInOpening(changed) ? { moment: START } : { events: changed };
      this.#uses.time.seek({ to }, { atOnce: true });
      this.#place = { moment: run.now };
    }
  }

  /** Takes back a step back, or returns to a halt. Otherwise returns to the origin for a new step, and returns false. */
  forward(): boolean {
    const { store, pace } = this.#uses;
    const next = this.#ahead.pop();
    if (!next && this.#halt.harm) {
      this.#show({ moment: this.#origin });
      pace.enter({ kind: "halted" });
      store.set(this.#halt);
      store.rewordFailure();
      return true;
    }
    this.#show(next ?? { moment: this.#origin, slide: this.slide });
    return next !== undefined;
  }

  /** Returns the flow that the review has interrupted, if the run is where that flow was. */
  resume(): NarratorFlow | undefined {
    if (!this.#flow || this.#ahead.length > 0 || !this.#isAt(this.#origin)) {
      return undefined;
    }
    this.#restoreTopics();
    return this.#flow;
  }

  /** True if an event precedes all that is narrated. A figure's author has passed over the run before its first caption. */
  #isInOpening(events: number): boolean {
    const [caption] = captionsAt(this.#uses.store.state, events);
    if (!caption) {
      return events === 0;
    }
    const [first] = this.#run.call("story");
    // A timed caption appears only after the event that its moment counts.
    return !first || events < first.events + (caption.on ? 0 : 1);
  }

  #isAt(moment: When): boolean {
    const now = this.#run.look(({ events, nowUs }) => ({ events, at_us: nowUs }));
    return now !== undefined && !isAfter(now, moment) && !isAfter(moment, now);
  }

  #lastChange(events: number): number {
    const run = this.#run;
    // The search replays events, whose notices have been reported before.
    run.takeNotices();
    const changed = run.enter((world) => lastChange(world, events));
    run.takeNotices();
    return changed;
  }

  #show(place: Place): void {
    const { status, time } = this.#uses;
    time.seek({ to: { moment: place.moment } }, { atOnce: true });
    this.#place = place;
    // A screen reader should hear the sentence, and not the moment.
    if (place.slide) {
      status.clear();
    }
  }
}
