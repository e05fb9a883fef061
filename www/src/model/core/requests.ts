/** Every way to send a request. Those to a chosen replica consist of ordinary actions, so links and files replay them. */

import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Action, Answer, Operation, ReadMode, ReplicaView } from "../../../pkg/raftarium.js";
import { directPutText } from "../../base/text/events/direct-puts.js";
import { shownError } from "../../base/text/failures.js";
import { answerText, operationText, withoutStop } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { errorText, GaveUpError, NoWorldError } from "../../base/wasm/errors.js";
import { plain } from "../../base/wasm/load.js";
import { PERSON } from "../../base/wasm/person.js";
import { reachesMajority } from "../../base/wasm/reach.js";
import type { By } from "./activity.js";
import type { Uses } from "./modules.js";
import {
  deliverRequest,
  handOver,
  leads,
  needsOtherClient,
  type Pressing,
  type RequestAction,
  requestAt,
} from "./request-presses.js";
import { RAFTSCOPE } from "./state.js";
import type { RunningWorld } from "./world/running-world.js";

/** The key of the numbered commands, which an element without a form sends. */
const KEY = "n";

interface Choices {
  /** The replica that gets the request. By default, the leader gets it. */
  readonly target?: number | undefined;
  readonly reads?: ReadMode | undefined;
}

export interface RequestForm {
  readonly key: string;
  /** The read mode for a get, or `undefined` if the cluster's settings decide. */
  readonly chosenReads: ReadMode | undefined;
  setKey(key: string): void;
  /** Returns the put that the fields describe, unless they are invalid. */
  takePut(): Operation | undefined;
  /** Submits a request, and shows the reason if it is refused. */
  send(operation: Operation, target: number): unknown;
}

type Needs = Uses<
  "store" | "live" | "guide" | "status" | "session" | "actions" | "time" | "narrator"
>;

export class Requests {
  /** The request form, if the element has one. */
  form: RequestForm | undefined;
  readonly #uses: Needs;

  constructor(uses: Needs) {
    this.#uses = uses;
  }

  /**
   * Sends a request to the cluster as client 1. A read uses the mode `reads`, or by default the
   * protocol's mode. Rejects with an error that can be shown to the user.
   */
  ask(
    operation: Operation,
    reads?: ReadMode,
    by: By = "person",
    isFromForm = false,
  ): Promise<Answer> {
    const { guide, status, session, actions, narrator } = this.#uses;
    void session.wake();
    // The host may change its objects while the request waits for a world.
    const [what, how] = [plain(operation) as Operation, plain(reads) as ReadMode | undefined];
    const answer = session.isComing
      ? session.whenThere(() => this.#request(what, how))
      : this.#request(what, how);
    // Scripts and lessons also ask in the user's name, and keep their timing.
    narrator.acted(isFromForm ? "person" : "host");
    if (by === "person") {
      // As with an action, the outcome of the previous command is now stale.
      status.clear();
      guide()?.acted({ asked: { operation } });
    }
    // With this handler a caller may drop the promise without an unhandled rejection.
    answer.then(
      (answer) => actions.report(by, { asked: { operation } }, { answered: { answer } }),
      (error) => {
        actions.report(by, { asked: { operation } }, { unanswered: { reason: errorText(error) } });
      },
    );
    return answer;
  }

  /** Sends the request of the user's form. Resolves when the form has nothing more to wait for, and rejects like `ask`. */
  async submit(operation: Operation, { target, reads }: Choices = {}): Promise<Answer | undefined> {
    const { store, actions } = this.#uses;
    return actions.press(() => {
      store.set({ hasRequested: true });
      if (this.#accepts({ request: { operation, reads } })) {
        if ("put" in operation && this.putBesideWaiting(operation, target)) {
          return undefined;
        }
        if (target !== undefined) {
          actions.attemptQuietly({ mislead: { client: PERSON, replica: target } });
        } else if (!this.misledTo) {
          this.aimAtLeader();
        }
      }
      return this.ask(operation, reads, "person", true);
    });
  }

  /** Sends the form's put to a replica. */
  putHere(replica: number): void {
    const { store, live, status, actions } = this.#uses;
    actions.press(() => {
      const { form } = this;
      const { run } = live;
      const view = run?.look((world) => world.view());
      const operation = run && (form ? form.takePut() : numberedPut(run));
      if (!view || !operation) {
        return;
      }
      // Labs count entries, so their puts are appended at once, and never retried.
      const isLab = !form || store.state.source === RAFTSCOPE;
      if (!leads(view, replica) || !this.#accepts({ request: { operation } })) {
        this.#sendTo(replica, operation);
      } else if (isLab) {
        this.#handOver(replica, operation);
      } else if (needsOtherClient(view, replica, operation)) {
        this.sendAt(replica, { request: { operation } });
        status.show(putByOtherText(operation), "remark");
      } else {
        this.#sendTo(replica, operation);
      }
    });
  }

  /** Sends a request to a replica, as `requestAt` does. Only the run reports the answer. */
  sendAt(replica: number, action: RequestAction): void {
    if (this.#accepts(action)) {
      this.#press(replica, action.request.operation, (pressing) =>
        requestAt(pressing, replica, action),
      );
    } else {
      // This shows the reason.
      this.#uses.actions.attempt(action);
    }
  }

