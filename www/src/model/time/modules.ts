/** The modules of one element. `Controller` creates them, and gives each only those that it names with `Uses`. */

import type { Narrator } from "../narrator/narrator.js";
import type { Actions } from "../run/actions.js";
import type { FrameLoop } from "../run/frame-loop.js";
import type { Pace } from "../run/pace.js";
import type { Frame, Session } from "../run/session.js";
import type { Display } from "../run/shown.js";
import type { Did } from "../state/activity.js";
import type { StatusLine } from "../state/status.js";
import type { Store } from "../state/store.js";
import type { RunningWorld } from "../world/running-world.js";
import type { Poster } from "./poster.js";
import type { TimeTravel } from "./travel.js";

export type Uses<Name extends keyof Modules> = Readonly<Pick<Modules, Name>>;

/** Each module uses only those above it. */
interface Modules {
  store: Store;
  live: Live;
  /** Returns the guide, which is added later, and only to a cluster that shows a lesson. */
  guide: () => GuideListener | undefined;
  status: StatusLine;
  display: Display;
  pace: Pace;
  session: Session;
  actions: Actions;
  time: TimeTravel;
  narrator: Narrator;
  poster: Poster;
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
  /** Called when the user has acted on the world or sent a request. */
  acted(did: Did): void;
  /** Called when the user starts or stops inspecting an item on the stage. */
  looked(isLooking: boolean): void;
}
