/** The base class of the element's parts. A part receives the controller, and renders its state. */
import { LitElement, type PropertyDeclarations, type PropertyValues } from "lit";
import type { Controller } from "../../model/controller.js";
import type { State } from "../../model/state/state.js";
import type { Observer } from "../../model/state/store.js";
import { onContextRestored } from "../../picture/canvas/repaint.js";

export abstract class Part extends LitElement implements Observer {
  static override properties: PropertyDeclarations = { controller: { attribute: false } };
  declare controller: Controller;

  /**
   * The state fields that the part renders. By default, a state change causes a render only if it
   * affects one of these fields, `instruments` or `run`.
   */
  static readonly draws: readonly (keyof State)[] = [];

  #leave: (() => void) | undefined;
  /** New colours make every part draw its canvases in full. */
  readonly #repaint = () => this.controller.refreshTheme();

  override connectedCallback(): void {
    super.connectedCallback();
    onContextRestored(this.renderRoot, this.#repaint);
    this.#join();
    // The state may have changed while the part was out of the page.
    this.requestUpdate();
  }

  /**
   * Starts observing before an update. A part that was defined after it entered the page has no
   * controller until then.
   */
  protected override update(changed: PropertyValues): void {
    if (this.isConnected) {
      this.#join();
    }
    super.update(changed);
  }

  /**
   * Starts observing the controller. Also requests a frame, because a paused world would not send
   * another.
   */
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
    // Always render when the instruments or the run change, because they decide the buttons and tabs of many parts.
    // They change rarely.
    if (
      before.instruments !== after.instruments ||
      before.run !== after.run ||
      draws.some((name) => before[name] !== after[name])
    ) {
      this.requestUpdate();
    }
  }
}
