/** Makes still pictures of the simulator's current moment. */
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import { seconds } from "../../base/text/names.js";
import { say, translated } from "../../base/text/say.js";
import { spanOfCaption } from "../../model/describe/caption-marks.js";
import { type DescribeFrame, framePicture } from "../../model/describe/frame-picture.js";
import { posterPicture } from "../../model/describe/narrator-picture.js";
import { overwritesIn } from "../../model/describe/overwrites.js";
import { lineOf } from "../../model/narrator/line.js";
import { stateAt } from "../../model/run/shown.js";
import { LAYOUTS, type State } from "../../model/state/state.js";
import { copyAt } from "../../model/world/copy-at.js";
import { frameAfterJump } from "../../model/world/recent-notices.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { defaultTheme } from "../../picture/canvas/palette.js";
import { asSvgText, type Still } from "../../picture/canvas/still.js";
import { subjectParts } from "../../picture/paint/look.js";
import { type Format, stillOf } from "./still.js";

/** The width of a column of text, on screen and on paper. */
export const COLUMN_WIDTH = 700;

interface Options extends Format {
  readonly describe?: DescribeFrame | undefined;
  /** The default is the scenario's title. */
  readonly title?: string | undefined;
}

/** Returns the picture that the stage would show if it were paused, without flashes or selection. */
export function stillOfRun(run: RunningWorld, state: State, options: Options): Still {
  const { parts, describe = framePicture, title = run.scenario.title } = options;
  // The last frame may be out of date, because an element draws nothing while it is out of view.
  const frame = frameAfterJump(run);
  const paused = { state: { ...state, playing: false, selected: [] } };
  const { scene, look } = describe(paused, run, frame, { parts, reducedMotion: false });
  const caption = say(words.picture_of, {
    title: translated(title) || words.a_cluster,
    time: seconds(frame.nowUs),
  });
  return stillOf(caption, { ...scene, flashes: [] }, look, options);
}

/** Returns the picture of a copy at a poster's moment, with the marks of its caption, and that caption if it has one. */
export function stillOfPoster(copy: RunningWorld, state: State, options: Options) {
  const there = stateAt(state, { run: copy, frame: frameAfterJump(copy), isCopy: true });
  const line = lineOf(there, { line: "reserved" }, undefined, undefined, undefined);
  // On screen, the stage adds the word “replaced”.
  const describe: DescribeFrame = (playback, run, frame, setting) => {
    const { scene, look } = posterPicture(playback, run, frame, setting);
    const overwrites = overwritesIn(frame, spanOfCaption(line, run)?.previousUs ?? Infinity);
    return { scene: { ...scene, overwrites }, look };
  };
  return {
    picture: stillOfRun(copy, { ...there, line }, { ...options, describe }),
    caption: line?.captionNumber ? line.text : undefined,
  };
}

/** Returns the stage's layout, unless another view has taken its place. */
export function layoutOf({ stageMode }: State) {
  return LAYOUTS.find((name) => name === stageMode);
}

/** Returns the SVG that stands for an embedded cluster or exercise where it cannot run. */
export function fallbackPicture(run: RunningWorld, state: State, exerciseTitle?: string): string {
  const describe = exerciseTitle === undefined ? framePicture : exercisePicture;
  return asSvgText(
    stillOfRun(run, state, { ...fallbackFormat(state), describe, title: exerciseTitle }),
  );
}

/** Returns the same SVG for a poster's moment, unless that is beyond the bound. */
export function fallbackPoster(run: RunningWorld, state: State, us: number): string | undefined {
  const copy = copyAt(run, us);
  try {
    return copy && asSvgText(stillOfPoster(copy, state, fallbackFormat(state)).picture);
  } finally {
    copy?.free("The picture has been drawn.");
  }
}

function fallbackFormat(state: State): Format {
  const parts = subjectParts(layoutOf(state), true);
  return { parts, width: COLUMN_WIDTH, theme: defaultTheme("light") };
}

/** Omits the words about majorities and the marks in the logs, which could answer an exercise's question. */
const exercisePicture: DescribeFrame = (...inputs) => {
  const { scene, look } = framePicture(...inputs);
  const replicas = scene.replicas.map((replica) => ({
    ...replica,
    shortfall: undefined,
    log: replica.log && { ...replica.log, skipped: undefined, progress: undefined },
  }));
  return { scene: { ...scene, replicas }, look };
};
