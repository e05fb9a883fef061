/**
 * Lets the form wrap while its single row would cut off a key, a value or an answer. The stage gives
 * up the added height, so that the element keeps its own.
 */
import type { LitElement, ReactiveController } from "lit";

export class FormWrap implements ReactiveController {
  readonly #host: LitElement;
  #laboratory: HTMLElement | null = null;
  /** The texts that were last measured. Measuring in each frame would be slow. */
  #texts = "";
  // Wrapping changes the height, which an observer reports as an error within the same frame.
  readonly #sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#fit()));

  constructor(host: LitElement) {
    this.#host = host;
  }

  hostConnected(): void {
    this.#laboratory = this.#host.closest(".laboratory");
    this.#sizes.observe(this.#host);
  }

  hostDisconnected(): void {
    this.#sizes.disconnect();
    this.#laboratory?.style.removeProperty("--_form-growth");
  }

  hostUpdated(): void {
    const fields = this.#host.renderRoot.querySelectorAll<HTMLInputElement>("input, output");
    const hint = this.#host.renderRoot.querySelector(".minority")?.textContent;
    const texts = JSON.stringify([hint, ...Array.from(fields, ({ value }) => value)]);
    if (texts !== this.#texts) {
      this.#texts = texts;
      this.#fit();
    }
  }

  #fit(): void {
    const form = this.#host.renderRoot.querySelector<HTMLElement>("[role=form]");
    if (!form?.isConnected) {
      return;
    }
    // The answer that follows would probably need the room again.
    const staysWrapped = form.matches("[data-wraps]:has([data-state=waiting])");
    form.removeAttribute("data-wraps");
    const usualHeight = heightOf(form);
    const texts = form.querySelectorAll(":scope > input, .verb span, [data-state=answered]");
    form.toggleAttribute("data-wraps", staysWrapped || [...texts].some(isCutOff));
    this.#laboratory?.style.setProperty("--_form-growth", `${heightOf(form) - usualHeight}px`);
  }
}

/** Returns the exact height, whatever the scale of a slide around the element. A hidden element has none. */
function heightOf(element: Element): number {
  return Number.parseFloat(getComputedStyle(element).height) || 0;
}

function isCutOff({ scrollWidth, clientWidth, scrollHeight, clientHeight }: Element): boolean {
  return scrollWidth > clientWidth + 1 || scrollHeight > clientHeight + 1;
}
