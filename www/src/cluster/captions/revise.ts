/** Brings a figure back into the laboratory. */
import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import failures from "../../../../src/text/en/failures.json" with { type: "json" };
import score from "../../../../src/text/en/score.json" with { type: "json" };
import { sourceError } from "../../base/text/failures.js";
import { spelled } from "../../base/text/language.js";
import { joined, say } from "../../base/text/say.js";
import type { Embedding, WrittenLesson } from "../../base/text/snippets.js";
import { gradedScenario, isLink, isTestFile } from "../../base/wasm/load.js";
import type { Controller } from "../../model/controller.js";
import type { Resolved } from "../../model/run/resolver.js";
import type { Opening } from "../../model/state/opening.js";
import { LAYOUTS } from "../../model/state/state.js";
import { linkedBy } from "../../model/time/sharing.js";
import { CONSEQUENCES_US } from "../../model/world/consequences.js";
import { EVENTS_AT_ONCE, inCopy } from "../../model/world/copies.js";
import { endOfPlotUs } from "../../model/world/end-of-plot.js";
import { RunningWorld } from "../../model/world/running-world.js";
import { choicesIn } from "../ui/embed-choices.js";
import { aboutRun, joinedCaptions, paragraphOf } from "./embeddings.js";
import { lessonIn, recordingOf } from "./given.js";
import type { GivenStep } from "./moments.js";
import { figureIn, type Pasted, paragraphIn } from "./pasted.js";
import { type Project, Work } from "./work.js";

