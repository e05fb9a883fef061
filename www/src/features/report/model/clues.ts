/** Connects the clues of a failure with the steps that they describe. */
import type { Failure, Run, Step } from "../run.js";

/**
 * Returns the run that the report draws. The warning of a pass takes the place of a failure, and
 * each moment that a clue describes becomes one of the failure's steps.
 */
export function explained(run: Run): Run {
  const failure = run.failure ?? run.warning;
  if (!failure) {
    return run;
  }
  const steps = [...failure.steps];
  for (const [clue, text] of (failure.hints ?? []).entries()) {
    const moment = momentOf(run, failure, clue);
    if (moment && stepOfClue({ ...failure, steps }, clue) === undefined) {
      const place = steps.filter(({ at_us }) => at_us <= moment.at_us).length;
      steps.splice(place, 0, { ...moment, text });
    }
  }
  return { ...run, failure: { ...failure, steps } };
}

function momentOf(
  run: Run,
  { clue_step, hint_messages }: Failure,
  clue: number,
): Omit<Step, "text"> | undefined {
  if (clue === 0 && clue_step) {
    return { at_us: clue_step.at_us, lane: clue_step.node };
  }
  const message = hint_messages?.[clue] ?? -1;
  const named = run.messages[message];
  if (named?.arrived_us === undefined) {
    return named && { at_us: named.sent_us, lane: named.from, message };
  }
  return { at_us: named.arrived_us, lane: named.to, message };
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

/** Returns the clues that describe a step. */
export function cluesOfStep({ failure }: Run, step: number): string[] {
  return failure?.hints?.filter((_, clue) => stepOfClue(failure, clue) === step) ?? [];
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
