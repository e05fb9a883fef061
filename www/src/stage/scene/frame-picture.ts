/** Makes the scene and the look of a frame, from the running cluster and the state of the page. */
import type { View } from "../../../pkg/raftarium.js";
import type { Controller } from "../../core/controller.js";
import type { GuideState } from "../../core/guide-state.js";
import type { Frame } from "../../core/session.js";
import { isFollowable } from "../../core/speed.js";
import type { RunningWorld } from "../../core/world/running-world.js";
import type { Harm } from "../../picture/harm.js";
import type { Look, StageParts } from "../../picture/look.js";
import type { Scene } from "../../picture/scene.js";
import { watchedIn } from "../../picture/subject.js";
import { harmIn, stallIn } from "./find-harm.js";
import { factsOf, regionsOf } from "./lesson-facts.js";
import { withSubjects } from "./lesson-subjects.js";
import type { LessonOptions } from "./options.js";
import { entryReader, sceneOf } from "./simulated.js";

export interface Setting {
  readonly parts: StageParts | undefined;
  /** The concepts and the subjects of a lesson's step. It is `undefined` in the laboratory. */
  readonly step: Pick<LessonOptions, "timers" | "terms" | "spotlight"> | undefined;
  readonly reducedMotion: boolean;
}

export function framePicture(
  { state, tempo }: Pick<Controller, "state" | "tempo">,
  run: RunningWorld,
  frame: Frame,
  { parts, step, reducedMotion }: Setting,
): { scene: Scene; look: Look } {
  const { view } = frame;
  const { inspected, playing, selected } = state;
  const guide = step && state.guide;
  const { facts, notes } = guide ? factsOf(guide, run, view) : {};
  const lesson = step && { ...step, ...optionsOf(guide, playing), notes };
  const isFast = playing && !reducedMotion && !isFollowable(tempo);
  const scene = sceneOf(frame, run.details, {
    parts,
    speed: tempo,
    isFast,
    nowMs: run.clock.nowMs(),
    watched: watchedIn(inspected),
    lesson,
  });
  const moment = guide && {
    show: guide.lesson.steps[guide.at]?.show ?? [],
    actions: run.actionsUntil(view.now_us).length,
    isMoving: playing && !reducedMotion,
  };
  return {
    scene: {
      ...(moment ? withSubjects(scene, frame, run.details, moment) : scene),
      facts,
      regions:
        parts?.layout === "regions"
          ? regionsOf(run, view, guide?.lesson.steps[guide.at]?.regions)
          : undefined,
      harm: harmShown(run, view, guide),
    },
    look: {
      playing,
      isFast,
      reducedMotion,
      selected,
      inspected,
      window: state.logs,
      spotlight: step?.spotlight,
      hidesTerms: step?.terms === false,
      hidesIdleLinks: lesson ? !lesson.links : (parts?.layout ?? "ring") !== "ring",
      explains: lesson && !isAsking(guide),
      readEntries: entryReader(view, run.details),
    },
  };
}

/**
 * Returns the harm at the shown moment, unless it would give away the answer to an open question, or
 * the step that is playing ends with another harm.
 */
export function harmShown(
  run: RunningWorld | undefined,
  view: View,
  guide: GuideState | undefined,
): Harm | undefined {
  const harm = isAsking(guide)
    ? undefined
    : run?.look(() => run.details.derived("harm", view, harmIn));
  const isOnTheWay = guide?.phase === "moving" || (guide?.phase === "showing" && guide.guessed);
  if (isOnTheWay && harm?.kind !== guide.stamp) {
    return undefined;
  }
  // A task's goal may be a stall that is shorter than the checkers wait for.
  return harm ?? (guide?.reached && view.leader === undefined ? stallIn(view) : undefined);
}

function isAsking(guide: GuideState | undefined): boolean {
  return guide?.lesson.steps[guide.at]?.task?.guess !== undefined && !guide.guessed;
}

/** Decides what a step's stage leaves out. Whatever the learner may act on stays. */
function optionsOf(guide: GuideState | undefined, playing: boolean) {
  const step = guide?.lesson.steps[guide.at];
  const may = (...names: string[]) => names.some((name) => step?.may.includes(name));
  const about = step?.about ?? [];
  const isFree =
    !guide ||
    guide.phase === "left" ||
    about.length === 0 ||
    may("drop", "duplicate", "deliver", "hold", "release");
  const isOver = guide !== undefined && !playing && guide.phase === "waiting" && !guide.rests;
  const messages: LessonOptions["messages"] = isFree
    ? "all"
    : isOver
      ? "named"
      : step?.show.includes("timers") && playing
        ? "all"
        : "notable";
  return {
    playsReplica: step?.ruling !== undefined,
    links: !guide?.reached && may("links", "cut", "heal", "hold_next"),
    client: about.includes("client") || may("leave", "return", "mislead"),
    messages,
  };
}
