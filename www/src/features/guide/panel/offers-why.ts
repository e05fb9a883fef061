/**
 * Decides when a lesson offers "Why?", whose answers can reveal a replica's next move or the rule
 * that is broken.
 */

import { EXAM } from "../chapters/course.js";
import type { GuideState } from "../guide-state.js";

/**
 * True if the guide may offer "Why?". It is withheld where it could give away an answer: in the
 * exam, while the current step has an unanswered question, and if a later step asks which rule is
 * broken.
 */
export function offersWhy(guide: GuideState | undefined): boolean {
  if (!guide || guide.place?.chapter === EXAM) {
    return false;
  }
  const [step, ...later] = guide.lesson.steps.slice(guide.at);
  const { guess, rule } = step?.task ?? {};
  const isOpen = (guess && !guide.guessed) || (rule && !guide.solved);
  return !isOpen && !later.some(({ task }) => task?.rule);
}
