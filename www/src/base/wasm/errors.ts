/**
 * The errors that can occur between the page and the core, and the functions that distinguish them.
 */
import type { SimulationError } from "../../../pkg/raftarium.js";

/** Thrown when no world exists, either not yet or no longer. The message says which. */
export class NoWorldError extends Error {
  override readonly name = "NoWorldError";
}

/** The reason for a rejected request whose client has used up `clients.attempts_max` without an answer. */
export class GaveUpError extends Error {
  override readonly name = "GaveUpError";

  constructor() {
    super(
      "The client gave up without an answer. The command may have taken effect, or may still take effect.",
    );
  }
}

/** Thrown when the core fails during a call, which indicates a bug in Raftarium. */
export class CoreError extends Error {
  override readonly name = "CoreError";

  constructor(cause: unknown) {
    super(`The simulator failed: ${errorText(cause)}.`, { cause });
  }
}

/**
 * True if the core itself failed: it panicked, ran out of memory or trapped. Other errors leave the
 * core intact, such as the use of a freed or borrowed object, or a bug in the page's or the host's
 * code.
 */
export function isTrap(error: unknown): boolean {
  return error instanceof WebAssembly.RuntimeError;
}

/** True if the error means that the core refused the call and changed nothing. */
export function isSimulationError(error: unknown): error is Error & SimulationError {
  return error instanceof Error && error.name === "SimulationError";
}

/** Returns an error's message. The message of a `SimulationError` names the invalid field. */
export function errorText(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
