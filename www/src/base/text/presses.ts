/** Groups a run's actions by the presses that made them. A press may record several, as “Crash and restart” does. */
import type { Intervention, MessageSummary } from "../../../pkg/raftarium.js";
import { actionText } from "./actions.js";
import { joined } from "./say.js";

export type Press = readonly [Intervention, ...Intervention[]];

/** The parts of a run that the sentences about its actions need. */
export interface ActionContext {
  readonly scenario: { readonly timing: { readonly tick_us: number } };
  messageOf(done: Pick<Intervention, "after_events" | "action">): MessageSummary | undefined;
}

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

/** Returns the sentence for an action of the run's shown branch. */
export function interventionText(
  done: Pick<Intervention, "after_events" | "action">,
  run: ActionContext,
): string {
  return actionText(done.action, run.scenario.timing.tick_us, run.messageOf(done));
}

export function pressText(press: Press, run: ActionContext): string {
  return joined(
    "sentences",
    mainActions(press).map((done) => interventionText(done, run)),
  );
}
