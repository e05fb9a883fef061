/**
 * Gives an element a picture for paper. A canvas cannot be printed well: it is empty until it has
 * been on screen, and the browser lays out the pages without waiting for another frame.
 */

import { css, html, type LitElement, type ReactiveController } from "lit";
import { inLanguageOf } from "../../base/languages/languages.js";

export const printoutStyle = css`
  .printout {
    display: none;
  }
  @media print {
    .printout {
      display: block;
      break-inside: avoid;
    }
    .printout > svg {
      display: block;
      width: 100%;
      max-height: 100vh;
    }
  }
`;

export class Printout implements ReactiveController {
  readonly #host: LitElement;
  readonly #draw: () => Node | undefined;
  #connection: AbortController | undefined;
  #isPrinting = false;

  /** The host renders `place()` and has `printoutStyle`. `draw` is called once for each print. */
  constructor(host: LitElement, draw: () => Node | undefined) {
    this.#host = host;
    this.#draw = draw;
    host.addController(this);
  }

  get isPrinting(): boolean {
    return this.#isPrinting;
  }

  place() {
    return html`<div class="printout"></div>`;
  }

  hostConnected(): void {
    this.#connection = new AbortController();
    const options = { signal: this.#connection.signal };
    const view = this.#host.ownerDocument.defaultView;
    view?.addEventListener("beforeprint", () => this.#show(true), options);
    view?.addEventListener("afterprint", () => this.#show(false), options);
    // Previews and some PDF tools only switch the medium.
    view
      ?.matchMedia("print")
      .addEventListener("change", ({ matches }) => this.#show(matches), options);
  }

  hostDisconnected(): void {
    this.#connection?.abort();
    this.#show(false);
  }

  #show(isPrinting: boolean): void {
    if (isPrinting !== this.#isPrinting) {
      this.#isPrinting = isPrinting;
      const picture = isPrinting ? inLanguageOf(this.#host, this.#draw) : undefined;
      // Lit would render too late.
      this.#host.renderRoot
        .querySelector(".printout")
        ?.replaceChildren(...(picture ? [picture] : []));
    }
  }
}
