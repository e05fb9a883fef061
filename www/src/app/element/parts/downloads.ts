/** Downloads the groups of parts that one element needs, and reports their failures. */

import type { Lazy } from "../../../base/loading/lazy.js";
import { loadFor } from "../../../cluster/controls/later-code.js";
import type { Controller } from "../../../model/controller.js";
import type { State } from "../../../model/state/state.js";
import { layoutIn } from "../options.js";
import { CONTROLS, INSTRUMENTS, LESSONS, NETWORK, PANELS } from "./groups.js";

export class Downloads {
  readonly #controller: Controller;
  readonly #requests = new Map<Lazy<unknown>, Promise<unknown>>();
  #isLaboratory = false;
  #wantsPanels: boolean;
  readonly #failed = new Set<Lazy<unknown>>();

  /** With `isEager`, a laboratory does not wait for its reader before it gets the panels. */
  constructor(host: HTMLElement, controller: Controller, isEager: boolean) {
    this.#controller = controller;
    this.#wantsPanels = isEager;
    controller.observe({
      stateChanged: (before, after) => {
        if (showsPanel(after) && !showsPanel(before)) {
          this.#retry();
        }
        this.#follow();
      },
      drawFrame: () => {
        if (!this.#isLaboratory && isPastFirstStep(controller.state)) {
          void this.get(LESSONS);
        }
      },
    });
    const use = () => {
      this.#wantsPanels = true;
      this.#retry();
      this.#follow();
    };
    host.addEventListener("focusin", use, { once: true });
    host.addEventListener("click", use, { capture: true });
  }

  /** Records which arrangement the element shows. */
  set isLaboratory(isLaboratory: boolean) {
    this.#isLaboratory = isLaboratory;
    this.#follow();
  }

  /** Resolves once the code has arrived, if necessary after the reader has tried again. */
  get<T>(code: Lazy<T>): Promise<T> {
    if (!this.#requests.has(code)) {
      this.#requests.set(code, this.#request(code));
    }
    return this.#requests.get(code) as Promise<T>;
  }

  async #request<T>(code: Lazy<T>): Promise<T> {
    const value = await loadFor(this.#controller, code, () => this.#failed.add(code));
    this.#failed.delete(code);
    return value;
  }

  /** Repeats the failed downloads, because the reader may have closed the message with its button. */
  #retry(): void {
    for (const code of this.#failed) {
      code.prefetch();
    }
  }

  #follow(): void {
    const { state } = this.#controller;
    if (!this.#isLaboratory) {
      if (state.coursePage && isPastFirstStep(state)) {
        void this.get(LESSONS);
      }
      return;
    }
    void this.get(CONTROLS);
    if (state.run?.scenario.by_hand) {
      void this.get(NETWORK);
    }
    if (this.#wantsPanels || showsPanel(state)) {
      void this.get(PANELS);
      if (state.instruments) {
        void this.get(INSTRUMENTS);
      }
    }
  }
}

/** True unless the lessons are at their opening or play their first step, which a download would slow down. */
export function isPastFirstStep({ guide, coursePage }: State): boolean {
  return coursePage
    ? coursePage.kind !== "opening"
    : guide !== undefined && (guide.at > 0 || guide.phase !== "moving");
}

/** True if a link or the host's script has opened something that is not among the controls. */
function showsPanel({ tab, opened, helpShown, stageMode, comparison }: State): boolean {
  const hasPanel = tab !== "story" && tab !== "events";
  return (
    hasPanel || helpShown !== false || !layoutIn(stageMode) || (opened ?? comparison) !== undefined
  );
}
