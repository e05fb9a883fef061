/** The captions with which a draft begins: those of an author's lesson, or of the scenario. */
import { type Intervention, type Recording, readLesson } from "../../../pkg/raftarium.js";
import { translated } from "../../base/text/say.js";
import type { WrittenLesson } from "../../base/text/snippets.js";
import { enterCore, openLink } from "../../base/wasm/load.js";
import type { State } from "../../model/core/state.js";
import { captionsAt, mayNarrateRecording } from "../../model/core/time/captions.js";
import { inCopy } from "../../model/core/world/copies.js";
import { captionTimes } from "../../model/core/world/end-of-plot.js";
import type { RunningWorld } from "../../model/core/world/running-world.js";
import type { GivenStep } from "./moments.js";

export interface Given {
  readonly title: string;
  readonly steps: readonly GivenStep[];
  /** The actions of the run for which the captions were written. */
  readonly actions: readonly Intervention[];
  /** The author's lesson. A scenario's captions have none. */
  readonly lesson?: WrittenLesson;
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

export function givenByScenario(state: State, run: RunningWorld): Given | undefined {
  const captions = captionsAt(state, 0);
  if (captions.length === 0) {
    return undefined;
  }
  const actions = mayNarrateRecording(state) ? run.openedActions : [];
  const recording = run.enter((world) => world.recording());
  const { scenario, seed, behaviour } = recording;
  const asWritten = { scenario, seed, behaviour, interventions: actions };
  const steps = inCopy(JSON.stringify(asWritten), seed, captionTimes).map((endUs, index) => ({
    step: { say: translated(captions[index]?.say ?? "") },
    endUs,
  }));
  return { title: translated(scenario.title ?? ""), steps, actions };
}
