/**
 * Renders a button for a command. The label, the key and the enabled state come from the command's
 * record.
 */
import { html, nothing } from "lit";
import { remarked, sentenceCase } from "../../base/text/names.js";
import { type Command, keyName } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";

export interface ButtonLook {
  /** The button's icon. */
  icon?: unknown;
  /**
   * True if the label is visible. Otherwise only the icon is shown, and the label is for screen
   * readers.
   */
  named?: boolean;
  /** The button's CSS class. */
  kind?: string;
}

export function commandButton(command: Command, controller: Controller, look: ButtonLook = {}) {
  const { icon = nothing, named = true, kind = "" } = look;
  const { state } = controller;
  const label = command.label(state);
  const [key] = command.keys;
  const title = remarked(sentenceCase(command.help()), key === undefined ? "" : keyName(key));
  // With `disabled`, a button whose command disables it would drop the focus.
  const isDisabled = command.enabled?.(state) === false;
  return html`<button
    class="command ${kind}"
    title=${title}
    aria-label=${named ? nothing : label}
    aria-disabled=${isDisabled ? "true" : nothing}
    tabindex=${isDisabled ? -1 : nothing}
    @click=${() => isDisabled || command.run(controller)}
  >
    ${icon}${named ? html`<span class="word">${label}</span>` : nothing}
  </button>`;
}
