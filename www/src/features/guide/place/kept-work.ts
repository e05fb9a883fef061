/**
 * Holds what a student has done at each place: answers, hints, moves and the student number. Raftarium's own page
 * keeps it in the tab, and never in the progress, because computers are shared. A tag keeps it only in memory.
 */
import { stored } from "../../../cluster/ui/storage.js";
import type { Guesses } from "../../authoring/logs/answers.js";
import type { Standing } from "../attempt.js";

/** The step at which a student has left a lesson, a question of the exam or an exercise. */
export interface LeftStep {
  /** The part of the lesson, if it is one of the ten. */
  readonly part: number | undefined;
  readonly step: number;
  /** True if the student had gone past the last step. */
  readonly isOver: boolean;
  readonly attempt: Standing | undefined;
}

/** True if a task is solved, or a question is answered. */
export function isFinished({ state }: Standing): boolean {
  return state.solved || state.guessed;
}

interface Kinds {
  step: LeftStep;
  /** An unfinished attempt, from which the student has gone to another step. */
  unfinished: Standing;
  quiz: Guesses;
  number: string;
}

/** All kept work. Each key has a kind and a name. */
export type WorkEntries = Readonly<Record<string, unknown>>;

export class KeptWork {
  #entries: WorkEntries = {};
  /** The key in `sessionStorage`, if the work is kept there. */
  #key: string | undefined;

  /** Reads the work from `sessionStorage`, and keeps it there from now on. */
  keepInTab(key: string): void {
    this.#key = key;
    this.#entries = stored(() => JSON.parse(sessionStorage.getItem(key) ?? "{}")) ?? {};
  }

  get isInTab(): boolean {
    return this.#key !== undefined;
  }

  get isEmpty(): boolean {
    return Object.values(this.#entries).every((entry) => entry === undefined);
  }

  get<Kind extends keyof Kinds>(kind: Kind, name: string): Kinds[Kind] | undefined {
    return this.#entries[`${kind} ${name}`] as Kinds[Kind] | undefined;
  }

  /** Replaces an entry. `undefined` erases it. */
  set<Kind extends keyof Kinds>(kind: Kind, name: string, entry: Kinds[Kind] | undefined): void {
    if (entry !== this.get(kind, name)) {
      this.#replace({ ...this.#entries, [`${kind} ${name}`]: entry });
    }
  }

  /** Erases all work, and returns it for `restore`. */
  forget(): WorkEntries {
    const erased = this.#entries;
    this.#replace({});
    return erased;
  }

  restore(erased: WorkEntries): void {
    this.#replace({ ...erased, ...this.#entries });
  }

  #replace(entries: WorkEntries): void {
    this.#entries = entries;
    const key = this.#key;
    if (key !== undefined) {
      stored(() => sessionStorage.setItem(key, JSON.stringify(entries, withSentences)));
    }
  }
}

/** A verdict is a function that makes its sentence, and JSON can hold only the sentence. */
function withSentences(_field: string, value: unknown): unknown {
  return typeof value === "function" ? value() : value;
}
