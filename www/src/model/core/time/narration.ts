/**
 * Tracks how far the story has progressed, and when each step occurred. The moments of later steps
 * are known if the branch has reached them before.
 */
import type { StoryMoment, StoryStep } from "../../../../pkg/raftarium.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import type { RunningWorld } from "../world/running-world.js";

type Step = DeepRequired<StoryStep>;

export interface StoryNow {
  readonly steps: readonly Step[];
  /** The number of steps that have occurred. */
  readonly came: number;
  /** The moment of each step, if it is known. */
  readonly moments: readonly (StoryMoment | undefined)[];
}

/**
 * The known moments of the story's steps, by world and branch. They are kept when the user goes
 * back in time.
 */
const known = new WeakMap<RunningWorld, Map<number, readonly StoryMoment[]>>();

/**
 * Returns the seed that the story was written for, if the world runs with another seed. The leaders
 * and times may then differ from the story's text.
 */
export function storySeed(run: RunningWorld): number | undefined {
  const { seed, story } = run.scenario;
  return story.length > 0 && seed !== run.seed ? seed : undefined;
}

/**
 * Returns the progress of the story, or `undefined` if the story is a single text instead of a list
 * of steps.
 */
export function storyNow(run: RunningWorld, branch: number | undefined): StoryNow | undefined {
  const { story } = run.scenario;
  if (typeof story === "string") {
    return undefined;
  }
  const came = run.look((world) => world.story()) ?? [];
  const ofWorld = known.get(run) ?? new Map<number, readonly StoryMoment[]>();
  known.set(run, ofWorld);
  const before = ofWorld.get(branch ?? 0) ?? [];
  const all = came.length >= before.length ? came : [...came, ...before.slice(came.length)];
  ofWorld.set(branch ?? 0, all);
  return { steps: story, came: came.length, moments: story.map((_, at) => all[at]) };
}
