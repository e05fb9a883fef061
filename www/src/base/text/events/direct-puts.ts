/** A put that is handed directly to a replica is one event for the reader, although it takes up to six actions. */
import words from "../../../../../src/text/en/actions.json" with { type: "json" };
import type { Action, Operation } from "../../../../pkg/raftarium.js";
import { PERSON } from "../../wasm/person.js";
import { operationText, replicaName } from "../names.js";
import { say } from "../say.js";

/** The clients up to this one are kept for a later workload, which has no use for a client that has left. */
export const RESERVED = PERSON + 100;

export interface DirectPut {
  readonly replica: number;
  readonly operation: Operation;
}

export function directPutText({ replica, operation }: DirectPut): string {
  return say(words.direct_put, {
    replica: replicaName(replica),
    request: operationText(operation),
  });
}

/** Keeps only the last action of each direct put, and gives it the field `put`. `handOver` makes those actions. */
export function joinPuts<T extends { at_us: number }>(
  items: readonly T[],
  actionOf: (item: T) => Action | undefined,
): (T & { put?: DirectPut })[] {
  const acts = items.filter(actionOf);
  const replaced = new Map<T, (T & { put: DirectPut })[]>();
  for (const [at, { at_us }] of acts.entries()) {
    const [grow, shrink, aim, ask, leave, deliver] = [-2, -1, 0, 1, 2, 3].map((by) => {
      const item = acts[at + by];
      return item?.at_us === at_us ? actionOf(item) : undefined;
    });
    if (
      is(aim, "mislead") &&
      aim.mislead.client > RESERVED &&
      is(ask, "request") &&
      is(leave, "leave")
    ) {
      const put = { replica: Number(aim.mislead.replica), operation: ask.request.operation };
      const addsClients =
        is(grow, "set_workload") &&
        is(shrink, "set_workload") &&
        (grow.set_workload.workload.clients ?? 0) >= RESERVED;
      // The core's journal forgets older deliveries.
      const group = acts.slice(addsClients ? at - 2 : at, at + (is(deliver, "deliver") ? 4 : 3));
      for (const item of group) {
        replaced.set(item, item === group.at(-1) ? [{ ...item, put }] : []);
      }
    }
  }
  return items.flatMap((item) => replaced.get(item) ?? [item]);
}

function is<Tag extends string>(
  action: Action | undefined,
  tag: Tag,
): action is Extract<Action, Record<Tag, unknown>> {
  return action !== undefined && tag in action;
}
