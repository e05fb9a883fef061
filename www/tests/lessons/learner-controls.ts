/** Reads and presses the guide's controls in Node, through their templates. */
import { withGuide } from "../../src/features/guide/controller.js";
import { buttons } from "../../src/features/guide/panel/buttons.js";
import { flawNote } from "../../src/features/guide/panel/flaw-note.js";
import { whereabouts } from "../../src/features/guide/panel/whereabouts.js";
import { RaftGuideBar } from "../../src/features/guide/raft-guide-bar.js";
import { listenersIn } from "../rendered.js";
import type { Learner } from "./learner.js";

/** Returns the templates of the whole text column, and of the bar under the stage. */
export function screenOf(learner: Learner): unknown[] {
  const controller = withGuide(learner.controller);
  const { state, column } = learner;
  return [
    whereabouts(controller, state),
    column,
    flawNote(controller, state),
    buttons(controller, state, () => undefined),
    Object.assign(new RaftGuideBar(), { controller }).render(),
  ];
}

/** Presses the big button, a choice, an offer or an action, and draws no frame. Exactly one must have the label. */
export function pressOnly(learner: Learner, label: string | RegExp): void {
  const [button, ...others] = listenersIn(screenOf(learner)).filter(
    ({ tag, text }) =>
      tag.startsWith("<button") && (typeof label === "string" ? text === label : label.test(text)),
  );
  if (!button || others.length > 0) {
    throw new Error(`There is not exactly one button “${label}”.`);
  }
  button.call({ detail: 1 });
}

/** Presses buttons in turn, and watches after each until the guide waits again. */
export function press(learner: Learner, ...labels: (string | RegExp)[]): void {
  for (const label of labels) {
    pressOnly(learner, label);
    learner.watch();
  }
}

/** Chooses all right answers of the shown question, or one wrong answer. */
export function choose({ guide, state }: Learner, isRight: boolean): void {
  const answers = [...(state.lesson.steps[state.at]?.task?.guess?.answers.entries() ?? [])];
  const fitting = answers.filter(([, { right }]) => Boolean(right) === isRight);
  for (const [index] of isRight ? fitting : fitting.slice(0, 1)) {
    guide.choose(index);
  }
}
