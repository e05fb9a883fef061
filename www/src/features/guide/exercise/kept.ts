/** Keeps a student's solutions in the browser, so that they survive a reload of the exercise's page. */
import { readLesson } from "../../../../pkg/raftarium.js";
import { enterCore } from "../../../base/wasm/load.js";
import { stored } from "../../../cluster/ui/storage.js";
import type { Solution } from "./work-file.js";

const KEY = "raftarium.homework";

/** The solutions of one exercise and student number. They make one code to hand in. */
export interface Kept {
  /** The link to the exercise as it runs, which includes the seed of the student's number, or its JSON if it is too long for a link. */
  readonly exercise: string;
  readonly codes: readonly Solution[];
}

export class KeptCodes {
  /** The solutions that the browser has refused to store. They last as long as the page. */
  #unstored: readonly Kept[] = [];

  get all(): readonly Kept[] {
    return merged(inStorage(), this.#unstored);
  }

  of(exercise: string): Kept["codes"] {
    return this.all.find((kept) => isSame(kept.exercise, exercise))?.codes ?? [];
  }

  /** True if a reload would lose a solution of this exercise. */
  isUnstored(exercise: string): boolean {
    return this.#unstored.some((kept) => isSame(kept.exercise, exercise));
  }

  /** Adds solutions to the stored ones, which another tab may have changed. */
  add(added: readonly Kept[]): void {
    this.#unstored = merged(this.#unstored, added);
    if (this.#unstored.length > 0) {
      stored((storage) => {
        storage.setItem(KEY, JSON.stringify(this.all));
        this.#unstored = [];
      });
    }
  }

  /** Erases all solutions, and returns them for `add`. */
  forget(): readonly Kept[] {
    const erased = this.all;
    this.#unstored = [];
    stored((storage) => storage.removeItem(KEY));
    return erased;
  }
}

/** Returns the solutions of both lists. A newer one replaces the older one for its step. */
function merged(older: readonly Kept[], newer: readonly Kept[]): readonly Kept[] {
  return newer.reduce((all, { exercise, codes }) => {
    const same = all.find((kept) => isSame(kept.exercise, exercise));
    const both = [...new Map([...(same?.codes ?? []), ...codes])];
    return [...all.filter((kept) => kept !== same), { exercise, codes: both }];
  }, older);
}

/** Another version may write the same exercise as other JSON, for example with a further field. */
function isSame(one: string, other: string): boolean {
  const asRead = (json: string) => JSON.stringify(enterCore(() => readLesson(json)));
  const areJson = one.startsWith("{") && other.startsWith("{");
  try {
    return one === other || (areJson && asRead(one) === asRead(other));
  } catch {
    // The stored exercise is damaged.
    return false;
  }
}

function inStorage(): Kept[] {
  const isIntact = ({ codes }: Kept) => codes.every(Array.isArray);
  return stored((storage) => JSON.parse(storage.getItem(KEY) ?? "[]").filter(isIntact)) ?? [];
}
