/** The base class and the shared style of the workbench's parts. */

import { css, LitElement, type PropertyDeclarations } from "lit";
import { anyLanguage } from "../../../cluster/ui/any-language.js";
import type { Player } from "./run/player.js";

/** An element that is rendered again whenever its player moves. */
export abstract class WorkbenchPart extends anyLanguage(LitElement) {
  static override properties: PropertyDeclarations = { player: { attribute: false } };
  declare player: Player;

  readonly #moved = () => this.requestUpdate();

  override connectedCallback(): void {
    super.connectedCallback();
    this.player.addEventListener("moved", this.#moved);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.player.removeEventListener("moved", this.#moved);
  }
}

export const workbenchStyle = css`
  :host {
    --_danger-tint: light-dark(#fbebed, #361f26);
  }
  button, input, select {
    border-radius: 8px;
  }
  button.link, button.link:hover:not(:disabled) {
    min-width: 0;
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--_accent);
    font-weight: 600;
    text-align: start;
  }
  button.link:hover {
    text-decoration: underline;
  }
  .bar {
    display: flex;
    flex: none;
    gap: 0.25rem;
    align-items: center;
    min-height: var(--_bar);
    padding-inline: var(--_margin);
  }
  .bar select {
    min-width: 0;
    margin-inline-start: -0.5rem;
    border-color: transparent;
    background: var(--_ground);
    font-weight: 700;
    text-overflow: ellipsis;
    field-sizing: content;
    cursor: pointer;
  }
  .bar .plain {
    flex: none;
    padding: 0;
    color: var(--_muted);
  }
  .segments {
    display: flex;
    flex: none;
    margin-inline-start: auto;
    padding: 2px;
    border-radius: 8px;
    background: var(--_panel);
  }
  .segments > button, .segments > button:disabled {
    display: flex;
    align-items: center;
    min-height: calc(var(--_target) - 4px);
    padding: 0 0.625rem;
    border: 1px solid transparent;
    border-radius: 6px;
    background: none;
    color: var(--_muted);
  }
  .segments > button[aria-pressed="true"] {
    border-color: var(--_line);
    background: var(--_surface);
    color: var(--_ink);
    font-weight: 700;
  }
  /* A link to another page must not look like a tab. */
  a.away {
    display: inline-flex;
    align-items: center;
    min-height: 1.5rem;
    color: var(--_accent);
    font-size: 0.8125rem;
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .cross {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.25rem;
    height: 1.25rem;
    border-radius: 50%;
    background: var(--_danger);
    color: var(--_ground);
  }
  svg.drawn, button svg.drawn {
    width: 1.125rem;
    height: 1.125rem;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .cross svg.drawn {
    stroke-width: 3;
  }
`;
