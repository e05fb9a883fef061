/**
 * Renders the choices of a question. The correct choices are marked once the result is shown, but
 * never in an exam that is taken before the lessons.
 */
import { html, nothing } from "lit";
import lessons from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { lettersIn } from "../../../picture/canvas/lines.js";
import { EXAM } from "../chapters/course.js";
import type { Guide } from "../guide.js";
import type { GuideState, Question } from "../guide-state.js";
import { lessonText, questionOf } from "../state.js";
import { unbroken } from "../step-text.js";
import { shuffled } from "./shuffle.js";

/** If a choice has more characters than this, each choice gets a row of its own. */
const SHORT_MAX = 16;

/** The order in which each of the exam's questions shows its choices. */
const orders = new WeakMap<Question, readonly number[]>();

export function choices(guide: Guide, state: GuideState, question: Question | undefined) {
  if (!question) {
    return nothing;
  }
  const { chosen, phase, guessed, solved, place, reached, notYet } = state;
  const isMarked = guessed ? phase === "waiting" && !place?.blind : solved;
  // A question about the rule stays open after a wrong answer, so only that answer is marked.
  const isRefused = reached && notYet !== undefined;
  const isOpen = questionOf(state) !== undefined;
  const isLong = question.answers.some(({ say }) => lettersIn(lessonText(state, say)) > SHORT_MAX);
  const order = place?.chapter === EXAM ? examOrder(question) : [...question.answers.keys()];
  // The state uses each choice's index in the lesson file, in whatever order the choices are shown.
  const button = (index: number) => {
    const { say, right } = question.answers[index] ?? {};
    const isChosen = chosen.includes(index);
    const mark = isMarked && right ? "✓" : (isMarked || isRefused) && isChosen && !right ? "✗" : "";
    const isMissed = isMarked && right && !isChosen && !state.recalled;
    return html`<button
      aria-pressed=${isChosen}
      ?disabled=${!isOpen}
      data-mark=${mark}
      ?data-missed=${isMissed}
      @click=${() => guide.choose(index)}
    >
      <span>${unbroken(lessonText(state, say))}</span> ${isMissed && question.several ? html`<b>${lessons.missed}</b>` : mark}
    </button>`;
  };
  return html`<p class=${question.several ? "muted" : "unseen"} id="how">${question.several ? lessons.choose_all : lessons.choose_one}</p>
    <div class="answers" ?data-long=${isLong} role="group" tabindex="-1" aria-labelledby="how">${order.map(button)}</div>`;
}

function examOrder(question: Question): readonly number[] {
  const { answers, several } = question;
  // Don't shuffle a numbered list, such as of replicas or entries, from which several can be chosen.
  // Its order reveals nothing, and it is easier to compare with the stage when sorted.
  const isRoster = several && new Set(answers.map(({ say }) => say.replace(/\d+/, ""))).size === 1;
  const order = orders.get(question) ?? (isRoster ? [...answers.keys()] : shuffled(answers.length));
  orders.set(question, order);
  return order;
}
