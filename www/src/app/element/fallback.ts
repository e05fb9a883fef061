/** Keeps the default scenario out of sight while it runs in place of a tag that can't be opened. */
import type { LitElement } from "lit";
import { FIRST_SCENARIO, type State } from "../../model/core/state.js";
import type { Observer } from "../../model/core/store.js";
import { actionsIn } from "../../model/core/time/action-count.js";

export class Fallback implements Observer {
  /** True from the failure of the first run until a script uses the fallback or replaces it. */
  isUnwanted = false;
  readonly #host: LitElement;

  constructor(host: LitElement) {
    this.#host = host;
  }

  stateChanged(before: State, after: State): void {
    if (!after.run && after.unopened && after.failure && !before.failure) {
      this.isUnwanted = true;
    }
    // A source whose only fault is its seed runs without that seed.
    const isOtherRun = after.run && after.run !== before.run && after.source !== FIRST_SCENARIO;
    const isUsed = actionsIn(after) > 0 || (after.run !== before.run && !after.failure);
    if (this.isUnwanted && (isOtherRun || isUsed)) {
      this.isUnwanted = false;
      this.#host.requestUpdate();
    }
  }
}
