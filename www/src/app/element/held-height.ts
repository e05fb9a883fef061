/**
 * Keeps the page still when a cluster starts after its download. Only the core can say how many replicas a link
 * has, or whether a warning goes above the stage. So the element keeps the height of its first picture, and the
 * stage makes up the difference, as it does when the host sets a height. Once the element's size changes anyway,
 * it takes its usual height.
 */
import type { LitElement } from "lit";
import type { State } from "../../model/state/state.js";
import type { Observer } from "../../model/state/store.js";

export class HeldHeight implements Observer {
  readonly #host: LitElement;
  readonly #states: Set<string>;
  #phase: "waiting" | "starting" | "running" = "waiting";
  #size = { width: 0, height: 0 };
  // Releasing changes the height, which an observer reports as an error within the same frame.
  readonly #sizes = new ResizeObserver(() => {
    const { clientWidth, clientHeight } = this.#host;
    if (clientWidth !== this.#size.width || clientHeight !== this.#size.height) {
      requestAnimationFrame(() => this.#release());
    }
  });

  constructor(host: LitElement, states: Set<string>) {
    this.#host = host;
    this.#states = states;
  }

  stateChanged(before: State, after: State): void {
    const isRearranged = before.panel !== after.panel || before.stageMode !== after.stageMode;
    if (this.#phase === "waiting" && after.run) {
      this.#phase = "starting";
      this.#hold();
    } else if (this.#phase === "running" && isRearranged) {
      this.#release();
    }
  }

  drawFrame(): void {
    if (this.#phase === "starting") {
      this.#phase = "running";
      // By then the parts have rendered this frame.
      requestAnimationFrame(() => this.#releaseIfNeedless());
    }
  }

  leaving(): void {
    this.#release();
  }

  #hold(): void {
    const frame = this.#host.renderRoot.querySelector<HTMLElement>(".laboratory, .guided");
    if (frame) {
      this.#states.delete("awaited");
      this.#size = { width: this.#host.clientWidth, height: this.#host.clientHeight };
      frame.style.setProperty("--_held-height", getComputedStyle(frame).height);
      this.#states.add("held");
      this.#sizes.observe(this.#host);
    }
  }

  /** Most clusters have the height of their first picture, and a later message should not resize their stage. */
  #releaseIfNeedless(): void {
    if (this.#states.delete("held") && this.#host.clientHeight !== this.#size.height) {
      this.#states.add("held");
    } else {
      this.#release();
    }
  }

  #release(): void {
    this.#states.delete("held");
    this.#sizes.disconnect();
  }
}
