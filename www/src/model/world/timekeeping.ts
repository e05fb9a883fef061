/**
 * A run keeps time by the clock, or else by moves: in a run by hand, each action takes a fixed time, and no time passes
 * between two actions.
 */
import type { Notice, Simulation, View } from "../../../pkg/raftarium.js";

export interface Timekeeping {
  readonly by: "clock" | "moves";
  /** The virtual time that an action takes. */
  readonly moveUs: number;
  /** Returns the time of a frame. `clockUs` is the frame loop's own time. */
  frameUs(view: View, clockUs: number): number;
  /** Returns the latest time, up to `us`, at which the run can stand. */
  momentUs(us: number): number;
  /** True if a frame with these notices shows a move, which is judged and described at once, even while paused. */
  showsMove(notices: readonly Notice[]): boolean;
  /** True if only the reader's move can make the run go on. */
  awaitsMove(world: Simulation): boolean;
}

const BY_CLOCK: Timekeeping = {
  by: "clock",
  moveUs: 0,
  frameUs: (_, clockUs) => clockUs,
  momentUs: (us) => us,
  showsMove: () => false,
  awaitsMove: () => false,
};

export function timekeepingOf({ moveUs }: Simulation): Timekeeping {
  if (moveUs === 0) {
    return BY_CLOCK;
  }
  return {
    by: "moves",
    moveUs,
    frameUs: (view) => view.now_us,
    momentUs: (us) => us - (us % moveUs),
    showsMove: (notices) => notices.length > 0,
    awaitsMove: (world) => world.dueAt() === undefined,
  };
}
