/** Connects the clues of a failure with the steps that they describe. */
import type { Failure, Run, Step } from "../run.js";

/**
 * Returns the run that the report draws. The warning of a pass takes the place of a failure, and a
 * replica's step that the first clue describes becomes one of the failure's steps.
 */
export function explained(run: Run): Run {
  const failure = run.failure ?? run.warning;
  if (!failure) {
    return run;
  }
  const { clue_step: clue, hints: [text] = [], steps } = failure;
  if (!clue || !text || stepOfClue(failure, 0) !== undefined) {
    return { ...run, failure };
  }
  const step: Step = { at_us: clue.at_us, lane: clue.node, text };
  // The last step is the failure itself.
  const place = steps.slice(0, -1).filter(({ at_us }) => at_us <= clue.at_us).length;
  return { ...run, failure: { ...failure, steps: steps.toSpliced(place, 0, step) } };
}

/** Returns the index of the step that the clue with this index describes. */
export function stepOfClue(
  { steps, hint_messages, clue_step }: Failure,
  clue: number,
): number | undefined {
  const message = hint_messages?.[clue] ?? undefined;
  const step =
    clue === 0 && clue_step
      ? steps.findIndex(({ lane, at_us }) => lane === clue_step.node && at_us === clue_step.at_us)
      : steps.findIndex((step) => message !== undefined && step.message === message);
  return step < 0 ? undefined : step;
}

/** Returns the step at which a report opens for a clue. A culprit or a wrong answer says more than any clue. */
export function openingClueStep({ failure }: Run): number | undefined {
  if (
    !failure ||
    failure.contradicting.length > 0 ||
    failure.steps.some((step) => step.is_culprit)
  ) {
    return undefined;
  }
  return failure.hints
    ?.map((_, clue) => stepOfClue(failure, clue))
    .find((step) => step !== undefined);
}
