/** Gathers the parts of a picture that come from the world and the controller. */

import type { View } from "../../pkg/raftarium.js";
import type { Controller } from "../core/controller.js";
import type { GuideState } from "../core/guide-state.js";
import type { Frame } from "../core/session.js";
import { watchedIn } from "../core/subject.js";
import type { Details } from "../core/world/details.js";
import type { RunningWorld } from "../core/world/running-world.js";
import { harmIn, stallIn } from "./harm/find.js";
import type { Harm } from "./harm/harm.js";
import { factsOf, regionsOf } from "./lesson-facts.js";
import type { StageParts } from "./paint/layout.js";
import type { Plain } from "./paint/lesson/disc-texts.js";
import type { Picture } from "./paint/stage.js";

/**
 * Returns the data for drawing a frame. `lesson` holds the display options of a lesson's step, and
 * is `undefined` in the laboratory.
 */
export function framePicture(
  { state, tempo }: Controller,
  frame: Frame,
  details: Details,
  lesson: Pick<Plain, "timers" | "terms"> | undefined,
  shown: StageParts | undefined,
): Omit<Picture, "focus" | "spotlight" | "named" | "reducedMotion"> {
  const { view } = frame;
  const { inspected, run } = state;
  const guide = lesson && state.guide;
  const step = guide?.lesson.steps[guide.at];
  const watched = watchedIn(inspected);
  return {
    ...frame,
    speed: tempo,
    playing: state.playing,
    selected: state.selected,
    jumps: details.jumps,
    store: (replica) => details.store(replica),
    // Show the followers' progress only while the user inspects the leader.
    followers: watched === view.leader ? details.followers(view) : [],
    logs: {
      overview: details.overview(view),
      window: (first, count) => details.logWindow(view, first, count),
      commands: (replica, first, cells) => details.commands(replica, first, cells),
      view: state.logs,
      selected: inspected?.kind === "entry" ? inspected : undefined,
      watched,
      secondUs: 1e6 * state.speed,
    },
    chunk: (message) => details.chunk(message),
    message: (id) => details.message(id),
    plain:
      shown?.round && run
        ? {
            timers: true,
            terms: true,
            ...lesson,
            ...optionsOf(guide, state.playing),
            logs: shown.logs,
            held: (replica) => details.held(replica),
            disk: (replica) => run.details.disk(view, replica),
          }
        : undefined,
    facts: guide && run && factsOf(guide, run, view),
    regions: shown?.layout === "regions" && run ? regionsOf(run, view, step?.regions) : undefined,
    harm: harmShown(run, view, guide),
    ending: shown?.round ? details.ending(view) : undefined,
  };
}

/** Returns the harm at the shown moment, unless it would give away the answer to an open question. */
export function harmShown(
  run: RunningWorld | undefined,
  view: View,
  guide: GuideState | undefined,
): Harm | undefined {
  const harm = isAsking(guide)
    ? undefined
    : run?.look(() => run.details.derived("harm", view, harmIn));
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
  const messages: Plain["messages"] = isFree
    ? "all"
    : isOver
      ? "named"
      : step?.show.includes("timers") && playing
        ? "all"
        : "notable";
  return {
    playsReplica: step?.ruling !== undefined,
    links: may("links", "cut", "heal", "hold_next"),
    client: about.includes("client") || may("leave", "return", "mislead"),
    explains: !isAsking(guide),
    messages,
  };
}
