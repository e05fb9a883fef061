/** What can go wrong between the page and its core, and how the kinds are told apart. */
import type { SimulationError } from "../../pkg/raftarium.js";

/** No world to ask: not yet, or no longer. The message says which. */
export class NoWorldError extends Error {
  override readonly name = "NoWorldError";
}

/** The core failed during the call, which is a fault of this program. */
export class CoreError extends Error {
  override readonly name = "CoreError";

  constructor(cause: unknown) {
    super(`The core failed: ${errorText(cause)}.`, { cause });
  }
}

/**
 * Whether the core itself failed: it panicked, ran out of memory, or did what WebAssembly
 * forbids. No other error says so: an object that is gone, one that is in use, and a fault
 * of the page's or the host's own code are errors too, and leave the core as it was.
 */
export function isTrap(error: unknown): boolean {
  return error instanceof WebAssembly.RuntimeError;
}

/**
 * Whether the error is an answer of the boundary: the call was refused, and nothing was
 * changed.
 */
export function isSimulationError(error: unknown): error is Error & SimulationError {
  return error instanceof Error && error.name === "SimulationError";
}

/** The error as a sentence; a `SimulationError` names the field that is wrong. */
export function errorText(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
