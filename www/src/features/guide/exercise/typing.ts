/**
 * Keeps a teacher's input to “Make an exercise”. It belongs to the controller, because the dialog's element is replaced
 * when its menu moves, and the teacher closes the dialog to work on the solution.
 */
import type { Controller } from "../../../model/controller.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { type Basis, type Draft, fileOf } from "./draft.js";
import { gradedIn, type HandedOut } from "./handed-out.js";
import type { Values } from "./values.js";

/** The fields whose loss is worth a question before the page closes. */
const TEXTS = ["title", "say", "hints", "own"] as const;

const kept = new WeakMap<Controller, Map<string, Typing>>();

export class Typing {
  /** The fields that the teacher has changed. The others follow the run, until the exercise is handed out. */
  values: Partial<Values> = {};
  /** The exercise as it was last copied or saved. */
  handedOut: HandedOut | undefined;
  /** The graded parts of every version that was copied or saved. */
  #graded = new Set<string>();
  /** The choice about students' own clusters with which an exercise from a run was tried or handed out. Only the teacher changes it. */
  choice: { run: RunningWorld | undefined; ownSeed: boolean } | undefined;
  /** The title of the scenario from which these values were tried or handed out, unless they have changed since. */
  #takenFrom: string | undefined;
  /** The run in which the teacher changed the first field. */
  #begunIn: RunningWorld | undefined;
  readonly #warn = (event: Event) => event.preventDefault();

  /** Returns the input for the exercise that is being edited, or for a new one. */
  static of(controller: Controller, basis: Basis, original: Draft["original"]): Typing {
    const all = kept.get(controller) ?? new Map<string, Typing>();
    const source = controller.state.guide?.exercise?.handedOut ?? controller.source;
    const key = original ? keyOf(original.step, source) : "";
    const earlier = all.get(key);
    const typing = earlier && !earlier.#isFinishedBefore(basis) ? earlier : new Typing();
    kept.set(controller, all.set(key, typing));
    if (typing.choice?.run !== controller.run) {
      typing.choice = undefined;
    }
    return typing;
  }

  change(values: Partial<Values>, run: RunningWorld | undefined): void {
    this.#begunIn ??= run;
    this.values = { ...this.values, ...values };
    this.#takenFrom = undefined;
    if (TEXTS.some((name) => name in values)) {
      window.addEventListener("beforeunload", this.#warn);
    }
  }

  isFromOtherRun(run: RunningWorld | undefined): boolean {
    return this.#begunIn !== undefined && this.#begunIn !== run;
  }

  clear(): void {
    this.values = {};
    this.choice = undefined;
    this.handedOut = undefined;
    this.#graded = new Set();
    this.#begunIn = undefined;
    window.removeEventListener("beforeunload", this.#warn);
  }

  /** Notes that a run has been opened again, as another object. */
  follow(old: RunningWorld | undefined, reopened: RunningWorld | undefined): void {
    if (this.#begunIn === old) {
      this.#begunIn = reopened;
    }
    this.choice &&= { ...this.choice, run: reopened };
    if (this.handedOut && this.handedOut.run === old) {
      this.handedOut = { ...this.handedOut, run: reopened };
    }
  }

  noteHandedOut(handedOut: HandedOut): void {
    this.#noteTaken(handedOut);
    this.handedOut = handedOut;
    this.#begunIn ??= handedOut.run;
    this.#graded.add(gradedIn(fileOf(handedOut.basis, handedOut.draft)));
  }

  /** If the teacher solves the exercise in the try, the form edits that exercise, and must still know the earlier links. */
  noteTried(controller: Controller, tried: HandedOut): void {
    this.#noteTaken(tried);
    const { basis, draft } = tried;
    const next = new Typing();
    next.#graded = this.#graded;
    const key = keyOf(draft.original?.step ?? 0, fileOf(basis, draft));
    const all = kept.get(controller);
    all?.set(key, all.get(key) ?? next);
  }

  /** True if a link or a file that was handed out is graded differently from this file. */
  differsFrom(file: string): boolean {
    return [...this.#graded].some((graded) => graded !== gradedIn(file));
  }

  #noteTaken({ run, basis, draft }: HandedOut): void {
    this.#takenFrom = titleOf(basis);
    // A later trial must not make the teacher's file differ from the students' link.
    this.choice ??= { run, ownSeed: draft.ownSeed };
    window.removeEventListener("beforeunload", this.#warn);
  }

  /** True if the teacher has tried or handed out these values, and has turned to another scenario. */
  #isFinishedBefore(basis: Basis): boolean {
    return this.#takenFrom !== undefined && this.#takenFrom !== titleOf(basis);
  }
}

function keyOf(step: number, source: unknown): string {
  return `${step} ${source}`;
}

function titleOf({ recording }: Basis): string {
  return recording.scenario.title ?? "";
}
