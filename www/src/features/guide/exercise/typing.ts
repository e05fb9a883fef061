/**
 * Keeps a teacher's input to “Make an exercise”. It belongs to the controller, because the dialog's element is replaced
 * when its menu moves, and the teacher closes the dialog to work on the solution.
 */
import { fingerprint } from "../../../cluster/ui/storage.js";
import type { Controller } from "../../../model/controller.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import { keptDraft } from "./across-reload.js";
import { type Basis, type Draft, fileOf } from "./draft.js";
import { workNameOf } from "./exercise.js";
import { gradedIn, type HandedOut, type KnownRun } from "./handed-out.js";
import type { Values } from "./values.js";

/** The fields whose loss is worth a question before the page closes. */
const TEXTS = ["title", "say", "hints", "own"] as const;

const kept = new WeakMap<Controller, Map<string, Typing>>();

/** The fields of a `Typing`, in a form that JSON can hold. */
interface Saved extends Pick<Typing, "values" | "handedOut" | "choice"> {
  readonly graded: readonly string[];
  readonly takenFrom: string | undefined;
  readonly begunIn: KnownRun;
}

export class Typing {
  /** The fields that the teacher has changed. The others follow the run, until the exercise is handed out. */
  values: Partial<Values> = {};
  /** The exercise as it was last copied or saved. */
  handedOut: HandedOut | undefined;
  /** The graded parts of every version that was copied or saved. */
  #graded = new Set<string>();
  /** The choice about students' own clusters with which an exercise from a run was tried or handed out. Only the teacher changes it. */
  choice: { run: KnownRun; ownSeed: boolean } | undefined;
  /** The title of the scenario from which these values were tried or handed out, unless they have changed since. */
  #takenFrom: string | undefined;
  /** The run in which the teacher changed the first field. */
  #begunIn: KnownRun;
  readonly #warn = (event: Event) => event.preventDefault();

  /** Returns the input for the exercise that is being edited, or for a new one. */
  static of(controller: Controller, basis: Basis, original: Draft["original"]): Typing {
    const all = kept.get(controller) ?? Typing.#fromLastPage();
    const source = controller.state.guide?.exercise?.handedOut ?? controller.source;
    const key = original ? keyOf(original.step, source) : "";
    const earlier = all.get(key);
    const typing = earlier && !earlier.#isFinishedBefore(basis) ? earlier : new Typing();
    kept.set(controller, all.set(key, typing));
    const name = nameOf(controller.run);
    typing.#replaceRuns((run) => (run === name ? controller.run : run));
    if (typing.choice?.run !== controller.run) {
      typing.choice = undefined;
    }
    return typing;
  }

  static #fromLastPage(): Map<string, Typing> {
    const all = new Map<string, Typing>();
    const save = () => [...all].map(([key, typing]) => [key, typing.#saved()] as const);
    for (const [key, saved] of keptDraft("typing", save) ?? []) {
      const typing = new Typing();
      if (saved.takenFrom === undefined) {
        typing.#warnOfLoss(saved.values);
      }
      typing.values = saved.values;
      typing.handedOut = saved.handedOut;
      typing.choice = saved.choice;
      typing.#graded = new Set(saved.graded);
      typing.#takenFrom = saved.takenFrom;
      typing.#begunIn = saved.begunIn;
      all.set(key, typing);
    }
    return all;
  }

  #saved(): Saved {
    const { values, handedOut, choice } = this;
    return {
      values,
      handedOut: handedOut && { ...handedOut, run: nameOf(handedOut.run) },
      choice: choice && { ...choice, run: nameOf(choice.run) },
      graded: [...this.#graded],
      takenFrom: this.#takenFrom,
      begunIn: nameOf(this.#begunIn),
    };
  }

  change(values: Partial<Values>, run: RunningWorld | undefined): void {
    this.#begunIn ??= run;
    this.values = { ...this.values, ...values };
    this.#takenFrom = undefined;
    this.#warnOfLoss(values);
  }

  #warnOfLoss(values: Partial<Values>): void {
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

  #replaceRuns(replace: (run: KnownRun) => KnownRun): void {
    this.#begunIn = replace(this.#begunIn);
    this.choice &&= { ...this.choice, run: replace(this.choice.run) };
    this.handedOut &&= { ...this.handedOut, run: replace(this.handedOut.run) };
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
    this.#replaceRuns((run) => (run === tried.run ? nameOf(run) : run));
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
  return `${step} ${workNameOf(String(source))}`;
}

function nameOf(run: KnownRun): string | undefined {
  return typeof run === "object" ? fingerprint(JSON.stringify([run.scenario, run.seed])) : run;
}

function titleOf({ recording }: Basis): string {
  return recording.scenario.title ?? "";
}
