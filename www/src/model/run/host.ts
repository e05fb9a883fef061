import type { Still } from "../../picture/canvas/still.js";
import type { WorldSource } from "../world/running-world.js";
import type { Resolver } from "./resolver.js";

/** The questions that the model asks of its element. They are fixed, and values that change are in the state. */
export interface Host {
  /** Resolves every source just before its run would start. The core is loaded by then. */
  resolve: Resolver;
  /** Returns advice on a source that can't be opened, if the core's error would mislead. */
  adviceOn(source: WorldSource): string | undefined;
  /** Returns the time of the poster, if one is to be shown. */
  posterUs(): number | undefined;
  /** Called if the run can't get to the poster's time. */
  posterNotReached(): void;
  /** Returns a picture of the stage as it is shown, or of the logs alone. */
  picture(subject: "stage" | "logs"): Still | undefined;
  /** True if the side panel fits beside the stage. */
  hasRoomForPanel(): boolean;
}
