/** Base class for parts that also render again whenever the search state (`Hunt`) changes. */
import type { PropertyValues } from "lit";
import { Part } from "../../../cluster/ui/part.js";
import { type Hunt, huntOf } from "./hunt.js";

export abstract class HuntPart extends Part {
  readonly #changed = () => this.requestUpdate();

  protected get hunt(): Hunt {
    return huntOf(this.controller);
  }

  protected override update(changed: PropertyValues): void {
    if (this.isConnected) {
      this.hunt.addEventListener("change", this.#changed);
    }
    super.update(changed);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.hunt.removeEventListener("change", this.#changed);
  }
}
