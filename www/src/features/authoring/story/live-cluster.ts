/** The running cluster that replaces a story's picture after “Take over from here”. */
import { html, type LitElement, nothing } from "lit";
import words from "../../../../../src/text/en/story-player.json" with { type: "json" };
import { backIcon } from "../../../cluster/ui/icons.js";
import type { Controller } from "../../../model/controller.js";
import { changedRules, continuation } from "./take-over.js";

export class LiveCluster {
  readonly #host: LitElement;
  readonly #recording: string;
  /** True while the cluster shows an exercise as students will see it. */
  #isTrying = false;

  constructor(host: LitElement, recording: string) {
    this.#host = host;
    this.#recording = recording;
  }

  /** `names` are the story's names for the replicas, and `leave` returns to the story. */
  render(step: number, names: readonly string[], leave: () => void) {
    const name = ({ target }: Event) => {
      const { controller } = target as { controller?: Controller };
      controller?.set({ aliases: names });
      controller?.refreshTheme();
    };
    const learn = (event: Event) => {
      event.stopPropagation();
      this.#tryExercise(true);
    };
    const explore = (event: Event) => {
      event.stopPropagation();
      event.preventDefault();
      this.#tryExercise(false);
    };
    const isTrying = this.#isTrying;
    return html`<div class="live">
      <div class="bar">
        <p>${continuation(step, names)} <span class="muted">${changedRules(this.#recording)}</span></p>
        <button @click=${() => (isTrying ? this.#tryExercise(false) : leave())}>${backIcon}${isTrying ? words.stop_trying : words.leave}</button>
      </div>
      <raft-cluster paused level="steps" layout=${isTrying ? nothing : "rows"} parts=${isTrying ? "guide" : "ring logs stores form"}
        .scenario=${this.#recording} @raft-ready=${name} @raft-learn=${learn} @raft-explore=${explore}></raft-cluster>
    </div>`;
  }

  #tryExercise(isTrying: boolean): void {
    this.#isTrying = isTrying;
    this.#host.requestUpdate();
    this.#host.renderRoot.querySelector<HTMLElement>(".live button")?.focus();
  }
}
