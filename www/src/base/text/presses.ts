/** Groups a run's actions by the presses that made them. A press may record several, as “Crash and restart” does. */
import type { Intervention } from "../../../pkg/raftarium.js";
import { actionText } from "./actions.js";
import { joinPuts } from "./events/direct-puts.js";
import { describedActions } from "./run-summary.js";
import { joined } from "./say.js";

export type Press = readonly [Intervention, ...Intervention[]];

export function pressesOf(done: readonly Intervention[]): Press[] {
  // Runs of earlier versions mark no presses, but their direct puts can be recognised.
  const ends = new Set(joinPuts(done, ({ action }) => action).map((it) => it.after_events));
  const presses: [Intervention, ...Intervention[]][] = [];
  for (const [at, intervention] of done.entries()) {
    const previous = done[at - 1];
    if (previous && (intervention.same_press || !ends.has(previous.after_events))) {
      presses.at(-1)?.push(intervention);
    } else {
      presses.push([intervention]);
    }
  }
  return presses;
}

/** Describes a press, without the actions that only get its request to a replica. */
export function pressText(press: Press, tickUs: number | undefined): string {
  const all = describedActions(press, tickUs);
  const request = all.find(({ put, action }) => put || "request" in action);
  const texts = press.map(({ action }) => actionText(action, tickUs));
  return request?.text ?? joined("sentences", texts);
}
