/** The field from which the user copies a link by hand, where the clipboard is unavailable. */
import { css, html, nothing, type PropertyValues } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { closeButton } from "../ui/dialog.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";

export class RaftLinkField extends Part {
  static override readonly draws = ["link"] as const;

  /** The link that was shown last. A new link is selected, so that the user can copy it by hand. */
  #link: string | undefined;

  static override styles = [
    shared,
    css`
      :host {
        position: relative;
      }
      /* The link overlays the content below, so that nothing moves. */
      .link {
        position: absolute;
        z-index: 3;
        inset-block-start: calc(100% + 0.25rem);
        inset-inline-end: 0;
        width: min(26rem, 90cqi);
        padding: 0.5rem;
        border: 1px solid var(--_edge);
        border-radius: 8px;
        background: var(--_surface);
        box-shadow: 0 4px 16px rgb(0 0 0 / 0.25);
      }
      .link input {
        flex: 1;
        min-width: 0;
        font-family: var(--_mono);
        font-size: 0.8125rem;
      }
    `,
  ];

  override render() {
    const { controller } = this;
    const { link } = controller.state;
    return link === undefined
      ? nothing
      : html`<label class="link">
              ${words.link}
              <input readonly .value=${link} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} />
              ${closeButton(words.close_the_link, () => controller.sharing.closeLink())}
            </label>`;
  }

  override updated(changed: PropertyValues): void {
    super.updated(changed);
    const { link } = this.controller.state;
    if (link !== this.#link) {
      this.#link = link;
      this.renderRoot.querySelector<HTMLInputElement>(".link input")?.focus();
    }
  }
}
