/**
 * The actions that get a request to a chosen replica. They work on any world, so “Make an exercise” can try a student's
 * presses in a copy. `src/runs/lesson/presses.rs` lists them too, because the grader does not count them.
 */
import type { Action, Operation, Simulation, View } from "../../../pkg/raftarium.js";
import { RESERVED } from "../../base/text/events/direct-puts.js";
import { readMessages } from "../../base/wasm/in-flight.js";
import { PERSON } from "../../base/wasm/person.js";

/** Clients are added in batches, because each addition restarts the workload. */
const BATCH = 50;

export type RequestAction = Extract<Action, { request: unknown }>;

/** A world, and the function that applies an action of the press to it. That function returns false for a refusal. */
export interface Pressing {
  readonly world: Simulation;
  apply(action: Action): boolean;
}

/** True if a new request of the user would be queued, and would later go to whichever replica then seems to lead. */
export function isBusy({ clients }: Pick<View, "clients">): boolean {
  const client = clients[PERSON - 1];
  return Boolean(client?.current || client?.queued);
}

/** True if a replica runs, and believes that it leads. */
export function leads({ replicas }: View, replica: number): boolean {
  const { role, status } = replicas[replica - 1] ?? {};
  return role === "leader" && status === "running";
}

/** True if “Put here” uses another client. A leader takes puts while the user waits, so that its log can get several. */
export function needsOtherClient(view: View, replica: number, operation: Operation): boolean {
  return "put" in operation && leads(view, replica) && isBusy(view);
}

/** Sends the user's request to a replica. Returns the request as it was recorded, unless it is refused. */
export function requestAt(
  pressing: Pressing,
  replica: number,
  action: RequestAction,
): Action | undefined {
  const { world, apply } = pressing;
  const { operation } = action.request;
  if (world.refusal(action) !== undefined) {
    return undefined;
  }
  if (needsOtherClient(world.view(), replica, operation)) {
    // The user's earlier request may be on its way here, and must not be overtaken.
    deliverRequest(pressing, PERSON, replica);
    return handOver(pressing, replica, operation);
  }
  return apply({ mislead: { client: PERSON, replica } }) && apply(action) ? action : undefined;
}

/**
 * Hands a put to a replica at once, and returns its request unless that is refused. Its client is outside the workload
 * and leaves after sending, because a retry could append a second entry, or bring back one that was overwritten.
 */
export function handOver(
  pressing: Pressing,
  replica: number,
  operation: Operation,
): Action | undefined {
  const { world, apply } = pressing;
  const { clients, workload } = world.view();
  const last = Math.max(clients.at(-1)?.id ?? PERSON, RESERVED);
  const client = last + 1;
  const aim = { mislead: { client, replica } };
  const request = { request: { client, operation } };
  // Only a larger workload adds clients, and they remain when it shrinks again.
  const larger = { ...workload, clients: Math.ceil(last / BATCH) * BATCH };
  const addingClients =
    world.refusal(aim) === undefined
      ? []
      : [{ set_workload: { workload: larger } }, { set_workload: { workload } }];
  if (![...addingClients, aim, request].every((action) => apply(action))) {
    return undefined;
  }
  if (apply({ leave: { client } })) {
    deliverRequest(pressing, client, replica);
  }
  return request;
}

/** Delivers a client's request at once. Returns false if none is on its way to this replica. */
export function deliverRequest({ world, apply }: Pressing, client: number, replica: number) {
  const sent = readMessages(world.messages(), Number.POSITIVE_INFINITY).findLast(
    ({ from, to }) => from === -client && to === replica,
  );
  return sent !== undefined && apply({ deliver: { message: sent.id } });
}
