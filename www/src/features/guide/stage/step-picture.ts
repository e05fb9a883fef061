/** Makes the scene and the look of a frame in a lesson's step. */
import type { View } from "../../../../pkg/raftarium.js";
import { stallIn } from "../../../model/describe/find-harm.js";
import { type DescribeFrame, framePicture, harmAt } from "../../../model/describe/frame-picture.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import type { Harm } from "../../../picture/scene/harm.js";
import type { Spotlight } from "../../../picture/scene/spotlight.js";
import type { Name } from "../../../picture/scene/subject.js";
import type { GuideState } from "../guide-state.js";
import { isFigure, lessonText } from "../state.js";
import { factsOf } from "./facts.js";
import { filterOf, type LessonOptions } from "./filter.js";
import { withSubjects } from "./subjects.js";

/** Returns a function that describes frames with these highlights. */
export function stepPicture(spotlight: Spotlight, named?: readonly Name[]): DescribeFrame {
  return (playback, run, frame, setting) => {
    const { view } = frame;
    const { guide, playing } = playback.state;
    const step = guide?.lesson.steps[guide.at];
    const { facts, notes } = guide ? factsOf(guide, run, view) : {};
    const lesson = { ...optionsOf(guide, playing), spotlight, notes };
    const { scene, look } = framePicture(playback, run, frame, setting, {
      filter: filterOf(lesson, view, setting.parts?.logs),
      regionNames: guide && step?.regions?.map((name) => lessonText(guide, name)),
      harm: harmShown(run, view, guide),
    });
    const moment = guide && {
      show: step?.show ?? [],
      actions: run.actionsUntil(view.now_us).length,
      isMoving: playing && !setting.reducedMotion,
    };
    return {
      scene: { ...(moment ? withSubjects(scene, frame, run.details, moment) : scene), facts },
      look: {
        ...look,
        spotlight,
        named,
        hasCaption: guide && isFigure(guide),
        hidesTerms: !lesson.terms,
        hidesIdleLinks: !lesson.links,
        explains: !isAsking(guide),
      },
    };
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
  const harm = isAsking(guide) ? undefined : harmAt(run, view);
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
    timers: step?.show.includes("timers") ?? false,
    terms: step?.show.includes("terms") ?? false,
    shortfalls: guide !== undefined && isFigure(guide),
    playsReplica: step?.ruling !== undefined,
    links: !guide?.reached && may("links", "cut", "heal", "hold_next"),
    client: about.includes("client") || may("leave", "return", "mislead"),
    messages,
  };
}
