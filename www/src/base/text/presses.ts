/** Groups a run's actions by the presses that made them. A press may record several, as “Crash and restart” does. */
import type { Intervention } from "../../../pkg/raftarium.js";
import { actionText } from "./actions.js";
import { joined } from "./say.js";

export type Press = readonly [Intervention, ...Intervention[]];

export function pressesOf(done: readonly Intervention[]): Press[] {
  const presses: [Intervention, ...Intervention[]][] = [];
  for (const intervention of done) {
    const last = presses.at(-1);
    if (last && intervention.same_press) {
      last.push(intervention);
    } else {
      presses.push([intervention]);
    }
  }
  return presses;
}

/** Returns the actions for which the user has pressed. A request stands for its whole press. */
export function mainActions(done: readonly Intervention[]): Intervention[] {
  return pressesOf(done).flatMap(
    (press) => press.find(({ action }) => "request" in action) ?? press,
  );
}

export function pressText(press: Press, tickUs: number | undefined): string {
  const texts = mainActions(press).map(({ action }) => actionText(action, tickUs));
  return joined("sentences", texts);
}
