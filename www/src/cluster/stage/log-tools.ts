/** The buttons that move the logs on the stage, beside their map. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import { COMMANDS, type Command } from "../../model/commands.js";
import type { Controller } from "../../model/controller.js";
import type { Stage } from "../../picture/paint/stage.js";
import { commandButton } from "../ui/command-button.js";
import { pinIcon, rowsIcon, zoomInIcon, zoomOutIcon } from "../ui/icons.js";

/**
 * Renders the buttons that pin, zoom and scroll the logs. With `quiet`, the “View” menu offers
 * these commands instead, so only two buttons can appear: one to unpin pinned logs, and one to
 * scroll to hidden rows.
 */
export function logTools(controller: Controller, stage: Stage | undefined, quiet = false) {
  const { logs } = controller.state;
  const { frame } = controller.state.shown;
  if (!frame || !stage?.grid?.map) {
    return nothing;
  }
  const button = (command: Command, icon: unknown) =>
    commandButton(command, controller, { icon, named: false, kind: "plain" });
  return html`<div class="logtools" role="group" aria-label=${words.logs} ?data-pinned=${logs.first !== undefined}>
    ${quiet && logs.first === undefined ? nothing : button(COMMANDS.pinLogs, pinIcon)}
    ${quiet ? nothing : [button(COMMANDS.narrowerEntries, zoomOutIcon), button(COMMANDS.widerEntries, zoomInIcon)]}
    ${stage.grid.rowsAway > 0 ? button(COMMANDS.otherLogs, rowsIcon) : nothing}
  </div>`;
}

/**
 * Positions the log buttons at the end of the map. This is done by script, because a strict content
 * security policy forbids styles in templates.
 */
export function placeLogTools(root: ParentNode, stage: Stage | undefined): void {
  const tools = root.querySelector<HTMLElement>(".logtools");
  const map = stage?.grid?.map;
  if (tools && map && stage) {
    const { zoom } = stage;
    tools.style.left = `${(map.x + map.w + 6) * zoom}px`;
    tools.style.top = `${(map.y + map.h / 2) * zoom - 12}px`;
  }
}
