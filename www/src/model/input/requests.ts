/** Every way to send a request. Each press records one `request` action. */

import words from "../../../../src/text/en/status.json" with { type: "json" };
import type { Action, Answer, Operation, ReadMode, View } from "../../../pkg/raftarium.js";
import { shownError } from "../../base/text/failures.js";
import { answerText, operationText, replicaName } from "../../base/text/names.js";
import { say } from "../../base/text/say.js";
import { errorText, GaveUpError, NoWorldError } from "../../base/wasm/errors.js";
import { plain } from "../../base/wasm/load.js";
import { PERSON } from "../../base/wasm/person.js";
import { minorityLeaders } from "../../base/wasm/reach.js";
import type { By } from "../state/activity.js";
import { RAFTSCOPE } from "../state/state.js";
import type { Uses } from "../time/modules.js";
import type { RunningWorld } from "../world/running-world.js";

/** The key of the numbered commands, which an element without a form sends. */
const KEY = "n";

export type RequestAction = Extract<Action, { request: unknown }>;

export interface Choices {
  /** The replica that gets the first attempt. By default, or without a leader, the client chooses. */
  readonly target?: number | "leader" | undefined;
  readonly reads?: ReadMode | undefined;
}

/** Performs “Put here” and “Get here”. The form does so with its fields, and `Requests` for an element without one. */
export type Sender = Pick<Requests, "putHere" | "getHere">;

type Needs = Uses<"store" | "live" | "status" | "session" | "wanted" | "actions">;

export class Requests {
  readonly #uses: Needs;

  constructor(uses: Needs) {
    this.#uses = uses;
  }

  /**
   * Sends a request to the cluster as client 1. A read uses the mode `reads`, or by default the
   * protocol's mode. Rejects with an error that can be shown to the user. `form` is given for the form's own request.
   */
  ask(
    operation: Operation,
    reads?: ReadMode,
    by: By = "person",
    form?: Pick<Choices, "target">,
  ): Promise<Answer> {
    const { status, session, wanted, actions } = this.#uses;
    void session.wake();
    // The host may change its objects while the request waits for a world.
    const [what, how] = [plain(operation) as Operation, plain(reads) as ReadMode | undefined];
    const send = async () => {
      actions.prepare("host");
      try {
        const run = session.world();
        const to = form?.target === "leader" ? this.#view?.leader : form?.target;
        // ANCHOR: request
        const sequence = run.call("request", what, PERSON, how, to);
        actions.applied(run);
        const answered = run.answerTo(sequence);
        // ANCHOR_END: request
        if (by === "person") {
          // As with an action, the outcome of the previous command is now stale.
          status.clear();
        }
        // Scripts and lessons also ask in the user's name, and keep their timing.
        const request = { client: PERSON, operation, reads, ...(to && { to }) };
        actions.announce({ request }, by, form ? "person" : "host");
        return answered;
      } catch (error) {
        session.recoverFrom(error);
        throw error;
      }
    };
    const answer = wanted.delays(by) ? wanted.whenThere(send, { by }) : send();
    // With this handler a caller may drop the promise without an unhandled rejection.
    answer.then(
      (answer) => actions.report(by, { asked: { operation } }, { answered: { answer } }),
      (error) => {
        actions.report(by, { asked: { operation } }, { unanswered: { reason: errorText(error) } });
      },
    );
    return answer;
  }

  /** Sends the request of the user's form. Resolves with its answer, unless a seek prevents the press, and rejects like `ask`. */
  async submit(operation: Operation, { target, reads }: Choices = {}): Promise<Answer | undefined> {
    const { store, status, actions } = this.#uses;
    return actions.press(() => {
      store.set({ hasRequested: true });
      const queued = () => this.#view?.clients[PERSON - 1]?.queued ?? 0;
      const queuedBefore = queued();
      const answer = this.ask(operation, reads, "person", { target });
      if ("put" in operation && queued() > queuedBefore) {
        status.show(words.put_queued, "remark");
      }
      return answer;
    });
  }

  /** Sends the next numbered put to a replica. */
  putHere(replica: number): void {
    const { live, actions } = this.#uses;
    actions.press(() => {
      const operation = live.run && numberedPut(live.run);
      if (operation && !this.divertPut(replica, operation, false)) {
        this.#sendTo(replica, operation);
      }
    });
  }

  getHere(replica: number): void {
    this.#sendTo(replica, { get: { key: KEY } });
  }

  /** Gives a put to a further client, if `requestAt` says so. Returns true if it does, and the caller must not send it. */
  divertPut(replica: number, operation: Operation, hasForm = true): boolean | undefined {
    const { store, status, actions } = this.#uses;
    // Labs count entries, so their puts are appended at once, and never retried.
    const isLab = !hasForm || store.state.source === RAFTSCOPE;
    return actions.press(() => {
      const view = this.#view;
      // The user's own client would time out there, and take the put to the majority.
      const isInMinority = view !== undefined && minorityLeaders(view).includes(replica);
      const action =
        view && requestAt(view, replica, { request: { operation } }, isLab || isInMinority);
      if (action?.request.new_client && this.#attempt(action) && !isLab) {
        const request = operationText(operation);
        const remark = isInMinority
          ? say(words.put_in_minority, { replica: replicaName(replica), request })
          : say(words.put_by_other, { request });
        status.show(remark, "remark");
      }
      return action?.request.new_client;
    });
  }

  /** Sends an exercise's request to a replica. Only the run reports the answer. */
  sendAt(replica: number, action: RequestAction): void {
    this.#uses.actions.press(() => {
      const view = this.#view;
      return view && this.#attempt(requestAt(view, replica, action));
    });
  }

  get #view(): View | undefined {
    return this.#uses.live.run?.look((world) => world.view());
  }

  #attempt(action: RequestAction): boolean {
    this.#uses.store.set({ hasRequested: true });
    return this.#uses.actions.attempt(action);
  }

  #sendTo(target: number, operation: Operation): void {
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
}

/**
 * Returns the action of “Put here” or “Get here”. While the user waits, or with `wantsFurther`, a leader gets a put from a further
 * client, so that its log can hold several uncommitted entries.
 */
export function requestAt(
  { replicas, clients }: View,
  to: number,
  { request: { operation, reads } }: RequestAction,
  wantsFurther = false,
): RequestAction {
  const { role, status } = replicas[to - 1] ?? {};
  const { current, queued } = clients[PERSON - 1] ?? {};
  const isFurther =
    "put" in operation &&
    role === "leader" &&
    status === "running" &&
    (wantsFurther || current || queued);
  return { request: isFurther ? { operation, to, new_client: true } : { operation, reads, to } };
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
