import type { Notice, View } from "../../../pkg/raftarium.js";
import type { RunningWorld } from "./running-world.js";

/** The state of the world in one frame. */
export interface Frame {
  view: View;
  /** The messages in flight; see `in-flight.ts`. */
  messages: Float64Array;
  nowUs: number;
  /** The recent notices, oldest first. The stage draws its flashes (brief animations) from them. */
  recent: readonly Notice[];
}

/** The moment on screen. */
export interface Shown {
  readonly run: RunningWorld | undefined;
  readonly frame: Frame | undefined;
  /** True if `run` is a copy, which plays an earlier stretch of the live run or stands at a poster's moment. */
  readonly isCopy: boolean;
}
