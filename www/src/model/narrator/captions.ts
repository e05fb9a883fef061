/** Reports the steps of a scenario's narration as the run reaches them, so that each gets its reading time. */
import type { Notice, Simulation, StoryMessage, StoryStep } from "../../../pkg/raftarium.js";
import type { RunningWorld } from "../world/running-world.js";
import {
  type Caption,
  type Change,
  leadersIn,
  type MessageInFlight,
  type Reporter,
  timeoutsUs,
} from "./facts.js";
import { lastCaptionExpiresUs } from "./plot.js";
import { captionParts } from "./sentences.js";
import { asInFlight } from "./story-messages.js";

/** A caption that does not fit is divided into parts of at most one of these numbers of words. */
const PART_WORDS = [36, 27, 18];

export class CaptionReporter implements Reporter {
  followedMessages: readonly MessageInFlight[] = [];
  stopsUs: readonly number[] = [];
  isOver = false;
  /** The time up to which the last caption describes the run, once that caption has been reached. */
  endUs: number;
  readonly steps: readonly StoryStep[];
  readonly #run: RunningWorld;
  readonly #fits: (text: string) => boolean;
  #next = 0;
  #due: Caption[] = [];
  #awaitedIds: readonly number[] = [];

  constructor(steps: readonly StoryStep[], run: RunningWorld, fits: (text: string) => boolean) {
    this.steps = steps;
    this.#run = run;
    this.#fits = fits;
    this.endUs = lastCaptionExpiresUs(steps, run);
  }

  /** Begins after a caption that is on screen already, by default the latest one. Returns that caption. */
  resume(shown: Caption | undefined): Caption | undefined {
    const step = shown?.step ?? this.#run.call("story").length - 1;
    const parts = this.#partsOf(step, shown?.wordsMax);
    const current = shown ?? parts.at(-1);
    this.#next = step + 1;
    this.#due = current?.part === undefined ? [] : parts.slice(current.part + 1);
    return current;
  }

  /** True if the next step may begin with this notice. */
  awaits({ what }: Notice): boolean {
    const kind = this.steps[this.#next]?.on;
    return typeof kind === "string" && kind in what;
  }

  /** True if a message for which the next step waits has left or has arrived since the last report. */
  hasNewMessage(world: Simulation): boolean {
    const isNew = ({ step, has_arrived, message }: StoryMessage) =>
      has_arrived ? step >= this.#next : !this.#awaitedIds.includes(message.view.id);
    return typeof this.steps[this.#next]?.on === "object" && world.storyMessages().some(isNew);
  }

  report(change: Change): Caption[] {
    const { world, view } = change;
    for (const reached = world.story().length; this.#next < reached; this.#next += 1) {
      this.#due.push(...this.#partsOf(this.#next));
      this.endUs = lastCaptionExpiresUs(this.steps, this.#run);
    }
    this.isOver = view.now_us >= this.endUs;
    const messages = world.storyMessages();
    // A message is in the picture only at the time of its arrival, so its caption ends there.
    const arrivalUs = messages.some(({ has_arrived }) => has_arrived) ? [view.now_us + 1] : [];
    const nextUs = this.steps[this.#next]?.at_us ?? this.endUs;
    this.stopsUs = [...timeoutsUs(view), nextUs, ...arrivalUs];
    this.#awaitedIds = messages.map(({ message }) => message.view.id);
    this.followedMessages = [...decisiveMessages(change), ...messages.map(asInFlight)];
    return this.#due.splice(0);
  }

  #partsOf(step: number, chosen?: number): Caption[] {
    const text = this.steps[step]?.say;
    if (text === undefined) {
      return [];
    }
    const caption: Caption = { kind: "caption", step, text, isLast: !this.steps[step + 1] };
    const wordsMax = chosen ?? wordsMaxOf(text, this.#fits);
    return wordsMax === Infinity
      ? [caption]
      : captionParts(text, wordsMax).map((_, part) => ({ ...caption, part, wordsMax }));
  }
}

/** Returns the number of words in the parts of a caption. It is infinite if the whole caption fits. */
export function wordsMaxOf(text: string, fits: (part: string) => boolean): number {
  const allFit = (most: number) => captionParts(text, most).every(fits);
  return [Infinity, ...PART_WORDS].find(allFit) ?? Math.min(...PART_WORDS);
}

/**
 * Returns the messages that will change their receiver, since a caption may describe any of them. Votes are left to
 * the reporter of elections, which knows the hopeless ones. A workload causes such messages all the time.
 */
export function decisiveMessages({
  world,
  view,
  flight,
}: Pick<Change, "world" | "view" | "flight">): MessageInFlight[] {
  const hasWorkload = Boolean(view.workload.operations_per_second);
  const leaders = leadersIn(view);
  const followers = new Map(
    (hasWorkload ? [] : leaders).map(({ id }) => [id, world.replica(id, 0).followers]),
  );
  return flight.filter(({ kind, body, term, from, to, held, view: { lost_us } }) => {
    if (held || lost_us !== undefined || (to > 0 && view.replicas[to - 1]?.status !== "running")) {
      return false;
    }
    const deposes = leaders.some((it) => it.id === to && it.term < term);
    if (deposes || hasWorkload || typeof body !== "object") {
      return deposes || !hasWorkload;
    }
    if ("append_accepted" in body) {
      const known = followers.get(to)?.find(({ id }) => id === from)?.match_index ?? Infinity;
      return body.append_accepted.match_index > known;
    }
    return kind !== "heartbeat" && !("request_vote" in body || "vote" in body);
  });
}
