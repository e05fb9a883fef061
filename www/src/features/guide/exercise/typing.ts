/**
 * Keeps a teacher's input to “Make an exercise”. It belongs to the controller, because the dialog's element is replaced
 * when its menu moves, and the teacher closes the dialog to work on the solution.
 */
import type { Controller } from "../../../model/controller.js";
import type { RunningWorld } from "../../../model/world/running-world.js";
import type { Basis, Draft } from "./draft.js";
import type { Values } from "./values.js";

/** The fields whose loss is worth a question before the page closes. */
const TEXTS = ["title", "say", "hints", "own"] as const;

const kept = new WeakMap<Controller, Map<string, Typing>>();

export class Typing {
  /** The fields that the teacher has changed. The others follow the run. */
  values: Partial<Values> = {};
  /** The choice about students' own clusters with which an exercise from a run was handed out. Only the teacher changes it. */
  choice: { run: RunningWorld | undefined; ownSeed: boolean } | undefined;
  /** The title of the scenario from which these values were handed out, unless they have changed since. */
  #handedOutFrom: string | undefined;
  /** The run in which the teacher changed the first field. */
  #begunIn: RunningWorld | undefined;
  readonly #warn = (event: Event) => event.preventDefault();

  /** Returns the input for the exercise that is being edited, or for a new one. */
  static of(controller: Controller, basis: Basis, { original }: Draft): Typing {
    const all = kept.get(controller) ?? new Map<string, Typing>();
    const source = controller.state.guide?.exercise?.handedOut ?? controller.source;
    const key = original ? `${original.step} ${source}` : "";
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
    this.#handedOutFrom = undefined;
    if (TEXTS.some((name) => name in values)) {
      window.addEventListener("beforeunload", this.#warn);
    }
  }

  isFromOtherRun(run: RunningWorld | undefined): boolean {
    return this.#begunIn !== undefined && this.#begunIn !== run;
  }

  clear(): void {
    this.values = {};
    this.#begunIn = undefined;
    window.removeEventListener("beforeunload", this.#warn);
  }

  /** Notes that a run has been opened again, as another object. */
  follow(old: RunningWorld | undefined, reopened: RunningWorld | undefined): void {
    if (this.#begunIn === old) {
      this.#begunIn = reopened;
    }
    this.choice &&= { ...this.choice, run: reopened };
  }

  noteHandedOut(basis: Basis): void {
    this.#handedOutFrom = titleOf(basis);
    window.removeEventListener("beforeunload", this.#warn);
  }

  /** True if the teacher has handed out these values, and has turned to another scenario. */
  #isFinishedBefore(basis: Basis): boolean {
    return this.#handedOutFrom !== undefined && this.#handedOutFrom !== titleOf(basis);
  }
}

function titleOf({ recording }: Basis): string {
  return recording.scenario.title ?? "";
}