/** A figure is replayed several times while its author waits. A quiet cluster has this many events in six minutes. */
const EVENTS_MAX = 300_000;
const BUILT_IN = /^(#?(exercise|learn)\.|lesson-\d|exam-(before|after))/i;

export interface Outcome {
  readonly isOpen: boolean;
  readonly message: string;
}

/**
 * Opens the figure in a text, at once unless its test must be graded. If that fails or `signal` is aborted, the
 * present run and draft stay unchanged.
 */
export function revise(
  controller: Controller,
  text: string,
  signal = new AbortController().signal,
): Outcome | Promise<Outcome> {
  const failed = (error: unknown) => ({
    isOpen: false,
    message: say(words.not_opened, { reason: sourceError(error) }),
  });
  try {
    const pasted = figureIn(text);
    const figure = figureOf(pasted);
    const { run } = controller;
    const finish = (resolved: Resolved) => {
      controller.platform.resumeLanguage?.();
      signal.throwIfAborted();
      if ("refusal" in resolved) {
        return { isOpen: false, message: spelled(resolved.refusal.message) };
      }
      if (controller.run !== run) {
        throw new Error(words.replaced);
      }
      open(controller, pasted, figure, resolved);
      const { tagCount = 1 } = pasted;
      const others = tagCount > 1 ? say(words.first_of, { tags: tagCount }) : "";
      return { isOpen: true, message: joined("sentences", [words.opened, others]) };
    };
    const resolved = controller.host.resolve({ source: figure.source }, figure.seed, signal);
    return resolved instanceof Promise ? resolved.then(finish).catch(failed) : finish(resolved);
  } catch (error) {
    return failed(error);
  }
}

export async function reviseFile(controller: Controller, text: string): Promise<void> {
  const { isOpen, message } = await revise(controller, text);
  controller.platform.resumeLanguage?.();
  controller.say(isOpen ? joined("sentences", [message, words.find_it]) : message);
}

/** Returns to an earlier draft, and to its run. */
export function reopen(controller: Controller, project: Project): void {
  const seen = project.draft?.seen;
  if (seen && controller.open(seen.recording)) {
    Work.of(controller).begin(project);
    pauseAt(controller, seen.nowUs);
    controller.showAs(project.original?.stageMode ?? controller.state.stageMode);
    choicesIn(controller).pictured ||= project.original?.picture !== undefined;
  }
}

/** True if `revise` would refuse the figure of this embedding for the length of its run. */
export function isTooLongToRevise({ platform }: Controller, embedding: Embedding): boolean {
  // The other links are those of built-in tests, which are short enough.
  if (!isLink(embedding.link)) {
    return false;
  }
  const trial = RunningWorld.open(platform, embedding.link, undefined);
  try {
    return isTooLong(trial, embedding.lesson);
  } finally {
    trial.free("");
  }
}

/** Returns the source and the seed of a figure's run, and its lesson if it has one. */
function figureOf({ source: written, attributes }: Pasted) {
  if (BUILT_IN.test(written)) {
    throw new Error(words.no_run);
  }
  const lesson = lessonIn(written);
  const seed = attributes?.seed ? Number(attributes.seed) : undefined;
  // The pasted tag's parts decide whether a test file is graded, and not the laboratory's.
  const isGraded = /\bscore\b/i.test(attributes?.parts ?? "") && isTestFile(written);
  const run = isGraded ? JSON.stringify(gradedScenario(written, score.test_file)) : written;
  return { source: lesson ? runIn(lesson) : run, seed, lesson };
}

function open(
  controller: Controller,
  pasted: Pasted,
  { source, seed, lesson }: ReturnType<typeof figureOf>,
  { run: played = source, hasOwnSeed, builtInTest }: Opening,
): void {
  const { attributes, content, picture, systems } = pasted;
  const name = typeof played === "string" && /^[\w-]+$/.exec(played)?.[0];
  if (name && !controller.state.shipped.some((scenario) => scenario.name === name)) {
    throw new Error(say(failures.no_such_scenario, { name }));
  }
  // A failure here reaches only the dialog, and fires no event.
  const trial = RunningWorld.open(controller.platform, played, hasOwnSeed ? undefined : seed);
  try {
    checkLimits(trial, lesson, builtInTest !== undefined);
  } finally {
    trial.free("");
  }

  const work = Work.of(controller);
  controller.open(source, seed);
  controller.time.finishSeek();
  const run = controller.session.world();
  const isAtMoment = !lesson && run.now.at_us > 0;
  const view = linkedBy(source)?.view;
  const isPaused = !attributes || "paused" in attributes || view?.paused;
  const isEdited = content !== undefined && !isOurs(content, run, lesson);
  // Only a link has a view of its own, which the guide ignores. Any other run must not get the laboratory's last one.
  const usual = !lesson && view ? controller.state.stageMode : "ring";
  const isNarrated = usesNarrator(pasted, lesson);
  const ofStep = isNarrated ? undefined : lesson?.steps.at(-1)?.layout;
  const layout = ofStep ?? attributes?.layout?.trim().toLowerCase();
  const stageMode = LAYOUTS.find((name) => name === layout) ?? usual;
  controller.showAs(stageMode);
  work.begin({
    original: {
      ...pasted,
      content: isEdited ? content : undefined,
      keepsContent: isEdited,
      isLesson: lesson !== undefined,
      isNarrated,
      plays: !isPaused,
      actions: run.openedActions,
      stageMode,
    },
  });
  work.kind = lesson ? "captions" : isAtMoment ? "moment" : "start";

  // At the end, a new picture has full logs, and a further action displaces no caption.
  const endUs = lesson
    ? lastShownUs(work.draftFor(run).given?.steps ?? [])
    : inCopy(
        run.enter((world) => world.recording()),
        run.seed,
        (world) => endOfPlotUs(world, false),
      );
  pauseAt(controller, isAtMoment || endUs === undefined ? undefined : endUs + 1);
  const choices = choicesIn(controller);
  choices.pictured = picture !== undefined;
  if (systems?.[0] && !systems.includes(choices.system)) {
    choices.system = systems[0];
  }
}

/** True for a scenario at the level `steps`, as in the gallery, and for a lesson whose `parts` replace the guide. */
function usesNarrator({ source, attributes }: Pasted, lesson: WrittenLesson | undefined): boolean {
  const { parts, controls, level = controls } = attributes ?? {};
  const isFigure = level?.trim().toLowerCase() === "steps" && !isLink(source);
  return (lesson ? parts !== undefined : isFigure) && !/guide/i.test(parts ?? "");
}

/** Throws unless the run fits into a link, and the seeks to its moment, actions and steps all finish at once. */
function checkLimits(
  trial: RunningWorld,
  lesson: WrittenLesson | undefined,
  isBuiltInTest: boolean,
): void {
  const { left_out } = trial.enter((world) => world.link({}));
  if (!isBuiltInTest && (left_out === "interventions" || left_out === "everything")) {
    throw new Error(words.too_large);
  }
  if (isTooLong(trial, lesson)) {
    throw new Error(words.too_long);
  }
}

function isTooLong(trial: RunningWorld, lesson: WrittenLesson | undefined): boolean {
  const recording = trial.enter((world) => world.recording());
  const timed = [...(recording.interventions ?? []), ...(lesson?.steps ?? [])];
  const untilUs = Math.max(0, ...timed.map(({ at_us = 0 }) => at_us)) + CONSEQUENCES_US;
  const { now, left } = trial.seekOn();
  const eventsNeeded = inCopy(recording, trial.seed, (world) => {
    while (world.events <= EVENTS_MAX && world.proceedUntil(untilUs, EVENTS_AT_ONCE) > 0) {
      // More events may be due before `untilUs`.
    }
    return world.events;
  });
  return Math.max(now.events + left, eventsNeeded) > EVENTS_MAX;
}

/** Returns the end of the last step that a picture may show. From the first task on, it could give an answer away. */
function lastShownUs(steps: readonly GivenStep[]): number | undefined {
  const taskAt = steps.findIndex(({ step }) => step.task);
  return taskAt === 0 ? 0 : steps[(taskAt < 0 ? steps.length : taskAt) - 1]?.endUs;
}

/** A link is opened as a link, because it also has the layout and the speed. */
function runIn(lesson: WrittenLesson): string {
  const { recording, rules = [] } = lesson;
  return typeof recording === "string" && rules.length === 0
    ? recording
    : JSON.stringify(recordingOf(lesson));
}

/** True if the content is the paragraph that the dialog writes for this figure. */
function isOurs(content: string, run: RunningWorld, lesson: WrittenLesson | undefined): boolean {
  // The author may have added a task by hand, after the dialog had joined the captions.
  const ours = lesson
    ? [paragraphOf(lesson), joinedCaptions(lesson)]
    : [aboutRun(run) || controls.embed_absent];
  const plain = (text: string | undefined) => text?.replace(/\s+/g, " ").trim();
  return ours.map(plain).includes(plain(paragraphIn(content)));
}

function pauseAt(controller: Controller, us: number | undefined): void {
  controller.pause();
  if (us !== undefined) {
    controller.time.seek({ to: { time_us: us } });
    controller.time.finishSeek();
  }
}
