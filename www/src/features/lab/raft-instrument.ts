/**
 * The container of an instrument, on the stage or in a tab. It loads the instrument's part and
 * shows it.
 */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/instruments.json" with { type: "json" };
import { definePart } from "../../cluster/ui/define.js";
import { Part } from "../../cluster/ui/part.js";
import { notLoadedText, retryButton } from "../../cluster/ui/retry.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import type { Controller } from "../../model/controller.js";
import type { Instrument } from "../../model/state/state.js";
import { PARTS, type PartName } from "./parts.js";

/** The two halves of the tab “Properties”. Each is a long list, so one is shown at a time. */
const halfNames = () => ({ properties: words.check, flaws: words.flaws });

/**
 * The instrument parts of each cluster. They outlive their container, so that results survive a
 * switch to the ring.
 */
const MADE = new WeakMap<Controller, Partial<Record<PartName, Part>>>();

export class RaftInstrument extends Part {
  static override properties = { name: {} };
  declare name: Instrument;

  /** The content for each requested part: the part itself, or a loading or error message. */
  readonly #parts = new Map<PartName, unknown>();

  static override styles = [
    shared,
    css`
      :host {
        display: flex;
        flex-direction: column;
      }
      :host > :last-child {
        flex: 1 1 auto;
        min-height: 0;
      }
      p {
        padding: 0.75rem;
      }
      [role="group"] {
        position: sticky;
        z-index: 1;
        inset-block-start: 0;
        display: flex;
        gap: 0.25rem;
        padding: 0.5rem 0.75rem;
        background: var(--_surface);
      }
      button {
        flex: 1;
      }
      [aria-pressed="true"] {
        border-color: var(--_accent);
        background: var(--_tint);
        font-weight: 650;
      }
    `,
  ];

  override render() {
    const name = this.name === "rules" ? "properties" : this.name;
    if (!this.#parts.has(name)) {
      void this.#load(name);
    }
    return html`${name in halfNames() ? this.#halves(name) : nothing}${this.#parts.get(name)}`;
  }

  #halves(shown: PartName) {
    return html`<div role="group" aria-label=${words.properties}>
      ${Object.entries(halfNames()).map(
        ([name, label]) => html`<button
          aria-pressed=${name === shown}
          @click=${() => this.controller.selection.showTab(name === "flaws" ? name : "rules")}
        >
          ${label}
        </button>`,
      )}
    </div>`;
  }

  async #load(name: PartName): Promise<void> {
    this.#parts.set(name, html`<p class="muted">${words.loading}</p>`);
    try {
      definePart(`raft-${name}`, await PARTS[name]());
      const made = MADE.get(this.controller) ?? {};
      MADE.set(this.controller, made);
      made[name] ??= Object.assign(document.createElement(`raft-${name}`) as Part, {
        controller: this.controller,
      });
      this.#parts.set(name, made[name]);
    } catch (error) {
      const retry = retryButton(() => this.#load(name));
      this.#parts.set(name, html`<p role="alert">${notLoadedText(error)} ${retry}</p>`);
    }
    this.requestUpdate();
  }
}

definePart("raft-instrument", RaftInstrument);
