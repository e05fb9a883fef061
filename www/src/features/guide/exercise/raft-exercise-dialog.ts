/** “Make an exercise”: turns what the teacher has just done into a task for students, in a link, a tag or a file. */
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import words from "../../../../../src/text/en/exercise.json" with { type: "json" };
import { type GoalView, readLesson } from "../../../../pkg/raftarium.js";
import { errorText } from "../../../base/wasm/errors.js";
import { plain } from "../../../base/wasm/load.js";
import { closeIcon } from "../../../cluster/ui/icons.js";
import { returnFocus } from "../../../cluster/ui/menu.js";
import { Part } from "../../../cluster/ui/part.js";
import { dialog } from "../../../cluster/ui/styles/dialog.css.js";
import { shared } from "../../../cluster/ui/styles/shared.css.js";
import { outcome } from "../../../model/core/world/copies.js";
import type { RunningWorld } from "../../../model/core/world/running-world.js";
import {
  type Basis,
  basisOf,
  type Draft,
  draftOf,
  fileOf,
  freshDraft,
  WRITE,
  withGoal,
} from "./draft.js";
import { isExercise } from "./exercise.js";
import { fields, readFields } from "./fields.js";
import { formStyles } from "./form.css.js";
import { GOAL_NAMES, type GoalName, goalOf, type KnownGoal, nameOf } from "./goals.js";
import { handOut } from "./hand-out.js";
import { badBeginning, beyondReach, doubtOf, trialText } from "./solvable.js";
import { SECONDS_MAX, stepsUs, type Trial, tryNumbers, wayOf } from "./trial.js";

/**
 * The delay from the teacher's last keystroke until the exercise is tried with many student
 * numbers.
 */
const TRIAL_DELAY_MS = 300;

export class RaftExerciseDialog extends Part {
  static override properties = {
    basis: { state: true },
    draft: { state: true },
    reached: { state: true },
    alone: { state: true },
    problem: { state: true },
    saved: { state: true },
    trial: { state: true },
  };
  static override readonly draws = ["run"] as const;
  declare private basis: Basis | undefined;
  /** The draft with the current values of the fields. */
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
  /**
   * The results so far of testing the exercise with many student numbers. Only set if each student
   * gets their own seed.
   */
  declare private trial: Trial | undefined;
  /** Aborts the running test of student numbers. */
  #trying: AbortController | undefined;
  /** The world that the draft was made from. */
  #made: RunningWorld | undefined;
  /** The draft with the initial values of the fields. */
  #first!: Draft;
  /** True if the teacher wrote the instructions for students, so they must not be regenerated. */
  #hasOwnText = false;
  /** The reason why no exercise can begin at the draft's starting point. */
  #badBeginning: string | undefined;

  static override styles = [shared, dialog, formStyles];

  constructor() {
    super();
    this.reached = [];
    this.alone = [];
    this.problem = "";
  }

