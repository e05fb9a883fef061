/** Sends requests to a chosen replica. They consist of ordinary actions, so links and files replay them. */
import { readMessages } from "../../base/wasm/in-flight.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Controller } from "./controller.js";
import type { RunningWorld } from "./world/running-world.js";

/** The key of the numbered commands. It is not the form's key, so that the user's value stays. */
const KEY = "n";
/** Clients are added in batches, because each addition restarts the workload. */
const BATCH = 50;
/** The clients up to this one are kept for a later workload, which has no use for a client that has left. */
const RESERVED = PERSON + 100;

/**
 * Hands a new command to a replica at once. Its client is outside the workload and leaves after sending,
 * because a retry could append a second entry, or bring back one that was overwritten.
 */
export function requestAt(controller: Controller, replica: number): void {
  controller.withWorld((run) => {
    const { clients, workload } = run.call("view");
    const last = Math.max(clients.at(-1)?.id ?? PERSON, RESERVED);
    const client = last + 1;
    const aim = { mislead: { client, replica } };
    if (run.call("refusal", aim) !== undefined) {
      // Only a larger workload adds clients, and they remain when it shrinks again.
      const larger = { ...workload, clients: Math.ceil(last / BATCH) * BATCH };
      run.call("apply", { set_workload: { workload: larger } });
      run.call("apply", { set_workload: { workload } });
    }
    run.call("apply", aim);
    const operation = { put: { key: KEY, value: String(countNumbered(run) + 1) } };
    const sent =
      controller.attempt({ request: { client, operation } }) &&
      controller.attemptQuietly({ leave: { client } }) &&
      readMessages(run.call("messages"), Number.POSITIVE_INFINITY).findLast(
        ({ from }) => from === -client,
      );
    if (sent) {
      controller.attemptQuietly({ deliver: { message: sent.id } });
    }
  });
}

/** Tells the user's client which replica leads, if one does and the client does not know. */
export function aimAtLeader(controller: Controller): void {
  const view = controller.run?.look((world) => world.view());
  const leader = view?.violation ? undefined : view?.leader;
  if (leader !== undefined && leader !== view?.clients[PERSON - 1]?.believed_leader) {
    controller.attemptQuietly({ mislead: { client: PERSON, replica: leader } });
  }
}

/** Returns the replica other than the leader to which an action has directed the user's next request. */
export function misledTo({ run, frame }: Controller): number | undefined {
  const believed = frame?.view.clients[PERSON - 1]?.believed_leader;
  if (!frame || believed === undefined || believed === frame.view.leader) {
    return undefined;
  }
  const last = run
    ?.actionsUntil(frame.view.now_us)
    .findLast((action) =>
      "mislead" in action
        ? action.mislead.client === PERSON
        : "request" in action && (action.request.client ?? PERSON) === PERSON,
    );
  return last && "mislead" in last ? believed : undefined;
}

/** Counts the puts of `KEY` so far. The run itself keeps the count, so it continues in an opened link. */
function countNumbered(run: RunningWorld): number {
  // The list of actions is otherwise refreshed only after a frame.
  run.checkpoint();
  return run.actionsUntil(run.now.at_us).filter((action) => {
    const operation = "request" in action && action.request.operation;
    return operation && "put" in operation && operation.put.key === KEY;
  }).length;
}
