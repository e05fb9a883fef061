/** The objects that every module above the state may use. */
import type { Action } from "../../../pkg/raftarium.js";
import type { StatusLine } from "../state/status.js";
import type { Store } from "../state/store.js";
import type { Frame } from "../world/frame.js";
import type { RunningWorld } from "../world/running-world.js";
import type { FrameLoop } from "./frame-loop.js";

export interface Basics {
  readonly store: Store;
  readonly live: Live;
  /** Returns the guide, which is added later, and only to a cluster that shows a lesson. */
  readonly guide: () => GuideListener | undefined;
  readonly status: StatusLine;
}

/** The run on which controls and the host act, also while a replay is shown. Only the session and its presenter write it. */
export interface Live {
  run: RunningWorld | undefined;
  loop: FrameLoop | undefined;
  /** The run's state in the last frame. */
  frame: Frame | undefined;
}

/** The calls by which the modules keep the guide informed. */
export interface GuideListener {
  /** Called when a new world has started. */
  began(run: RunningWorld): void;
  /** Called after a frame has been drawn. */
  drawn(frame: Frame): void;
  /** Called when the world has paused. */
  paused(): void;
  /** Called when the user has acted on the world or sent a request, and the core has recorded that action. */
  acted(action: Action): void;
  /** Called when the user starts or stops inspecting an item on the stage. */
  looked(isLooking: boolean): void;
}
