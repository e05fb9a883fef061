/** Shows the first mistake of an author's figure when its run opens. The guide shows each one at its step instead. */
import type { ReactiveController } from "lit";
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import { joined, worded } from "../../base/text/say.js";
import type { Controller } from "../../model/core/controller.js";
import { mistakesIn } from "../../model/core/world/findings.js";
import type { WorldSource } from "../../model/core/world/running-world.js";
import type { Mistakes } from "./mistakes.js";

export class FigureCheck implements ReactiveController {
  readonly #controller: Controller;
  readonly #mistakes: Mistakes;
  /** The figure that was checked last. A run that only returns to memory is not checked again. */
  #checked: { readonly source: WorldSource; readonly seed: number } | undefined;

  constructor(controller: Controller, mistakes: Mistakes) {
    this.#controller = controller;
    this.#mistakes = mistakes;
    controller.observe({
      leaving: () => {
        this.#checked = undefined;
      },
    });
  }

  /** Only the rendering decides between the guide and the narrator. */
  hostUpdated(): void {
    const controller = this.#controller;
    const { state } = controller;
    const { run, source } = state;
    // Until a new source has begun, the run is that of the previous source.
    if (!run || controller.session.wanted.isNew) {
      return;
    }
    if (source === this.#checked?.source && run.seed === this.#checked.seed) {
      return;
    }
    this.#checked = { source, seed: run.seed };
    this.#mistakes.checkFields();
    const isGuided = controller.narrator.room === undefined;
    // On our own site, a run without captions is an experiment, and no figure.
    const isFigure = Array.isArray(run.scenario.story) || !controller.fillsWindow;
    const [mistake] = isFigure && !isGuided ? mistakesIn(controller, run, false) : [];
    if (mistake && state.failure === undefined) {
      const message = () => joined("sentences", [words.figure_mistake, worded(mistake.text)]);
      controller.fail({ message, code: "mistake" });
    }
  }
}
