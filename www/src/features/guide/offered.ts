/** Chooses the lines of a menu that a step offers. The laboratory has them all. */
import { type Action, isCalled } from "../../../pkg/raftarium.js";
import { payloadOf } from "../../base/wasm/match.js";
import { PERSON } from "../../base/wasm/person.js";
import type { MenuItem } from "../../cluster/stage/menu-items.js";
import type { RequestAction } from "../../model/input/requests.js";
import type { Step, Task } from "./guide-state.js";

/** The actions of a step without a task. A task lists its own. */
const OFFERED = ["crash", "restart", "isolate", "rejoin", "cut", "heal", "drop"];
/** The maximum number of actions in a menu outside a task. */
const OFFERED_MAX = 2;

export function offeredIn(step: Step | undefined, items: readonly MenuItem[]) {
  const names = step?.task ? step.may : OFFERED;
  const offered = items
    .filter((item) => "action" in item)
    // A line with two actions would cost two moves, and a beginner cuts both directions at once.
    .filter(({ action, reverse }) => !reverse && Object(payloadOf(action)).both !== false)
    .filter(({ action }) => names.some((name) => isCalled(action, name)));
  return step?.task
    ? offered.filter(({ refused }) => refused === undefined)
    : offered.slice(0, OFFERED_MAX);
}

/** Returns the offers that send a request of the learner. In an exercise, each can also go to a chosen replica. */
export function offeredRequests(offers: Task["offers"]) {
  return offers.flatMap(({ say, do: action }) => (isOwnRequest(action) ? [{ say, action }] : []));
}

/** True for a request that the learner sends, also through a further client. */
export function isOwnRequest(action: Action): action is RequestAction {
  return "request" in action && (action.request.client ?? PERSON) === PERSON;
}
