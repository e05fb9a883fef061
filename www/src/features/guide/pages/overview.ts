/** The page of all lessons: ten cards, the exam and the rules. */
import { html } from "lit";
import guideWords from "../../../../../src/text/en/guide.json" with { type: "json" };
import words from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { counted, say, translated } from "../../../base/text/say.js";
import { styled } from "../../../cluster/ui/styled.js";
import { ESSENTIALS, EXAM } from "../chapters/course.js";
import { minutesOf, screenOf, stepsIn } from "../chapters/outline.js";
import type { School } from "../chapters/school.js";
import { type BigButton, bigButton } from "../panel/big-button.js";
import { examStatus } from "./exam.js";
import { picture, RULES_PICTURE } from "./pictures.js";
import type { Sheet } from "./sheet.js";

const LESSONS = Array.from({ length: EXAM }, (_, chapter) => chapter);

/**
 * Returns the page that lists all lessons. `keeping` has the controls for saving and erasing the
 * progress.
 */
export function overview(school: School, keeping: unknown): Sheet {
  const done = LESSONS.filter((chapter) => school.progress.isDone(chapter)).length;
  const cards = (chapters: number[]) => chapters.map((chapter) => lessonCard(school, chapter));
  return {
    head: html`<div class="where"><span>${words.learn}</span></div>`,
    words: html`<h2>${words.ten_lessons}</h2>
      <p>${words.course_about}</p>
      <div class="meter" aria-hidden="true">${LESSONS.map((chapter) => segment(school, chapter))}</div>
      <p class="muted small">${say(words.lessons_done, { done, whole: EXAM })}</p>`,
    buttons: bigButton(continueButton(school)),
    note: html`<p><b>${words.know_some}</b><br />${words.start_anywhere}</p>
      ${keeping}`,
    main: html`<h3>${words.essentials} <span>${words.essentials_about}</span></h3>
      <ol class="cards">${cards(LESSONS.slice(0, ESSENTIALS))}</ol>
      <h3>${words.further} <span>${words.further_about}</span></h3>
      <ol class="cards">${cards(LESSONS.slice(ESSENTIALS))}</ol>
      <ul class="cards extras">${examCard(school)}${rulesCard(school)}</ul>`,
  };
}

function continueButton(school: School): BigButton {
  const chapter = school.currentLesson;
  if (chapter === undefined) {
    return {
      label: words.take_exam,
      look: "forward",
      press: () => school.openPage({ kind: "exam" }),
    };
  }
  const sentence =
    positionIn(school, chapter).screen > 0 ? words.continue_lesson : words.start_lesson;
  return {
    label: say(sentence, { number: chapter + 1 }),
    look: "forward",
    press: () => school.resume(chapter),
  };
}

/**
 * Returns the index of the screen at which a lesson was left, and the number of screens, including
 * the final rule card.
 */
function positionIn(school: School, chapter: number): { screen: number; count: number } {
  const sections = school.sectionsOf(chapter);
  const { place, step, isAtQuiz } = school.stopIn(chapter);
  const steps = stepsIn(sections);
  return {
    screen: isAtQuiz ? steps : Math.min(screenOf(sections, place.part, step), steps),
    count: steps + school.screensAfter(chapter),
  };
}

function segment(school: School, chapter: number) {
  const { screen, count } = positionIn(school, chapter);
  return html`<i ?data-done=${school.progress.isDone(chapter)} ${styled({ "--_part": `${(100 * screen) / count}%` })}></i>`;
}

function lessonCard(school: School, chapter: number) {
  const { title = "", about = "", quiz } = school.chapters[chapter] ?? {};
  return card({
    picture: chapter,
    number: chapter + 1,
    title: translated(title),
    about: translated(about),
    status: html`${say(words.minutes, { minutes: minutesOf(school.sectionsOf(chapter), quiz !== undefined) })} · ${lessonStatus(school, chapter)}`,
    isCurrent: chapter === school.currentLesson,
    open: () => school.resume(chapter),
  });
}

function lessonStatus(school: School, chapter: number) {
  const before = school.screensBefore(chapter);
  const { screen, count } = positionIn(school, chapter);
  const tasks = school.tasksOf(chapter);
  const solved = tasks.filter(({ place }) => school.progress.has(place)).length;
  if (school.progress.isDone(chapter)) {
    return html`<span class="good">✓ ${words.done}</span>`;
  }
  if (screen > 0) {
    return html`<span class="begun">${say(guideWords.step_of, { step: before + screen + 1, count: before + count })}</span>`;
  }
  return solved > 0
    ? say(words.tasks_solved, { solved, whole: tasks.length })
    : counted(words.steps, before + count);
}

function examCard(school: School) {
  const { title = "", about = "" } = school.chapters[EXAM] ?? {};
  const open = () => school.openPage({ kind: "exam" });
  return card({
    picture: EXAM,
    title: translated(title),
    about: translated(about),
    status: examStatus(school),
    open,
  });
}

function rulesCard(school: School) {
  const open = () => school.openPage({ kind: "rules" });
  return card({ picture: RULES_PICTURE, title: words.rules, about: words.rules_card, open });
}

interface Card {
  readonly picture: number;
  readonly number?: number;
  readonly title: string;
  readonly about: string;
  readonly status?: unknown;
  readonly isCurrent?: boolean;
  readonly open: () => void;
}

function card({ picture: index, number, title, about, status, isCurrent = false, open }: Card) {
  return html`<li>
    <button class="card" aria-current=${isCurrent ? "step" : "false"} @click=${open}>
      ${picture(index)} <span class="count">${number}</span>
      <span class="text"><b>${title}</b> <span>${about}</span> <span class="status">${status}</span></span>
    </button>
  </li>`;
}
