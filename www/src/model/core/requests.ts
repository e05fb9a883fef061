/** Sends requests to a chosen replica. They consist of ordinary actions, so links and files replay them. */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Operation, ReplicaView } from "../../../pkg/raftarium.js";
import { directPutText, RESERVED } from "../../base/text/events/direct-puts.js";
import { operationText, withoutStop } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { reachesMajority } from "../../base/text/waiting.js";
import { readMessages } from "../../base/wasm/in-flight.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Controller } from "./controller.js";
import type { RunningWorld } from "./world/running-world.js";

/** The key of the numbered commands, which an element without a form sends. */
const KEY = "n";
/** Clients are added in batches, because each addition restarts the workload. */
const BATCH = 50;

/** Hands the form's put to a replica. */
export function putHere(controller: Controller, replica: number): void {
  const { form } = controller;
  const put = form?.takePut();
  if (put || !form) {
    requestAt(controller, replica, put);
  }
}

/**
 * Hands a new command to a replica at once. Its client is outside the workload and leaves after sending,
 * because a retry could append a second entry, or bring back one that was overwritten.
 */
function requestAt(controller: Controller, replica: number, put?: Operation): void {
  controller.withWorld((run) => {
    const branch = run.call("branches").shown;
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
    const operation = put ?? { put: { key: KEY, value: String(countNumbered(run) + 1) } };
    if (
      controller.tour.follow(client, () =>
        controller.attempt({ request: { client, operation } }),
      ) &&
      controller.attemptQuietly({ leave: { client } })
    ) {
      deliverRequest(controller, client, replica);
    }
    // A new branch would be named after its first action, which only prepares the client.
    const { shown } = run.call("branches");
    if (shown !== branch) {
      controller.time.rename(shown, withoutStop(directPutText({ replica, operation })));
    }
  });
}

/**
 * Hands a put to the leader while no majority is connected, if the user's client still waits for that leader. The client
 * sends one request at a time, so the put would otherwise reach no log. Returns true if the put was handed over.
 */
export function putBesideWaiting(controller: Controller, put: Operation, target?: number): boolean {
  const { run } = controller;
  const view = run?.look((world) => world.view());
  const leader = view?.replicas.find(({ id }) => id === (target ?? view.leader));
  const { current, queued, away } = view?.clients[PERSON - 1] ?? {};
  const leads = leader?.role === "leader" && leader.status === "running";
  if (
    !run ||
    !view ||
    !leads ||
    !current ||
    queued ||
    away ||
    view.violation ||
    // Another leader would erase the put, and only the user's own client retries.
    view.replicas.some((replica) => replica.status === "running" && reachesMajority(view, replica))
  ) {
    return false;
  }
  // An earlier write must be in the log first, or it would overwrite the later one.
  const isInOrder =
    "get" in current.operation ||
    holdsRequest(run, leader, current.sequence) ||
    deliverRequest(controller, PERSON, leader.id);
  if (isInOrder) {
    requestAt(controller, leader.id, put);
    // This is one of several requests.
    controller.tour.end();
    // The status line has the reason if the put was refused.
    controller.say(
      controller.state.status || say(words.put_by_other, { request: operationText(put) }),
    );
  }
  return isInOrder;
}

/** True if the user's request is among a replica's uncommitted entries. */
function holdsRequest(
  run: RunningWorld,
  { id, log, commit_index }: ReplicaView,
  sequence: number,
): boolean {
  for (let index = log.last_index; index > commit_index; index -= 1) {
    const command = run.call("entry", id, index)?.command;
    if (command?.client === PERSON) {
      return command.sequence === sequence;
    }
  }
  return false;
}

/** Delivers a client's request at once. Returns false if none is on its way to this replica. */
function deliverRequest(controller: Controller, client: number, replica: number): boolean {
  const sent = controller.run
    ?.look((world) => readMessages(world.messages(), Number.POSITIVE_INFINITY))
    ?.findLast(({ from, to }) => from === -client && to === replica);
  return sent !== undefined && controller.attemptQuietly({ deliver: { message: sent.id } });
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
