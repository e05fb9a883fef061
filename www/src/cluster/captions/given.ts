/** The captions with which a draft begins: those of an author's lesson, or of the scenario. */
import {
  type Intervention,
  type Recording,
  readLesson,
  type Simulation,
} from "../../../pkg/raftarium.js";
import { translated } from "../../base/text/say.js";
import type { WrittenLesson } from "../../base/text/snippets.js";
import { enterCore, openLink } from "../../base/wasm/load.js";
import { flightIn, timeoutsUs } from "../../model/narrator/facts.js";
import { LAST_CAPTION_US } from "../../model/narrator/plot.js";
import { mayNarrateRecording, narrationSeed } from "../../model/state/captions.js";
import type { State } from "../../model/state/state.js";
import { goOn, inCopy } from "../../model/world/copies.js";
import { captionTimes } from "../../model/world/end-of-plot.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { type GivenStep, USUAL_PANES } from "./moments.js";

export interface Given {
  readonly title: string;
  readonly steps: readonly GivenStep[];
  /** The texts of a scenario's captions that have no moment, because the run does not reach them. */
  readonly unreached?: readonly string[];
  /** The actions of the run for which the captions were written. */
  readonly actions: readonly Intervention[];
  /** The author's lesson. A scenario's captions have none. */
  readonly lesson?: WrittenLesson;
  /** True if each caption appears at its step's time, in the narrator's line. In the guide, a step ends at its time. */
  readonly isNarrated?: boolean | undefined;
}

/** Returns a lesson as its author wrote it, or `undefined` for any other source. Throws if the lesson is invalid. */
export function lessonIn(source: string): WrittenLesson | undefined {
  if (!/"steps"\s*:/.test(source)) {
    return undefined;
  }
  const read = enterCore(() => readLesson(source));
  try {
    return JSON.parse(source);
  } catch {
    // The core also reads JSON with comments.
    return read;
  }
}

/** Returns a lesson's run, which has the lesson's rules but not its captions. */
export function recordingOf({ recording = "", rules = [] }: WrittenLesson): Recording {
  const run = typeof recording === "string" ? openLink(recording).recording : recording;
  const all = [...(run.scenario.rules ?? []), ...rules];
  return rules.length > 0 ? { ...run, scenario: { ...run.scenario, rules: all } } : run;
}

export function givenByLesson(lesson: WrittenLesson, run: RunningWorld): Given {
  const times = inCopy(JSON.stringify(lesson), run.seed, captionTimes);
  let endUs = 0;
  const steps = lesson.steps.map((step, index) => {
    endUs = times[index] ?? Math.max(endUs, step.at_us ?? 0);
    return { step, endUs };
  });
  return { title: lesson.title, steps, actions: run.openedActions, lesson };
}

export function givenByScenario(
  state: State,
  run: RunningWorld,
  isNarrated = false,
): Given | undefined {
  const { story, title } = run.scenario;
  if (typeof story === "string" || story.length === 0 || narrationSeed(run) !== undefined) {
    return undefined;
  }
  const actions = mayNarrateRecording(state) ? run.openedActions : [];
  const { scenario, seed, behaviour } = run.enter((world) => world.recording());
  const asWritten = JSON.stringify({ scenario, seed, behaviour, interventions: actions });
  const timesUs = inCopy(asWritten, seed, captionTimes);
  const changesUs = [...timesUs, ...run.scheduledUs, ...actions.map(({ at_us }) => at_us)];
  const steps = inCopy(asWritten, seed, (world) =>
    timesUs.map((endUs, index): GivenStep => {
      const { say = "", on, replica, client } = story[index] ?? {};
      // A late first caption passes an opening that is not the figure's topic.
      const skip = index === 0 && endUs > 0 ? { from_us: endUs } : {};
      const step = { say: translated(say), ...skip };
      const event = { ...(on && { on }), ...(replica && { replica }), ...(client && { client }) };
      if (isNarrated) {
        // Several events may share the microsecond. The time keeps the step in place if an earlier one is removed.
        return { step: { ...step, at_us: endUs, ...event, show: USUAL_PANES }, endUs };
      }
      if (typeof on === "object") {
        return { step, endUs, restUs: endUs, arrival: event };
      }
      if (!run.offers.clocks) {
        // No time passes until the next move.
        return { step, endUs, restUs: endUs };
      }
      const limitUs = Math.min(
        timesUs[index + 1] ?? endUs + LAST_CAPTION_US,
        ...changesUs.filter((us) => us > endUs),
      );
      return { step, endUs, restUs: restAfter(world, endUs, limitUs) };
    }),
  );
  const unreached = story.slice(steps.length).map(({ say }) => translated(say));
  return { title: translated(title), steps, unreached, actions, isNarrated };
}

/**
 * Returns the moment at which “Step forward” leaves a scenario's caption: just before the next message arrives or the
 * next election timer runs out, and before `limitUs`. The world must not be past the caption's moment.
 */
function restAfter(world: Simulation, captionUs: number, limitUs: number): number {
  goOn(world, captionUs);
  for (;;) {
    const arrivalsUs = flightIn(world).flatMap(({ held, view }) =>
      held ? [] : (view.lost_us ?? view.arrive_us),
    );
    const stopsUs = [...arrivalsUs, ...timeoutsUs(world.view())].filter((us) => us > world.nowUs);
    const stopUs = Math.min(limitUs, ...stopsUs);
    const dueUs = world.dueAt() ?? Infinity;
    if (dueUs >= stopUs) {
      return Math.max(world.nowUs, stopUs - 1);
    }
    // This event may send a message that arrives sooner.
    goOn(world, dueUs);
  }
}
