/** The button “How do I…?” and its dialog. */

import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { clusterRoot } from "../ui/cluster-root.js";
import { focusWhenDefined } from "../ui/define.js";
import { closeIcon } from "../ui/icons.js";
import { closeMenuAround } from "../ui/menu.js";
import { Part } from "../ui/part.js";
import { dialog } from "../ui/styles/dialog.css.js";
import { shared } from "../ui/styles/shared.css.js";
import type { RaftHow } from "./how.js";

export class RaftHowDialog extends Part {
  static override properties = {
    asking: { state: true },
  };
  /** True while the list “How do I…?” is open. */
  declare private asking: boolean | undefined;
  /** True if the cluster was playing before the list was opened. */
  #played = false;

  static override styles = [
    shared,
    dialog,
    css`
      .how {
        color: var(--_accent);
        font-weight: 700;
        white-space: nowrap;
      }
      [popover] {
        width: min(42rem, calc(100vw - 1rem));
      }
    `,
  ];

  override render() {
    return html`<button class="how plain" part="opener" popovertarget="how">${words.how}</button>
      <div id="how" popover role="dialog" aria-label=${words.how}
        @beforetoggle=${this.#toggling}
        @toggle=${() => focusWhenDefined(this.renderRoot.querySelector("raft-how"))}
        @keydown=${this.#keyInList}
      >
        ${
          this.asking
            ? html`<header>
                  <h2>${words.how}</h2>
                  <button class="plain" popovertarget="how" aria-label=${words.close}>${closeIcon}</button>
                </header>
                <raft-how .controller=${this.controller} @chosen=${this.#chosen}></raft-how>`
            : nothing
        }
      </div>`;
  }

  #keyInList(event: KeyboardEvent) {
    event.stopPropagation();
    const close = this.renderRoot.querySelector<HTMLElement>("header button");
    this.renderRoot.querySelector<RaftHow>("raft-how:defined")?.wrapTab(event, close);
  }

  /** Pauses the cluster while the list is open. */
  #toggling({ newState }: ToggleEvent) {
    this.asking = newState === "open";
    if (this.asking) {
      this.#played = this.controller.playing;
      this.controller.pause();
    } else {
      this.controller.playing = this.#played;
      this.renderRoot.querySelector<HTMLElement>(".how")?.focus();
    }
  }

  /** Closes the list, and focuses the part that shows the result once that part is drawn. */
  async #chosen({ detail: part }: CustomEvent<string | null>) {
    this.#played = false;
    this.renderRoot.querySelector<HTMLElement>("[popover]")?.hidePopover();
    closeMenuAround(this);
    const root = clusterRoot(this);
    const opener = root?.activeElement;
    if (part) {
      await new Promise(requestAnimationFrame);
      await new Promise(requestAnimationFrame);
      const shown = root?.querySelector<HTMLElement>(part) ?? null;
      // The part may have taken the focus itself, or the user may have moved it elsewhere.
      if (root?.activeElement === opener) {
        tabStopIn(shown)?.focus();
      }
      shown?.scrollIntoView({ block: "nearest" });
    }
  }
}

/**
 * Returns the first tab stop in a part, such as its selected tab, slider or canvas. Searches nested
 * shadow roots.
 */
function tabStopIn(part: HTMLElement | null): HTMLElement | undefined {
  return part?.matches('[tabindex="0"]')
    ? part
    : [...(part?.shadowRoot?.querySelectorAll<HTMLElement>("*") ?? [])]
        .map(tabStopIn)
        .find(Boolean);
}