  override render() {
    return html`<button part="opener" title=${words.make_about} @click=${this.#open}>${words.make}</button>
      <div popover="manual" role="dialog" tabindex="-1" aria-labelledby="title" @beforetoggle=${returnFocus} @keydown=${this.#keydown}>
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

  #content(basis: Basis) {
    const { controller, draft, problem, trial } = this;
    const isReached = (name: GoalName) => this.#isReached(name);
    const form = fields({ basis, first: this.#first, draft, isReached, onInput: this.#read });
    const verdict =
      problem === "" && (doubtOf(basis, draft, this.reached.at(-1)) ?? words.solvable);
    const exercise = {
      text: fileOf(basis, draft),
      title: draft.title,
      isSaved: this.saved === draft,
      onSaved: () => {
        this.saved = draft;
      },
      onTry: (text: string) => this.#try(text),
    };
    return html`${keyed(basis, form)}
      <div class="verdict">
        <p role="alert">${problem}</p>
        <div role="status" aria-busy=${trial?.isRunning ?? false}>
          <p>${verdict || nothing}</p>
          ${trialText(trial).map((text) => html`<p>${text}</p>`)}
        </div>
      </div>
      ${problem === "" ? handOut(controller, exercise) : nothing}`;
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
      this.trial = trial;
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

  /** Opens the exercise as a student would see it. */
  #try(text: string): void {
    this.#close();
    this.dispatchEvent(new CustomEvent("raft-learn", { bubbles: true, composed: true }));
    this.controller.open(text);
  }

  /** True if the teacher's actions reach this goal, and the goal is not reached without them. */
  #isReached(name: GoalName): boolean {
    const at = GOAL_NAMES.indexOf(name as KnownGoal);
    return isSeen(this.reached[at]) && !isSeen(this.alone[at]);
  }

  readonly #close = () => {
    this.#trying?.abort();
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
    const recording = controller.run?.look((world) => world.recording());
    const nowUs = controller.frame?.nowUs;
    if (!recording || nowUs === undefined) {
      return;
    }
    const basis = basisOf(recording, nowUs);
    const isSame =
      this.basis?.nowUs === basis.nowUs && this.basis.done.length === basis.done.length;
    if (this.basis && this.#made === controller.run && isSame) {
      // The dialog is reopened at the same moment of the same run, so keep the teacher's input.
      this.#show(this.basis);
      return;
    }
    this.#made = controller.run;
    const kept = this.#kept();
    const name = kept && nameOf(kept.goal)?.name;
    this.#hasOwnText = kept !== undefined && !(name && withGoal(name, kept).say === kept.say);
    this.draft = kept ?? freshDraft(basis);
    this.#look(basis);
    const reached = GOAL_NAMES.find((name) => this.#isReached(name));
    if (!kept && reached) {
      this.draft = withGoal(reached, this.draft);
      this.#look(basis);
    }
    this.#first = this.draft;
    this.problem = this.#objection();
    this.basis = basis;
    this.#show(basis);
  };

  #show(basis: Basis): void {
    this.#startTrial(basis);
    const popover = this.renderRoot.querySelector<HTMLElement>("[popover]");
    popover?.showPopover();
    popover?.focus();
  }

  /**
   * Returns a draft of the running exercise, for the shown task or else the first graded task.
   * Returns `undefined` if no exercise runs, or if it has no graded task.
   */
  #kept(): Draft | undefined {
    const { source, run, guide } = this.controller.state;
    if (!isExercise(source)) {
      return undefined;
    }
    return run?.look(() => {
      const lesson = readLesson(plain(source) as string);
      return draftOf(lesson, guide?.at ?? 0, stepsUs(lesson));
    });
  }

  /** Computes which goals are reached with the teacher's actions, and which without any action. */
  #look(basis: Basis): void {
    const { draft } = this;
    const write = nameOf(draft.goal)?.write ?? WRITE;
    const goals = [...GOAL_NAMES.map((name) => goalOf(name, write)), draft.goal];
    const lengthUs = Math.min(draft.seconds, SECONDS_MAX) * 1e6;
    const span = { from_us: draft.fromUs, to_us: draft.fromUs + lengthUs };
    // Simulate to the end of the exercise's time, so that the teacher need not wait for the actions
    // to take effect.
    const { recording } = basis;
    const after = (count: number) => {
      const run = { ...recording, interventions: basis.done.slice(0, count) };
      return this.controller.run?.look(() => outcome(run, goals, span)) ?? [];
    };
    this.reached = after(basis.done.length);
    this.alone = after(draft.before);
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

  /** Reads the fields into the draft, or shows what is wrong with them. */
  readonly #read = (event: Event) => {
    const { basis, draft: last } = this;
    const form = event.currentTarget as HTMLFormElement;
    if (!basis) {
      return;
    }
    this.#hasOwnText ||= (event.target as HTMLElement).getAttribute("name") === "say";
    try {
      const { draft, name } = readFields(form, basis, this.#first);
      const own = this.#hasOwnText || name === "own";
      this.draft = own ? draft : withGoal(name, draft);
      if (!own) {
        (form.elements.namedItem("say") as HTMLTextAreaElement).value = this.draft.say;
      }
      const asks = ({ before, fromUs, seconds, goal }: Draft) =>
        JSON.stringify([before, fromUs, seconds, goal]);
      if (asks(draft) !== asks(last)) {
        this.#look(basis);
      }
      readLesson(fileOf(basis, this.draft));
      this.problem = this.#objection();
    } catch (error) {
      // Remove the JSON path and the line number, since the teacher sees a field and not the file.
      this.problem = errorText(error).replace(
        /^steps\[\d+\]\.(?:task\.)?(?:goal\.)?|\s*\(line .*$/g,
        "",
      );
    }
    this.#startTrial(basis);
  };
}

function isSeen(goal: GoalView | undefined): boolean {
  return Boolean(goal?.since);
}
