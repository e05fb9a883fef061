/** Renders a step's questions, and keeps room for the words that they hide. The core has escaped each prompt. */

import { html, nothing, render } from "lit";
import { unsafeHTML } from "lit/directives/unsafe-html.js";
import logs from "../../../../../src/text/en/logs.json" with { type: "json" };
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import type { ScreenQuestion } from "../../../../pkg/raftarium.js";
import { space } from "../../../base/text/spacing.js";
import type { Guess } from "./guesses.js";
import { caption } from "./step-list.js";
import type { Step } from "./steps.js";

type Guessed = (question: number) => Guess | undefined;

export function questions(
  step: Step,
  guessed: Guessed,
  give?: (question: number, guess: Guess) => void,
) {
  const choices: [Guess, string][] = [
    [true, words.yes],
    [false, words.no],
    ["skipped", words.skip_question],
  ];
  return step.questions.map((question, at) => {
    const choice = ([guess, label]: [Guess, string]) =>
      html`<button aria-pressed=${guess === guessed(at)} @click=${() => give?.(at, guess)}>${label}</button>`;
    return html`<div class="question" role="group" aria-labelledby="prompt-${at}">
      <p class="prompt" id="prompt-${at}" dir="auto">${unsafeHTML(question.prompt)}</p>
      ${step.isOpen ? html`<div class="choices">${choices.map(choice)}</div>` : html`<p class="answer">${answer(question, guessed(at))}</p>`}
    </div>`;
  });
}

/** Returns the prompts or the answers, for a screen reader. */
export function spokenQuestions(step: Step, guessed: Guessed) {
  return step.questions.map(
    (question, at) =>
      html` ${step.isOpen ? unsafeHTML(question.prompt) : answer(question, guessed(at))}`,
  );
}

/** Gives the legend and the captions the height of their highest version, or releases it if no step asks. */
export function reserveRoom(root: ParentNode, steps: readonly Step[]): void {
  const asks = steps.some((step) => step.questions.length > 0);
  const versions = asks ? steps.flatMap((step) => [step, step.unanswered ?? []].flat()) : [];
  const legends = [...new Set(versions.map(({ legend }) => legend))];
  reserve(
    root.querySelector(".legends"),
    legends.map((legend) => unsafeHTML(legend)),
  );
  // Either verdict may be the longer one.
  const texts = versions.flatMap((step) =>
    [true, false].map((isCorrect) => [
      caption(step),
      questions(step, (at) => step.questions[at]?.answer === isCorrect),
    ]),
  );
  reserve(root.querySelector(".captions"), texts);
}

/** Measures the versions in a copy of the element, which is gone before anything can be painted or read out. */
function reserve(element: HTMLElement | null, versions: readonly unknown[]): void {
  element?.style.removeProperty("min-height");
  if (element && versions.length > 0) {
    const copy = document.createElement("div");
    copy.className = element.className;
    render(
      versions.map((version) => html`<div>${version}</div>`),
      copy,
    );
    element.after(copy);
    const { height, fontSize } = getComputedStyle(copy);
    // A slide scales its figure by the size of the font.
    element.style.minHeight = `${Math.ceil(Number.parseFloat(height) || 0) / Number.parseFloat(fontSize)}em`;
    copy.remove();
  }
}

function answer({ answer, explanation }: ScreenQuestion, guess: Guess | undefined) {
  const [look, verdict] = guess === answer ? ["good", logs.correct] : ["bad", logs.wrong];
  return html`${typeof guess === "boolean" ? html`<strong class=${look}>${verdict}</strong>${space()}` : nothing}${explanation}`;
}
