/** Renders the answers below a table, and the questions of its quiz. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import { space } from "../../../base/text/spacing.js";
import { playIcon } from "../../../cluster/ui/icons.js";
import type { Demo, Finding } from "./findings.js";
import type { Question } from "./quiz.js";

type Play = (demo: Demo, opener: HTMLElement) => void;

export function findingRow({ claim, reason, demos, tone }: Finding, play: Play, isMain = false) {
  return html`<div class="finding">
    <p tabindex="-1"><strong class=${tone ?? nothing}>${claim}</strong>${space()}${reason}</p>
    <div class="demos">
      ${demos.map(
        (
          demo,
          at,
        ) => html`<button class=${isMain && at === 0 ? "primary" : nothing} title=${demo.title}
          @click=${({ currentTarget }: Event) => play(demo, currentTarget as HTMLElement)}
        >${playIcon}${demo.label}</button>`,
      )}
    </div>
  </div>`;
}

/** The reader's progress in a quiz. */
export interface Guesses {
  /** The chosen options of each answered question. */
  readonly given: readonly (readonly number[])[];
  /** The options that are chosen for the open question. */
  readonly draft: readonly number[];
}

export const NO_GUESSES: Guesses = { given: [], draft: [] };

/** Shows the questions up to the open one, because a later question would reveal that the logs can occur. */
export function quizRows(
  questions: readonly Question[],
  { given, draft }: Guesses,
  guess: (next: Guesses) => void,
  play: Play,
) {
  const submit = (values: readonly number[]) => guess({ given: [...given, values], draft: [] });
  const toggle = (value: number) =>
    guess({
      given,
      draft: draft.includes(value) ? draft.filter((other) => other !== value) : [...draft, value],
    });
  return questions.slice(0, given.length + 1).map(({ text, options, isMultiple, reply }, at) => {
    const answer = given[at];
    return html`<div class="question" role="group" aria-label=${text}>
      <div class="asked">
        <strong>${text}</strong>
        <div class="options">
          ${options.map(
            ({ value, label }) => html`<button ?disabled=${answer !== undefined}
              aria-pressed=${answer || isMultiple ? (answer ?? draft).includes(value) : nothing}
              @click=${() => (isMultiple ? toggle(value) : submit([value]))}
            >${label}</button>`,
          )}
          ${isMultiple && !answer ? html`<button class="primary" @click=${() => submit(draft)}>${words.check}</button>` : nothing}
        </div>
      </div>
      ${answer ? findingRow(reply(answer), play) : nothing}
    </div>`;
  });
}
