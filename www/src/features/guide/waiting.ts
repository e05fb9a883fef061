/** The learner's requests that have no answer yet: where they wait, and how they change the advice and the next pause. */
import guide from "../../../../src/text/en/guide.json" with { type: "json" };
import type { Action, AttemptSoFar, Operation, View } from "../../../pkg/raftarium.js";
import { duration, operationText, replicaName } from "../../base/text/names.js";
import { counted, joined, say } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";
import { goOn, inCopy } from "../../model/world/copies.js";
import type { WaitingAdvice } from "./chapters/course.js";
import { fits } from "./fairness.js";
import type { Task } from "./guide-state.js";
import { isOwnRequest } from "./offered.js";

const words = guide.outcomes;
/** The limit of the search for a recovery, and the time between two looks, in virtual time. */
const AHEAD_US = 3_000_000;
const LOOK_US = 10_000;

/** Says where the learner's request waits, and what is queued behind it. `made` has the learner's moves. */
export function waitingText(view: View, made: readonly Action[]): string {
  const current = view.clients[PERSON - 1]?.current;
  if (!current) {
    return "";
  }
  const facts = {
    operation: operationText(current.operation),
    time: duration(view.now_us - current.since_us),
  };
  const [next, ...later] = queuedIn(view, made);
  return joined("sentences", [
    current.asked === undefined
      ? say(words.waiting_for_retry, facts)
      : say(words.waiting, { ...facts, replica: replicaName(current.asked) }),
    next &&
      (later.length === 0
        ? say(words.queued, { operation: operationText(next) })
        : counted(words.more_queued, later.length + 1)),
  ]);
}

/** Returns the task with advice that asks for no request that is on its way. */
export function knowingOfWaiting(
  task: Task,
  replacements: readonly WaitingAdvice[],
  view: View,
  made: readonly Action[],
): Task {
  const waiting = [view.clients[PERSON - 1]?.current?.operation ?? [], queuedIn(view, made)].flat();
  const due = replacements.filter((it) => waiting.some((operation) => fits(operation, it.for)));
  const not_yet = task.not_yet.map((advice, at) => ({
    ...advice,
    say: due.find((it) => it.case === at + 1)?.say ?? advice.say,
  }));
  return { ...task, not_yet };
}

/**
 * A cluster looks stopped while a request waits for a leader, or for a replica that is down. If that is so at `pauseUs`,
 * returns the time at which the cluster has answered by itself, if it does.
 */
export function recoveredUs(
  { recording, until_us }: AttemptSoFar,
  pauseUs: number,
): number | undefined {
  return inCopy(recording, recording.seed, (world) => {
    goOn(world, pauseUs);
    if (!looksStopped(world.view())) {
      return undefined;
    }
    for (let us = pauseUs; us < Math.min(until_us, pauseUs + AHEAD_US); us += LOOK_US) {
      goOn(world, us);
      const { clients, leader } = world.view();
      if (leader !== undefined && !clients[PERSON - 1]?.current) {
        return us;
      }
    }
    return undefined;
  });
}

function looksStopped({ clients, leader, replicas }: View): boolean {
  const current = clients[PERSON - 1]?.current;
  const asked = replicas.find(({ id }) => id === current?.asked);
  return current !== undefined && (leader === undefined || asked?.status !== "running");
}

/** The view only counts the queued requests, which are the latest that were made. */
function queuedIn({ clients }: View, made: readonly Action[]): Operation[] {
  const count = clients[PERSON - 1]?.queued ?? 0;
  const requests = made.filter(isOwnRequest).filter(({ request }) => !request.new_client);
  return count === 0 ? [] : requests.slice(-count).map(({ request }) => request.operation);
}
