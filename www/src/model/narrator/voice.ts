/** Chooses the text of the cluster's live region, which a screen reader speaks. */
import words from "../../../../src/text/en/tour.json" with { type: "json" };
import type { Notice } from "../../../pkg/raftarium.js";
import { isMilestone } from "../../base/text/events/notices.js";
import { readingMs } from "../../base/text/reading.js";
import { joined, say } from "../../base/text/say.js";
import type { Uses } from "../time/modules.js";
import { counterOf, holdsTime, isStressed, type Line } from "./line.js";
import type { NarratorRoom } from "./room.js";
import { isRecount } from "./sentence-queue.js";
import { outcomeText } from "./sentences.js";

/** If time does not wait, two announcements are at least this far apart, */
const PAUSE_MS_MIN = 2500;
/** and each has at most this many sentences, the latest. */
const SENTENCES_MAX = 3;

export class Voice {
  readonly #uses: Uses<"store" | "live">;
  #unsaid: Notice[] = [];
  #line: Line | undefined;
  /** The invitation that the headline shows, or an empty text. */
  #invitation = "";
  #hasInvited = false;
  /** The wall time at which the last announcement has been spoken. */
  #freeMs = 0;
  #cancelRedraw: (() => void) | undefined;

  constructor(uses: Uses<"store" | "live">) {
    this.#uses = uses;
  }

  /** Speaks each sentence for which time waits. Otherwise speaks only answers, faults and new leaders. */
  follow(notices: readonly Notice[], room: NarratorRoom): void {
    const { store, live } = this.#uses;
    const { line, statusLine } = store.state;
    const isCount = line?.fact && isRecount(this.#line?.fact, line.fact);
    const sentence = isStressed(line) && line !== this.#line && !isCount ? line?.text : undefined;
    this.#line = line;
    // The status line announces a single step itself. After “Undo”, the earlier move's sentence is no news.
    if (statusLine?.kind === "step_forwards" || (statusLine?.kind === "undone" && line?.move)) {
      return;
    }
    this.#unsaid = [...this.#unsaid, ...notices.filter(isMilestone)]
      .filter((notice) => isNewsBeside(line, notice))
      .slice(-SENTENCES_MAX);
    const invites = this.#invitation !== "" && !this.#hasInvited && !holdsTime(line);
    const busyMs = this.#freeMs - store.platform.nowMs();
    this.#cancelRedraw?.();
    if (sentence || (this.#unsaid.length > 0 && busyMs <= 0)) {
      const outcomes = this.#unsaid.splice(0).map(outcomeText);
      const counter = sentence && counterOf(store.state, room);
      this.say(
        joined("sentences", [...outcomes, sentence, counter && say(words.counter, counter)]),
      );
    } else if (invites && busyMs <= 0) {
      this.#hasInvited = true;
      this.say(this.#invitation);
    } else if (this.#unsaid.length > 0 || invites) {
      // A paused cluster draws no further frame by itself.
      this.#cancelRedraw = store.platform.after(busyMs, () => live.loop?.redraw());
    }
  }

  /** Speaks the headline's invitation once, when nothing else is to be said. An empty text withdraws it. */
  invite(invitation: string): void {
    const isNew = invitation !== this.#invitation;
    this.#invitation = invitation;
    if (isNew && invitation !== "" && !this.#hasInvited) {
      this.#uses.live.loop?.redraw();
    }
  }

  say(spoken: string): void {
    const { store } = this.#uses;
    this.#freeMs = store.platform.nowMs() + Math.max(PAUSE_MS_MIN, readingMs(spoken));
    // A screen reader announces only a text that has changed, so a repetition gets a no-break space.
    store.set({ spoken: spoken === store.state.spoken ? `${spoken}\u00a0` : spoken });
  }

  /** Forgets the events and the sentence of a moment that the run has left. */
  clear(): void {
    this.#unsaid = [];
    this.#line = undefined;
    this.#uses.store.set({ spoken: undefined });
  }
}

/**
 * True if an event is spoken besides the line. An author's captions replace all other words. The narrator's own
 * sentences name the faults and the leaders, but not the content of an answer.
 */
function isNewsBeside(line: Line | undefined, { what }: Notice): boolean {
  if (line?.kind === "caption") {
    return false;
  }
  return !holdsTime(line) || "answered" in what || "gave_up" in what;
}
