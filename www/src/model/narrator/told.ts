/** The list of the sentences that were narrated, for “Narration” and for “Step back”. */
import type { Simulation } from "../../../pkg/raftarium.js";
import { inCopy, playedTo } from "../world/copies.js";
import type { RunningWorld, When } from "../world/running-world.js";
import type { Fact, MessageInFlight } from "./facts.js";
import { type MoveFact, reportMove } from "./moves.js";
import { isRecount } from "./sentence-queue.js";

/** The number of sentences that can be read again. */
const TOLD_MAX = 100;

/** A sentence with its picture, as its reader last saw it. Its narrator updates it in place, in every frame. */
export interface Slide {
  fact: Fact;
  moment: When;
  followedMessages: readonly MessageInFlight[];
  /** The event at which the sentence began. */
  readonly fromEvents: number;
  /** The event up to which its narrator has had nothing else to narrate. */
  untilEvents: number;
}

/** A fact that was narrated, and its moment. A further vote has no slide, nor has a fact that an action cut off. */
export interface Told {
  readonly fact: Fact | MoveFact;
  readonly events: number;
  readonly atUs: number;
  readonly slide?: Slide | undefined;
}

/** Adds a fact. After a seek, the later facts are dropped, because they are explained anew. */
export function withTold(told: readonly Told[], next: Told): Told[] {
  const text = JSON.stringify(next.fact);
  const first = told.findIndex(
    ({ fact, events, slide }) =>
      events > next.events ||
      ((slide?.untilEvents ?? events) >= next.events && JSON.stringify(fact) === text),
  );
  const past = first < 0 ? told : told.slice(0, first);
  const last = past.at(-1);
  // Each vote names another voter, so only the other counts replace their line.
  if (isRecount(last?.fact, next.fact) && next.fact.kind !== "vote") {
    return [...past.slice(0, -1), { ...next, slide: next.slide ?? last?.slide }];
  }
  return [...past, next].slice(-TOLD_MAX);
}

/** Adds the moves of a run by hand up to the shown one. Those that a link or a seek has skipped are replayed in a copy. */
export function withMoves(told: readonly Told[], run: RunningWorld): readonly Told[] {
  const { events } = run.now;
  const first = Math.max(told.at(-1)?.events ?? 0, events - TOLD_MAX) + 1;
  const report = (world: Simulation): Told[] => {
    const fact = reportMove(world);
    return fact ? [{ fact, events: world.events, atUs: world.nowUs }] : [];
  };
  const replay = (copy: Simulation) =>
    Array.from({ length: events - first + 1 }, (_, at) =>
      report(playedTo(copy, first + at)),
    ).flat();
  if (first > events) {
    return told;
  }
  const moves =
    first === events ? run.enter(report) : inCopy(run.call("recording"), run.seed, replay);
  return [...told, ...moves].slice(-TOLD_MAX);
}

/** Drops the facts and the pictures after a moment, from which the run takes another course. */
export function toldUntil(told: readonly Told[] | undefined, moment: When): Told[] | undefined {
  return told
    ?.filter(({ events }) => events <= moment.events)
    .map((it) => {
      if (it.slide) {
        it.slide.untilEvents = Math.min(it.slide.untilEvents, moment.events);
      }
      return it.slide && isAfter(it.slide.moment, moment) ? { ...it, slide: undefined } : it;
    });
}

/** Returns the slide before the shown one, or else the last one up to a moment. */
export function slideBefore(told: readonly Told[], shown: Slide | undefined, now: When) {
  const slides = told.flatMap(({ slide }) => slide ?? []);
  const end = shown ? Math.max(0, slides.indexOf(shown)) : slides.length;
  return slides.slice(0, end).findLast(({ moment }) => !isAfter(moment, now));
}

export function isAfter(one: When, other: When): boolean {
  return one.events > other.events || (one.events === other.events && one.at_us > other.at_us);
}
