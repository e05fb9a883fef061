/** The calls that wait for a run, in their order. */
import { NoWorldError } from "../../base/wasm/errors.js";
import type { By } from "../state/activity.js";

export interface Caller {
  readonly by: By;
  /** True for a call that steps, seeks, plays or pauses. It waits until a link has set its own moment and playback. */
  readonly movesTime?: boolean;
}

interface Call extends Caller {
  go(): void;
  reject(error: Error): void;
}

export class Calls {
  #calls: Call[] = [];

  get isEmpty(): boolean {
    return this.#calls.length === 0;
  }

  add<T>(act: () => T | Promise<T>, caller: Caller): Promise<T> {
    return new Promise((resolve, reject) => {
      const go = async () => act();
      this.#calls.push({ ...caller, go: () => resolve(go()), reject });
    });
  }

  /** Makes the calls in order, as long as `isDue` holds. A listener to one of them may ask for another run. */
  release(isDue: (caller: Caller) => boolean): void {
    while (this.#calls[0] && isDue(this.#calls[0])) {
      this.#calls.shift()?.go();
    }
  }

  /** Rejects all calls with a `NoWorldError`, or only those of one caller. */
  reject(reason: string, by?: By): void {
    const isAffected = (call: Call) => by === undefined || call.by === by;
    const rejected = this.#calls.filter(isAffected);
    this.#calls = this.#calls.filter((call) => !isAffected(call));
    for (const { reject } of rejected) {
      reject(new NoWorldError(reason));
    }
  }
}
