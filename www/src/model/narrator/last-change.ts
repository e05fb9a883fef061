/** Finds the moment to which “Step back” returns where the narrator has told nothing. */
import type { Simulation } from "../../../pkg/raftarium.js";
import { actionIn } from "../../base/text/events/journal.js";
import { outlineOf } from "../world/quiet.js";
import { hasConsequences } from "./faults.js";

/** The number of notices that are searched for the last fault. The core keeps no more. */
const JOURNAL_MAX = 1024;
/** The core replays no more events in one call. */
const EVENTS_AT_ONCE = 100_000;

/**
 * Returns the last event before `before` at which a caption began, or a role, a log or a link changed. The search
 * moves the world, and then returns it to its moment.
 */
export function lastChange(world: Simulation, before: number): number {
  const { events, nowUs } = world;
  const faults = world.journal(JOURNAL_MAX).filter((it) => hasConsequences(actionIn(it)));
  const known = [...world.story().map((it) => it.events), ...faults.map(({ event }) => event)];
  const first = Math.max(0, ...known.filter((event) => event < before));
  const found = firstOfLastOutline(world, first, Math.max(0, before - 1));
  moveTo(world, events);
  world.advance(nowUs);
  return found;
}

/** Without a fault, a cluster does not return to an earlier outline, so a binary search finds the last change. */
function firstOfLastOutline(world: Simulation, first: number, last: number): number {
  const outlineAt = (events: number) => {
    moveTo(world, events);
    return outlineOf(world.view());
  };
  const outline = outlineAt(last);
  let low = first;
  let high = last;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (outlineAt(middle) === outline) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

/** Moves to an event that the branch has reached. Unlike a whole seek, this does not replay the recent notices. */
function moveTo(world: Simulation, events: number): void {
  let progress = world.seek({ to: { events } });
  while (!progress.done && world.events !== events) {
    progress = world.seekOn(Math.min(EVENTS_AT_ONCE, events - world.events));
  }
}
