import { html, nothing } from "lit";
import { nextIcon } from "../../../cluster/ui/icons.js";
import { styled } from "../../../cluster/ui/styled.js";

export interface BigButton {
  readonly label: string;
  /** The click handler. If it is `undefined`, the button is disabled. */
  readonly press: (() => void) | undefined;
  /**
   * The button's style. `forward` has an arrow and responds to the right arrow key. `down` is the
   * same, with its arrow turned. `line` is outlined instead of filled.
   */
  readonly look?: "forward" | "down" | "line";
  readonly icon?: unknown;
  /** The time that the progress bar in the button takes to fill, in milliseconds. */
  readonly fillMs?: number | undefined;
}

/** Returns the one big button of a screen. It is disabled by `aria-disabled`, so that it keeps the focus. */
export function bigButton({ label, press, look, icon, fillMs }: BigButton) {
  return html`<button class="big ${look ?? ""}" aria-disabled=${press ? nothing : "true"} @click=${() => press?.()}>
    ${fillMs === undefined ? nothing : html`<i ${styled({ "animation-duration": `${fillMs}ms` })}></i>`}
    ${icon}<span>${label}</span>${look === "forward" || look === "down" ? nextIcon : nothing}
  </button>`;
}
