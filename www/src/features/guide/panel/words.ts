/** The heading and the text of the shown step. */
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import byHand from "../../../../../src/text/en/by-hand.json" with { type: "json" };
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import assigned from "../../../../../src/text/en/exercise.json" with { type: "json" };
import words from "../../../../../src/text/en/guide.json" with { type: "json" };
import lessons from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { spelled } from "../../../base/text/language.js";
import { counted, joined, say, translated } from "../../../base/text/say.js";
import { scenarioAfter } from "../../../base/text/scenarios.js";
import { situationOf } from "../../../base/text/situation.js";
import { space } from "../../../base/text/spacing.js";
import type { GuidedController } from "../controller.js";
import { factsOf } from "../decide/facts.js";
import { sheetSummary } from "../exercise/student.js";
import type { GuideState, Step } from "../guide-state.js";
import { hasForm, isFigure, lessonText } from "../state.js";
import { keepUnits, piecesOf, stepText, unbroken } from "../step-text.js";
import { watchText } from "../watch.js";
import { choices } from "./choices.js";
import { meansText } from "./means.js";

export function stepWords(controller: GuidedController, state: GuideState) {
  const { lesson, at, phase } = state;
  const step = lesson.steps[at];
  const summary = sheetSummary(controller, state);
  if (summary) {
    return summary;
  }
  if (phase === "left") {
    return leftWords(controller, state);
  }
  if (phase === "over") {
    const next = !state.isOwn && scenarioAfter(controller.state.shipped, controller.state.source);
    return html`<h2>${isFigure(state) ? words.end_of_figure : words.end_of_lesson}</h2>
      <p>${unbroken(lessonText(state, lesson.learned ?? step?.task?.learned ?? step?.say))}</p>
      ${mistakeNote(state)}
      ${next ? html`<p>${words.next_is}${space()}<b>${translated(next.title)}</b></p>` : nothing}`;
  }
  if (state.textUs !== undefined) {
    const text = watchText(controller.guide.school, state);
    return screen(lessonText(state, lesson.title), paragraph(text, unbroken(text)), "muted");
  }
  if (state.reached) {
    const text = lessonText(state, step?.task?.happened) || lessons.goal_reached;
    return screen(
      state.shown ? lessons.what_happened : lessons.you_did_it,
      html`${paragraph(text, stepText(controller, text))}
        <p><b>${lessons.which_rule}</b></p>
        ${choices(controller.guide, state, step?.task?.rule)}`,
    );
  }
  const text = lessonText(state, step?.say);
  return screen(
    lessonText(state, step?.title ?? lesson.title),
    html`${paragraph(text, stepText(controller, text))}
      ${mistakeNote(state)}
      ${step?.ruling && !state.guessed ? factsOf(step.ruling) : nothing}
      ${choices(controller.guide, state, step?.task?.guess)}
      ${step ? smallPrint(controller, state, step) : nothing}`,
  );
}

/** A screen reader speaks what is replaced. So the heading's element is replaced only when its words change. */
function screen(heading: string, body: unknown, look?: "muted") {
  return html`${keyed(heading, html`<h2 class=${look ?? nothing}>${unbroken(heading)}</h2>`)} ${body}`;
}

function paragraph(text: string, content: unknown) {
  return keyed(text, html`<p>${content}</p>`);
}

/**
 * Renders an invisible copy of each caption, so that the tallest decides where the buttons are. The style sheet
 * supplies the copies' text, so that a script which reads the figure finds only the shown caption.
 */
export function roomForCaptions({ lesson }: GuideState) {
  const copyOf = (text: string, styled: boolean) =>
    piecesOf(keepUnits(text)).map(({ text, names: [name] }) => {
      const look = name ? (styled ? `name ${name.kind}` : "unbroken") : "";
      return html`<span class=${look} data-text=${text}></span>`;
    });
  return lesson.steps.map(
    ({ title = lesson.title, say }) =>
      html`<div class="room"><h2>${copyOf(title, false)}</h2><p>${copyOf(say, true)}</p></div>`,
  );
}

function mistakeNote(state: GuideState) {
  const lead = isFigure(state) ? words.figure_mistake : words.lesson_mistake;
  return state.mistake
    ? html`<p class="mistake"><b>${lead}</b>${space()}${state.mistake}</p>`
    : nothing;
}

/**
 * Renders the text shown after the learner has deviated from the lesson: their move, and the
 * cluster's current situation.
 */
function leftWords({ state: { frame } }: GuidedController, state: GuideState) {
  const now = frame && situationOf(frame.view);
  const heading = isFigure(state) ? words.you_have_changed_the_run : words.you_have_left_the_lesson;
  const text = isFigure(state) ? words.not_in_the_captions : words.not_in_the_lesson;
  return html`<h2>${state.exercise ? assigned.not_allowed : heading}</h2>
    <p>${say(text, { did: spelled(state.did) })}</p>
    ${now ? html`<p><b>${words.now}</b>${space()}${joined("sentences", [now.first, now.more])}</p>` : nothing}`;
}

/** Says how to begin a task, and says if the task completes its lesson. */
function smallPrint({ guide: { school }, run }: GuidedController, state: GuideState, step: Step) {
  const { task } = step;
  const { place, at, used, guessed, solved } = state;
  if (!task) {
    return nothing;
  }
  const left = counted(counts.actions, Math.max(0, (task.actions ?? 0) - used));
  const isLimited = !task.guess && task.actions !== undefined;
  const sentences = [
    !task.guess && used === 0 && (run?.scenario.by_hand ? byHand.use_the_panel : meansText(step)),
    isLimited && say(words.actions_left, { actions: left }),
    isLimited && used === 0 && hasForm(state) && words.puts_are_free,
    (state.recalled || (!guessed && school.isAnsweredAt(place))) && lessons.answered_already,
    place &&
      !guessed &&
      !solved &&
      !state.shown &&
      school.isLastTask(place, at) &&
      lessons.last_task,
  ];
  // Each sentence keeps its place, so that a screen reader does not repeat it when another one goes.
  const places = sentences.map((text) => (text ? keyed(text, html`${text}${space()}`) : nothing));
  return sentences.some(Boolean) ? html`<p class="muted means">${places}</p>` : nothing;
}
