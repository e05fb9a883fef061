/**
 * Makes a story's buttons and questions work, in both `<raft-story>` and built notes. `src/extras/figures/blocks/controls.rs` writes
 * their markup with all its words, and `controls.css.ts` has their style.
 */
import type { Guess } from "./guesses.js";
import type { Motion, Stepper } from "./stepper.js";

/** The actions that each player performs in its own way. */
export interface StoryActions {
  /** Returns false at either end. */
  move(by: 1 | -1): boolean;
  /** `question` is the position among the step's questions, from 0. */
  guess(question: number, guess: Guess): void;
  toggleNarration(): void;
  /** A built story has none, because `live.ts` must first load the tag. */
  takeOver?(isLive: true): unknown;
}

export interface ControlsState {
  readonly motion: Motion;
  readonly hasPrevious: boolean;
  readonly hasNext: boolean;
  readonly showsNarration: boolean;
}

/** Handles a click anywhere in a story. */
export function pressButton(event: MouseEvent, story: StoryActions, stepper: Stepper): void {
  turnSlide(event, story);
  const button = (event.target as Element).closest("button");
  const action = button?.dataset.do;
  switch (action) {
    case "back":
    case "next":
      moveByButton(event, story, action === "next" ? 1 : -1);
      break;
    case "play":
      if (stepper.motion === "playing") {
        stepper.pause();
      } else {
        stepper.play();
      }
      break;
    case "finish":
      stepper.finish();
      break;
    case "narration":
      story.toggleNarration();
      break;
    case "live":
      story.takeOver?.(true);
      break;
    case "yes":
    case "no":
    case "skip": {
      const questions = questionsIn(button?.closest(".raft-question")?.parentElement);
      const position = questions.findIndex((question) => question.contains(button));
      story.guess(position, action);
    }
  }
}

/** Buttons that stick to the screen can be pressed far below the start of the new step, which must then come into sight. */
function moveByButton(event: MouseEvent, story: StoryActions, by: 1 | -1): void {
  const figure = event.currentTarget as Element;
  const row = (event.target as Element).closest(".controls, .raft-controls");
  const sticks = row && getComputedStyle(row).position === "sticky";
  const revealsAnswer =
    by > 0 && figure.querySelector(":is(.current, .raft-current) .raft-choices");
  if (story.move(by) && sticks && !revealsAnswer && figure.getBoundingClientRect().top < 0) {
    figure.scrollIntoView();
  }
}

/** A slide's picture has no buttons. A click on its left third goes back, and any other click goes on. */
function turnSlide(event: MouseEvent, story: StoryActions): void {
  const box = (event.target as Element).closest(".raft-slide")?.getBoundingClientRect();
  if (box && story.move(event.clientX < box.left + box.width / 3 ? -1 : 1)) {
    // Some decks would turn their own slide too.
    event.stopPropagation();
  }
}

export function buttonIn(root: ParentNode, action: string): HTMLElement | null {
  return root.querySelector(`[data-do=${action}]`);
}

export function showControls(story: HTMLElement, state: ControlsState): void {
  story.dataset.motion = state.motion;
  // A button with `disabled` would lose the focus.
  buttonIn(story, "back")?.setAttribute("aria-disabled", String(!state.hasPrevious));
  buttonIn(story, "next")?.setAttribute("aria-disabled", String(!state.hasNext));
  buttonIn(story, "finish")?.setAttribute("aria-disabled", String(state.motion === "ended"));
  buttonIn(story, "narration")?.setAttribute("aria-expanded", String(state.showsNarration));
}

/** Marks the chosen button of each open question, and chooses the verdict of each answered one. */
export function showGuesses(step: Element, guessAt: (question: number) => Guess | undefined): void {
  for (const [position, question] of questionsIn(step).entries()) {
    const guess = guessAt(position);
    question.dataset.guess = guess ?? "skip";
    for (const button of question.querySelectorAll("button")) {
      button.setAttribute("aria-pressed", String(button.dataset.do === guess));
    }
  }
}

/** Returns a step's answers, or else its prompts, for a screen reader. */
export function spokenQuestions(step: Element): string {
  const spoken = questionsIn(step).map((question) => {
    const answer = question.querySelector(`[data-after=${question.dataset.guess}]`);
    return (answer ?? question.querySelector("legend"))?.textContent;
  });
  return spoken.join(" ");
}

export function questionsIn(step: Element | null | undefined): HTMLElement[] {
  return [...(step?.querySelectorAll<HTMLElement>(".raft-question") ?? [])];
}
