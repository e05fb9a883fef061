/** Says what a recorded run is about. */
import words from "../../../../src/text/en/actions.json" with { type: "json" };
import type { Intervention } from "../../../pkg/raftarium.js";
import { type ActionContext, interventionText, mainActions } from "./presses.js";
import { joined, say } from "./say.js";

/** A summary names at most this many actions, so that it fits the narrator's line. */
const NAMED_MAX = 3;

/** Returns the actions as their author saw them. Of a test's actions, only the faults stand out. */
export function visibleActions(actions: readonly Intervention[]): Intervention[] {
  return mainActions(actions).filter(
    ({ action, by_test }) =>
      !("mislead" in action || "set_stopped_by" in action) &&
      !(by_test && ("request" in action || "set_workload" in action)),
  );
}

/** Names the first actions of a run, if it has any. */
export function runSummary(
  actions: readonly Intervention[],
  run: ActionContext,
): string | undefined {
  const all = visibleActions(actions);
  const named = all.slice(0, NAMED_MAX).map((done) => interventionText(done, run));
  const texts = joined("sentences", [...named, all.length > NAMED_MAX && "…"]);
  return all.length > 0 ? say(words.summary, { actions: texts }) : undefined;
}
