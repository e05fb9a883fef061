/** Renders the numbers by which the reader jumps to a step. */
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { say } from "../../../base/text/say.js";
import type { Step } from "./steps.js";

/** The room of a step's number, and of the other controls in its row. Without that room, the steps have a slider. */
const ROOM = { number: 40, others: 330 };

interface StepNumbers {
  readonly current: number;
  /** The ends of the author's range. */
  readonly first: number;
  readonly last: number;
  /** The steps whose captions the reader may know. */
  readonly known: readonly Step[];
  /** The width of the figure. */
  readonly width: number;
  readonly choose: (number: number) => void;
}

export function stepNumbers(numbers: StepNumbers) {
  const count = numbers.last - numbers.first + 1;
  const hasRoom = count * ROOM.number + ROOM.others <= numbers.width;
  return html`<div class="numbers">${hasRoom ? buttons(numbers) : slider(numbers)}</div>`;
}

/** Tab skips these buttons, because Back and Next reach every step. */
function buttons({ current, first, last, known, choose }: StepNumbers) {
  return Array.from({ length: last - first + 1 }, (_, at) => {
    const number = first + at;
    return html`<button class=${number <= current ? "past" : nothing} tabindex="-1" title=${known[at]?.performed.caption ?? nothing}
      aria-label=${say(words.step, { step: number, steps: last })} aria-pressed=${number === current} @click=${() => choose(number)}
    >${number}</button>`;
  });
}

function slider({ current, first, last, choose }: StepNumbers) {
  const slide = ({ target }: Event) => choose((target as HTMLInputElement).valueAsNumber);
  return html`<input type="range" min=${first} max=${last} aria-label=${words.steps} .value=${live(String(current))}
      @input=${slide} />
    <span aria-hidden="true">${current} / ${last}</span>`;
}
