/** “Make an exercise”: turns what the teacher has just done into a task for students, in a link, a tag or a file. */
import { html, nothing } from "lit";
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import status from "../../../../../src/text/en/status.json" with { type: "json" };
import { type GoalView, readLesson } from "../../../../pkg/raftarium.js";
import { say } from "../../../base/text/say.js";
import { errorText } from "../../../base/wasm/errors.js";
import { plain } from "../../../base/wasm/load.js";
import { closeIcon } from "../../../cluster/ui/icons.js";
import { coverMenu, openMenuAround, returnFocus } from "../../../cluster/ui/menu.js";
import { Part } from "../../../cluster/ui/part.js";
import { dialog } from "../../../cluster/ui/styles/dialog.css.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { type Basis, basisOf, type Draft, draftOf, fileOf, freshDraft, withGoal } from "./draft.js";
import { isExercise } from "./exercise.js";
import { type Beginning, beginningsOf, fields, liesIn } from "./fields.js";
import { formStyles } from "./form.css.js";
import {
  type GoalName,
  goalNamesFor,
  goalOf,
  isAboutWrite,
  type KnownGoal,
  nameOf,
} from "./goals.js";
import { handOut, type Said } from "./hand-out.js";
import { basisFor, withFixedOffers } from "./handed-out.js";
import { awaitingDialog, beginPreview } from "./preview.js";
import { reachOf } from "./reach.js";
import { badBeginning, beyondReach, doubtOf, trialText, wayOf } from "./solvable.js";
import { hasFailed, stepsUs, type Trial, tryNumbers } from "./trial.js";
import { Typing } from "./typing.js";
import {
  draftWith,
  fieldError,
  numberProblem,
  textProblem,
  type Values,
  valuesOf,
  writeProblem,
} from "./values.js";

/**
 * The delay from the teacher's last keystroke until the exercise is tried with many student
 * numbers.
 */
const TRIAL_DELAY_MS = 300;

export class RaftExerciseDialog extends Part {
  static override properties = {
    basis: { state: true },
    values: { state: true },
    draft: { state: true },
    reached: { state: true },
    alone: { state: true },
    problem: { state: true },
    saved: { state: true },
    said: { state: true },
    trial: { state: true },
  };
  static override readonly draws = ["run"] as const;
  declare private basis: Basis | undefined;
  declare private values: Values;
  /** The latest draft that could be read from the fields. */
  declare private draft: Draft;
  /**
   * The status of each goal when the teacher's actions are replayed from the beginning of the
   * exercise.
   */
  declare private reached: readonly GoalView[];
  /**
   * The status of each goal if no action is made after the exercise begins. The predefined goals
   * come first, and the last item is the draft's goal.
   */
  declare private alone: readonly GoalView[];
  /** The error message about the fields, or an empty string. */
  declare private problem: string;
  /** The draft that was last saved as a Hugo shortcode file. */
  declare private saved: Draft | undefined;
  /** The outcome of the latest button. The status line is behind the dialog. */
  declare private said: Said | undefined;
  /**
   * The results so far of testing the exercise with many student numbers. Only set if each student
   * gets their own seed.
   */
  declare private trial: Trial | undefined;
  /** Aborts the running test of student numbers. */
  #trying: AbortController | undefined;
  /** The task, as `taskOf` describes it, whose trial has failed for this basis. */
  #failedTask: string | undefined;
  /** The world that the draft was made from. */
  #made: RunningWorld | undefined;
  /** The draft without the teacher's input, or the one that was handed out. */
  #first!: Draft;
  /** True if `#first` was handed out, so that the fields no longer follow the run. */
  #isFixed = false;
  /** The same, when the dialog was opened. A note that appeared with a press would move the pressed button. */
  #opensFixed = false;
  #typing!: Typing;
  #beginnings: readonly Beginning[] = [];
  /** True if the edited exercise has instructions of its own, so they must not be regenerated. */
  #hasOwnText = false;
  /** The reason why no exercise can begin at the draft's starting point. */
  #badBeginning: string | undefined;
  /** The simulated time that `reached` and `alone` cover, if it is shorter than the limit. */
  #checkedUs: number | undefined;

  static override styles = [shared, dialog, formStyles];

  constructor() {
    super();
    this.reached = [];
    this.alone = [];
    this.problem = "";
  }

