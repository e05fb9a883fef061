/** An author's work in the dialog “Embed”. It outlives the dialog, which a change of the element's width replaces. */
import type { Intervention } from "../../../pkg/raftarium.js";
import type { Controller } from "../../model/controller.js";
import { FIRST_SCENARIO, type StageMode } from "../../model/state/state.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import { Draft } from "./draft.js";
import { givenByLesson, givenByScenario, lessonIn } from "./given.js";
import type { Pasted } from "./pasted.js";

export const KINDS = ["start", "moment", "captions"] as const;
export type Kind = (typeof KINDS)[number];

/** A figure that is being revised. */
export interface Original extends Pasted {
  readonly isLesson: boolean;
  /** True if the narrator's line is to show its captions, and not the guide. */
  readonly isNarrated: boolean;
  /** True if its readers need not press “Play”. */
  readonly plays: boolean;
  readonly actions: readonly Intervention[];
  /** The laboratory's view when the figure was opened. */
  readonly stageMode: StageMode;
  /** True if the tag's content is copied as it is. Only content that its author has edited is kept in `content`. */
  keepsContent: boolean;
  /** The pasted picture, until its author ticks or unticks its box. */
  picture?: string | undefined;
}

/** Everything that belongs to one run. */
export interface Project {
  readonly original?: Original;
  draft?: Draft;
  /** The poster that the author has chosen in the dialog, which replaces a pasted one. */
  posterUs?: number | "removed";
}

const works = new WeakMap<Controller, Work>();

export class Work {
  kind: Kind = "start";
  readonly #controller: Controller;
  #current: Project = {};
  #earlier: Project[] = [];

  private constructor(controller: Controller) {
    this.#controller = controller;
    // A return to the screen also replaces the run, but keeps its draft.
    let isLeaving = false;
    controller.observe({
      leaving: () => {
        isLeaving = true;
      },
      stateChanged: (before, after) => {
        // Off screen, a script's new scenario or seed is only noted.
        isLeaving ||= !after.run && (before.source !== after.source || before.seed !== after.seed);
        if (isLeaving && after.run && after.run !== before.run) {
          isLeaving = false;
          this.begin({});
        } else if (after.failure !== undefined && after.run) {
          isLeaving = false;
        }
      },
    });
  }

  static of(controller: Controller): Work {
    const work = works.get(controller) ?? new Work(controller);
    works.set(controller, work);
    return work;
  }

  get current(): Project {
    return this.#current;
  }

  /** The projects of earlier runs that have text of the author's, the latest first. */
  get earlier(): readonly Project[] {
    return this.#earlier;
  }

  /** True if the author has typed text that leaving the page would lose. */
  get isEdited(): boolean {
    return [this.#current, ...this.#earlier].some(({ draft }) => draft?.isEdited);
  }

  /** Makes a project that of the present run. */
  begin(project: Project): void {
    const { draft } = this.#current;
    if (draft && (draft.isEdited || draft.texts.length > 0)) {
      this.#earlier.unshift(this.#current);
    }
    this.drop(project);
    this.#current = project;
    this.#controller.set({ revisedActions: project.original?.actions ?? [] });
  }

  drop(project: Project): void {
    this.#earlier = this.#earlier.filter((other) => other !== project);
  }

  /** Returns the draft of the present run, brought up to date. */
  draftFor(run: RunningWorld): Draft {
    this.#current.draft?.follow(run);
    this.#current.draft ??= new Draft(run, this.#givenFor(run));
    return this.#current.draft;
  }

  #givenFor(run: RunningWorld) {
    const { state } = this.#controller;
    const isNarrated = this.#current.original?.isNarrated;
    // A lesson's file opens in the laboratory as it is, with its steps as the narration.
    const source = this.#current.original?.source ?? state.source;
    const lesson = typeof source === "string" ? lessonIn(source) : undefined;
    if (lesson) {
      return { ...givenByLesson(lesson, run), isNarrated };
    }
    // The laboratory's opening is a blank sheet, whose captions its user has never seen.
    const isOpening = state.source === FIRST_SCENARIO && !this.#current.original;
    return isOpening ? undefined : givenByScenario(state, run, isNarrated);
  }
}
