/** An exercise whose link or file has left the form. Students may already be working on it. This file uses no element. */
import { type Lesson, readLesson } from "../../../../pkg/raftarium.js";
import { enterCore } from "../../../base/wasm/load.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { type Basis, type Draft, offersOf } from "./draft.js";
import { liesIn } from "./fields.js";

/** The fields of an exercise's file that do not affect a grade. */
const UNGRADED = ["title", "say", "hints", "story", "digests", "after_events"];

/** A run. After “Try it” or a reload it is opened again as another object, and until then it is known by a name. */
export type KnownRun = RunningWorld | string | undefined;

export interface HandedOut {
  readonly run: KnownRun;
  readonly basis: Basis;
  readonly draft: Draft;
}

/** Returns the draft with the offers that it has now, which further requests would otherwise change. */
export function withFixedOffers(basis: Basis, draft: Draft): Draft {
  return { ...draft, buttons: offersOf(basis, draft) };
}

/**
 * Returns the basis with which the form goes on showing the exercise. That is the present one if its run begins as the
 * exercise does, so that later moves can prove a solution. Returns `undefined` for another run with another beginning.
 */
export function basisFor(
  handedOut: HandedOut,
  present: Basis,
  run: RunningWorld,
): Basis | undefined {
  const { basis, draft } = handedOut;
  const startOf = ({ recording: { scenario, seed }, done }: Basis) =>
    JSON.stringify([scenario, seed, done.slice(0, draft.before)]);
  if (liesIn(present, draft) && startOf(present) === startOf(basis)) {
    return present;
  }
  return run === handedOut.run ? basis : undefined;
}

/** Describes all that decides a grade in an exercise's file, for a comparison. */
export function gradedIn(file: string): string {
  const lesson: Lesson = enterCore(() => readLesson(file));
  return JSON.stringify(lesson, (name, value) => {
    // A student's number replaces the seed.
    const isUngraded = UNGRADED.includes(name) || (name === "seed" && lesson.own_seed);
    return isUngraded ? undefined : name === "may" ? value.toSorted() : value;
  });
}
