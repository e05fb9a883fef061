/** Tracks the element's width, because a narrower element moves controls into a menu, which CSS cannot do. */
import type { LitElement, ReactiveController } from "lit";
import { focusPath, restoreFocus } from "../../cluster/ui/focus.js";
import {
  COLUMN_MAX_EM,
  COLUMN_MIN_EM,
  type WidthKind,
} from "../../cluster/ui/styles/widths.css.js";

export class Width implements ReactiveController {
  kind: WidthKind = "column";
  readonly #host: LitElement;
  // Rendering changes the height, which an observer reports as an error within the same frame.
  readonly #sizes = new ResizeObserver((entries) => {
    requestAnimationFrame(() => this.#classify(entries.at(-1)?.contentRect.width ?? 0));
  });

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    this.#sizes.observe(this.#host);
    this.#classify(this.#host.clientWidth);
  }

  hostDisconnected(): void {
    this.#sizes.disconnect();
  }

  #classify(pixels: number): void {
    const ems = pixels / Number.parseFloat(getComputedStyle(this.#host).fontSize);
    const kind = ems <= COLUMN_MIN_EM ? "phone" : ems < COLUMN_MAX_EM ? "column" : "window";
    // A hidden element has no width, and keeps its arrangement.
    if (ems > 0 && kind !== this.kind) {
      this.kind = kind;
      // Only Chromium sends `focusout` for a control that the new arrangement removes.
      const path = focusPath(this.#host);
      this.#host.requestUpdate();
      void this.#host.updateComplete.then(() => restoreFocus(path));
      // The parts render after the element.
      requestAnimationFrame(() => restoreFocus(path));
    }
  }
}
