/** Lists the actions that the timeline marks besides the core's own marks. */
import type { Action, Notice } from "../../../pkg/raftarium.js";
import { isMilestone } from "../../base/text/events/notices.js";
import type { RunningWorld } from "../../model/world/running-world.js";

/** Returns the scheduled and recorded actions after `knownUs`, and all requests, which the core never marks. */
export function actionMarks(run: RunningWorld, knownUs: number): Notice[] {
  const markOf = (at_us: number, action: Action) => ({
    at_us,
    event: 0,
    what: { done: { action } },
  });
  const isRequest = ({ what }: ReturnType<typeof markOf>) => "request" in what.done.action;
  const scheduled = run.scenario.actions.map(({ at_us, do: action }) => markOf(at_us, action));
  // One press may have made further actions, which only prepare a client.
  const recorded = run
    .interventionsUntil(Infinity)
    .map(({ at_us, action }) => markOf(at_us, action))
    .filter((mark) => isRequest(mark) || isMilestone(mark));
  return [...scheduled, ...recorded].filter((mark) => mark.at_us > knownUs || isRequest(mark));
}