  override render() {
    return html`<button part="opener" title=${words.make_about} @click=${this.#open}>${words.make}</button>
      <div popover role="dialog" tabindex="-1" aria-labelledby="title" @beforetoggle=${this.#toggling} @keydown=${this.#keydown}>
        <header>
          <h2 id="title">${words.make}</h2>
          <button class="plain" aria-label=${words.close} @click=${this.#close}>${closeIcon}</button>
        </header>
        ${this.basis ? this.#content(this.basis) : nothing}
      </div>`;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#trying?.abort();
  }

  /** Opens the dialog after “Try it”, as soon as the teacher's run is back at its moment. */
  drawFrame(): void {
    const { controller } = this;
    if (this.hasUpdated && !controller.state.seeking && awaitingDialog.delete(controller)) {
      openMenuAround(this);
      this.#open();
    }
  }

  #content(basis: Basis) {
    const { controller, values, draft, problem, trial } = this;
    const isReached = (name: GoalName) => this.#isReached(name);
    const form = fields({
      beginnings: this.#beginnings,
      values,
      draft,
      isReached,
      onChange: (change) => this.#change(basis, change),
    });
    const verdict = problem === "" && this.#verdict(basis);
    const text = fileOf(basis, draft);
    const exercise = {
      text,
      title: draft.title,
      isWaiting: trial?.isRunning ?? false,
      said: this.said,
      onSaid: (said: Said) => {
        this.said = said;
      },
      onHandOut: () => this.#noteHandedOut(basis),
      isSaved: this.saved === draft,
      onSaved: () => {
        this.saved = draft;
      },
      onTry: (text: string) => this.#try(basis, text),
      onSkip: () => {
        this.#change(basis, { ownSeed: false });
        // The pressed button disappears.
        this.renderRoot.querySelector<HTMLElement>("[name=own_seed]")?.focus();
      },
    };
    const hasTest = controller.run?.scenario.test !== undefined;
    return html`${this.#clearing()}${form}
      ${hasTest ? html`<p>${status.score_stays}</p>` : nothing}
      <div class="verdict">
        <p role="alert">${problem}</p>
        <div role="status" aria-busy=${trial?.isRunning ?? false}>
          <p>${verdict || nothing}</p>
          ${problem === "" && this.#typing.differsFrom(text) ? html`<p><b>${words.other_exercise}</b></p>` : nothing}
          ${trialText(trial).map((text) => html`<p>${text}</p>`)}
          ${problem === "" && !draft.ownSeed ? html`<p>${this.#failedTask === taskOf(draft) ? words.shared_after_trial : words.shared}</p>` : nothing}
        </div>
      </div>
      ${problem === "" ? handOut(controller, exercise) : nothing}`;
  }

  #clearing() {
    const clear = () => {
      this.#typing.clear();
      this.basis = undefined;
      this.#open();
    };
    const isFromOtherRun = this.#typing.isFromOtherRun(this.controller.run);
    if (!isFromOtherRun && !this.#opensFixed) {
      return nothing;
    }
    return html`<div class="buttons">
      <p class="muted">${this.#opensFixed ? words.handed_out : words.from_other_run}</p>
      <button @click=${clear}>${words.clear}</button>
    </div>`;
  }

  #verdict(basis: Basis): string {
    if (this.#checkedUs !== undefined) {
      return say(words.partly_checked, { checked: this.#checkedUs / 1e6 });
    }
    return doubtOf(basis, this.draft, this.reached.at(-1)) ?? words.solvable;
  }

  /**
   * Starts testing the draft with many student numbers, if each student gets their own seed.
   * Cancels any earlier test.
   */
  #startTrial(basis: Basis): void {
    const { draft } = this;
    this.#trying?.abort();
    this.trial = undefined;
    if (!draft.ownSeed || this.problem !== "") {
      return;
    }
    this.#trying = new AbortController();
    const { signal } = this.#trying;
    const report = (trial: Trial) => {
      if (signal.aborted) {
        return;
      }
      this.trial = trial;
      if (this.#chosenSeed() === undefined && hasFailed(trial)) {
        this.#failedTask = taskOf(draft);
        this.#read(basis);
      }
    };
    report({ isRunning: true, tried: 0, idle: [], unsolved: [], unlike: [], hasWay: true });
    const way = wayOf(basis, draft, this.reached.at(-1));
    const start = () =>
      tryNumbers(fileOf(basis, draft), way, signal, report).catch((error: unknown) => {
        if (!signal.aborted) {
          this.trial = undefined;
          this.problem = errorText(error);
        }
      });
    setTimeout(start, TRIAL_DELAY_MS);
  }

  /** Returns whether each student gets a cluster of their own, or `undefined` while that is left to the trial. */
  #chosenSeed(): boolean | undefined {
    const { values, choice } = this.#typing;
    const { original, ownSeed } = this.#first;
    return values.ownSeed ?? (original || this.#isFixed ? ownSeed : choice?.ownSeed);
  }

  #noteHandedOut(basis: Basis): void {
    this.#first = withFixedOffers(basis, this.draft);
    this.#isFixed = true;
    this.#typing.noteHandedOut({ run: this.#made, basis, draft: this.#first });
  }

  /** Opens the exercise as a student would see it. */
  #try(basis: Basis, exercise: string): void {
    const { controller } = this;
    const hasSolution = doubtOf(basis, this.draft, this.reached.at(-1)) === undefined;
    this.#typing.noteTried(controller, { run: this.#made, basis, draft: this.draft });
    this.#close();
    this.dispatchEvent(new CustomEvent("raft-learn", { bubbles: true, composed: true }));
    beginPreview(controller, { exercise, hasSolution });
  }

  /** True if the teacher's actions reach this goal, and the goal is not reached without them. */
  #isReached(name: GoalName): boolean {
    const at = goalNamesFor(this.draft.offers).indexOf(name as KnownGoal);
    return isSeen(this.reached[at]) && !isSeen(this.alone[at]);
  }

  readonly #toggling = (event: ToggleEvent) => {
    coverMenu(event);
    returnFocus(event);
    if (event.newState === "closed") {
      this.#trying?.abort();
    }
  };

  readonly #close = () => {
    this.renderRoot.querySelector<HTMLElement>("[popover]")?.hidePopover();
  };

  readonly #keydown = (event: KeyboardEvent) => {
    if (event.key === "Escape") {
      // The browser would also close the menu, whose line gets the focus back.
      event.preventDefault();
      event.stopPropagation();
      this.#close();
    }
  };

  readonly #open = () => {
    const { controller } = this;
    controller.pause();
    const { run } = controller;
    const recording = run?.look((world) => world.recording());
    const nowUs = controller.frame?.nowUs;
    if (!run || !recording || nowUs === undefined) {
      return;
    }
    const present = basisOf(recording, nowUs);
    const isSame =
      this.basis?.nowUs === present.nowUs &&
      JSON.stringify(this.basis.done) === JSON.stringify(present.done);
    if (this.basis && this.#made === controller.run && isSame) {
      // The dialog is reopened at the same moment of the same run, so its results still hold.
      this.#show(this.basis);
      return;
    }
    this.#made = controller.run;
    const kept = this.#kept(present);
    this.#typing = Typing.of(controller, present, kept?.original);
    const { handedOut } = this.#typing;
    const fixedBasis = handedOut && basisFor(handedOut, present, run);
    const fixed = fixedBasis && handedOut.draft;
    const basis = fixedBasis ?? present;
    this.#isFixed = fixed !== undefined;
    const name = kept && nameOf(kept.goal)?.name;
    this.#hasOwnText = kept !== undefined && !(name && withGoal(name, kept).say === kept.say);
    this.draft = fixed ?? kept ?? freshDraft(basis);
    this.#look(basis);
    const reached = goalNamesFor(this.draft.offers).find((name) => this.#isReached(name));
    if (!fixed && !kept && reached) {
      this.draft = withGoal(reached, this.draft);
      this.#look(basis);
    }
    this.#first = this.draft;
    const { beginning, ...others } = this.#typing.values;
    if (beginning && !liesIn(basis, beginning)) {
      this.#typing.values = others;
    }
    const chosen = this.#typing.values.beginning ?? (fixed && valuesOf(fixed).beginning);
    this.#beginnings = beginningsOf(basis, this.#first, chosen, run);
    this.trial = undefined;
    this.#failedTask = undefined;
    this.basis = basis;
    this.#show(basis);
  };

  #show(basis: Basis): void {
    this.said = undefined;
    this.#opensFixed = this.#isFixed;
    if (this.trial?.isRunning) {
      // Closing the dialog has stopped it.
      this.trial = undefined;
    }
    this.#read(basis);
    const popover = this.renderRoot.querySelector<HTMLElement>("[popover]");
    popover?.showPopover();
    popover?.focus();
  }

  /**
   * Returns a draft of the running exercise, for the shown task or else the first graded task.
   * Returns `undefined` if no exercise runs, or if it has no graded task.
   */
  #kept(basis: Basis): Draft | undefined {
    const { source, run, guide } = this.controller.state;
    if (!isExercise(source)) {
      return undefined;
    }
    return run?.look(() => {
      const lesson = readLesson(plain(source) as string);
      return draftOf(lesson, guide?.at ?? 0, stepsUs(lesson), basis);
    });
  }

  /** Computes which goals are reached with the teacher's actions, and which without any action. */
  #look(basis: Basis): void {
    const { draft } = this;
    const goals = [
      ...goalNamesFor(draft.offers).map((name) => goalOf(name, draft.write)),
      draft.goal,
    ];
    const lengthUs = Math.round(draft.seconds * 1e6);
    // Simulate to the end of the exercise's time, so that the teacher need not wait for the actions
    // to take effect.
    const { recording } = basis;
    const after = (count: number) => {
      const run = { ...recording, interventions: basis.done.slice(0, count) };
      return this.controller.run?.look(() => reachOf(run, goals, draft.fromUs, lengthUs));
    };
    const reached = after(basis.done.length);
    const alone = after(draft.before);
    this.reached = reached?.goals ?? [];
    this.alone = alone?.goals ?? [];
    const cutUs = [reached, alone].flatMap((reach) => reach?.onlyUs ?? []);
    this.#checkedUs = cutUs.length > 0 ? Math.min(...cutUs) : undefined;
    this.#badBeginning = this.controller.run?.look(() => badBeginning(basis, draft));
  }

  /** Returns the reason why the draft is not a usable exercise, or an empty string. */
  #objection(): string {
    if (this.#badBeginning !== undefined) {
      return this.#badBeginning;
    }
    const replicas = this.controller.frame?.view.replicas.length ?? Number.POSITIVE_INFINITY;
    return isSeen(this.alone.at(-1))
      ? words.by_itself
      : (beyondReach(this.draft.goal, replicas) ?? "");
  }

  #change(basis: Basis, change: Partial<Values>): void {
    const { goal, write } = this.values;
    // The teacher's text describes this goal, so further actions must not select another.
    const described =
      "say" in change && this.#isReached(goal)
        ? { goal, ...(isAboutWrite(goal) && { write }) }
        : {};
    this.#typing.change({ ...described, ...change }, this.controller.run);
    this.said = undefined;
    this.#read(basis);
  }

  /** Reads the fields into the draft, or shows what is wrong with them. */
  #read(basis: Basis): void {
    const last = this.draft;
    const typed = this.#typing.values;
    const values = { ...valuesOf(this.#first), say: last.say, ...typed };
    try {
      this.problem = numberProblem(typed) ?? this.#apply(basis, values);
    } catch (error) {
      this.problem = fieldError(error, values.goal);
    }
    // Without a solution there is nothing to try.
    const mayPass = isSeen(this.reached.at(-1)) && this.#failedTask !== taskOf(this.draft);
    const ownSeed = this.#chosenSeed() ?? mayPass;
    this.draft = { ...this.draft, ownSeed };
    this.values = { ...values, say: typed.say ?? this.draft.say, ownSeed };
    if (!this.trial || !ownSeed || this.problem !== "" || taskOf(this.draft) !== taskOf(last)) {
      this.#startTrial(basis);
    }
  }

  /** Makes the draft from the values. Returns the reason why it is not a usable exercise, or an empty string. */
  #apply(basis: Basis, values: Values): string {
    const last = this.draft;
    const typed = draftWith(values, this.#first);
    // Another task may need other offers than the one that was handed out.
    const draft = taskOf(typed) === taskOf(this.#first) ? typed : { ...typed, buttons: undefined };
    const hasOwnText = this.#hasOwnText || this.#typing.values.say !== undefined;
    this.draft = hasOwnText || values.goal === "own" ? draft : withGoal(values.goal, draft);
    if (taskOf(draft) !== taskOf(last)) {
      this.#look(basis);
    }
    const problem = textProblem(this.draft) ?? writeProblem(values);
    if (problem === undefined) {
      readLesson(fileOf(basis, this.draft));
    }
    return problem ?? this.#objection();
  }
}

/** Describes the parts of a draft on which its simulations depend, for a comparison. */
function taskOf({ before, fromUs, seconds, goal, write, may, actions }: Draft): string {
  return JSON.stringify([before, fromUs, seconds, goal, write, may, actions]);
}

function isSeen(goal: GoalView | undefined): boolean {
  return Boolean(goal?.since);
}
