/**
 * Renders the header of the text column: the lesson's title as a button that opens the list of
 * lessons, and a progress dot for each screen.
 */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/guide.json" with { type: "json" };
import lessons from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { say, translated } from "../../../base/text/say.js";
import { listIcon } from "../../../cluster/ui/icons.js";
import { EXAM } from "../chapters/course.js";
import { screenOf, stepsIn } from "../chapters/outline.js";
import type { School } from "../chapters/school.js";
import type { GuidedController } from "../controller.js";
import { exerciseHeading } from "../exercise/student.js";
import type { GuideState } from "../guide-state.js";

interface Dots {
  readonly at: number;
  readonly count: number;
}

/** Renders the column's header (title and progress dots) for the current step. */
export function whereabouts(controller: GuidedController, state: GuideState) {
  const { school, standsAlone } = controller.guide;
  const { lesson, at, place, exercise } = state;
  const ownDots = { at, count: lesson.steps.length };
  if (exercise) {
    return html`<div class="where"><div>${exerciseHeading(controller, state)}</div>${dots(ownDots)}</div>`;
  }
  if (state.isOwn || (standsAlone && !place)) {
    return html`<div class="where">${dots(ownDots)}</div>`;
  }
  if (!place) {
    return head(school, lessons.all_lessons, ownDots);
  }
  const practice = school.practiceOf(place.chapter);
  if (practice.some(({ part }) => part === place.part)) {
    return head(school, practiceLabel(place.chapter), {
      at: screenOf(practice, place.part, at),
      count: stepsIn(practice),
    });
  }
  const sections = school.sectionsOf(place.chapter);
  const screen = screenOf(sections, place.part, at);
  if (place.chapter !== EXAM) {
    return lessonHead(school, place.chapter, screen);
  }
  const count = stepsIn(sections);
  return head(school, say(lessons.exam, { number: screen + 1, whole: count }), {
    at: screen,
    count,
  });
}

/**
 * Renders the column's header for one screen of a lesson. `screen` defaults to the last screen,
 * which has the rule card.
 */
export function lessonHead(school: School, chapter: number, screen?: number) {
  const steps = stepsIn(school.sectionsOf(chapter));
  const title = translated(school.chapters[chapter]?.title ?? "");
  const label = html`<b>${say(lessons.lesson, { number: chapter + 1 })}</b> ${title}`;
  const before = school.screensBefore(chapter);
  const count = steps + school.screensAfter(chapter);
  return head(school, label, { at: before + (screen ?? count - 1), count: before + count });
}

export function practiceLabel(chapter: number) {
  return html`<b>${say(lessons.lesson, { number: chapter + 1 })}</b> ${lessons.more_practice}`;
}

/**
 * Renders a column header with the given label and optional progress dots. Clicking the label opens
 * the list of lessons.
 */
export function head(school: School, label: unknown, position?: Dots) {
  return html`<div class="where">
    <button class="plain" title=${lessons.all_lessons} @click=${() => school.openPage({ kind: "lessons" })}>
      ${listIcon}<span>${label}</span>
    </button>
    ${position ? dots(position) : nothing}
  </div>`;
}

function dots({ at, count }: Dots) {
  const look = (screen: number) => (screen < at ? "done" : screen === at ? "now" : "");
  return count < 2
    ? nothing
    : html`<span class="dots" role="img" aria-label=${say(words.step_of, { step: at + 1, count })}>
        ${Array.from({ length: count }, (_, screen) => html`<i class=${look(screen)}></i>`)}
      </span>`;
}
