/** Says what a recorded run is about. */
import words from "../../../../src/text/en/actions.json" with { type: "json" };
import type { Intervention } from "../../../pkg/raftarium.js";
import { actionText } from "./actions.js";
import { mainActions } from "./presses.js";
import { joined, say } from "./say.js";

/** A summary names at most this many actions, so that it fits the narrator's line. */
const NAMED_MAX = 3;

/** Returns the actions as their author saw them, each with its sentence. */
export function describedActions(actions: readonly Intervention[], tickUs: number | undefined) {
  return mainActions(actions)
    .filter(({ action }) => !("mislead" in action || "set_stopped_by" in action))
    .map((done) => ({
      ...done,
      text: actionText(done.action, tickUs),
    }));
}

/** Names the first actions of a run, if it has any. */
export function runSummary(actions: readonly Intervention[], tickUs: number): string | undefined {
  const all = describedActions(actions, tickUs).map(({ text }) => text);
  const named = all.length > NAMED_MAX ? [...all.slice(0, NAMED_MAX), "…"] : all;
  return all.length > 0 ? say(words.summary, { actions: joined("sentences", named) }) : undefined;
}
