/**
 * Renders the parts of the guide that only an exercise has: the student number, the list of tasks,
 * and the solution code that the student submits.
 */
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import guideWords from "../../../../../src/text/en/guide.json" with { type: "json" };
import { counted, say } from "../../../base/text/say.js";
import { mayDeleteStorage } from "../../../cluster/ui/browser.js";
import { copyText } from "../../../cluster/ui/clipboard.js";
import { picker } from "../../../cluster/ui/files/pickers.js";
import { backIcon, nextIcon, playIcon, restartIcon } from "../../../cluster/ui/icons.js";
import type { GuidedController } from "../controller.js";
import type { GuideState } from "../guide-state.js";
import { gradedTasks, pointsOf } from "./exercise.js";
import type { Homework } from "./homework.js";
import { awaitingDialog, endPreview, isPreviewing } from "./preview.js";

/** Shows where the student is in the exercise, and their number, which they can correct. */
export function exerciseHeading(controller: GuidedController, state: GuideState) {
  const { guide } = controller;
  const { number, asksNumber } = state.exercise ?? {};
  return html`${isPreviewing(controller) ? backToEditing(controller) : nothing}<span class="place">${placeText(state)}</span>
    ${
      number === undefined || asksNumber
        ? nothing
        : html`<button class="plain student" title=${words.change_number} @click=${() => guide.homework.askNumber()}>
            <span>${say(words.number_is, { number })}</span>
          </button>`
    }`;
}

/** Renders the button with which a teacher returns from “Try it” to the dialog. */
function backToEditing(controller: GuidedController) {
  const leave = ({ currentTarget }: Event) => {
    controller.guide.close();
    endPreview(controller);
    awaitingDialog.add(controller);
    currentTarget?.dispatchEvent(new CustomEvent("explore", { bubbles: true, composed: true }));
  };
  return html`<button class="plain editing" @click=${leave}>${backIcon}<span>${words.back_to_editing}</span></button>`;
}

function placeText({ lesson, at, phase }: GuideState): string {
  const tasks = gradedTasks(lesson);
  const index = tasks.findIndex(({ step }) => step === at);
  const task = tasks[index];
  if (tasks.length < 2 || !task || phase === "over") {
    return tasks.length === 0 ? words.lesson : words.exercise;
  }
  const points = counted(words.points, task.points);
  return say(words.task_of, { number: index + 1, whole: tasks.length, points });
}

export function numberForm({ guide, state }: GuidedController) {
  const { number = "", code, fileStatus } = state.guide?.exercise ?? {};
  const start = (event: SubmitEvent) => {
    event.preventDefault();
    const fields = new FormData(event.target as HTMLFormElement);
    guide.homework.start(String(fields.get("number")).trim());
  };
  return html`<form class="number" @submit=${start}>
    <label>
      <b>${words.your_number}</b>
      <input name="number" autocomplete="off" required pattern=".*[0-9].*" maxlength="40" title=${words.number_needs_digit} .value=${number} />
    </label>
    <p class="muted">${code === undefined ? words.your_number_about : words.other_number_loses}</p>
    ${fileStatus ? html`<p role="alert">${fileStatus}</p>` : nothing}
    <button class="big">${words.start}</button>
  </form>`;
}

/**
 * Returns the buttons for a graded task or for the end of an exercise. Returns `undefined` if the
 * guide's usual buttons should be shown instead. A student gets the hints, but never the solution.
 */
export function exerciseButtons({ guide, run }: GuidedController, state: GuideState) {
  const { hints, solved, lesson, at, ended, made, phase, rests, exercise } = state;
  const task = lesson.steps[at]?.task;
  const hasSteps = lesson.steps.length > 1;
  const back = html`<button class="plain" aria-label=${guideWords.back} ?disabled=${at === 0 && phase !== "over"} @click=${() => guide.back()}>
    ${backIcon} <span>${guideWords.back}</span>
  </button>`;
  if (exercise && phase === "over") {
    return html`<div class="row">${back}</div>`;
  }
  if (!exercise || !task || task.guess || phase === "moving") {
    return undefined;
  }
  const counts = exercise.solvedSteps.includes(at);
  const goesOn = at + 1 < lesson.steps.length || gradedTasks(lesson).length > 1;
  const isFresh = made.length === 0 && phase === "waiting" && !rests && !ended && !solved;
  const big = (label: unknown, act: () => void, kind = "big line") =>
    html`<button class=${kind} @click=${act}>${label}</button>`;
  const small = (label: string, icon: unknown, act: () => void) =>
    html`<button class="plain" aria-label=${label} @click=${act}>${icon} <span>${label}</span></button>`;

  // In a student's own cluster the right moment to act may come later, so time can run before the first move.
  const other =
    isFresh && run?.offers.clocks !== false
      ? { label: words.let_time_run, icon: playIcon, act: () => guide.letRun() }
      : { label: guideWords.start_again, icon: restartIcon, act: () => guide.resume() };
  const main =
    counts && goesOn
      ? big(html`${guideWords.next} ${nextIcon}`, () => guide.next(), "big")
      : !solved && hints < task.hints.length
        ? big(guideWords.hint, () => guide.hint())
        : undefined;
  return html`${main ?? big(html`${other.icon} ${other.label}`, other.act)}
    <div class="row">
      ${hasSteps ? back : nothing}
      ${main ? small(other.label, other.icon, other.act) : nothing}
      ${goesOn && !counts ? small(guideWords.skip, nextIcon, () => guide.next()) : nothing}
    </div>`;
}

