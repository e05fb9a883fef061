/** Makes the scene and the look of a frame, from the running cluster and the state of the page. */
import type { View } from "../../../pkg/raftarium.js";
import type { Look, StageParts } from "../../picture/paint/look.js";
import type { Harm } from "../../picture/scene/harm.js";
import type { Scene } from "../../picture/scene/scene.js";
import { watchedIn } from "../../picture/scene/subject.js";
import type { Controller } from "../controller.js";
import type { Frame } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";
import { isFollowable } from "../world/speed.js";
import { harmIn } from "./find-harm.js";
import type { SceneFilter } from "./options.js";
import { regionsOf } from "./regions.js";
import { entryReader, sceneOf } from "./simulated.js";

interface Playback extends Pick<Controller, "state"> {
  readonly pace?: Pick<Controller["pace"], "tempo">;
  readonly narrator?: Pick<Controller["narrator"], "isFast">;
}

interface Setting {
  readonly parts: StageParts | undefined;
  readonly reducedMotion: boolean;
}

interface Contents {
  readonly harm: Harm | undefined;
  readonly filter?: SceneFilter;
  readonly regionNames?: readonly string[] | undefined;
}

/** `framePicture`, or a function that builds on it. */
export type DescribeFrame = (
  playback: Playback,
  run: RunningWorld,
  frame: Frame,
  setting: Setting,
) => { scene: Scene; look: Look };

export function framePicture(
  { state, pace, narrator }: Playback,
  run: RunningWorld,
  frame: Frame,
  { parts, reducedMotion }: Setting,
  { harm, filter, regionNames }: Contents = { harm: harmAt(run, frame.view) },
): { scene: Scene; look: Look } {
  const tempo = pace?.tempo ?? state.speed;
  const { view } = frame;
  const { inspected, playing, selected, aliases } = state;
  const captionNumber = state.line?.captionNumber;
  const isFast =
    playing &&
    !reducedMotion &&
    view.offers.clocks &&
    (!isFollowable(tempo) || Boolean(narrator?.isFast));
  const scene = sceneOf(frame, run.details, {
    parts,
    speed: tempo,
    isFast,
    isPlaying: playing,
    // A lesson's text refers to the values in the discs.
    comparesStores: !filter && (!parts || (parts.ring && parts.stores)),
    // The words would answer the questions of a lesson or an exercise.
    namesShortfalls: !filter,
    marksLogs: !filter && !isFast,
    nowMs: run.clock.nowMs(),
    watched: watchedIn(inspected),
    pointed: [state.pointedMessage, inspected?.kind === "message" ? inspected.id : undefined],
    step: state.guide?.at ?? (captionNumber === undefined ? undefined : captionNumber - 1),
    ...filter,
  });
  const regions = parts?.layout === "regions" ? regionsOf(run, view, regionNames) : undefined;
  // An exercise looks as it will for students, whose link has no aliases.
  const replicas =
    aliases && !filter
      ? scene.replicas.map((replica) => ({ ...replica, alias: aliases[replica.id - 1] }))
      : scene.replicas;
  return {
    scene: { ...scene, replicas, regions, harm },
    look: {
      playing,
      isFast,
      reducedMotion,
      selected,
      inspected,
      window: state.logs,
      hidesIdleLinks: (parts?.layout ?? "ring") !== "ring",
      readEntries: entryReader(view, run.details),
    },
  };
}

export function harmAt(run: RunningWorld | undefined, view: View): Harm | undefined {
  return run?.look(() => run.details.derived("harm", view, harmIn));
}