  /** Sends a get of the form's key to a replica. */
  getHere(replica: number): void {
    this.#sendTo(replica, { get: { key: this.form?.key ?? KEY } });
  }

  /**
   * Hands a put to the leader while no majority is connected, if the user's client still waits for that leader. The client
   * sends one request at a time, so the put would otherwise reach no log. Returns true if the put was handed over.
   */
  putBesideWaiting(put: Operation, target?: number): boolean {
    const { run } = this.#uses.live;
    const view = run?.look((world) => world.view());
    const leader = view?.replicas.find(({ id }) => id === (target ?? view.leader));
    const { current, queued, away } = view?.clients[PERSON - 1] ?? {};
    if (
      !run ||
      !view ||
      !leader ||
      !leads(view, leader.id) ||
      !current ||
      queued ||
      away ||
      view.violation ||
      // Another leader would erase the put, and only the user's own client retries.
      view.replicas.some(
        (replica) => replica.status === "running" && reachesMajority(view, replica),
      )
    ) {
      return false;
    }
    // An earlier write must be in the log first, or it would overwrite the later one.
    const isInOrder =
      "get" in current.operation ||
      holdsRequest(run, leader, current.sequence) ||
      deliverRequest(this.#pressing(run), PERSON, leader.id);
    if (isInOrder) {
      this.#handOver(leader.id, put);
      this.#uses.status.show(putByOtherText(put), "remark");
    }
    return isInOrder;
  }

  /** Tells the user's client which replica leads, if one does and the client does not know. */
  aimAtLeader(): void {
    const { live, actions } = this.#uses;
    const view = live.run?.look((world) => world.view());
    const leader = view?.violation ? undefined : view?.leader;
    if (leader !== undefined && leader !== view?.clients[PERSON - 1]?.believed_leader) {
      actions.press(() => actions.attemptQuietly({ mislead: { client: PERSON, replica: leader } }));
    }
  }

  /** The replica other than the leader to which an action has directed the user's next request. */
  get misledTo(): number | undefined {
    const { run, frame } = this.#uses.live;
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

  #sendTo(target: number, operation: Operation): void {
    if (this.form) {
      this.form.send(operation, target);
      return;
    }
    const { status } = this.#uses;
    this.submit(operation, { target }).then(
      (answer) => {
        if (answer) {
          status.show(`${operationText(operation)} → ${answerText(answer)}`);
        }
      },
      (error) => {
        // A move in time or to another run abandons the request, which is no failure.
        // If the client gives up, the run's own notice says so.
        if (!(error instanceof NoWorldError || error instanceof GaveUpError)) {
          status.show(shownError(error));
        }
      },
    );
  }

  /** True if the world would take a request. A press asks first, so that a refused request records nothing. */
  #accepts(request: RequestAction): boolean {
    return this.#uses.live.run?.look((world) => world.refusal(request) === undefined) ?? false;
  }

  async #request(operation: Operation, reads: ReadMode | undefined): Promise<Answer> {
    const { session, actions } = this.#uses;
    actions.prepare("host");
    try {
      const run = session.world();
      // ANCHOR: request
      const sequence = run.call("request", operation, PERSON, reads);
      actions.applied(run);
      return run.answerTo(sequence);
      // ANCHOR_END: request
    } catch (error) {
      session.recoverFrom(error);
      throw error;
    }
  }

  #handOver(replica: number, put: Operation): void {
    this.#press(replica, put, (pressing) => handOver(pressing, replica, put));
  }

  /** Lets `send` apply the actions of one press, and then reports the request that it returns. */
  #press(replica: number, operation: Operation, send: (pressing: Pressing) => Action | undefined) {
    const { store, actions, time } = this.#uses;
    const sendAndReport = (run: RunningWorld) => {
      store.set({ hasRequested: true });
      const branch = run.call("branches").shown;
      const action = send(this.#pressing(run));
      // A new branch would be named after its first action, which only prepares the client.
      const { shown } = run.call("branches");
      if (shown !== branch) {
        time.rename(shown, withoutStop(directPutText({ replica, operation })));
      }
      if (action) {
        actions.report("person", { acted: { action } }, { done: {} });
      }
    };
    actions.press(() => actions.withWorld(sendAndReport));
  }

  #pressing({ simulation }: RunningWorld): Pressing {
    return { world: simulation, apply: (action) => this.#uses.actions.attemptQuietly(action) };
  }
}

function putByOtherText(put: Operation): string {
  return say(words.put_by_other, { request: operationText(put) });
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

/** Returns the next put of `KEY`. The run itself keeps the count, so it continues in an opened link. */
function numberedPut(run: RunningWorld): Operation {
  // The list of actions is otherwise refreshed only after a frame.
  run.checkpoint();
  const earlier = run.actionsUntil(run.now.at_us).filter((action) => {
    const operation = "request" in action && action.request.operation;
    return operation && "put" in operation && operation.put.key === KEY;
  });
  return { put: { key: KEY, value: String(earlier.length + 1) } };
}