/**
 * Renders the summary at the end of an exercise, which lists each graded task and whether it is
 * solved. Returns `undefined` on any other screen.
 */
export function sheetSummary({ guide }: GuidedController, state: GuideState) {
  const { lesson, exercise, phase } = state;
  const tasks = gradedTasks(lesson);
  if (!exercise || phase !== "over" || tasks.length === 0) {
    return undefined;
  }
  return html`<h2>${lesson.title}</h2>
    <ol class="tasks">
      ${tasks.map(({ step, points }, index) => {
        const isSolved = exercise.solvedSteps.includes(step);
        return html`<li>
          <button class=${isSolved ? "solved" : ""} @click=${() => guide.show(step)}>
            <span>${lesson.steps[step]?.title ?? say(words.task, { number: index + 1 })}</span>
            <b>${isSolved ? `✓ ${counted(words.points, points)}` : words.not_solved}</b>
          </button>
        </li>`;
      })}
    </ol>
    ${exercise.code === undefined ? html`<p class="muted">${words.no_code_yet}</p>` : nothing}
    ${lesson.learned ? html`<p>${lesson.learned}</p>` : nothing}`;
}

/**
 * Renders the solution code that the student submits, with a button to copy it. The code is shown
 * after a task is solved, and at the end of the exercise.
 */
export function codeField({ lesson, exercise, solved, phase, at }: GuideState) {
  if (!exercise || exercise.asksNumber) {
    return nothing;
  }
  const { code, warning, solvedSteps, isUnstored } = exercise;
  if (solved && warning !== undefined && phase !== "over") {
    return html`<p class="not">${warning}</p>`;
  }
  const isShown = phase === "over" || (solvedSteps.includes(at) && (solved || phase === "waiting"));
  if (code === undefined || !isShown) {
    return nothing;
  }
  const whole = gradedTasks(lesson).length;
  const earned = { solved: solvedSteps.length, whole, ...pointsOf(lesson, solvedSteps) };
  const copy = async (event: Event) => {
    const button = event.currentTarget as HTMLElement;
    const isCopied = await copyText(code, button.parentElement?.querySelector("input"));
    button.textContent = isCopied ? words.copied : words.copy_by_hand;
  };
  // Recreate the button whenever the code changes, so that its label no longer says that the code
  // was copied.
  return html`<div class="code">
    <label>${words.code} <input readonly .value=${code} /></label>
    ${keyed(code, html`<button .textContent=${words.copy} @click=${copy}></button>`)}
    ${whole > 1 ? html`<small>${say(words.code_holds, earned)}</small>` : nothing}
    ${isUnstored ? html`<strong role="alert">${words.not_stored}</strong>` : nothing}
  </div>`;
}

/**
 * Renders the buttons that save the solutions as a file and open that file again. Only Raftarium's own page
 * has them: a host page collects solutions through `raft-solved`, which a file would bypass.
 */
export function workFile(homework: Homework, { lesson, exercise }: GuideState) {
  const isGraded = exercise && !exercise.asksNumber && gradedTasks(lesson).length > 0;
  if (!isGraded || !homework.keepsInBrowser) {
    return nothing;
  }
  const hasWork = exercise.code !== undefined;
  return html`<div class="work">
    ${hasWork && mayDeleteStorage() ? html`<p>${words.may_be_deleted}</p>` : nothing}
    ${hasWork ? html`<button @click=${() => homework.save()}>${words.save_work}</button>` : nothing}
    ${picker("file", words.open_work, ([named]) => named && homework.open(named.file))}
    <p aria-live="polite">${exercise.fileStatus ?? nothing}</p>
  </div>`;
}
