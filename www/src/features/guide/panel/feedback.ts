/**
 * Renders the feedback under the text: a verdict or a hint, and whether the learner should
 * act or watch.
 */
import { html, noChange, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../../src/text/en/guide.json" with { type: "json" };
import lessons from "../../../../../src/text/en/lessons.json" with { type: "json" };
import { spelled, type Wording } from "../../../base/text/language.js";
import { joined, say } from "../../../base/text/say.js";
import { space } from "../../../base/text/spacing.js";
import { playIcon, stepBackIcon } from "../../../cluster/ui/icons.js";
import { codeField } from "../exercise/student.js";
import type { Guide } from "../guide.js";
import type { GuideState, Task } from "../guide-state.js";
import { solutionText } from "../moves.js";
import { firstPut } from "../next-value.js";
import { hasForm, isTrying, lessonText, wrongIn } from "../state.js";
import { unbroken } from "../step-text.js";
import { watchText } from "../watch.js";

export function feedback(guide: Guide, state: GuideState) {
  return html`${verdict(state)}${latestHint(state)}${soFar(state)}${allHints(state)}${codeField(state)}${undo(guide, state)}${again(guide, state)}`;
}

/** A new verdict gets a new paragraph, because a screen reader speaks only what is replaced. */
function verdict(state: GuideState) {
  const { lesson, at, phase, solved, notYet, guessed, reached, place, did } = state;
  const task = lesson.steps[at]?.task;
  if (!task || phase === "over" || (guessed && (phase === "showing" || place?.blind))) {
    return nothing;
  }
  if (guessed) {
    return guessVerdict(state, task);
  }
  if (solved) {
    return success(state, task);
  }
  if (phase === "showing" && did) {
    return keyed(spelled(did), html`<p class="hint">${sentences(state, did)}</p>`);
  }
  if (notYet === undefined) {
    return nothing;
  }
  const reason = sentences(state, state.outcome, notYet);
  const lead = reached ? lessons.not_quite : state.ended ? words.cannot_be_won : words.not_yet;
  return keyed(
    spelled(notYet),
    task.reads !== undefined && !state.ended
      ? html`<p class="hint">${reason}</p>`
      : html`<p class="not"><b>${lead}</b>${space()}${reason}</p>`,
  );
}

/** A verdict hides the hint only from the eye. A hint that left the page would be spoken again on its return. */
function latestHint(state: GuideState) {
  const { hints, notYet } = state;
  const look = notYet === undefined ? "hint latest" : "unseen";
  return hints > 0 && isTrying(state)
    ? keyed(hints, html`<p class=${look}>${hintText(state, hints)}</p>`)
    : nothing;
}

/**
 * Lets the learner read every given hint again. The list opens by itself at a fresh start, from which the hints
 * lead to the goal.
 */
function allHints(state: GuideState) {
  const { hints, notYet, made, corrected } = state;
  const hasUnseenHint = hints > (notYet === undefined ? 1 : 0);
  if (!isTrying(state) || !hasUnseenHint) {
    return nothing;
  }
  const isFresh = made.length === 0 && !corrected;
  return html`<details class="hints" .open=${isFresh || noChange}>
    <summary>${words.all_hints}</summary>
    ${Array.from({ length: hints }, (_, index) => html`<p>${hintText(state, index + 1)}</p>`)}
  </details>`;
}

function hintText(state: GuideState, hint: number) {
  const hints = state.lesson.steps[state.at]?.task?.hints ?? [];
  return html`<b>${say(words.hint_of, { hint, count: hints.length })}</b>${space()}${sentences(state, hints[hint - 1])}`;
}

function soFar(state: GuideState) {
  const { outcome, missing, phase } = state;
  return missing === undefined || phase !== "waiting"
    ? nothing
    : html`<p class="so-far"><b>${words.so_far}</b>${space()}${sentences(state, outcome, missing)}</p>`;
}

/** Renders whether a guess was correct, followed by the outcome and the lesson to draw from it. */
function guessVerdict(state: GuideState, { happened, learned }: Task) {
  const { solved, notYet, outcome } = state;
  const explanation = joined("sentences", [
    lessonText(state, happened),
    lessonText(state, learned),
  ]);
  if (solved) {
    return html`<p class="yes"><b>${lessons.right}</b>${space()}${sentences(state, explanation)}</p>`;
  }
  return html`<p class="not"><b>${lessons.not_quite}</b>${space()}${sentences(state, mistakeIn(state), notYet ?? explanation, outcome)}
    ${notYet && explanation ? html`<span class="explanation">${sentences(state, explanation)}</span>` : nothing}</p>`;
}

/**
 * Names the answer that the verdict is about, since it may have scrolled out of sight. In “Be a replica”,
 * the outcome names it.
 */
function mistakeIn(state: GuideState): string | undefined {
  const { lesson, at, chosen } = state;
  const { task, ruling } = lesson.steps[at] ?? {};
  const mistake = task?.guess && wrongIn(task.guess, chosen);
  return mistake && !ruling && !state.recalled
    ? say(mistake.right ? lessons.you_missed : lessons.you_chose, {
        answer: lessonText(state, mistake.say),
      })
    : undefined;
}

/**
 * Renders the feedback for a solved task: the outcome, the lesson to draw from it, and the known
 * solution if it is shorter than the learner's. After a question about the rule, the outcome is
 * omitted, since the step's text has described it.
 */
function success(state: GuideState, task: Task) {
  const { shown, reached, made, outcome } = state;
  const praise = reached ? lessons.right : shown ? words.one_way : `✓ ${words.done}`;
  const isShorter = task.solution.length > 0 && task.solution.length < made.length;
  return html`<p class="yes"><b>${praise}</b>${space()}${sentences(state, outcome, reached ? undefined : task.happened, task.learned)}</p>
    ${isShorter && !shown ? html`<p class="way">${lessons.short_way}${space()}${sentences(state, solutionText(task, state))}</p>` : nothing}`;
}

/**
 * Renders a note that tells the learner either to watch the cluster or to make the next move. It needs its own
 * paragraph, or Chromium makes a screen reader repeat the hint with it.
 */
export function turn(guide: Guide, state: GuideState) {
  const { rests, phase, notYet, undone, solved, guessed, made, lesson, at } = state;
  const isAstray = notYet !== undefined || undone;
  if (rests && phase === "waiting" && !(notYet && lesson.steps[at]?.task?.reads)) {
    const invitation = isAstray ? words.go_on_or_again : words.paused;
    return html`<div class="turn">
      <p>${hasMoveLeft(state) ? invitation : words.paused_without_move}</p>
      ${isAstray && made.length > 0 ? undoButton(guide) : nothing}
      <button @click=${() => guide.letRun()}>${playIcon} ${words.let_time_run}</button>
    </div>`;
  }
  const runs = (phase === "trying" && !solved) || (phase === "showing" && guessed);
  return runs
    ? html`<div class="turn"><p>${unbroken(watchText(guide.school, state))}</p></div>`
    : nothing;
}

/** Requests are not counted, so they remain a move. Every exercise has the form, even if its goal needs no request. */
function hasMoveLeft(state: GuideState): boolean {
  const task = state.lesson.steps[state.at]?.task;
  if (task?.actions === undefined || state.used < task.actions) {
    return true;
  }
  const usesForm = state.exercise ? firstPut(task) !== undefined : hasForm(state);
  return usesForm || task.offers.some((offer) => "request" in offer.do);
}

/** Renders “Undo” after an answer in “Be a replica”, and in a lost exercise, whose big button has other uses. */
function undo(guide: Guide, { lesson, at, guessed, phase, exercise, ended, made }: GuideState) {
  const canUndo = lesson.steps[at]?.ruling ? guessed : exercise && ended && made.length > 0;
  return canUndo && phase === "waiting"
    ? html`<div class="turn">${undoButton(guide)}</div>`
    : nothing;
}

/** Says why the big button is “Try again”. */
function again(guide: Guide, state: GuideState) {
  return hasMissedLastTask(guide, state)
    ? html`<p class="way">${state.shown ? lessons.shown_does_not_count : lessons.last_task}</p>`
    : nothing;
}

/** True if the task that would complete the lesson is over without credit: after a wrong answer, or a shown solution. */
export function hasMissedLastTask({ school }: Guide, state: GuideState): boolean {
  const { at, place, guessed, solved, shown, phase } = state;
  const isMissed = shown ? solved : guessed && !solved;
  const isOpen = place && school.isLastTask(place, at) && !school.progress.isDone(place.chapter);
  return Boolean(isMissed && isOpen && phase === "waiting");
}

function undoButton(guide: Guide) {
  return html`<button @click=${() => guide.undo()}>${stepBackIcon} ${lessons.undo}</button>`;
}

function sentences(state: GuideState, ...texts: (Wording | undefined)[]) {
  return unbroken(
    joined(
      "sentences",
      texts.map((text) => lessonText(state, spelled(text))),
    ),
  );
}
