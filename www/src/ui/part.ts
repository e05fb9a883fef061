/** A part of the element: gets the controller, and draws from its state. */
import { LitElement, type PropertyDeclarations, type PropertyValues } from "lit";
import type { Controller } from "../core/controller.js";
import type { State } from "../core/state.js";
import type { Observer } from "../core/store.js";

export abstract class Part extends LitElement implements Observer {
  static override properties: PropertyDeclarations = { controller: { attribute: false } };
  declare controller: Controller;

  /** The fields of the state that it draws: if none of them has changed, it isn't rendered. */
  static readonly draws: readonly (keyof State)[] = [];

  #leave: (() => void) | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    this.#join();
    // The state may have changed while it was out of the page.
    this.requestUpdate();
  }

  /** Where the part became known after it was in the page, the controller is there from here on. */
  protected override update(changed: PropertyValues): void {
    if (this.isConnected) {
      this.#join();
    }
    super.update(changed);
  }

  /** Sees what changes from now on. In a world that stands still, the frame before it was the last one. */
  #join(): void {
    if (!this.#leave && this.controller) {
      this.#leave = this.controller.observe(this);
      this.controller.redraw();
    }
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#leave?.();
    this.#leave = undefined;
  }

  stateChanged(before: State, after: State): void {
    const { draws } = this.constructor as typeof Part;
    // The instruments add buttons and tabs to many parts, and they rarely change.
    if (
      before.instruments !== after.instruments ||
      draws.some((name) => before[name] !== after[name])
    ) {
      this.requestUpdate();
    }
  }
}
