/** A run keeps time by the clock, or else by moves: each action then takes a fixed time, and none passes between two. */
import type { Notice, Simulation, View } from "../../../pkg/raftarium.js";

const BY_CLOCK = {
  by: "clock" as "clock" | "moves",
  /** The virtual time that an action takes. */
  moveUs: 0,
  /** Returns the time of a frame. `clockUs` is the frame loop's own time. */
  frameUs: (_view: View, clockUs: number) => clockUs,
  /** Returns the latest time, up to `us`, at which the run can stand. */
  momentUs: (us: number) => us,
  /** True if a frame with these notices shows a move, which is judged and described at once, even while paused. */
  showsMove: (_notices: readonly Notice[]) => false,
  /** True if only the reader's move can make the run go on. */
  awaitsMove: (_world: Simulation) => false,
  /** Returns the number of events among which “Undo” takes back the last press, if this many `events` are shown. */
  undoneEvents: (_events: number) => Infinity,
};

export type Timekeeping = Readonly<typeof BY_CLOCK>;

export function timekeepingOf({ moveUs }: Simulation): Timekeeping {
  const byMoves: Timekeeping = {
    by: "moves",
    moveUs,
    frameUs: (view) => view.now_us,
    momentUs: (us) => us - (us % moveUs),
    showsMove: (notices) => notices.length > 0,
    awaitsMove: (world) => world.dueAt() === undefined,
    undoneEvents: (events) => events,
  };
  return moveUs === 0 ? BY_CLOCK : byMoves;
}
