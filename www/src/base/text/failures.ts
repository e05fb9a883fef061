/** Describes failures, and the data that they lose, in sentences. */
import counts from "../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import type { Text } from "../../../pkg/raftarium.js";
import { errorText, isSimulationError } from "../wasm/errors.js";
import { count } from "./names.js";
import { counted, joined, say, worded } from "./say.js";

/** Returns the reason why a form or a control has failed. Its user has written no JSON, so the reason has no path. */
export function shownError(error: unknown): string {
  if (!isSimulationError(error)) {
    return errorText(error);
  }
  if ("inForm" in error) {
    return worded(error.inForm as Text);
  }
  return error.path && !("text" in error) ? words.not_accepted : sourceError(error);
}

/** Returns the mistake in a file, a tag or a link, with its path. The core adds `text` to refusals and to errors of links. */
export function sourceError(error: unknown): string {
  return error instanceof Error && "text" in error ? worded(error.text as Text) : errorText(error);
}

/** Returns an address for a message. A `data:` address holds a whole file, so only its beginning is shown. */
export function shortAddress(address: string): string {
  return address.replace(/^(data:[^,]{0,40}).*/s, "$1,…");
}

/** Explains why the core could not be loaded, and what the page's author can do about it. */
export function loadingText(error: unknown): string {
  if (typeof WebAssembly !== "object") {
    return words.no_webassembly;
  }
  const text = errorText(error);
  return /Content Security Policy|blocked by CSP|unsafe-eval/i.test(text)
    ? say(words.forbidden, { error: text })
    : say(words.load_again, { error: text });
}

/** Describes how many of a world's events were replayed after a failure. */
export function howFar(played: number, events: number): string {
  const lost = counted(counts.events, events - played);
  return played < events
    ? say(words.repeated_in_part, { events: count(played), lost })
    : words.repeated;
}

/**
 * Describes what was lost when a world was restored to its last checkpoint: `touches` actions, and
 * the answers to `waiting` requests. Returns an empty string if both numbers are 0.
 */
export function givenUp(touches: number, waiting: number): string {
  const lost = [];
  if (touches > 0) {
    lost.push(say(words.actions_lost, { actions: counted(counts.actions, touches) }));
  }
  if (waiting > 0) {
    lost.push(say(words.requests_lost, { requests: counted(counts.requests, waiting) }));
  }
  return joined("sentences", lost);
}
