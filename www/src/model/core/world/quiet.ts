/** Recognises a cluster in which only heartbeats occur. Pages show one for hours, so it should cost little. */
import type { Frame } from "../session.js";
import { isFollowable } from "../speed.js";

/** The wall time after which the flashes of a notice have faded. */
const SETTLED_MS = 2500;
/** The wall time between two frames in which only the election timers move. */
const TIMERS_MS = 60;

export function isQuiet({ view, recent, nowUs }: Frame, speed: number): boolean {
  const latestUs = recent.at(-1)?.at_us ?? 0;
  return (
    nowUs - latestUs > SETTLED_MS * 1000 * speed &&
    !view.workload.operations_per_second &&
    view.clients.every(({ current }) => !current)
  );
}

/** Returns the wall time for which a frame may stay on screen. A message in flight needs every frame. */
export function restMs(frame: Frame, speed: number): number {
  if (frame.messages.length > 0 || !isFollowable(speed) || !isQuiet(frame, speed)) {
    return 0;
  }
  // The next message leaves when a timer expires, and must be drawn from its start.
  const dueUs = Math.min(...frame.view.replicas.flatMap(({ timer }) => timer?.due_us ?? []));
  return Math.min(TIMERS_MS, (dueUs - frame.nowUs) / (1000 * speed));
}
