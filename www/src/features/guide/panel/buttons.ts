/** The big button of the shown step, and the small ones beside it. */
import { html, nothing } from "lit";
import assigned from "../../../../../src/text/en/exercise.json" with { type: "json" };
import words from "../../../../../src/text/en/guide.json" with { type: "json" };
import lessons from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { scenarioAfter } from "../../../base/text/scenarios.js";
import {
  backIcon,
  exploreIcon,
  restartIcon,
  stepBackIcon,
  stepIcon,
} from "../../../cluster/ui/icons.js";
import { EXAM } from "../chapters/course.js";
import type { GuidedController } from "../controller.js";
import { exerciseButtons, numberForm } from "../exercise/student.js";
import type { Guide } from "../guide.js";
import type { GuideState } from "../guide-state.js";
import { answersAtOnce, isFigure, isTrying, questionOf } from "../state.js";
import { type BigButton, bigButton } from "./big-button.js";
import { hasMissedLastTask } from "./feedback.js";

/**
 * Renders the buttons of the shown step. `explore` leaves the guide for the laboratory. If `instead` is
 * given, it takes the place of the big button.
 */
export function buttons(
  controller: GuidedController,
  state: GuideState,
  explore: () => void,
  instead?: BigButton,
) {
  const { exercise, phase } = state;
  if (exercise?.asksNumber) {
    return numberForm(controller);
  }
  const isAside = phase === "left" || questionOf(state) !== undefined;
  const ofExercise = isAside ? undefined : exerciseButtons(controller, state);
  if (ofExercise) {
    return ofExercise;
  }
  return html`${bigButton(instead ?? mainButton(controller, state))}${smallButtons(controller.guide, state, explore)}`;
}

function mainButton(controller: GuidedController, state: GuideState): BigButton {
  const { guide } = controller;
  const { phase, exercise, place, chosen, guessed } = state;
  if (phase === "left") {
    const back = isFigure(state) ? words.back_to_the_captions : words.back_to_the_lesson;
    const label = exercise ? assigned.back_to_the_exercise : back;
    return { label, press: () => guide.resume() };
  }
  if (phase === "over") {
    return state.isOwn
      ? { label: words.start_again, look: "line", icon: restartIcon, press: () => guide.show(0) }
      : afterScenario(controller);
  }
  if (questionOf(state) && answersAtOnce(state)) {
    return { label: lessons.choose_an_answer, press: undefined };
  }
  if (questionOf(state)) {
    const label = place?.blind ? nextLabel(guide, state) : lessons.check;
    return { label, press: chosen.length === 0 ? undefined : () => guide.check() };
  }
  if (hasMissedLastTask(guide, state)) {
    return { label: lessons.try_again, icon: restartIcon, press: () => guide.resume() };
  }
  if (isTrying(state)) {
    return state.ended
      ? { label: lessons.undo, icon: stepBackIcon, press: () => guide.undo() }
      : { label: helpLabel(state), look: "line", press: () => guide.hint() };
  }
  return {
    label: nextLabel(guide, state),
    look: "forward",
    press: phase === "showing" && !guessed ? undefined : () => guide.next(),
    fillMs: phase === "moving" ? state.wholeMs : undefined,
  };
}

/**
 * Returns the button at the end of a scenario, which opens the next scenario. After the last scenario, and
 * after the scenario that opens lesson 1, the button opens the list of lessons instead.
 */
function afterScenario(controller: GuidedController): BigButton {
  const { shipped, source } = controller.state;
  const { school } = controller.guide;
  const isOpening = source === school.chapters[0]?.parts[0];
  const next = isOpening ? undefined : scenarioAfter(shipped, source);
  if (next) {
    return { label: words.next_scenario, look: "forward", press: () => controller.open(next.name) };
  }
  return {
    label: words.to_the_lessons,
    look: "forward",
    press: () => school.openPage({ kind: "lessons" }),
  };
}

function smallButtons(guide: Guide, state: GuideState, explore: () => void) {
  const { phase, at, place, exercise } = state;
  if (phase === "left") {
    return exercise
      ? nothing
      : html`<div class="row">
          <button class="plain" @click=${explore}>${exploreIcon} ${words.go_on_exploring}</button>
        </div>`;
  }
  const { school } = guide;
  const canGoBack =
    school.stepFrom(place, at, -1) >= 0 ||
    phase === "over" ||
    (place && (school.neighbour(place, -1) || school.followsOpening(place)));
  return html`<div class="row">
    <button class="plain back" aria-label=${words.back} title=${words.back} ?disabled=${!canGoBack} @click=${() => guide.back()}>
      ${backIcon} <span>${words.back}</span>
    </button>
    ${besideBack(guide, state)}
  </div>`;
}

function besideBack(guide: Guide, state: GuideState) {
  const onwards = (label: string) =>
    html`<button class="plain" aria-label=${label} title=${label} @click=${() => guide.next()}>
      <span>${label}</span> ${stepIcon}
    </button>`;
  if (hasMissedLastTask(guide, state)) {
    return onwards(words.next);
  }
  return isTrying(state)
    ? html`<button class="plain" aria-label=${words.start_again} title=${words.start_again} @click=${() => guide.resume()}>
          ${restartIcon} <span>${words.start_again}</span>
        </button>
        ${onwards(words.skip)}`
    : html`<button class="plain again" aria-label=${words.watch_again} title=${words.watch_again} @click=${() => guide.again()}>${restartIcon}</button>`;
}

function helpLabel({ lesson, at, hints }: GuideState): string {
  return hints < (lesson.steps[at]?.task?.hints.length ?? 0) ? words.hint : words.show_me_how;
}

function nextLabel({ school }: Guide, { place, guessed, phase }: GuideState): string {
  const leavesQuestion = place?.chapter === EXAM && phase === "waiting" && (guessed || place.blind);
  if (!leavesQuestion) {
    return words.next;
  }
  return school.neighbour(place, 1) ? lessons.next_question : lessons.see_result;
}
