/** Gives students a button for each request that the teacher has sent, and that their form can't send. */
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import type { Goal, Offer, Recording } from "../../../../pkg/raftarium.js";
import { operationText, sentenceCase } from "../../../base/text/names.js";
import { readModeName, readModeNames, readModeOf } from "../../../base/text/read-modes.js";
import { say } from "../../../base/text/say.js";
import type { RequestAction } from "../../../model/input/requests.js";
import { isSameMove } from "../fairness.js";
import { partsOf } from "../next-value.js";
import { offeredRequests } from "../offered.js";

type Request = RequestAction["request"];

/** Adds the offers that a task needs to those that it has. The teacher's own actions begin at the number `before`. */
export function withRequests(
  offers: readonly Offer[],
  { scenario, interventions = [] }: Recording,
  { before, goal }: { readonly before: number; readonly goal: Goal },
): Offer[] {
  const all = [...offers];
  const add = ({ operation, reads }: Request) => {
    const action = { request: { operation, reads } };
    if (!all.some((offer) => isSameMove(offer.do, action))) {
      all.push({ say: labelOf(action.request), do: action });
    }
  };
  for (const { action } of interventions.slice(before)) {
    if ("request" in action && !("put" in action.request.operation)) {
      add(action.request);
    }
  }
  const hasGet = offeredRequests(all).some(({ action }) => "get" in action.request.operation);
  if (!hasGet && partsOf(goal).some(({ event }) => event === "stale_read")) {
    const puts = interventions.flatMap(({ action }) =>
      "request" in action && "put" in action.request.operation
        ? [action.request.operation.put]
        : [],
    );
    // A read through the log is never stale.
    const readsLog = "log" in (scenario.protocol?.reads ?? { log: {} });
    const reads = readsLog ? readModeOf("read_index", 0) : undefined;
    add({ operation: { get: { key: puts.at(-1)?.key ?? "x" } }, reads });
  }
  return all;
}

function labelOf({ operation, reads }: Request): string {
  const request = sentenceCase(operationText(operation));
  return reads
    ? say(words.read_by, { request, mode: readModeNames()[readModeName(reads)] })
    : request;
}
