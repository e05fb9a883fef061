/**
 * The events that the element sends to its host. A listener may do anything, such as remove the
 * element, open another world, or trigger the same event again. Such recursion is cut off at a
 * fixed depth.
 */

import type { Notice, Recording, Simulation } from "../../../pkg/raftarium.js";
import { CoreError, errorText, isSimulationError, NoWorldError } from "../../base/wasm/errors.js";
import type { Subject } from "../../picture/scene/subject.js";
import type { When } from "../world/running-world.js";
import type { Activity } from "./activity.js";

/** The details of a failure, as reported to the host. */
export interface Failure {
  /** A description for the user. */
  message: string;
  /**
   * The kind of failure. `core` means that the core failed or could not be loaded. `page` means
   * that the page could not display the cluster, which is still intact. `mistake` means that a
   * figure runs, but has a wrong caption or action. For the other codes, see `SimulationError`.
   */
  code:
    | "scenario"
    | "link"
    | "action"
    | "refused"
    | "stopped"
    | "argument"
    | "core"
    | "page"
    | "mistake";
  /** The field that is at fault, such as `actions[2].do.crash.replica`. */
  path?: string | undefined;
  /**
   * The recording of the run, if the core failed or the world could not be fully restored. It holds
   * everything that was done to that world.
   */
  recording?: Recording | undefined;
}

/** Converts an error into the failure that is reported to the host and the user. */
export function failureOf(error: unknown): Failure {
  const message = errorText(error);
  if (isSimulationError(error)) {
    return { message, code: error.code, path: error.path };
  }
  if (error instanceof NoWorldError) {
    return { message, code: "refused" };
  }
  return { message, code: error instanceof CoreError ? "core" : "page" };
}

/**
 * The payload of the `raft-solved` event, which is sent when a student solves a task of an
 * exercise.
 */
export interface Solved {
  /**
   * The code that the student hands in for grading. It encodes all tasks that are solved so far,
   * and is `undefined` if grading would accept none of them.
   */
  code: string | undefined;
  /** The seed of the run. It is derived from the student's number if the exercise asks for one. */
  seed: number;
  /** The number of actions in the solution, not counting client requests. */
  actions: number;
  /** The virtual time at which the goal was reached, in microseconds. */
  at_us: number;
  /** The points earned so far, by all solved tasks that `code` includes. */
  points: number;
  /** The maximum points, which a student earns by solving all graded tasks of the exercise. */
  points_max: number;
}

export interface RaftClusterEventMap {
  /** Sent when the first world has started, and again for each new world. */
  "raft-ready": CustomEvent<{ simulation: Simulation }>;
  /** Sent for each notice, which is the simulator's report of one event, such as an election. */
  "raft-notice": CustomEvent<Notice>;
  /** Sent when the inspected item or the selection changes. */
  "raft-select": CustomEvent<{ inspected: Subject | undefined; selected: readonly number[] }>;
  /**
   * Sent after an action or a request, with its outcome as plain data. Also sent when another
   * scenario or recording is opened, and when playback halts at a violation or another alarming
   * event.
   */
  "raft-activity": CustomEvent<Activity>;
  /** Sent when a task of an exercise is solved. */
  "raft-solved": CustomEvent<Solved>;
  /**
   * Sent after a move back in time or to another branch. Events after `to` have not happened at the
   * new position.
   */
  "raft-rewind": CustomEvent<{ from: When; to: When }>;
  /**
   * Sent when a requested operation fails, and for each failure that the element displays, such as
   * a core failure or a halt at a violation.
   */
  "raft-error": CustomEvent<Failure>;
}
