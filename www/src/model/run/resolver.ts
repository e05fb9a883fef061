/** The way from a source to what its run opens with. Each kind of source has its resolver in its own folder. */
import words from "../../../../src/text/en/failures.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import type { Failure } from "../state/events.js";
import type { Opening } from "../state/opening.js";
import type { WordedFailure } from "../state/store.js";

export type Resolved = Opening | { readonly refusal: WordedFailure };

/** Completes an opening, at once if it can. The promise never rejects, and its value is ignored once `signal` is aborted. */
export type Resolver = (
  opening: Opening,
  seed: number | undefined,
  signal: AbortSignal,
) => Resolved | Promise<Resolved>;

/** Gives a reason the sentence that names the file, the link or the scenario. */
export function refusalOf(
  { file }: Opening,
  why: () => string,
  failure: Omit<Failure, "message"> = { code: "scenario" },
): { readonly refusal: WordedFailure } {
  const key = failure.path === "link" ? "link_not_opened" : "not_runnable";
  const message = () =>
    file === undefined
      ? say(words[key], { reason: why() })
      : say(words.file_not_opened, { file, reason: why() });
  return { refusal: { ...failure, message } };
}
