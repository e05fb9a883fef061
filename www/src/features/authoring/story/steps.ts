/** Joins a story's steps with their pictures, before and after the reader has answered. */
import type {
  PerformedStep,
  PlayerMarkup,
  ScreenQuestion,
  ScreenStep,
} from "../../../../pkg/raftarium.js";

export interface Step {
  /** The number in the whole story, from 1. */
  readonly number: number;
  readonly performed: PerformedStep;
  readonly drawn: ScreenStep;
  readonly legend: string;
  readonly questions: readonly ScreenQuestion[];
  /** The questions with their answers, or with the buttons for a guess. */
  readonly questionsHtml: string;
  /** True for the version that hides the answers. */
  readonly isOpen?: boolean;
  /** That version, if the step has questions and a picture. */
  readonly unanswered?: Step | undefined;
  /** The legend of the earlier steps alone. It is drawn when they first need it. */
  earlierLegend?: string | undefined;
}

export function stepsOf(
  story: readonly PerformedStep[],
  { steps, legend, asked, answered }: PlayerMarkup,
): Step[] {
  return steps.flatMap((drawn, at) => {
    const performed = story[at];
    if (!performed) {
      return [];
    }
    const step = {
      number: at + 1,
      performed,
      drawn,
      legend,
      questions: drawn.questions,
      questionsHtml: answered[at] ?? "",
    };
    return { ...step, unanswered: withoutAnswers(step, asked[at] ?? "") };
  });
}

/** Returns the steps that the reader may know, while the step `open` waits for a guess. */
export function knownSteps(steps: readonly Step[], open: Step | undefined): readonly Step[] {
  return open ? steps.slice(0, steps.indexOf(open)).concat(open.unanswered ?? []) : steps;
}

function withoutAnswers(step: Step, questionsHtml: string): Step | undefined {
  if (!step.drawn.unanswered) {
    return undefined;
  }
  const { step: drawn, legend, narration } = step.drawn.unanswered;
  const events = [{ line: step.performed.first_line, sentences: narration, harm: undefined }];
  return {
    ...step,
    performed: { ...step.performed, events, waiting: [] },
    drawn,
    legend,
    questionsHtml,
    isOpen: true,
  };
}
