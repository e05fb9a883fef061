/** The exam's page. It starts the exam, and shows the result by theme with links to the lessons. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { counted, say, translated } from "../../../base/text/say.js";
import { nextIcon } from "../../../cluster/ui/icons.js";
import { EXAM } from "../chapters/course.js";
import type { Theme } from "../chapters/outline.js";
import { EARLIER_EDITIONS, questionsAsked } from "../chapters/outline.js";
import type { Answers, Sitting } from "../chapters/progress.js";
import type { School } from "../chapters/school.js";
import { bigButton } from "../panel/big-button.js";
import { head } from "../panel/whereabouts.js";
import type { Sheet } from "./sheet.js";

interface Result {
  readonly sitting: Sitting;
  readonly answers: Answers;
}

/**
 * Returns the exam's page. `keeping` has the controls for saving the progress, which students use
 * to submit their result.
 */
export function examPage(school: School, keeping: unknown): Sheet {
  const results = resultsOf(school);
  const latest = results.at(-1);
  const weak = school.themes.filter((theme) => isWeak(theme, latest));
  const lead = latest
    ? html`<h2>${words.your_result}</h2>
        <p class="score">${examStatus(school)}</p>
        <p>${weak.length > 0 ? counted(words.weak_themes, weak.length) : isComplete(school, latest.answers) ? words.no_weak_theme : nothing}</p>
        ${retakeNote(school)}`
    : html`<h2>${translated(school.chapters[EXAM]?.title ?? "")}</h2>
        <p>${say(words.exam_about, { count: questionsOf(school).length })}</p>`;
  const blind = start(school, "before");
  const isUnderWay = (school.openQuestion("after") ?? 0) > 0;
  const canContinueBlind = latest?.sitting !== "after" && (school.openQuestion("before") ?? 0) > 0;
  return {
    head: head(school, words.all_lessons),
    words: lead,
    buttons: bigButton({
      ...start(school, "after"),
      look: weak.length > 0 && !isUnderWay ? "line" : "forward",
    }),
    note: html`<p ?hidden=${latest !== undefined && !canContinueBlind}>
        <b>${words.not_learned_yet}</b><br />${words.exam_blind_about}
        <button class="link" @click=${blind.press}>${blind.label}</button>
      </p>
      ${keeping}`,
    main: html`<ul class="themes" aria-label=${words.themes}>
      ${school.themes.map((theme) => themeRow(school, theme, results))}
    </ul>`,
  };
}

/** Returns the latest score in words, or an empty text if there is none. */
export function examStatus(school: School): string {
  const answers = resultsOf(school).at(-1)?.answers ?? [];
  const score = scoreOf(answers);
  const sentence = isComplete(school, answers) ? words.right_of : words.right_so_far;
  return score.whole === 0 ? "" : say(sentence, score);
}

function scoreOf(answers: Answers): { right: number; whole: number } {
  return {
    right: answers.filter(Boolean).length,
    whole: answers.filter((right) => right !== undefined).length,
  };
}

function isComplete(school: School, answers: Answers): boolean {
  return scoreOf(answers).whole >= questionsAsked(answers, questionsOf(school)).length;
}

function retakeNote({ progress }: School) {
  const score = scoreOf(progress.exam("after").retake ?? []);
  return score.whole === 0 ? nothing : html`<p>${say(words.retake_so_far, score)}</p>`;
}

function questionsOf(school: School): number[] {
  return school.sectionsOf(EXAM).map(({ part }) => part);
}

/**
 * Returns the results of the exam taken before and after the lessons, as far as they exist. The
 * exam before the lessons has no result until its last question is answered.
 */
function resultsOf(school: School): Result[] {
  const last = questionsOf(school).at(-1) ?? 0;
  return (["before", "after"] as const)
    .map((sitting) => ({ sitting, answers: school.progress.answers(sitting) }))
    .filter(({ sitting, answers }) =>
      sitting === "before"
        ? answers[last] !== undefined || EARLIER_EDITIONS.includes(answers.length)
        : answers.length > 0,
    );
}

/**
 * Returns the label and the action that start a sitting, or continue it at its first unanswered
 * question.
 */
function start(school: School, sitting: Sitting): { label: string; press: () => void } {
  const open = school.openQuestion(sitting) ?? 0;
  const blind = sitting === "before";
  const press = () => school.sit(sitting);
  if (open > 0) {
    return {
      label: say(blind ? words.continue_blind : words.continue_exam, { number: open + 1 }),
      press,
    };
  }
  const isTaken = isComplete(school, school.progress.answers(sitting));
  return {
    label: blind ? words.start_blind : isTaken ? words.repeat_exam : words.start_exam,
    press,
  };
}

function isWeak({ questions }: Theme, result: Result | undefined): boolean {
  return questions.some((question) => result?.answers[question] === false);
}

function themeRow(school: School, theme: Theme, results: readonly Result[]) {
  const { title, questions, lesson } = theme;
  const weak = isWeak(theme, results.at(-1));
  const asked = results.filter(({ answers }) => questions.some((at) => answers[at] !== undefined));
  const scores = asked.map(({ sitting, answers }) => {
    const right = questions.filter((question) => answers[question]).length;
    const wrong = questions.filter((question) => answers[question] === false).length;
    // Show the correct marks first rather than in question order, so that they don't reveal the
    // answers for the exam after the lessons.
    const look = (mark: number) => (mark < right ? "right" : mark < right + wrong ? "wrong" : "");
    return html`<span class="marks">
      <span aria-hidden="true">${questions.map((_, mark) => html`<i class=${look(mark)}></i>`)}</span>
      ${say(results.length === 1 ? words.of : sitting === "before" ? words.of_before : words.of_after, { right, whole: questions.length })}
    </span>`;
  });
  return html`<li ?data-weak=${weak}>
    <div>
      <b>${translated(title)}</b>
      <p class="muted">${scores.length > 0 ? scores : counted(words.question_count, questions.length)}</p>
    </div>
    ${lesson === undefined ? nothing : lessonLink(school, lesson, weak)}
  </li>`;
}

function lessonLink(school: School, chapter: number, isWeak: boolean) {
  const number = chapter + 1;
  return isWeak
    ? html`<button title=${translated(school.chapters[chapter]?.title ?? "")} @click=${() => school.open(school.startOf(chapter))}>
        ${say(words.review_lesson, { number })} ${nextIcon}
      </button>`
    : html`<span class="muted">${say(words.lesson, { number })}</span>`;
}
