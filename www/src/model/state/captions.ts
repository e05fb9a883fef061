/**
 * Tracks how far the narration has progressed, and when each step occurred. The moments of later steps
 * are known if the branch has reached them before.
 */
import type { Intervention, StoryMoment, StoryStep } from "../../../pkg/raftarium.js";
import type { DeepRequired } from "../../base/wasm/load.js";
import { inCopy } from "../world/copies.js";
import { isLesson } from "../world/is-lesson.js";
import type { RunningWorld } from "../world/running-world.js";
import { FIRST_SCENARIO, type State } from "./state.js";

type Step = DeepRequired<StoryStep>;

export interface NarrationNow {
  readonly steps: readonly Step[];
  /** The number of steps that have occurred. */
  readonly reached: number;
  /** The moment of each step, if it is known. */
  readonly moments: readonly (StoryMoment | undefined)[];
}

/**
 * The known moments of the narration's steps, by world and branch. They are kept when the user goes
 * back in time.
 */
const known = new WeakMap<RunningWorld, Map<number, readonly StoryMoment[]>>();

/**
 * Returns the seed that the narration was written for, if the world runs with another seed. The leaders
 * and times may then differ from the narration's text.
 */
export function narrationSeed(run: RunningWorld): number | undefined {
  const { seed, story: narration } = run.scenario;
  return narration.length > 0 && seed !== run.seed ? seed : undefined;
}

/**
 * Returns the progress of the narration, or `undefined` if the narration is a single text instead of a list
 * of steps.
 */
export function narrationNow(
  run: RunningWorld,
  branch: number | undefined,
): NarrationNow | undefined {
  const { story: narration } = run.scenario;
  if (typeof narration === "string") {
    return undefined;
  }
  const reached = run.look((world) => world.story()) ?? [];
  const ofWorld = known.get(run) ?? new Map<number, readonly StoryMoment[]>();
  known.set(run, ofWorld);
  const before = ofWorld.get(branch ?? 0) ?? [];
  const all =
    reached.length >= before.length ? reached : [...reached, ...before.slice(reached.length)];
  ofWorld.set(branch ?? 0, all);
  return { steps: narration, reached: reached.length, moments: narration.map((_, at) => all[at]) };
}

/** True if the narration may have been written for the run's recorded actions. That of a built-in scenario was not. */
export function mayNarrateRecording({ run, shipped, source }: State): boolean {
  // A link leaves its scenario as the source. It does not say whether the steps' author or a reader made its actions.
  const isLink = typeof source === "object" && "story" in source && Array.isArray(source.story);
  const hasActions = run !== undefined && run.openedActions.length > 0;
  // A lesson's steps are its author's, even if most of them were taken from a built-in scenario.
  return hasActions && !isLink && (isLesson(source) || !isBuiltIn(run, shipped));
}

/** The captions of the built-in scenarios by name. Each is read once, because every frame asks. */
const builtInCaptions = new Map<string, readonly string[]>();

/**
 * True if the narration is that of a built-in scenario. An author may have chosen the same title, so most
 * captions must be the same too. A few may have been reworded since the run was saved.
 */
function isBuiltIn({ scenario }: RunningWorld, shipped: State["shipped"]): boolean {
  const name = shipped.find(({ title }) => title === scenario.title)?.name;
  // A single text has no captions to keep, and older versions of the built-in scenarios had one.
  if (name === undefined || typeof scenario.story === "string") {
    return name !== undefined;
  }
  const builtIn = builtInCaptions.get(name) ?? captionsOf(name);
  builtInCaptions.set(name, builtIn);
  const same = scenario.story.filter(({ say }) => builtIn.includes(say));
  return same.length > scenario.story.length / 2;
}

function captionsOf(name: string): string[] {
  const { story = "" } = inCopy(name, 1, (world) => world.scenario());
  return typeof story === "string" ? [] : story.map(({ say }) => say);
}

/** Returns the actions up to an event that the narration's author did not make. */
function readersActions(state: State, events: number): readonly Intervention[] {
  const done = state.run?.interventionsUntil(events) ?? [];
  return done.slice(mayNarrateRecording(state) ? state.run?.openedActionsKept : 0);
}

/** True if the reader has added an action before this event, or has taken back one of the author's. */
export function isChangedBefore(state: State, events: number): boolean {
  const { run } = state;
  const missing = mayNarrateRecording(state)
    ? run?.openedActions[run.openedActionsKept]
    : undefined;
  return readersActions(state, events).length > 0 || (missing?.after_events ?? Infinity) < events;
}

/** True while the laboratory shows its first scenario, and the reader has not acted in it. */
export function isOpening({ run, source }: State): boolean {
  return source === FIRST_SCENARIO && run?.interventionsUntil(Infinity).length === 0;
}

/** Returns the author's captions, if they are still true at an event. The laboratory's opening uses generated sentences. */
export function captionsAt(state: State, events: number): readonly Step[] {
  const { run, source } = state;
  if (!run || typeof run.scenario.story === "string" || source === FIRST_SCENARIO) {
    return [];
  }
  // Even a request changes who gets which message when, and so perhaps who wins the next election.
  return narrationSeed(run) !== undefined || isChangedBefore(state, events)
    ? []
    : run.scenario.story;
}
